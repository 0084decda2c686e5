import type { RecommendationFieldsFragment } from "../../api/generated/types.js";

type Ballot = RecommendationFieldsFragment["ballots"][number];

interface Item {
  readonly recommendations: readonly { readonly id: string; readonly ballots: readonly Ballot[] }[];
}

export type JointBallot = Ballot & { readonly textId: string };

/**
 * Returns the latest ballots of an item if they run, or ran, at the same time on several whole texts. The screens show them as
 * one list, in the order of the texts. Roll-call and secret ballots are never in one.
 */
export function jointBallots(item: Item | undefined): JointBallot[] {
  const all = (item?.recommendations ?? []).flatMap(({ id, ballots }) =>
    ballots.map((ballot) => ({ ...ballot, textId: id })),
  );
  const group = lastOverlapping(all);
  const rows = all.filter((ballot) => ballot === group.findLast(({ textId }) => textId === ballot.textId));
  return rows.length > 1 && group.every(fitsList) ? rows : [];
}

/** Returns whether a ballot is open, or its result is not announced yet. */
export const isRunning = ({ state }: Pick<Ballot, "state">): boolean =>
  state === "OPEN" || state === "LOCKING" || state === "CLOSED";

export const isListMode = (mode: Ballot["mode"]): boolean => mode === "CONSENSUS" || mode === "RECORDED";

const fitsList = ({ mode, amendment, motion }: Ballot): boolean => !amendment && !motion && isListMode(mode);

/** A cancelled ballot belongs to no group, but one that opens after a group has ended replaces it. */
function lastOverlapping(ballots: readonly JointBallot[]): JointBallot[] {
  let group: JointBallot[] = [];
  let end = -Infinity;
  for (const ballot of ballots.toSorted((a, b) => a.openedAt.localeCompare(b.openedAt))) {
    if (Date.parse(ballot.openedAt) > end) group = [];
    if (ballot.state === "CANCELLED") continue;
    group.push(ballot);
    end = Math.max(end, isRunning(ballot) ? Infinity : Date.parse(ballot.declaredAt ?? ballot.openedAt));
  }
  return group;
}
