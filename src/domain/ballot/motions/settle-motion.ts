import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { adaptAmendmentsToRevision } from "../../recommendation/amendments/adoption/settle-amendments.js";
import type { Paragraph } from "../../recommendation/paragraphs.rules.js";
import { Recommendation, RecommendationState } from "../../recommendation/recommendation.entity.js";
import { RecommendationRevisedEvent } from "../../recommendation/recommendation.events.js";
import {
  type CurrentText,
  type MergedTranslation,
  readCurrentText,
  replaceText,
  type TextChange,
} from "../../recommendation/versions/text-versions.js";
import { refuseState } from "../../refusals.js";
import { returnToAgenda } from "../../round-table/agenda-items/agenda.service.js";
import type { Ballot } from "../ballot.entity.js";
import type { Outcome } from "../ballot.enums.js";
import { isLive } from "../ballot.policy.js";
import { Decision } from "../decisions/decision.entity.js";
import { hasOperativeParagraph } from "../opening/operative.rules.js";
import { MotionResult } from "./motion.enums.js";
import { RecommendationStateChangedEvent } from "../motion.events.js";
import { divide, resultOf } from "../motion.rules.js";
import { lapseProposals } from "../../recommendation/proposals/end-proposals.js";
import { changeState } from "../../recommendation/change-state.js";
import { ProposalLapseCause } from "../../recommendation/proposals/proposal.enums.js";

const { DEFERRED, NOT_ADOPTED, UNDER_CONSIDERATION } = RecommendationState;

/** Applies the result of a motion to its text. The caller must have locked the text. */
export async function settleMotion(tx: Transaction, ballot: Ballot, outcome: Outcome): Promise<void> {
  const text = await tx.findOneByOrFail(Recommendation, { id: ballot.recommendationId });
  const effect = await effectOf(tx, ballot, outcome);
  if (!effect) return;
  await applyMotionState(tx, text, effect.state);
  if (effect.remaining) await revise(tx, text, effect.votedOn, { paragraphs: effect.remaining });
}

/** Undoes the result of a motion whose ballot is being annulled. Throws like `requireMotionReopenable()`. */
export async function reopenMotion(tx: Transaction, ballot: Ballot): Promise<void> {
  await requireMotionReopenable(tx, ballot);
  const effect = await appliedEffectOf(tx, ballot);
  if (!effect) return;
  const text = await tx.findOneByOrFail(Recommendation, { id: ballot.recommendationId });
  await applyMotionState(tx, text, UNDER_CONSIDERATION);
  if (effect.remaining) {
    const current = await readCurrentText(tx, text);
    const { votedOn } = effect;
    const translations = await removedTranslations(tx, votedOn, current);
    await revise(tx, text, current, { paragraphs: votedOn.paragraphs, translations, restores: votedOn.version.number });
  }
  await returnToAgenda(tx, text.agendaItemId);
}

/** Throws a `Refusal` if later steps rest on the result of a motion, so that its ballot cannot be annulled. */
async function requireMotionReopenable(tx: EntityManager, ballot: Ballot): Promise<void> {
  const effect = await appliedEffectOf(tx, ballot);
  if (!effect) return;
  const text = await tx.findOneByOrFail(Recommendation, { id: ballot.recommendationId });
  if (text.state !== effect.state)
    refuseState(
      "RECOMMENDATION_STATE",
      text,
      `The recommendation is ${text.state}. The ballot cannot be annulled, because later steps depend on its decision.`,
    );
  if (!effect.remaining) return;
  const later: { id: string }[] = await tx.query(
    `SELECT b.id FROM ballot b JOIN decision d ON d.ballot_id = b.id
     WHERE b.recommendation_id = $1 AND b.version_number > $2 AND (b.state = 'CLOSED'
       OR b.state = 'DECLARED' AND (d.outcome = 'ADOPTED' OR d.outcome = 'NOT_ADOPTED' AND b.mode <> 'CONSENSUS'))`,
    [text.id, ballot.versionNumber],
  );
  if (later.length > 0)
    refuseState("LATER_DECISIONS", text.state, "Later ballots rest on this separate vote. Annul them first.", later);
  const { paragraphs, version } = await readCurrentText(tx, text);
  if (wordingOf(paragraphs) !== wordingOf(effect.remaining) || version.title !== effect.votedOn.version.title)
    refuseState(
      "LATER_DECISIONS",
      text,
      "The text has changed since this separate vote. Propose an amendment to bring the paragraphs back.",
    );
}

