import type { Stance } from "./drafting-room.js";
import { playDrafting } from "./drafting.js";
import { type Locale, type Paragraph, textIn } from "./phrases.js";
import type { AmendmentScript, BallotScript, RecommendationScript, VoteScript } from "./script-types.js";
import type { RoundTable } from "./round-table.js";
import type { Simulation } from "./simulation.js";
import { describeDecision, playBallot } from "./votes.js";

interface TextResult {
  readonly recommendation: {
    readonly sponsors: readonly { delegation: { country: { code: string } | null } }[];
    readonly currentVersion: {
      readonly number: number;
      readonly paragraphs: readonly { paragraphId: string; kind: Paragraph["kind"]; text: string }[];
      readonly languages: readonly {
        locale: Locale;
        conformity: string | null;
        missingParagraphs: readonly { paragraphId: string; text: string }[];
      }[];
    } | null;
  } | null;
}

interface ProposalResult {
  readonly recommendation: { readonly id: string; readonly symbol: string };
}

/** The id and the symbol of a recommendation or an amendment. */
export interface TextReference {
  readonly id: string;
  readonly symbol: string;
}

/** Proposes a text, directly or as a draft first, with sponsors and comments. Returns null if the proposal was rejected. */
export async function proposeText(
  roundTable: RoundTable,
  agendaItemId: string,
  text: RecommendationScript,
  topicId: string | null = null,
): Promise<TextReference | null> {
  const { simulation } = roundTable;
  const proposer = simulation.head(text.proposer);
  for (const { words } of text.paragraphs) simulation.rememberTranslations(words);
  const paragraphs = text.paragraphs.map(({ kind, words }) => ({ kind, text: textIn(words, text.locale) }));
  const { locale } = text;
  const input = {
    agendaItemId,
    topicId,
    locale,
    title: textIn(text.title, locale),
    paragraphs,
    idempotencyKey: proposer.idempotencyKey(),
  };
  await simulation.pace.pause(20);
  const result = await simulation.mutate<ProposalResult>(
    proposer,
    text.isDraft ? "DraftRecommendation" : "ProposeRecommendation",
    input,
  );
  if (!result) return null;
  const { id: recommendationId, symbol } = result.recommendation;
  for (const who of text.sponsors) {
    await simulation.pace.pause(4);
    await simulation.mutate(simulation.head(who), "SponsorRecommendation", { recommendationId });
  }
  if (text.isDraft) await simulation.mutate(proposer, "ProposeDraft", { recommendationId });
  await Promise.all(
    text.comments.map(async ({ who, words, after }) => {
      await simulation.pace.pause(after);
      const author = simulation.head(who);
      const comment = { recommendationId, body: words, idempotencyKey: author.idempotencyKey() };
      await simulation.mutate(author, "PostComment", comment);
    }),
  );
  return { id: recommendationId, symbol };
}

/** Plays the amendments: they are proposed, ruled on, then accepted by the sponsors, or agreed or voted on paragraph by paragraph. */
export async function playAmendments(
  roundTable: RoundTable,
  text: RecommendationScript,
  { id: recommendationId }: TextReference,
): Promise<void> {
  const { simulation, chair } = roundTable;
  const votes = new Map<string, AmendmentScript>();
  for (const motion of text.amendments) {
    await simulation.pace.pause(15);
    const amendmentId = await proposeAmendment(roundTable, text, recommendationId, motion);
    if (!amendmentId) continue;
    const { isInOrder, isFriendly } = motion;
    const reason = isInOrder ? {} : { reason: "It concerns another subject." };
    await simulation.mutate(chair, "RuleOnAmendment", { amendmentId, isInOrder, ...reason });
    if (isInOrder && isFriendly) await acceptAmendment(roundTable, recommendationId, amendmentId, text);
    votes.set(amendmentId, motion);
    roundTable.room.stances.set(amendmentId, stancesOf(motion));
  }
  await playDrafting(roundTable, text, recommendationId, (only) =>
    voteOnAmendments(roundTable, text, recommendationId, votes, only),
  );
  await voteOnAmendments(roundTable, text, recommendationId, votes);
}

/** Delegations take the position with which they would vote. */
function stancesOf({ vote }: AmendmentScript): Map<string, Stance> {
  const decided = vote.ballots.filter(({ choice }) => choice !== "ABSTAIN");
  return new Map(decided.map(({ who, choice }) => [who, choice === "FOR" ? "SUPPORT" : "OPPOSE"]));
}

async function proposeAmendment(
  roundTable: RoundTable,
  text: RecommendationScript,
  recommendationId: string,
  motion: AmendmentScript,
): Promise<string | null> {
  const { simulation } = roundTable;
  const mover = simulation.head(motion.who);
  const version = (await loadText(simulation, mover, recommendationId))?.currentVersion;
  const operative = version?.paragraphs.filter(({ kind }) => kind === "OPERATIVE") ?? [];
  const target = operative[motion.place % Math.max(1, operative.length)];
  if (!version || !target || (motion.kind === "DELETE" && operative.length < 2)) return null;
  if (motion.words) simulation.rememberTranslations(motion.words);
  const words = motion.words ? { text: textIn(motion.words, text.locale) } : {};
  const place =
    motion.kind === "ADD"
      ? { afterParagraphId: operative.at(-1)!.paragraphId, paragraphKind: "OPERATIVE" }
      : { paragraphId: target.paragraphId };
  const change = { recommendationId, expectedVersion: version.number, kind: motion.kind, ...place, ...words };
  const result = await simulation.mutate<{ amendment: { id: string } }>(mover, "ProposeAmendment", {
    ...change,
    idempotencyKey: mover.idempotencyKey(),
  });
  return result?.amendment.id ?? null;
}

