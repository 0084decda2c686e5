import type { DelegateBallotQuery, DelegateRoundTableQuery } from "../../api/generated/types.js";
import type { Key } from "../../messages/messages.js";
import { type JointBallot, jointBallots } from "../../parts/ballot/joint-ballots.js";
import { hasReportAfterBallots } from "../../parts/round-table/rests-on-cards.js";
import { focusedText } from "../../parts/text/focus.js";

export type RoundTable = NonNullable<DelegateRoundTableQuery["roundTable"]>;
export type Item = RoundTable["agendaItems"][number];
export type Ballot = NonNullable<DelegateBallotQuery["ballot"]>;
export type Delegation = NonNullable<RoundTable["myAdmission"]["delegation"]>;

/** The user at this round table: the delegation, the function in it and the seat. */
export interface Viewer {
  readonly roundTable: RoundTable;
  readonly delegation: Delegation;
  readonly seat: RoundTable["seats"][number] | undefined;
  readonly participationId: string | undefined;
  readonly function: Delegation["delegates"][number]["function"] | undefined;
  readonly isPresiding: boolean;
}

export function viewerIn({ roundTable, viewer }: DelegateRoundTableQuery): Viewer | null {
  const delegation = roundTable?.myAdmission.delegation;
  if (!roundTable || !delegation) return null;
  const own = viewer.participations.find((one) => one.delegation?.id === delegation.id)?.id;
  return {
    roundTable,
    delegation,
    seat: roundTable.seats.find((seat) => seat.delegation.id === delegation.id),
    participationId: own,
    function: delegation.delegates.find(({ participation }) => participation.id === own)?.function,
    isPresiding: own !== undefined && roundTable.presidingOfficer?.id === own,
  };
}

/** Returns whether this person can propose and withdraw texts for the delegation. Advisers cannot. */
export const maySpeakForDelegation = (viewer: Viewer): boolean =>
  viewer.delegation.kind === "MEMBER" && viewer.function !== "ADVISER";

/** Whoever posts, supports or answers is checked in by that, unless it would show a hidden name or change the quorum of a ballot. */
export function mustCheckInFirst({ roundTable, delegation, seat }: Viewer, hidesNames = false): boolean {
  const meets = roundTable.state === "OPEN" || (roundTable.state === "SCHEDULED" && roundTable.splitItem !== null);
  return meets && delegation.kind === "MEMBER" && seat?.isPresent === false && (hidesNames || isVoting(roundTable));
}

/** Returns the message that explains why this person may not vote here at all, or in this ballot; null if they may. */
export function whyPersonMayNotVote(viewer: Viewer, ballot?: Ballot): Key | null {
  const { delegation, roundTable, isPresiding } = viewer;
  const { mayCast } = (ballot ?? roundTable.conference).ruleSet;
  if (isPresiding) return "delegate.why.PRESIDING";
  if (delegation.kind !== "MEMBER") return "delegate.why.OBSERVER";
  if (viewer.function && !mayCast.includes(viewer.function)) return "delegate.why.FUNCTION";
  return null;
}

/** Returns the message that explains why the delegation is not eligible for new ballots; null if it is. */
export function whyDelegationMayNotVote({ delegation }: Viewer): Key | null {
  if (delegation.votingSuspended) return "delegate.why.SUSPENDED";
  if (delegation.credentials === "PENDING") return "delegate.why.PENDING";
  if (delegation.credentials === "REJECTED") return "delegate.why.REJECTED";
  return null;
}

/**
 * Returns the message that explains why this person cannot vote in this ballot now; null if they can. Permanent
 * reasons come first.
 */
export function whyNotVotingNow(viewer: Viewer, ballot: Ballot): Key | null {
  const lasting = whyPersonMayNotVote(viewer, ballot);
  if (lasting) return lasting;
  if (!ballot.isEligible) return whyDelegationMayNotVote(viewer) ?? "delegate.why.NOT_ELIGIBLE";
  if (viewer.roundTable.state !== "OPEN") return "delegate.why.NOT_IN_SESSION";
  if (!viewer.seat?.isPresent) return "delegate.why.NOT_PRESENT";
  return null;
}

/** Returns the speech or the point of order with which the delegation has the floor. */
export function ownFloor({ roundTable: { speaker }, delegation }: Viewer): { speechId?: string; pointId?: string } {
  if (speaker?.delegation.id !== delegation.id) return {};
  return speaker.kind === "POINT_OF_ORDER" ? { pointId: speaker.id } : { speechId: speaker.id };
}

/** Returns whether the sitting has ended, so that nobody can check in, vote or speak. */
export const isOver = ({ state }: RoundTable): boolean => state === "CLOSED" || state === "CANCELLED";

/** Returns whether "Now" shows what was agreed. A drafting group adopts nothing: it gives its text back. */
export const hasEnding = ({ state, kind }: RoundTable): boolean => state === "CLOSED" && kind !== "DRAFTING_GROUP";

export const isTakingVotes = ({ state }: Pick<Ballot, "state">): boolean => state === "OPEN" || state === "LOCKING";

/** Returns whether a delegation may vote now: always, except in a roll-call vote, where the chair calls one at a time. */
export const isItsTurn = ({ mode, calledDelegations }: Ballot, delegationId: string): boolean =>
  mode !== "ROLL_CALL" || calledDelegations.at(-1)?.delegation.id === delegationId;

/**
 * Returns whether the recorded vote may be changed now by this person. Only the head changes a vote of the head. A
 * countdown to the close counts even if the chair has stopped it.
 */
