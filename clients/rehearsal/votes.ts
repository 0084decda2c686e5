import { randomUUID } from "node:crypto";
import type { Person } from "./person.js";
import type { BallotScript, Choice, VoteScript } from "./script-types.js";
import type { RoundTable } from "./round-table.js";
import type { Simulation } from "./simulation.js";
import { readVersion } from "./text-on-screen.js";

/** What the ballot decides: a recommendation or one of its amendments. */
export interface BallotSubject {
  readonly recommendationId: string;
  readonly amendmentId?: string;
}

export interface Decision {
  readonly outcome: string;
  /** Null if the counts of a secret ballot are withheld. */
  readonly tally: { readonly for: number; readonly against: number; readonly abstain: number } | null;
}

interface OpenedBallot {
  readonly ballot: { readonly id: string };
}

interface CalledDelegation {
  readonly ballot: {
    readonly calledDelegations: readonly { readonly delegation: { country: { code: string } | null } }[];
  };
}

const OPERATION_BY_MODE = {
  RECORDED: "OpenBallot",
  CONSENSUS: "AskForConsensus",
  ROLL_CALL: "OpenRollCall",
  SECRET: "OpenSecretBallot",
} as const;

/** The chair waits this long for objections before it closes a ballot by consensus. */
const OBJECTION_SECONDS = 20;
/** The time between closing a ballot and declaring its decision. */
const ANNOUNCEMENT_SECONDS = 6;
const LOCK_SECONDS = 10;

/** Opens a ballot, casts the votes of the script, closes it and declares the decision. Returns null if it could not be opened. */
export async function playBallot(
  roundTable: RoundTable,
  question: BallotSubject,
  vote: BallotScript,
): Promise<Decision | null> {
  const { simulation, chair } = roundTable;
  const { mode, tallyVisibility } = vote;
  const visibility = mode === "RECORDED" || mode === "ROLL_CALL" ? { tallyVisibility } : {};
  const document = question.amendmentId ? "PutAmendmentToVote" : OPERATION_BY_MODE[mode];
  await roundTable.room.waitForChair();
  const expectedVersion = await readVersion(simulation, chair, question.recommendationId);
  const input = { ...question, expectedVersion, mode, ...visibility, idempotencyKey: chair.idempotencyKey() };
  const opened = await simulation.mutate<OpenedBallot>(chair, document, input);
  if (!opened) return reportSkipped(roundTable, vote);
  simulation.statistics.ballots += 1;
  const ballotId = opened.ballot.id;
  simulation.ownBallotIds.add(ballotId);
  if (mode === "ROLL_CALL") await callDelegations(roundTable, ballotId, vote);
  else if (mode !== "CONSENSUS") await castVotes(roundTable, ballotId, vote);
  // The server closes a ballot by consensus at the first objection.
  const isOver = mode === "CONSENSUS" && (await waitForObjection(roundTable, ballotId, vote));
  if (!isOver) await closeBallot(roundTable, ballotId, vote);
  await Promise.all(
    vote.ballots.filter(({ after }) => after === null).map((one) => voteTooLate(roundTable, ballotId, one)),
  );
  await simulation.pace.pause(ANNOUNCEMENT_SECONDS);
  const declared = await simulation.mutate<{ ballot: { decision: Decision | null } }>(chair, "DeclareDecision", {
    ballotId,
  });
  return declared?.ballot.decision ?? null;
}

function reportSkipped({ simulation, code }: RoundTable, { mode }: BallotScript): null {
  if (mode === "SECRET")
    simulation.report(code, "the secret ballot is omitted: the server does not support it, or rejected it");
  return null;
}

async function castVotes(roundTable: RoundTable, ballotId: string, { mode, ballots }: BallotScript): Promise<void> {
  await Promise.all(
    ballots.map(async (one) => {
      if (one.after === null) return;
      await roundTable.simulation.pace.pause(one.after);
      if (mode === "SECRET")
        await castSealed(roundTable.simulation, roundTable.simulation.head(one.who), ballotId, one.choice);
      else await castOpen(roundTable, ballotId, one);
    }),
  );
}

