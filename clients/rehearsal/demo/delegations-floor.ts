import { textIn } from "../phrases.js";
import { SeededRandom } from "../random.js";
import type { Choice } from "../script-types.js";
import { castSealed } from "../votes.js";
import { moverOf, opponentsOf } from "./delegations-text.js";
import { type Activity, action, type Action, inTurn, type Member, type Scene } from "./scene.js";
import { textTitled } from "./script.js";
import type { Ballot } from "./state.js";

/** Returns what the delegations do in the room: they name their language, answer a straw poll, object and vote. */
export function floorActivities(scene: Scene): Activity[] {
  const { ballots, cast, roundTableId } = scene;
  const languages = cast.map(({ head, locale }) => action(scene, head, "SetReadingLanguage", { roundTableId, locale }));
  return [
    { name: "languages", seconds: 0.02, actions: languages },
    { name: "straw poll", seconds: 6 / cast.length, actions: answerStrawPoll(scene) },
    { name: "objections", seconds: 1, after: 9, actions: takeOut(scene) },
    ...ballots
      .filter(({ state }) => state !== "CLOSED")
      .map((ballot) => ({ name: `votes ${ballot.id}`, seconds: 10 / cast.length, actions: vote(scene, ballot) })),
  ];
}

/** One delegation objects when the plenary is first asked for consensus on a certain text. */
function takeOut(scene: Scene): Action[] {
  const { item, parts } = scene;
  if (!item?.regionalItems.length) return [];
  return item.recommendations.flatMap(({ title, ballots: [first] }) => {
    const { objection } = textTitled(parts, title) ?? {};
    if (!objection || first?.mode !== "CONSENSUS" || first.state !== "OPEN" || first.amendment) return [];
    const input = { ballotId: first.id, reason: textIn(objection.reason, scene.locale) };
    return action(scene, moverOf(scene).head, "ObjectToConsensus", input);
  });
}

function answerStrawPoll(scene: Scene): Action[] {
  if (!scene.openStrawPoll) return [];
  const { id: strawPollId, options, answers } = scene.openStrawPoll;
  const answeredIds = new Set(answers.map(({ delegation }) => delegation.id));
  const random = SeededRandom.forPart(1, strawPollId);
  return inTurn(scene, strawPollId).flatMap(({ delegationId, head }) => {
    const option = random.maybe(0.5) ? 1 : random.int(1, options.length);
    return answeredIds.has(delegationId) ? [] : action(scene, head, "AnswerStrawPoll", { strawPollId, option });
  });
}

/** In a roll call, only those vote who were called. */
function vote(scene: Scene, ballot: Ballot): Action[] {
  const { id: ballotId, mode, calledDelegations, eligibleDelegations } = ballot;
  if (mode === "CONSENSUS") return [];
  const waiting = eligibleDelegations.filter(({ hasVoted }) => !hasVoted).map(({ delegation }) => delegation.id);
  const called = calledDelegations.map(({ delegation }) => delegation.id);
  const choiceOf = choices(scene, ballot);
  return inTurn(scene, ballotId)
    .filter(
      ({ delegationId }) => waiting.includes(delegationId) && (mode !== "ROLL_CALL" || called.includes(delegationId)),
    )
    .map((member) => {
      const choice = choiceOf(member);
      if (mode !== "SECRET") return action(scene, member.head, "CastVote", { ballotId, choice });
      const run = (): Promise<unknown> => castSealed(scene.simulation, member.head, ballotId, choice);
      return { key: `${ballotId} ${member.delegationId}`, run };
    });
}

/** Delegations vote on an amendment as their position says. On anything else, a few vote against and a few abstain. */
function choices(scene: Scene, ballot: Ballot): (member: Member) => Choice {
  const amendments = scene.item?.recommendations.flatMap((text) => text.amendments) ?? [];
  const amendment = amendments.find(({ id }) => id === ballot.amendment?.id);
  if (amendment) {
    const opponents = opponentsOf(scene, amendment);
    return (member) => (opponents.has(member) ? "AGAINST" : "FOR");
  }
  const doubters = inTurn(scene, `against ${ballot.id}`).filter((member) => member !== scene.cast[0]);
  return (member) => {
    const place = doubters.indexOf(member) / doubters.length;
    return place < 0 || place >= 0.2 ? "FOR" : place < 0.08 ? "AGAINST" : "ABSTAIN";
  };
}