export function mayChangeVote(viewer: Viewer, ballot: Ballot): boolean {
  const { allowsVoteChange, changeUntil, headMayOverride } = ballot.ruleSet;
  if (ballot.mode === "SECRET" || ballot.mode === "CONSENSUS" || !isTakingVotes(ballot)) return false;
  if (!isItsTurn(ballot, viewer.delegation.id)) return false;
  if (ballot.isMyVoteByHead && viewer.function !== "HEAD") return false;
  const isLocked = ballot.lockingAt !== null;
  if (allowsVoteChange && !(isLocked && changeUntil === "LOCK")) return true;
  return headMayOverride && viewer.function === "HEAD" && ballot.isMyVoteByHead === false && !isLocked;
}

/** Returns the message that says, before the vote, whether it can be changed later. */
export function voteChangeMessage({ mode, ruleSet }: Ballot): Key {
  const { allowsVoteChange, changeUntil } = ruleSet;
  if (mode === "SECRET" || !allowsVoteChange) return "delegate.ballot.final";
  if (mode === "ROLL_CALL") return "delegate.ballot.untilNextCall";
  return changeUntil === "LOCK" ? "delegate.ballot.untilLock" : "delegate.ballot.untilClose";
}

/** Returns the ids of the open ballots, newest first. If none is open, returns the last one on the current item, unless that is an agreement. */
export function currentBallots(roundTable: RoundTable): readonly string[] {
  const open = roundTable.agendaItems.flatMap(ballotsOn).filter(isTakingVotes);
  const item = itemWithResults(roundTable);
  const newestFirst = (ballots: ReturnType<typeof ballotsOn>) =>
    ballots.toSorted((a, b) => Date.parse(b.openedAt) - Date.parse(a.openedAt));
  const current = open.length > 0 || !item ? newestFirst(open) : newestFirst(ballotsOn(item)).slice(0, 1);
  return current.filter(({ isAgreement }) => !isAgreement).map(({ id }) => id);
}

/** Returns them in the order of their cards or rows. The ballots of a region open one after the other, and must not move the first. */
export function ballotsInOrder(roundTable: RoundTable): readonly string[] {
  const listed = listedBallots(roundTable);
  if (listed.length > 0) return listed.map(({ id }) => id);
  return regionalItem(roundTable) ? currentBallots(roundTable).toReversed() : currentBallots(roundTable);
}

/** Returns the ballots that the plenary decides together, also after their results. */
export function listedBallots(roundTable: RoundTable): readonly JointBallot[] {
  const joint = roundTable.kind === "PLENARY" ? jointBallots(itemWithResults(roundTable)) : [];
  return currentBallots(roundTable).every((id) => joint.some((ballot) => ballot.id === id)) ? joint : [];
}

/** Returns the current item, unless a second split has brought the room something newer than its results. */
function itemWithResults(roundTable: RoundTable): Item | undefined {
  const item = currentItem(roundTable);
  return item && !hasReportAfterBallots(item) ? item : undefined;
}

const ballotsOn = ({ recommendations }: Item) => recommendations.flatMap(({ ballots }) => ballots);

/** Returns the agenda item under discussion. */
export const currentItem = ({ agendaItems }: RoundTable): Item | undefined =>
  agendaItems.find(({ state }) => state === "UNDER_DISCUSSION");

/** Returns the text that the room goes through. A ballot goes first, until its result is announced. */
export const draftedText = (roundTable: RoundTable): Item["recommendations"][number] | undefined =>
  isVoting(roundTable) ? undefined : focusedText(roundTable);

/** Returns the item on which the room works. A region that lacks the quorum to open collects ideas all the same. */
export const itemInHand = (roundTable: RoundTable): Item | undefined =>
  roundTable.state === "SCHEDULED" ? regionalItem(roundTable) : currentItem(roundTable);

/** Returns a region's copy of the item, while the regions meet. */
export const regionalItem = ({ kind, agendaItems, splitItem }: RoundTable): Item | undefined =>
  kind === "REGIONAL" ? agendaItems.find(({ id }) => id === splitItem?.id) : undefined;

/** Returns whether the user leads a region while the regions meet. */
export const isLead = ({ roundTable }: Viewer): boolean =>
  roundTable.myAdmission.mayTakeChair && regionalItem(roundTable) !== undefined;

/** Returns the item in hand if its breakout is open. A ballot and drafting go first. */
export function breakoutItem(roundTable: RoundTable): Item | undefined {
  const item = itemInHand(roundTable);
  return item?.breakout?.isOpen && !isVoting(roundTable) && !focusedText(roundTable) ? item : undefined;
}

/** Returns whether a ballot is open, or its result is not announced yet. */
export const isVoting = ({ agendaItems }: RoundTable): boolean =>
  agendaItems.flatMap(ballotsOn).some((one) => isTakingVotes(one) || one.state === "CLOSED");

/** Returns the texts on which a ballot takes votes. */
export const votedTexts = ({ agendaItems }: RoundTable): Item["recommendations"] =>
  agendaItems.flatMap(({ recommendations }) => recommendations.filter(({ ballots }) => ballots.some(isTakingVotes)));

const TEXT_ORDER = ["UNDER_CONSIDERATION", "PROPOSED", "ADOPTED", "DRAFT"];

/** Returns the id of the text that is most relevant now. While an item is under discussion, it is one of its texts. */
export function currentText(roundTable: RoundTable): string | undefined {
  const first = votedTexts(roundTable)[0] ?? focusedText(roundTable);
  if (first) return first.id;
  const all = roundTable.agendaItems.flatMap(({ recommendations }) => recommendations);
  const texts = currentItem(roundTable)?.recommendations ?? all;
  const order = (state: string): number => (TEXT_ORDER.indexOf(state) + 100) % 100;
  return texts.toSorted((a, b) => order(a.state) - order(b.state))[0]?.id;
}
