import { createHash } from "node:crypto";
import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { canonicalJson } from "../../../platform/kernel/json.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { unsettledAmendments } from "../../recommendation/amendments/adoption/settle-amendments.js";
import { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { amendmentSymbol } from "../../recommendation/amendments/amendment.rules.js";
import { changesOf, wordingOf } from "../../recommendation/amendments/change.rules.js";
import * as vote from "../../recommendation/amendments/amendment-vote.js";
import { requireNoWaitingProposal } from "../../recommendation/proposals/end-proposals.js";
import { Recommendation, RecommendationState } from "../../recommendation/recommendation.entity.js";
import { textsHash } from "../../recommendation/paragraphs.rules.js";
import { isVotable } from "../../recommendation/recommendation.rules.js";
import { citingText, requireNoShiftedReference } from "../../recommendation/references/shifted-references.js";
import {
  Conformity,
  RecommendationText,
  RecommendationVersion,
} from "../../recommendation/versions/recommendation-version.entity.js";
import { requireSponsors } from "../../recommendation/sponsorship.service.js";
import { refuseState } from "../../refusals.js";
import { returnToAgenda } from "../../round-table/agenda-items/agenda.service.js";
import { requireNotOver } from "../../round-table/access.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import type { Ballot } from "../ballot.entity.js";
import { LanguageGateClosed } from "../ballot.errors.js";
import { BallotMode, Outcome } from "../ballot.enums.js";
import { Decision } from "../decisions/decision.entity.js";
import { type Question, questionOnAmendment, questionOnText } from "./question.rules.js";
import { reopenMotion, settleMotion } from "../motions/settle-motion.js";
import { hasOperativeParagraph } from "./operative.rules.js";
import { readCurrentText } from "../../recommendation/versions/text-versions.js";
import { changeState } from "../../recommendation/change-state.js";

/** What a ballot is about: the text or amendment as it was at the opening, with its hashes and the default question. */
export interface BallotSubject extends Question {
  readonly versionNumber: number;
  readonly versionHash: string;
  readonly subjectHash: string;
  readonly subject: string;
  readonly warnings: readonly string[];
}

/**
 * Returns the whole text as the subject of a ballot. Throws a `Refusal` if amendments or references are unsettled, if there are too
 * few sponsors, if the text has no operative paragraph, or if a required language is not conformed.
 */
export async function textAsSubject(
  tx: EntityManager,
  recommendation: Recommendation,
  requiredLanguages: readonly Locale[],
  minimumSponsors: number,
): Promise<BallotSubject> {
  const pending = await unsettledAmendments(tx, recommendation.id);
  if (pending.length > 0) {
    const symbols = pending.map(({ number }) => amendmentSymbol(recommendation.symbol, number)).join(", ");
    refuseState(
      "AMENDMENTS_PENDING",
      recommendation.state,
      `Amendments are decided first. Not settled yet: ${symbols}.`,
      pending,
    );
  }
  await requireNoWaitingProposal(tx, recommendation, "AMENDMENTS_PENDING");
  await requireSponsors(tx, recommendation, minimumSponsors);
  const { version, paragraphs } = await readCurrentText(tx, recommendation);
  if (!hasOperativeParagraph(paragraphs))
    refuseState(
      "NO_OPERATIVE_PARAGRAPH",
      recommendation,
      "The text has no operative paragraph, so there is nothing to adopt. Headings and annexes do not count.",
    );
  // A further round is on the words of the first, which can no longer be corrected.
  if (isVotable(recommendation.state)) requireNoShiftedReference(recommendation, citingText(version, paragraphs));
  const texts = await tx.findBy(RecommendationText, { versionId: version.id });
  const ready = texts.filter(({ conformity }) => conformity !== Conformity.DRAFT);
  const missing = requiredLanguages.filter((language) => !ready.some(({ locale }) => locale === language));
  if (missing.length > 0) refuse(new LanguageGateClosed(missing));
  return {
    versionNumber: version.number,
    versionHash: version.hash,
    warnings: [],
    subjectHash: textsHash(ready),
    subject: languagesOf(ready),
    ...questionOnText(recommendation.symbol, version.title, recommendation.titleTranslations),
  };
}

/**
 * Returns an amendment as the subject of a ballot and changes its state to PUT_TO_VOTE. If this is another round, the
 * amendment may have been rejected.
 */
export async function amendmentAsSubject(
  tx: Transaction,
  recommendation: Recommendation,
  amendmentId: string,
  isAnotherRound: boolean,
): Promise<BallotSubject> {
  const seen = await tx.findOneBy(Amendment, { id: amendmentId, recommendationId: recommendation.id });
  if (!seen) return refuse(new NotFound());
  if (isAnotherRound) await vote.reopenAmendment(tx, amendmentId);
  const { amendment, warnings } = await vote.putToVote(tx, amendmentId);
  const version = await currentVersionOf(tx, recommendation);
  const symbol = amendmentSymbol(recommendation.symbol, amendment.number);
  const subject = changeOf(amendment);
  return {
    versionNumber: version.number,
    versionHash: version.hash,
    warnings,
    subjectHash: sha256(subject),
    subject,
    ...questionOnAmendment(symbol, version.title, recommendation.titleTranslations),
  };
}

/** Returns whether an outcome decides about the text. Without a quorum or without consensus, nothing is decided. */
export function isSettled(ballot: Pick<Ballot, "mode">, outcome: Outcome): boolean {
  return outcome === Outcome.ADOPTED || (outcome === Outcome.NOT_ADOPTED && ballot.mode !== BallotMode.CONSENSUS);
}

/**
 * Applies a decision to the text or the amendment that was voted on. If nothing was decided (see `isSettled()`),
 * another ballot on it is possible.
 */
export async function settleSubject(tx: Transaction, ballot: Ballot, outcome: Outcome): Promise<void> {
  if (ballot.motionId !== null) return settleMotion(tx, ballot, outcome);
  if (!isSettled(ballot, outcome)) return releaseSubject(tx, ballot);
  const isAdopted = outcome === Outcome.ADOPTED;
  if (ballot.amendmentId !== null) return vote.settleAmendment(tx, ballot.amendmentId, isAdopted);
  const state = isAdopted ? RecommendationState.ADOPTED : RecommendationState.NOT_ADOPTED;
  await changeState(tx, [ballot.recommendationId], state);
}

/**
 * Reverses the effect of an annulled ballot, so that its text or amendment can be voted on again. Throws a `Refusal` if
 * later steps depend on the decision.
 */
export async function reopenSubject(tx: Transaction, roundTable: RoundTable, ballot: Ballot): Promise<void> {
  requireNotOver(roundTable);
  const { outcome } = await tx.findOneByOrFail(Decision, { ballotId: ballot.id });
  const { ADOPTED, NOT_ADOPTED, UNDER_CONSIDERATION } = RecommendationState;
  const later: { id: string; isOpen: boolean }[] = await tx.query(
    `SELECT b.id, b.closed_at IS NULL AS "isOpen" FROM ballot b
     WHERE b.recommendation_id = $1
       AND (b.closed_at IS NULL OR b.opened_at > (SELECT opened_at FROM ballot WHERE id = $3) AND b.amendment_id IS NOT DISTINCT FROM $2 AND b.motion_id IS NULL AND b.state <> 'CANCELLED')`,
    [ballot.recommendationId, ballot.amendmentId, ballot.id],
  );
  const open = later.filter(({ isOpen }) => isOpen);
  if (open.length > 0)
    refuseState("BALLOT_OPEN", ballot.state, "A ballot on this text is open. Close or cancel it first.", open);
  if (ballot.motionId !== null) return reopenMotion(tx, ballot);
  // A later ballot on the same question decides, so this annulment changes nothing.
  if (later.length > 0) return;
  const text = await tx.findOneByOrFail(Recommendation, { id: ballot.recommendationId });
  if (ballot.amendmentId !== null) {
    await vote.reverseDecision(tx, ballot.amendmentId);
    return returnToAgenda(tx, text.agendaItemId);
  }
  if (!isSettled(ballot, outcome)) return;
  if (text.state === UNDER_CONSIDERATION) return returnToAgenda(tx, text.agendaItemId);
  if (text.state !== ADOPTED && text.state !== NOT_ADOPTED)
    refuseState(
      "RECOMMENDATION_STATE",
      text,
      `The recommendation is ${text.state}. The ballot cannot be annulled, because later steps depend on its decision.`,
    );
  await requireUnpublished(tx, text);
  await changeState(tx, [text.id], UNDER_CONSIDERATION);
  return returnToAgenda(tx, text.agendaItemId);
}

/** The only place where this folder reads the conclusions, which depend on the decisions of ballots. */
async function requireUnpublished(tx: EntityManager, { id, state, symbol }: Recommendation): Promise<void> {
  const published: unknown[] = await tx.query(
    "SELECT FROM conclusion_item JOIN conclusions USING (conference_id) WHERE recommendation_id = $1 AND published_at IS NOT NULL",
    [id],
  );
  if (published.length > 0)
    refuseState(
      "CONCLUSIONS_PUBLISHED",
      state,
      `${symbol} is part of the published conclusions, so the ballot cannot be annulled.`,
      [{ id }],
    );
}

/** Returns an amendment to its earlier state after a ballot that decided nothing. A whole text needs no change. */
export async function releaseSubject(tx: EntityManager, { amendmentId }: Ballot): Promise<void> {
  if (amendmentId !== null) await vote.returnFromVote(tx, amendmentId);
}

function currentVersionOf(tx: EntityManager, recommendation: Recommendation): Promise<RecommendationVersion> {
  const { id: recommendationId, currentVersion: number } = recommendation;
  return tx.findOneByOrFail(RecommendationVersion, { recommendationId, number });
}

/** Returns the language versions that are voted on, each with the hash of its text, in canonical JSON. */
function languagesOf(texts: readonly RecommendationText[]): string {
  const sorted = texts.toSorted((one, other) => (one.locale < other.locale ? -1 : 1));
  return canonicalJson(sorted.map(({ locale, text }) => ({ locale, sha256: sha256(text) })));
}

/** Returns what an amendment changes, with its current text, in canonical JSON. */
function changeOf(amendment: Amendment): string {
  const { kind, paragraphId, place, paragraphKind, parentId } = amendment;
  const all = changesOf(amendment);
  const changes = all.map(({ id, kind, paragraphId, place, paragraphKind, levels, text }) => {
    return { id, kind, paragraphId, place, paragraphKind, levels, text };
  });
  const more = amendment.changes && { changes };
  return canonicalJson({ kind, paragraphId, place, paragraphKind, parentId, text: wordingOf(all), ...more });
}

const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");