/** Accepts an amendment as all sponsors that the simulation controls. */
async function acceptAmendment(
  { simulation }: RoundTable,
  recommendationId: string,
  amendmentId: string,
  text: RecommendationScript,
): Promise<void> {
  const recommendation = await loadText(simulation, simulation.head(text.proposer), recommendationId);
  const controlled = new Set([text.proposer, ...text.sponsors]);
  for (const { delegation } of recommendation?.sponsors ?? []) {
    const who = delegation.country?.code.toLowerCase() ?? "";
    await simulation.pace.pause(3);
    if (controlled.has(who)) await simulation.mutate(simulation.head(who), "AcceptAmendment", { amendmentId });
  }
}

/** Queries the voting order again after each vote, because an adopted amendment may make others obsolete. */
async function voteOnAmendments(
  roundTable: RoundTable,
  text: RecommendationScript,
  recommendationId: string,
  motions: ReadonlyMap<string, AmendmentScript>,
  only?: ReadonlySet<string>,
): Promise<void> {
  const { simulation, chair } = roundTable;
  const tried = new Set<string>();
  for (;;) {
    await admitOtherAmendments(roundTable, recommendationId);
    const result = await simulation.query<{
      recommendation: { votingOrder: { amendment: TextReference }[] } | null;
    }>(chair, "VotingOrder", { recommendationId });
    const order = result?.recommendation?.votingOrder.map(({ amendment }) => amendment) ?? [];
    const next = order.find(({ id }) => !tried.has(id) && (only?.has(id) ?? true));
    if (!next) return;
    tried.add(next.id);
    const vote = motions.get(next.id)?.vote ?? votesFrom(roundTable.room.stances.get(next.id), text.votes.at(-1)!);
    const decision = await playBallot(
      roundTable,
      { recommendationId, amendmentId: next.id },
      { ...vote, mode: "RECORDED" },
    );
    simulation.report(roundTable.code, `amendment ${next.symbol}: ${describeDecision(decision)}`);
  }
}

/** Returns the ballot on an amendment that the script does not have. Without positions, delegations vote as on the text. */
function votesFrom(stances: ReadonlyMap<string, Stance> | undefined, onText: BallotScript): BallotScript {
  if (!stances) return onText;
  const ballots = [...stances].map(([who, stance], index): VoteScript => {
    return {
      who,
      choice: stance === "SUPPORT" ? "FOR" : "AGAINST",
      after: 2 + (20 * index) / stances.size,
      then: null,
    };
  });
  return { ...onText, ballots };
}

/** A person who tries out a free seat may have proposed an amendment. The chair rules it in order, and it is voted on. */
async function admitOtherAmendments({ simulation, chair }: RoundTable, recommendationId: string): Promise<void> {
  const result = await simulation.query<{ recommendation: { amendments: { id: string; state: string }[] } | null }>(
    chair,
    "AmendmentStates",
    { recommendationId },
  );
  for (const { id: amendmentId, state } of result?.recommendation?.amendments ?? [])
    if (state === "PROPOSED") await simulation.mutate(chair, "RuleOnAmendment", { amendmentId, isInOrder: true });
}

/**
 * Files the missing translations as the secretariat. Returns false if some are still missing: the simulation cannot translate texts
 * that people wrote themselves, so the plenary cannot vote on them.
 */
export async function fileTranslations(simulation: Simulation, recommendationId: string): Promise<boolean> {
  const secretariat = simulation.person("secretariat");
  const version = (await loadText(simulation, secretariat, recommendationId))?.currentVersion;
  let isComplete = version !== undefined;
  for (const { locale, missingParagraphs } of version?.languages ?? []) {
    const paragraphs = missingParagraphs.flatMap(({ paragraphId, text }) => {
      const words = simulation.translations.get(text);
      return words ? [{ paragraphId, text: textIn(words, locale) }] : [];
    });
    if (paragraphs.length < missingParagraphs.length) isComplete = false;
    else if (paragraphs.length > 0) {
      await simulation.pace.pause(10);
      const filed = { recommendationId, expectedVersion: version!.number, locale, paragraphs, isConformed: true };
      if (!(await simulation.mutate(secretariat, "FileTranslation", filed))) isComplete = false;
    }
  }
  return isComplete;
}

async function loadText(simulation: Simulation, by: Parameters<Simulation["query"]>[0], recommendationId: string) {
  return (await simulation.query<TextResult>(by, "Text", { recommendationId }))?.recommendation ?? null;
}
