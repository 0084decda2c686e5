import type { Translations } from "../regions.js";
import { action, type Action, ideasOfStory, otherLanguages, type Scene } from "./scene.js";
import { FURTHER_IDEAS } from "./script.js";
import { type Ballot, type Breakout, isOpen, isUndecided, type Item, nodesOf, type Text } from "./state.js";

/** A step of the simulated chair. Times are in seconds. */
export interface Step extends Action {
  readonly name: string;
  /** How long it must have been the next step. */
  readonly after: number;
  /** How long the screens show its result before the next step. */
  readonly rest?: number;
  /** Whether it may be taken while delegations are still busy. */
  readonly isUrgent?: boolean;
}

export type Steps = Generator<Step, void, void>;

/** How long the chair waits for the vote of a visitor. */
const PATIENCE = 30;

/** Returns the steps of a region's chair that fit the state, the best one first. The later ones are for the case that the server refuses it. */
export function* regionSteps(scene: Scene): Steps {
  const { splitItem, item, isChairedByVisitor } = scene;
  if (!splitItem) return;
  if (item && scene.state === "OPEN" && !item.speakersList.isOpen && item.speakersList.interventions.length === 0)
    yield { ...step(scene, "OpenSpeakersList", { agendaItemId: item.id }, 0), isUrgent: true };
  // The return reports the priorities, forwards the text and closes the item.
  yield* isChairedByVisitor ? assistance(scene) : workSteps(scene);
}

/** Returns what a rapporteur would do for a visitor who chairs: name the topics, and group the ideas. */
function* assistance(scene: Scene): Steps {
  const breakout = scene.item?.breakout;
  if (scene.state !== "OPEN" || !breakout?.isOpen) return;
  if (breakout.topics.length < 2) {
    const missing = scene.story.topics.filter(({ title }) =>
      breakout.topics.every((topic) => topic.title !== title.en),
    );
    const run = async (): Promise<boolean> => {
      for (const { title } of missing) await createTopic(scene, breakout.id, title);
      return true;
    };
    yield { name: "CreateIdeaTopic", key: `topics ${breakout.id}`, run, after: 0, isUrgent: true };
  }
  yield* groupingSteps(scene, breakout);
}

/** Returns the steps that finish what is under way at a round table. */
export function* workSteps(scene: Scene): Steps {
  const { roundTableId, state, ballot, openStrawPoll, item } = scene;
  if (state === "SUSPENDED") yield step(scene, "ResumeRoundTable", { roundTableId }, PATIENCE);
  if (state !== "OPEN") return;
  if (ballot) return yield* ballotSteps(scene, ballot);
  if (openStrawPoll) yield { ...step(scene, "CloseStrawPoll", { strawPollId: openStrawPoll.id }, 3), rest: 5 };
  if (!item) return;
  yield* speakerSteps(scene, item);
  if (item.breakout?.isOpen) yield* breakoutSteps(scene, item.breakout);
  for (const text of item.recommendations) yield* textSteps(scene, text);
}

function* ballotSteps(scene: Scene, ballot: Ballot): Steps {
  const { id: ballotId, state, mode, calledDelegations, eligibleDelegations } = ballot;
  if (state === "CLOSED") return yield { ...step(scene, "DeclareDecision", { ballotId }, 1), rest: 5 };
  if (mode === "ROLL_CALL") {
    const call = step(scene, "CallNextDelegation", { ballotId }, 0);
    yield { ...call, key: `${call.key} ${calledDelegations.length}` };
  }
  const isAwaited = eligibleDelegations.some((one) => one.delegation.id === scene.visitorId && !one.hasVoted);
  yield step(scene, "CloseBallot", { ballotId }, isAwaited ? PATIENCE : 1.5);
}

function* speakerSteps(scene: Scene, { id: agendaItemId, speakersList }: Item): Steps {
  const { speaker, visitorId } = scene;
  const urgent = (one: Step): Step => ({ ...one, isUrgent: true });
  if (speaker?.state === "CALLED") yield urgent(step(scene, "StartSpeaking", { interventionId: speaker.id }, 0));
  if (speaker)
    yield urgent(
      step(scene, "EndSpeech", { interventionId: speaker.id }, speaker.delegation.id === visitorId ? 12 : 4),
    );
  const queued = speakersList.interventions.filter(({ state }) => state === "QUEUED");
  if (queued.length === 0) return;
  const call = step(scene, "CallSpeaker", { agendaItemId }, 0);
  yield urgent({ ...call, key: `${call.key} ${queued.map(({ id }) => id).join()}` });
}

function* breakoutSteps(scene: Scene, breakout: Breakout): Steps {
  const { id: breakoutId, ranking } = breakout;
  if (!ranking) {
    yield* groupingSteps(scene, breakout);
    yield step(scene, "OpenRanking", { breakoutId, priorityCount: 2 }, scene.visitorId ? 15 : 8);
  } else if (ranking.isOpen) {
    const isAwaited = scene.visitorId !== null && ranking.answerCount <= scene.cast.length;
    yield { ...step(scene, "CloseRanking", { rankingId: ranking.id }, isAwaited ? PATIENCE / 2 : 1), rest: 4 };
  }
  if (ranking?.isOpen === false) yield { ...step(scene, "CloseBreakout", { breakoutId }, 0), isUrgent: true };
  else yield step(scene, "CloseBreakout", { breakoutId }, 0);
}

