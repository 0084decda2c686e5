/**
 * The second part of the walkthrough: an amendment, an objection to consensus, a vote, and forwarding to the plenary.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { type Feed, type Person, requireSuccess, WalkthroughError } from "./people.js";
import { type Ballot, type Country, say } from "./output.js";

export interface Delegate {
  readonly country: Country;
  readonly person: Person;
}

/** The state after the first part: the agenda item is under discussion, and the quorum is reached. */
export interface DebateContext {
  readonly facilitator: Person;
  readonly agendaItemId: string;
  readonly feed: Feed;
  readonly delegates: readonly Delegate[];
  /** The start of all idempotency keys of this run. */
  readonly run: string;
  readonly pace: number;
  readonly step: (title: string) => void;
}

interface Recommendation {
  readonly id: string;
  readonly symbol: string;
}

/** Returns a sentence with the result. */
export async function amendAndForward(debate: DebateContext): Promise<string> {
  const recommendation = await amend(debate);
  await reachConsensus(debate, recommendation);
  return forward(debate, recommendation);
}

const PARAGRAPHS = [
  { kind: "PREAMBULAR", text: "Convinced that officers who know each other act faster," },
  { kind: "OPERATIVE", text: "Recommends that bureaus exchange the names of their officers on duty;" },
  { kind: "OPERATIVE", text: "Asks the bureaus to keep this list up to date." },
];
const AMENDED = "Recommends that bureaus exchange the names and telephone numbers of their officers on duty;";

/** Proposes a text, and an amendment to it that the round table adopts by vote. */
async function amend(debate: DebateContext): Promise<Recommendation> {
  const { facilitator, agendaItemId, feed, delegates, run } = debate;
  const [, proposer, mover] = delegates;
  debate.step("An amendment");
  const title = "Officers who know each other";
  const proposal = { agendaItemId, title, paragraphs: PARAGRAPHS, idempotencyKey: `${run}-second` };
  say(
    `${proposer!.country.name} proposes a recommendation with paragraphs. ${mover!.country.name} proposes to change one of them.`,
  );
  const { recommendation } = await feed.waitForEventOf("RecommendationProposedEvent", async () =>
    requireSuccess(
      await proposer!.person.mutate<{ recommendation: Recommendation }>("ProposeRecommendation", proposal),
      title,
    ),
  );
  const { id: recommendationId } = recommendation;
  const paragraphId = (await paragraphsOf(proposer!.person, recommendationId))[1]!.paragraphId;
  const change = { recommendationId, expectedVersion: 1, kind: "REPLACE", paragraphId, text: AMENDED };
  const { amendment } = await feed.waitForEventOf("AmendmentProposedEvent", async () =>
    requireSuccess(
      await mover!.person.mutate<{ amendment: Recommendation }>("ProposeAmendment", change),
      "The amendment",
    ),
  );
  const ruling = { amendmentId: amendment.id, isInOrder: true };
  await feed.waitForEventOf("AmendmentRuledEvent", async () =>
    requireSuccess(await facilitator.mutate("RuleOnAmendment", ruling), "The ruling"),
  );
  await vote(debate, "PutAmendmentToVote", { recommendationId, amendmentId: amendment.id }, "amendment");
  const [, changed] = await paragraphsOf(proposer!.person, recommendationId);
  say(`The text now has a second version. Paragraph ${changed!.number}: “${changed!.text}”`);
  return recommendation;
}

/** Asks for consensus, which one delegation prevents with an objection. Then the round table votes. */
async function reachConsensus(debate: DebateContext, { id: recommendationId }: Recommendation): Promise<void> {
  const { facilitator, feed, delegates } = debate;
  const objector = delegates[3]!;
  debate.step("Consensus and an objection");
  const request = { recommendationId, mode: "CONSENSUS", idempotencyKey: `${debate.run}-consensus` };
  const { ballot } = await feed.waitForEventOf("BallotOpenedEvent", async () =>
    requireSuccess(await facilitator.mutate<{ ballot: Ballot }>("AskForConsensus", request), "Asking for consensus"),
  );
  say(`${facilitator.name} asks whether the text can be adopted by consensus.`);
  const reason = "We need to ask our capital first.";
  say(`${objector.country.name} objects: “${reason}” Now there must be a vote.`);
  await feed.waitForEventOf("BallotClosedEvent", async () =>
    requireSuccess(await objector.person.mutate("ObjectToConsensus", { ballotId: ballot.id, reason }), "The objection"),
  );
  await declare(debate, ballot.id);
  await vote(debate, "OpenBallot", { recommendationId }, "after-consensus");
}

