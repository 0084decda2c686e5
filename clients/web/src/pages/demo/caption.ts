import type { DemoPlenaryQuery } from "../../api/generated/types.js";
import { isRunning } from "../../parts/ballot/joint-ballots.js";

export type Plenary = NonNullable<DemoPlenaryQuery["roundTable"]>;
type Item = Plenary["agendaItems"][number];

type InRegions = "regions" | "ideas" | "priorities" | "texts";
type Hearing = "cards" | "joining" | "table" | "twins" | "reading";
type Merging = "merged" | "choosing" | "settled";
type Endorsing = "endorsing" | "voting" | "takenOut" | "changing" | "endorsingAgain" | "adopted";
export type Caption = InRegions | Hearing | Merging | Endorsing | "chairing" | "chairingRegions" | "ended" | "stopped";

/** The regions whose prepared texts are twins. */
const TWIN_REGIONS = ["AFRICA", "EUROPE"];

/** Returns what is happening in the demo's meeting, or what a visitor in the chair does. Null if no item is under discussion. */
export function captionOf(
  { state, splitItem, focus, agendaItems }: Plenary,
  { isChair, hasStopped }: { readonly isChair: boolean; readonly hasStopped: boolean },
): Caption | null {
  if (state === "CLOSED") return "ended";
  if (hasStopped) return "stopped";
  if (isChair) return splitItem ? "chairingRegions" : "chairing";
  if (splitItem) return inRegions(splitItem.regionalItems.map(({ breakout }) => breakout?.plannedStep));
  const item = agendaItems.find((candidate) => candidate.state === "UNDER_DISCUSSION");
  return item ? (endorsing(item) ?? merging(item) ?? hearing(item, focus?.recommendationId)) : null;
}

/** Returns two of the priorities that were joined last. The cards of the room do not show that. */
export function lastJoined({ agendaItems }: Plenary): { readonly one: string; readonly other: string } {
  const rows = agendaItems.flatMap(({ priorityTable }) => priorityTable?.rows ?? []);
  // Ids grow with time.
  const [last] = rows.filter(({ isArranged }) => isArranged).sort((a, b) => (a.id < b.id ? 1 : -1));
  const [one = "", other = ""] = last?.cells.flatMap((cell) => cell?.title ?? []) ?? [];
  return { one, other };
}

/** The hall screen reads no region. */
function inRegions(steps: readonly (string | null | undefined)[]): InRegions {
  if (steps.includes("IDEAS")) return "ideas";
  if (steps.includes("PRIORITIES")) return "priorities";
  return steps.includes("TEXT") ? "texts" : "regions";
}

function hearing({ showsPriorityTable, priorityTable, recommendations }: Item, shownId: string | undefined): Hearing {
  const twins = recommendations.filter(({ originRegions }) =>
    originRegions.some(({ code }) => TWIN_REGIONS.includes(code)),
  );
  if (shownId) return twins.length === 2 && twins.some(({ id }) => id === shownId) ? "twins" : "reading";
  if (showsPriorityTable) return "table";
  return priorityTable?.rows.some(({ isArranged }) => isArranged) ? "joining" : "cards";
}

function merging({ recommendations }: Item): Merging | null {
  if (recommendations.every(({ state }) => state !== "MERGED")) return null;
  const ballots = recommendations.flatMap(ballotsOf);
  return ballots.length === 0 ? "merged" : ballots.some(isRunning) ? "choosing" : "settled";
}

function endorsing({ recommendations }: Item): Endorsing | null {
  const texts = recommendations.map((text) => {
    const onText = ballotsOf(text).filter(({ amendment, motion }) => !amendment && !motion);
    const isObjected = onText.some(({ decision }) => decision?.outcome === "NO_CONSENSUS");
    return {
      onText,
      isOut: isObjected && text.state === "UNDER_CONSIDERATION",
      isOpen: onText.at(-1)?.state === "OPEN",
    };
  });
  if (texts.every(({ onText }) => onText.length === 0)) return null;
  const [out, open] = [texts.filter(({ isOut }) => isOut), texts.filter(({ isOpen }) => isOpen)];
  if (out.some(({ isOpen }) => isOpen)) return "endorsingAgain";
  if (open.some(({ onText }) => onText.at(-1)!.mode !== "CONSENSUS")) return "voting";
  if (out.length === 0) return open.length > 0 ? "endorsing" : "adopted";
  return open.length > 0 ? "takenOut" : "changing";
}

const ballotsOf = ({ ballots }: Item["recommendations"][number]) =>
  ballots.filter(({ state }) => state !== "CANCELLED");