/** The chair groups the oldest idea while the newest ones stay on the screen. */
function* groupingSteps(scene: Scene, { id: breakoutId, ideas, topics }: Breakout): Steps {
  const { simulation, chair } = scene;
  const loose = nodesOf(ideas).filter(({ topic }) => !topic);
  for (const { id: ideaId, delegation } of loose) {
    const titles =
      ideasOfStory(scene).find(({ author }) => author.delegationId === delegation?.id)?.topic ?? FURTHER_IDEAS;
    const run = async (): Promise<unknown> => {
      const topicId =
        topics.find(({ title }) => title === titles.en)?.id ?? (await createTopic(scene, breakoutId, titles));
      return topicId ? simulation.mutate(chair, "MoveIdea", { ideaId, topicId }) : null;
    };
    yield { name: "MoveIdea", key: `group ${ideaId}`, run, after: 0.6, isUrgent: loose.length > 3 };
  }
}

async function createTopic(
  { simulation, chair }: Scene,
  breakoutId: string,
  titles: Translations,
): Promise<string | undefined> {
  const input = { breakoutId, title: titles.en, locale: "EN" };
  const topicId = (await simulation.mutate<{ topic: { id: string } }>(chair, "CreateIdeaTopic", input))?.topic.id;
  for (const [locale, title] of topicId ? otherLanguages(titles, "EN") : [])
    await simulation.mutate(chair, "RenameIdeaTopic", { topicId, title, locale });
  return topicId;
}

function* textSteps(scene: Scene, text: Text): Steps {
  const { id: recommendationId, amendments, currentVersion, agreedParagraphIds } = text;
  if (!isUndecided(text)) return;
  const { focus, roundTableId } = scene;
  // The plenary votes on the texts of the regions as a whole.
  const paragraphs = scene.item!.regionalItems.length > 0 ? [] : currentVersion.paragraphs;
  const next = paragraphs.find(({ paragraphId }) => !agreedParagraphIds.includes(paragraphId));
  // The same step is due again if a visitor has changed the text since.
  const again = (one: Step): Step => ({ ...one, key: `${one.key} ${currentVersion.number} ${amendments.length}` });
  if (next && focus?.paragraphId !== next.paragraphId) {
    const input = { recommendationId, paragraphId: next.paragraphId };
    yield again({ ...step(scene, "FocusParagraph", input, 0), rest: 2, isUrgent: true });
  }
  for (const { id: amendmentId, state } of amendments)
    if (state === "PROPOSED")
      yield { ...step(scene, "RuleOnAmendment", { amendmentId, isInOrder: true }, 0), isUrgent: true };
  const inOrder = text.votingOrder.flatMap(({ amendment }) => amendments.filter(({ id }) => id === amendment.id));
  const open = inOrder.filter(isOpen);
  const here = open.filter(({ paragraph }) => !next || paragraph?.paragraphId === next.paragraphId);
  for (const { id: amendmentId, proposedBy, supporterIds, opponentIds } of here) {
    // A delegation that sees most of the room against its amendment spares it the vote.
    const mover = scene.cast.find(({ delegationId }) => delegationId === proposedBy.id)?.head;
    if (mover && opponentIds.length > supporterIds.length)
      yield {
        ...action(scene, mover, "WithdrawAmendment", { amendmentId }),
        name: "WithdrawAmendment",
        after: 4,
        rest: 2,
      };
  }
  for (const amendment of here) {
    const { id: amendmentId, wordingHash, canBeAgreed } = amendment;
    const wait = scene.visitorId ? 8 : 2;
    if (canBeAgreed) yield { ...step(scene, "AgreeAmendment", { amendmentId, wordingHash }, wait), rest: 2.5 };
    yield again(step(scene, "PutAmendmentToVote", { recommendationId, amendmentId, ...LIVE_VOTE }, wait));
  }
  if (next) {
    const mark = { recommendationId, paragraphId: next.paragraphId, isAgreed: true };
    yield again(step(scene, "MarkParagraph", { ...mark, expectedVersion: currentVersion.number }, 1));
  }
  for (const { id: amendmentId } of open)
    yield again(step(scene, "PutAmendmentToVote", { recommendationId, amendmentId, ...LIVE_VOTE }, 1));
  const vote = step(scene, "OpenBallot", { recommendationId, ...LIVE_VOTE }, 1);
  const run = async (): Promise<unknown> => {
    if (focus) await scene.simulation.mutate(scene.chair, "EndFocus", { roundTableId });
    return vote.run();
  };
  yield { ...vote, run, key: `${vote.key} ${text.ballots.length}` };
}

const LIVE_VOTE = { mode: "RECORDED", tallyVisibility: "LIVE" };

export function step(scene: Scene, name: string, input: object, after: number): Step {
  return { ...action(scene, scene.chair, name, input), name, after };
}
