/** The texts that the plenary endorses together: how each one stands, and what comes next. */
import type { FacilitatorEndorsementQuery } from "../../api/generated/types.js";
import { isRunning, type JointBallot } from "../../parts/ballot/joint-ballots.js";
import { afterObjection, hasOpenChanges, lastOnText } from "./disagreement.js";
import { isUndecided, isWithGroup, majorityFor, type Obstacle, obstacleToBallot, rulesOf } from "./questions.js";
import type { Item, RoundTable } from "./types.js";

export type ListedText = Extract<
  NonNullable<FacilitatorEndorsementQuery["node"]>,
  { __typename: "AgendaItem" }
>["recommendations"][number];

export interface Row {
  readonly id: string;
  readonly title: string;
  readonly version: number;
  /** How many ballots the text has had. */
  readonly ballotCount: number;
  /** The ballot that runs on it, or the last one on the whole text. */
  readonly ballot: Pick<JointBallot, "id" | "state" | "mode"> | undefined;
  /** "objected": a delegation has taken it out, and it has not changed since. "alone": its next vote has terms of its own. */
  readonly standing: "ready" | "alone" | "running" | "changes" | "objected" | "decided" | Obstacle;
}

/** Returns a row for each text that has come from the regions, or is in `joint`. `item` is more current than `texts`. */
export function rowsOf(
  roundTable: RoundTable,
  item: Item,
  texts: readonly ListedText[],
  joint: readonly JointBallot[],
): Row[] {
  return item.recommendations.flatMap(({ id, title, state, ballots }) => {
    const text = texts.find((candidate) => candidate.id === id);
    const isListed = text && (text.origins.length > 0 || joint.some(({ textId }) => textId === id));
    if (!isListed || state === "MERGED" || state === "WITHDRAWN") return [];
    const running = ballots.findLast(isRunning);
    const standing = running ? "running" : standingOf(roundTable, { ...text, state });
    const ballot = running ?? lastOnText(text);
    return { id, title, version: text.currentVersion.number, ballotCount: ballots.length, ballot, standing };
  });
}

function standingOf(roundTable: RoundTable, text: ListedText): Row["standing"] {
  if (!isUndecided(text))
    return text.state === "NOT_ADOPTED" && lastOnText(text)?.allowsAnotherRound ? "alone" : "decided";
  if (isWithGroup(text)) return "draftingGroup";
  if (hasOpenChanges(text)) return "changes";
  if (afterObjection(text) === "UNCHANGED") return "objected";
  return obstacleToBallot(roundTable, text, "TEXT") ?? (hasOwnTerms(roundTable, text) ? "alone" : "ready");
}

/** A secret ballot that was cancelled or had no quorum must not come back as a recorded one, nor with another majority. */
function hasOwnTerms(roundTable: RoundTable, { ballots }: ListedText): boolean {
  const last = ballots.findLast(({ amendment, motion }) => !amendment && !motion);
  if (!last || last.mode === "CONSENSUS") return false;
  return last.mode !== "RECORDED" || last.majorityRule?.name !== majorityFor(null, rulesOf(roundTable));
}

export type EndorsingStep =
  | { readonly kind: "open" | "end"; readonly rows: readonly Row[] }
  | { readonly kind: "settle" | "alone" | "change" | "wait"; readonly row: Row };

/** The texts on which a press of "Endorse" was to open ballots, each with the number of ballots that it had before. */
export type Intent = Readonly<Record<string, number>>;

/** Returns the ready texts that an interrupted press of "Endorse" has not reached. */
export const leftOver = (rows: readonly Row[], intent: Intent): Row[] =>
  rows.filter(({ id, standing, ballotCount }) => standing === "ready" && intent[id] === ballotCount);

/** Returns the next step; null if all texts are decided. Open changes come first, so that their texts are endorsed with the others. */
export function endorsingStep(rows: readonly Row[], intent: Intent): EndorsingStep | null {
  const all = (standing: Row["standing"]): Row[] => rows.filter((row) => row.standing === standing);
  const [running, rest] = [all("running"), leftOver(rows, intent)];
  if (running.length > 0) return rest.length > 0 ? { kind: "open", rows: rest } : { kind: "end", rows: running };
  const [[changed], ready, [alone], [objected]] = [all("changes"), all("ready"), all("alone"), all("objected")];
  if (changed) return { kind: "settle", row: changed };
  if (ready.length > 0) return { kind: "open", rows: ready };
  if (alone) return { kind: "alone", row: alone };
  if (objected) return { kind: "change", row: objected };
  const held = rows.find(({ standing }) => standing !== "decided");
  return held ? { kind: "wait", row: held } : null;
}
