import { breakoutOf } from "../../../clients/web/src/features/breakout/state/breakout-state.js";
import * as facts from "../../../clients/web/src/features/delegation/asked-facts.js";
import { type Asked, whatIsAsked } from "../../../clients/web/src/features/delegation/asked.js";
import { currentBallots, currentItem, viewerIn } from "../../../clients/web/src/features/delegation/viewer.js";
import { draftingOf, withoutPosition } from "../../../clients/web/src/features/drafting/drafting-state.js";
import { outlineOf } from "../../../clients/web/src/features/drafting/outline.js";
import { focusedText } from "../../../clients/web/src/parts/text/focus.js";
import type { Client } from "../client.js";
import type { ChairsPage } from "./chair.js";
import { type Move, pageQuery, type Walk } from "./walk.js";

/** Loads what the delegate page loads, and applies its rule. */
export async function readAsked(
  { id }: Walk,
  head: Client,
): Promise<{ asked: readonly Asked[]; delegationId: string }> {
  const viewer = viewerIn(await pageQuery(head, "DelegateRoundTable", id))!;
  const { roundTable, delegation } = viewer;
  const seat = facts.seatFacts(viewer);
  const read = (name: string, of: string | undefined) => (of ? pageQuery(head, name, of) : undefined);
  const [ballot, poll, breakout, live, talk] = await Promise.all([
    read("DelegateBallot", currentBallots(roundTable)[0]),
    read("StrawPoll", roundTable.openStrawPoll?.id),
    read("Breakout", currentItem(roundTable)?.breakout?.id),
    read("LiveText", seat.draftedId),
    read("Presentation", currentItem(roundTable)?.presentation?.id),
  ]);
  const answers = new Map<string, number>(poll?.node.answers.map((one: any) => [one.delegation.id, one.option]));
  const ideas = breakout?.node.ideas.edges.map(({ node }: any) => node);
  const changes = live && outlineOf(draftingOf(live.text)).focus?.changes;
  const asked = whatIsAsked({
    ...seat,
    ballots: ballot && [facts.ballotFacts(viewer, ballot.ballot)],
    strawPoll: poll && facts.strawPollFacts({ ...poll.node, answers, isOpen: true }, delegation.id),
    pollIds: talk && facts.unansweredPollIds(talk.presentation),
    breakout: breakout && facts.breakoutFacts(breakoutOf(breakout.node, ideas), viewer.delegation.id),
    changeIds: changes && facts.unansweredChangeIds(changes, delegation.id),
  });
  return { asked, delegationId: delegation.id };
}

/** Returns the ids of what the chair's page says that a present delegation has not answered. */
export async function awaitedBy({ chair }: Walk, page: ChairsPage, delegationId: string): Promise<string[]> {
  const { roundTable, ballot, outline, breakout } = page;
  const isOwn = ({ delegation }: any) => delegation.id === delegationId;
  if (!roundTable.seats.find(isOwn).isPresent) return [roundTable.id];
  if (ballot) {
    const voter = ballot.eligibleDelegations.find(isOwn);
    const isAwaited = ballot.mode === "CONSENSUS" ? !ballot.objections.some(isOwn) : voter?.hasVoted === false;
    return ballot.state === "OPEN" && voter && isAwaited ? [ballot.id] : [];
  }
  const poll = roundTable.openStrawPoll && (await pageQuery(chair, "StrawPoll", roundTable.openStrawPoll.id)).node;
  const changes = outline?.focus?.changes.map(({ amendment }) => amendment) ?? [];
  const ranking = !focusedText(roundTable) && breakout?.ranking?.isOpen ? breakout.ranking : null;
  return [
    ...(poll && !poll.answers.some(isOwn) ? [poll.id] : []),
    ...changes.flatMap((one) => (withoutPosition(one, roundTable.seats).includes(delegationId) ? one.id : [])),
    ...(ranking && !ranking.answeredDelegationIds.includes(delegationId) ? [ranking.id] : []),
  ];
}

/** Returns the answer to what is asked; null if it asks for none that the server records. */
export function answerTo({ random }: Walk, { breakout }: ChairsPage, { kind, id }: Asked): Move | null {
  if (kind === "CHECK_IN") return ["checkIn", { roundTableId: id }];
  if (kind === "VOTE") return ["castVote", { ballotId: id, choice: random.pick(["FOR", "FOR", "AGAINST"]) }];
  if (kind === "CONSENSUS") return ["objectToConsensus", { ballotId: id }];
  if (kind === "STRAW_POLL") return ["answerStrawPoll", { strawPollId: id, option: random.int(1, 3) }];
  if (kind === "POLL") return ["answerPoll", { pollId: id, choices: [random.int(1, 5)] }];
  if (kind === "POSITION") return ["takePosition", { amendmentId: id, stance: random.pick(["SUPPORT", "OPPOSE"]) }];
  if (kind === "PRIORITIES")
    return ["namePriorities", { rankingId: id, topicIds: [random.pick<any>(breakout.topics).id] }];
  return kind === "IDEAS" ? ["postIdea", { breakoutId: id, kind: "CHALLENGE", body: "No line.", locale: "EN" }] : null;
}