/** Forwards the adopted text to the plenary, which gets a copy that is linked to the original. */
async function forward({ facilitator, feed, delegates, step }: DebateContext, text: Recommendation): Promise<string> {
  step("Forwarding to the plenary");
  const found = await facilitator.data<{ recommendation: { forwardingTargets: readonly { agendaItemId: string }[] } }>(
    "PlenaryItemsForText",
    { recommendationId: text.id },
  );
  const input = { recommendationId: text.id, agendaItemId: found.recommendation.forwardingTargets[0]?.agendaItemId };
  await feed.waitForEventOf("RecommendationForwardedEvent", async () =>
    requireSuccess(await facilitator.mutate("ForwardRecommendation", input), "Forwarding"),
  );
  const { country, person } = delegates[1]!;
  const { recommendation } = await person.data<{
    recommendation: { lineage: { descendants: readonly { symbol: string; bodyTitle: string }[] } };
  }>("TextLineage", { recommendationId: text.id });
  const [copy] = recommendation.lineage.descendants;
  if (!copy) throw new WalkthroughError("The copy of the text in the plenary was not found.");
  say(`${country.name}, which is a member of both, can see the copy: ${copy.symbol}, ${copy.bodyTitle}.`);
  return `${text.symbol}: amended, adopted after an objection, and forwarded to the plenary as ${copy.symbol}.`;
}

const CHOICES = ["FOR", "FOR", "AGAINST", "FOR", "ABSTAIN"];

/** Opens a ballot. Some delegations vote, and the chair closes it and declares the decision. */
async function vote(debate: DebateContext, operation: string, question: object, key: string): Promise<void> {
  const { facilitator, feed, delegates, run } = debate;
  const opening = { ...question, mode: "RECORDED", idempotencyKey: `${run}-${key}` };
  const { ballot } = await feed.waitForEventOf("BallotOpenedEvent", async () =>
    requireSuccess(await facilitator.mutate<{ ballot: Ballot }>(operation, opening), "Opening the ballot"),
  );
  say(`${facilitator.name} opens a ballot: ${ballot.question}`);
  for (const [at, choice] of CHOICES.entries()) {
    const cast = { ballotId: ballot.id, choice, idempotencyKey: `${run}-${key}-${at}` };
    await feed.waitForEventOf("VoteCastEvent", async () =>
      requireSuccess(await delegates[at]!.person.mutate("CastVote", cast), "A vote"),
    );
    await sleep(debate.pace);
  }
  const closed = await feed.waitForEventOf("BallotClosedEvent", async () =>
    requireSuccess(await facilitator.mutate<{ ballot: Ballot }>("CloseBallot", { ballotId: ballot.id }), "Closing"),
  );
  say(closed.ballot.decision!.explanation);
  await declare(debate, ballot.id);
}

async function declare({ facilitator, feed }: DebateContext, ballotId: string): Promise<void> {
  await feed.waitForEventOf("DecisionDeclaredEvent", async () =>
    requireSuccess(await facilitator.mutate("DeclareDecision", { ballotId }), "Declaring the decision"),
  );
}

interface Paragraph {
  readonly paragraphId: string;
  readonly number: string | null;
  readonly text: string;
}

async function paragraphsOf(person: Person, recommendationId: string): Promise<readonly Paragraph[]> {
  const { recommendation } = await person.data<{
    recommendation: { currentVersion: { paragraphs: readonly Paragraph[] } };
  }>("Text", { recommendationId });
  return recommendation.currentVersion.paragraphs;
}