async function castOpen({ simulation }: RoundTable, ballotId: string, one: VoteScript): Promise<void> {
  const head = simulation.head(one.who);
  const send = async (mutation: string, choice: Choice): Promise<void> => {
    const result = await simulation.mutate(head, mutation, {
      ballotId,
      choice,
      idempotencyKey: head.idempotencyKey(),
    });
    if (result && mutation === "CastVote") simulation.statistics.votes += 1;
  };
  await send("CastVote", one.choice);
  if (!one.then) return;
  await simulation.pace.pause(4);
  await send(one.then.deed === "CHANGE" ? "ChangeVote" : "CastVote", one.then.choice);
}

/** Casts a secret vote with the option that the server offers this person for the choice. */
export async function castSealed(
  simulation: Simulation,
  head: Person,
  ballotId: string,
  choice: Choice,
): Promise<void> {
  const paper = await simulation.query<{ ballot: { options: { id: string; choice: Choice }[] | null } | null }>(
    head,
    "SecretBallotPaper",
    { id: ballotId },
  );
  const optionId = paper?.ballot?.options?.find((option) => option.choice === choice)?.id;
  if (!optionId) return;
  const input = { ballotId, optionId, idempotencyKey: randomUUID() };
  if (await simulation.mutate(head, "CastSecretVote", input)) simulation.statistics.votes += 1;
}

/** Calls one delegation after the other. The server calls delegations that did not vote a second time at the end. */
async function callDelegations(roundTable: RoundTable, ballotId: string, { ballots }: BallotScript): Promise<void> {
  const { simulation, chair } = roundTable;
  const votes = new Map(ballots.map((one) => [one.who, one]));
  for (let lastCall = 0; ; lastCall += 1) {
    const called = await simulation.mutate<CalledDelegation>(chair, "CallNextDelegation", { ballotId, lastCall });
    const country = called?.ballot.calledDelegations.at(-1)?.delegation.country?.code.toLowerCase();
    if (!country) return;
    await simulation.pace.pause(3);
    const vote = votes.get(country);
    if (vote) await castOpen(roundTable, ballotId, vote);
    votes.delete(country);
  }
}

/** Returns whether a delegation objected. */
async function waitForObjection(
  { simulation }: RoundTable,
  ballotId: string,
  { objection }: BallotScript,
): Promise<boolean> {
  await simulation.pace.pause(objection ? OBJECTION_SECONDS / 2 : OBJECTION_SECONDS);
  if (!objection) return false;
  const { who, reason } = objection;
  return (await simulation.mutate(simulation.head(who), "ObjectToConsensus", { ballotId, reason })) !== null;
}

/** Closes the ballot at once, or with a countdown. The countdown runs on the server's clock, so it is not faster. */
async function closeBallot(roundTable: RoundTable, ballotId: string, { mode, end }: BallotScript): Promise<void> {
  const { simulation, chair, watcher } = roundTable;
  if (end === "CLOSE" || mode !== "RECORDED") return void (await simulation.mutate(chair, "CloseBallot", { ballotId }));
  const seconds = Math.max(3, Math.round(LOCK_SECONDS / simulation.pace.speed));
  if (!(await simulation.mutate(chair, "LockBallot", { ballotId, seconds }))) return;
  if (await watcher.waitForClose(ballotId, (seconds + 10) * 1_000)) return simulation.pace.check();
  simulation.statistics.addError("LockBallot: the countdown ended, but no event reported that the ballot closed");
}

/** Votes after the close, which the server rejects, and then records how the delegation intended to vote. */
async function voteTooLate({ simulation }: RoundTable, ballotId: string, { who, choice }: VoteScript): Promise<void> {
  const head: Person = simulation.head(who);
  await simulation.mutate(head, "CastVote", { ballotId, choice, idempotencyKey: head.idempotencyKey() });
  await simulation.mutate(head, "RecordVoteIntention", { ballotId, choice });
}

/** Returns a short description of a decision. */
export function describeDecision(decision: Decision | null): string {
  if (!decision) return "no decision";
  const { outcome, tally } = decision;
  const text = outcome.toLowerCase().replaceAll("_", " ");
  // A consensus has no votes.
  const isCounted = tally !== null && tally.for + tally.against + tally.abstain > 0;
  return isCounted ? `${text}, ${tally.for} for, ${tally.against} against, ${tally.abstain} abstaining` : text;
}