/** Sets the state of a text for a motion, and publishes it if it is new. */
export async function applyMotionState(
  tx: Transaction,
  text: Recommendation,
  state: RecommendationState,
): Promise<void> {
  if (text.state === state) return;
  await changeState(tx, [text.id], state);
  tx.publish(RecommendationStateChangedEvent, text.roundTableId, { recommendationId: text.id });
  if (state === DEFERRED || state === NOT_ADOPTED)
    await lapseProposals(tx, { recommendationId: text.id }, ProposalLapseCause.TEXT_ENDED);
}

/** What the result of a motion does to its text. */
interface Effect {
  readonly state: RecommendationState;
  readonly votedOn: CurrentText;
  /** The paragraphs of the new version; null if there is none. */
  readonly remaining: readonly Paragraph[] | null;
}

/** Returns null if nothing was decided. */
async function effectOf(tx: EntityManager, ballot: Ballot, outcome: Outcome): Promise<Effect | null> {
  const result = resultOf(ballot.motionKind!, ballot.mode, outcome);
  if (result === MotionResult.NO_QUORUM || result === MotionResult.NO_CONSENSUS) return null;
  const votedOn = await readCurrentText(tx, { id: ballot.recommendationId, currentVersion: ballot.versionNumber });
  if (result === MotionResult.CARRIED) return { state: DEFERRED, votedOn, remaining: null };
  if (result !== MotionResult.NOT_RETAINED) return { state: UNDER_CONSIDERATION, votedOn, remaining: null };
  const { remaining } = divide(votedOn.paragraphs, ballot.motionParagraphIds!);
  if (!hasOperativeParagraph(remaining)) return { state: NOT_ADOPTED, votedOn, remaining: null };
  return { state: UNDER_CONSIDERATION, votedOn, remaining };
}

/** Returns null also if the result waits for its declaration. */
async function appliedEffectOf(tx: EntityManager, ballot: Ballot): Promise<Effect | null> {
  if (ballot.declaredAt === null && !isLive(ballot)) return null;
  return effectOf(tx, ballot, (await tx.findOneByOrFail(Decision, { ballotId: ballot.id })).outcome);
}

async function revise(
  tx: Transaction,
  text: Recommendation,
  current: CurrentText,
  change: Omit<TextChange, "by">,
): Promise<void> {
  const version = await replaceText(tx, text, current, { ...change, by: null });
  tx.publish(RecommendationRevisedEvent, text.roundTableId, { recommendationId: text.id, version });
  await adaptAmendmentsToRevision(tx, text, current.paragraphs, change.paragraphs, "KEPT");
}

/** Returns the translations of the paragraphs that the earlier version has and the later one lacks. */
function removedTranslations(
  tx: EntityManager,
  earlier: CurrentText,
  later: CurrentText,
): Promise<MergedTranslation[]> {
  return tx.query(
    "SELECT paragraph_id AS id, locale, text FROM paragraph_text WHERE version_id = $1 AND locale <> $2 AND paragraph_id <> ALL($3)",
    [earlier.version.id, earlier.version.originalLocale, later.paragraphs.map(({ id }) => id)],
  );
}

const wordingOf = (paragraphs: readonly Paragraph[]): string =>
  JSON.stringify(paragraphs.map(({ id, kind, level, text }) => [id, kind, level, text]));
