import { action, type Action, type Scene } from "./scene.js";
import { asRead, type Ballot, type Breakout, isOpen, isUndecided, type Item, type Text } from "./state.js";

/** A step of the simulated chair. Times are in seconds. */
export interface Step extends Action {
  /** How long it must have been the next step. */
  readonly after: number;
  /** How long the screens show its result before the next step. */
  readonly rest?: number;
  /** Whether it may be taken while delegations are still busy. */
  readonly isUrgent?: boolean;
  /** Whether it can be due more than once. */
  readonly isRepeated?: boolean;
}

/** The steps that fit the state, the best one first. The later ones are for the case that the server refuses it. */
export type Steps = Generator<Step, void, void>;

/** How long the chair waits for a visitor. */
export const PATIENCE = 30;
export const LIVE_VOTE = { mode: "RECORDED", tallyVisibility: "LIVE" };

/** Returns what the plenary's chair presses on the card of a region. The clock of the plan does the rest. */
export function* wallSteps(scene: Scene): Steps {
  const { splitItem, item, state, ballots } = scene;
  if (!splitItem) return;
  yield* sittingSteps(scene);
  if (state !== "OPEN" || ballots.length > 0 || !item) return;
  if (item.breakout?.isOpen) yield* rankingSteps(scene, item.breakout);
  for (const text of item.recommendations.filter(isUndecided)) {
    yield* amendmentSteps(scene, text);
    const vote = step(scene, "OpenBallot", { ...asRead(text), ...LIVE_VOTE }, scene.visitorId ? 12 : 4);
    yield again(vote, text);
  }
}

/** Returns the steps that finish what is under way at a round table, whoever has begun it. */
export function* sittingSteps(scene: Scene): Steps {
  const { roundTableId, state, ballots, openStrawPoll, item } = scene;
  if (state === "SUSPENDED") yield { ...step(scene, "ResumeRoundTable", { roundTableId }, PATIENCE), isRepeated: true };
  if (state !== "OPEN") return;
  if (ballots.length > 0) return yield* ballotSteps(scene, ballots);
  if (openStrawPoll) yield { ...step(scene, "CloseStrawPoll", { strawPollId: openStrawPoll.id }, 3), rest: 5 };
  if (item) yield* speakerSteps(scene, item);
}

/** One press closes all ballots, and announces their results. */
function* ballotSteps(scene: Scene, ballots: readonly Ballot[]): Steps {
  for (const { id: ballotId, mode, state, calledDelegations } of ballots)
    if (mode === "ROLL_CALL" && state === "OPEN")
      yield step(scene, "CallNextDelegation", { ballotId, lastCall: calledDelegations.length }, 0);
  const running = ballots.filter(({ state }) => state !== "CLOSED");
  const votes = running.filter(({ mode }) => mode !== "CONSENSUS");
  const isAwaited = votes
    .flatMap(({ eligibleDelegations }) => eligibleDelegations)
    .some(({ delegation, hasVoted }) => delegation.id === scene.visitorId && !hasVoted);
  const presses = [
    ...running.map(({ id }) => step(scene, "CloseBallot", { ballotId: id }, 0)),
    ...ballots.map(({ id }) => step(scene, "DeclareDecision", { ballotId: id }, 0)),
  ];
  const timeToObject = scene.visitorId ? PATIENCE / 2 : 8;
  yield { ...together(presses), after: isAwaited ? PATIENCE : votes.length > 0 ? 2 : timeToObject, rest: 6 };
}

function* speakerSteps(scene: Scene, { id: agendaItemId, speakersList }: Item): Steps {
  const { speaker } = scene;
  const urgent = (due: Step): Step => ({ ...due, isUrgent: true });
  if (speaker?.state === "CALLED") yield urgent(step(scene, "StartSpeaking", { interventionId: speaker.id }, 0));
  if (speaker) yield urgent(step(scene, "EndSpeech", { interventionId: speaker.id }, 12));
  const queued = speakersList.interventions.filter(({ state }) => state === "QUEUED");
  if (queued.length === 0) return;
  const call = step(scene, "CallSpeaker", { agendaItemId }, 0);
  yield urgent({ ...call, key: `${call.key} ${queued.map(({ id }) => id).join()}` });
}

/** The clock would wait for the empty seat of the visitor. It also runs on while the simulation pauses, and nobody answers. */
function* rankingSteps(scene: Scene, { id: breakoutId, ranking, plannedStep, timerEndsAt, ideas }: Breakout): Steps {
  const ask = step(scene, "OpenRanking", { breakoutId, includesIdeas: true }, 2);
  const hasNoClock = !plannedStep || !timerEndsAt;
  if (ranking?.isOpen) yield step(scene, "CloseRanking", { rankingId: ranking.id }, scene.visitorId ? PATIENCE : 4);
  else if (ranking?.answerCount === 0) yield { ...ask, key: `${ask.key} ${ranking.id}` };
  else if (!ranking && hasNoClock && ideas.edges.length > 1) yield ask;
}

/** An amendment with support and without opposition is agreed. The room votes on any other. */
export function* amendmentSteps(scene: Scene, text: Text): Steps {
  const { amendments, votingOrder } = text;
  const { recommendationId, expectedVersion } = asRead(text);
  const inOrder = votingOrder.flatMap(({ amendment }) => amendments.filter(({ id }) => id === amendment.id));
  const wait = scene.visitorId ? 10 : 6;
  for (const { id: amendmentId, wordingHash, canBeAgreed, supporterIds } of inOrder.filter(isOpen)) {
    const seen = { amendmentId, wordingHash, expectedVersion };
    if (canBeAgreed && supporterIds.length > 1) yield { ...step(scene, "AgreeAmendment", seen, wait), rest: 4 };
    yield again(step(scene, "PutAmendmentToVote", { recommendationId, ...seen, ...LIVE_VOTE }, wait), text);
  }
}

/** The same step is due again if the text has changed since, or its ballot has not decided it. */
export function again(due: Step, text: Text): Step {
  const { currentVersion, amendments, ballots } = text;
  return { ...due, key: `${due.key} ${currentVersion.number} ${amendments.length} ${ballots.length}` };
}

/** Returns one press that sends several mutations. It fails only if all do. */
export function together(actions: readonly Action[]): Action {
  const run = async (): Promise<unknown> => {
    let result: unknown = null;
    for (const part of actions) result = (await part.run()) ?? result;
    return result;
  };
  return { key: actions.map(({ key }) => key).join(), run };
}

export function step(scene: Scene, name: string, input: object, after: number): Step {
  return { ...action(scene, scene.chair, name, input), after };
}
