import type { HallBallotQuery } from "../../../api/generated/types.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import { isRunning, type JointBallot, jointBallots } from "../../../parts/ballot/joint-ballots.js";
import { isHearingRegions, restsOnCards } from "../../../parts/round-table/rests-on-cards.js";
import { focusedText, RESULT_WHILE_DRAFTING } from "../../../parts/text/focus.js";

export type HallBallot = NonNullable<HallBallotQuery["ballot"]>;
type Item = HallRoundTable["agendaItems"][number];

/** What the hall screen shows. It depends only on the state of the round table, so a reloaded screen shows the same. */
export type Scene =
  | { readonly kind: "welcome" | "idle" | "speaker" | "regions" | "split" }
  | { readonly kind: "closed" | "cancelled" | "suspended" }
  | { readonly kind: "item"; readonly item: Item }
  | { readonly kind: "breakout" | "cards"; readonly item: Item }
  | { readonly kind: "text"; readonly textId: string }
  | { readonly kind: "drafting"; readonly textId: string; readonly title: string }
  | { readonly kind: "presentation"; readonly presentationId: string }
  | { readonly kind: "ballot"; readonly ballotId: string }
  | { readonly kind: "list"; readonly ballots: readonly JointBallot[] };

/**
 * A result is replaced by the speaker or by the next open text after this time, in milliseconds. A new ballot replaces
 * it at once.
 */
export const RESULT_DURATION = 120_000;

const TAKES_VOTES = ["OPEN", "LOCKING"];
const IS_OPEN_TEXT = ["PROPOSED", "UNDER_CONSIDERATION"];

/** Chooses the scene. `draftedAt` is when the chair last took up or marked a paragraph, which ends a result. */
export function sceneOf(roundTable: HallRoundTable, now: number, draftedAt = 0): Scene {
  const items = roundTable.agendaItems;
  const item = items.findLast(({ state }) => state === "UNDER_DISCUSSION");
  const joint = jointBallots(item);
  const sceneOfBallot = ({ id }: Ballot): Scene =>
    joint.some((ballot) => ballot.id === id) ? { kind: "list", ballots: joint } : { kind: "ballot", ballotId: id };
  const open = latest(items.flatMap(ballotsOf).filter(({ state }) => TAKES_VOTES.includes(state)));
  if (open) return sceneOfBallot(open);
  if (roundTable.state === "SCHEDULED") return { kind: "welcome" };
  if (roundTable.state === "CLOSED") return { kind: "closed" };
  if (roundTable.state === "CANCELLED") return { kind: "cancelled" };
  if (roundTable.kind === "PLENARY" && roundTable.splitItem) return { kind: "split" };
  if (roundTable.state === "SUSPENDED") return { kind: "suspended" };
  const last = item && latest(ballotsOf(item).filter(({ state }) => state === "CLOSED" || state === "DECLARED"));
  const over = last?.isAgreement ? undefined : last;
  const drafted = focusedText(roundTable);
  const since = drafted ? Math.max(now - RESULT_WHILE_DRAFTING, draftedAt) : now - RESULT_DURATION;
  const isFresh = (ballot: Ballot): boolean => isRunning(ballot) || Date.parse(ballot.declaredAt ?? "") > since;
  if (joint.some(isFresh)) return { kind: "list", ballots: joint };
  // An earlier result must not return after a cancelled vote, because the room would read it as the outcome of that vote.
  const isLatest = item && over === latest(ballotsOf(item));
  if (over && isLatest && isFresh(over)) return { kind: "ballot", ballotId: over.id };
  if (drafted) return { kind: "drafting", textId: drafted.id, title: drafted.title };
  if (item?.showsPriorityTable) return { kind: "regions" };
  const texts = item?.recommendations.filter(({ state }) => IS_OPEN_TEXT.includes(state)) ?? [];
  const isDecided = over !== undefined && texts.length === 0;
  if (item && restsOnCards(item) && (!isDecided || isHearingRegions(item))) return { kind: "cards", item };
  if (item?.breakout?.isOpen) return { kind: "breakout", item };
  if (item?.presentation) return { kind: "presentation", presentationId: item.presentation.id };
  if (roundTable.speaker) return { kind: "speaker" };
  if (!item) return { kind: "idle" };
  if (isDecided) return sceneOfBallot(over);
  const text = texts.findLast(({ state }) => state === "UNDER_CONSIDERATION") ?? (texts.length === 1 ? texts[0] : null);
  return text ? { kind: "text", textId: text.id } : { kind: "item", item };
}

type Ballot = Item["recommendations"][number]["ballots"][number];

const ballotsOf = (item: Item): readonly Ballot[] => item.recommendations.flatMap(({ ballots }) => ballots);

const latest = (ballots: readonly Ballot[]): Ballot | undefined =>
  ballots.toSorted((a, b) => a.openedAt.localeCompare(b.openedAt)).at(-1);
