import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId, requireIdempotencyKey, requireText } from "../../platform/graphql/input.js";
import { Locale } from "../../platform/graphql/locale.js";
import { uuidv4, uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { IdeaTopic } from "../breakout/idea-topic.entity.js";
import { Conference } from "../conference/conference.entity.js";
import { RuleSet } from "../conference/rule-set.entity.js";
import { Series } from "../conference/series.entity.js";
import { claimIdempotencyKey } from "../identity/idempotency.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { RATES } from "../quotas.rules.js";
import { refuseState, refuseViewer } from "../refusals.js";
import { maySpeakForDelegation } from "../round-table/admission.policy.js";
import { AgendaItem } from "../round-table/agenda-item.entity.js";
import {
  lockRow,
  requireItemNotOver,
  requireNotOver,
  requireOpen,
  type RoundTableAccess,
} from "../round-table/access.js";
import { limitRate } from "../round-table/limit-rate.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { auditVersion } from "./recommendation.audit.js";
import { Recommendation, RecommendationState } from "./recommendation.entity.js";
import { hashedContent, newParagraphs } from "./paragraphs.rules.js";
import {
  RecommendationDraftedEvent,
  RecommendationProposedEvent,
  RecommendationTakenUpEvent,
} from "./recommendation.events.js";
import type { NewRecommendationInput } from "./recommendation.types.js";
import type { Note } from "./reading/read-text.rules.js";
import { symbolOf } from "./recommendation.rules.js";
import { addSponsor, requireSponsors } from "./sponsorship.service.js";
import { writeVersion } from "./text-versions.js";
import { MAX_TITLE_LENGTH, requireParagraphs } from "./text-input.js";
import { requireRoomForText } from "./text-quotas.js";
import { Ballot } from "../ballot/ballot.entity.js";

/** A new or revised recommendation, and what its author should check in the reading of its text. */
export interface SubmittedText {
  readonly recommendation: Recommendation;
  readonly notes: readonly Note[];
}

/** Creates drafts, proposes recommendations, and proposes withdrawn ones again. */
export class ProposalService {
  constructor(private readonly transactions: Transactions) {}

  /** Proposes a new recommendation. The round table must be open. */
  propose(viewer: Viewer, input: NewRecommendationInput): Promise<SubmittedText> {
    return this.create(viewer, input, "proposeRecommendation", RecommendationState.PROPOSED);
  }

  /** Creates a draft. Unlike `propose`, this also works before the round table opens or while it is suspended. */
  draft(viewer: Viewer, input: NewRecommendationInput): Promise<SubmittedText> {
    return this.create(viewer, input, "draftRecommendation", RecommendationState.DRAFT);
  }

  /** Proposes a draft of the viewer's delegation, also one that was imported with the conference file. */
  async proposeDraft(viewer: Viewer, recommendationId: string): Promise<Recommendation> {
    return this.withLockedText(viewer, recommendationId, async (tx, { roundTable, admission }, recommendation) => {
      const { id, state, proposedById } = recommendation;
      if (admission.seat!.delegationId !== proposedById)
        refuseViewer("PROPOSER_ONLY", "Only the delegation that wrote the draft may propose it.");
      if (state !== RecommendationState.DRAFT)
        refuseState(
          "RECOMMENDATION_STATE",
          recommendation,
          `The recommendation is ${state}. Only a DRAFT can be proposed.`,
        );
      requireOpen(roundTable);
      await requireItemOpen(tx, recommendation.agendaItemId);
      const conference = await tx.findOneByOrFail(Conference, { id: roundTable.conferenceId });
      const { rules } = await tx.findOneByOrFail(RuleSet, { id: conference.ruleSetId });
      await requireSponsors(tx, id, rules.texts.minimumSponsors);
      const proposedAt = () => "clock_timestamp()";
      await tx.update(Recommendation, { id }, { state: RecommendationState.PROPOSED, proposedAt });
      tx.publish(RecommendationProposedEvent, roundTable.id, { recommendationId: id });
    });
  }

  /** Proposes a withdrawn recommendation again, for the viewer's delegation. It keeps its versions and its symbol. */
  async takeUp(viewer: Viewer, recommendationId: string): Promise<Recommendation> {
    return this.withLockedText(viewer, recommendationId, async (tx, { roundTable, admission }, recommendation) => {
      const { id, state } = recommendation;
      if (state !== RecommendationState.WITHDRAWN)
        refuseState(
          "RECOMMENDATION_STATE",
          recommendation,
          `The recommendation is ${state}. Only a WITHDRAWN one can be taken up again.`,
        );
      requireOpen(roundTable);
      await requireItemOpen(tx, recommendation.agendaItemId);
      await limitRate(tx, admission, "drafting", RATES.drafting);
      const { delegationId } = admission.seat!;
      // The new proposer may not revise what the round table has voted on.
      const wasVotedOn = await tx.existsBy(Ballot, { recommendationId: id });
      const next = wasVotedOn ? RecommendationState.UNDER_CONSIDERATION : RecommendationState.PROPOSED;
      await tx.update(Recommendation, { id }, { state: next, proposedById: delegationId });
      await addSponsor(tx, id, delegationId, admission.participationId);
      tx.publish(RecommendationTakenUpEvent, roundTable.id, { recommendationId: id });
    });
  }

  private async create(
    viewer: Viewer,
    input: NewRecommendationInput,
    mutation: "proposeRecommendation" | "draftRecommendation",
    state: RecommendationState.PROPOSED | RecommendationState.DRAFT,
  ): Promise<SubmittedText> {
    const agendaItemId = requireId(input.agendaItemId);
    const key = requireIdempotencyKey(input.idempotencyKey);
    const title = requireText("title", input.title, MAX_TITLE_LENGTH);
    const locale = input.locale ?? Locale.EN;
    const topicId = input.topicId == null ? null : requireId(input.topicId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: item, roundTable, admission } = await lockRow(tx, viewer, AgendaItem, agendaItemId, "write");
      // Checked only after locking: a viewer who is not admitted must always get `NotFound`.
      const { paragraphs: contents, notes } = requireParagraphs(input, { locale });
      const id = uuidv7();
      // The names of these keys are part of the stored hash.
      const idempotentInput = {
        agendaItemId,
        title,
        locale,
        wording: contents.map(hashedContent),
        ...(topicId && { topicId }),
      };
      const earlierId = await claimIdempotencyKey(tx, viewer, mutation, key, idempotentInput, id);
      if (earlierId) return { recommendation: await requireNotRemoved(tx, earlierId), notes };
      if (!maySpeakForDelegation(admission))
        refuseViewer("DELEGATIONS_ONLY", "Only delegations seated at this round table can propose recommendations.");
      if (state === RecommendationState.DRAFT) requireNotOver(roundTable);
      else requireOpen(roundTable);
      requireItemNotOver(item);
      if (topicId && !(await tx.existsBy(IdeaTopic, { id: topicId, roundTableId: roundTable.id })))
        refuse(new NotFound());
      const { delegationId } = admission.seat!;
      await requireRoomForText(tx, roundTable.id, delegationId);
      await limitRate(tx, admission, "drafting", RATES.drafting);
      const by = admission.participationId;
      await tx.insert(Recommendation, {
        id,
        agendaItemId,
        roundTableId: roundTable.id,
        ...(await reserveSymbol(tx, roundTable)),
        title,
        state,
        proposedById: delegationId,
        submittedById: by,
        topicId,
        currentVersion: 1,
      });
      const paragraphs = newParagraphs(contents, uuidv4);
      const versionId = await writeVersion(tx, { recommendationId: id, number: 1, title, locale, paragraphs, by });
      await auditVersion(tx, versionId);
      await addSponsor(tx, id, delegationId, by);
      const isDraft = state === RecommendationState.DRAFT;
      tx.publish(isDraft ? RecommendationDraftedEvent : RecommendationProposedEvent, roundTable.id, {
        recommendationId: id,
      });
      return { recommendation: await tx.findOneByOrFail(Recommendation, { id }), notes };
    });
  }

  /** Runs `work` with the recommendation locked, if the viewer may speak for a delegation seated at the round table. */
  private async withLockedText(
    viewer: Viewer,
    recommendationId: string,
    work: (tx: Transaction, access: RoundTableAccess, recommendation: Recommendation) => Promise<void>,
  ): Promise<Recommendation> {
    const id = requireId(recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: recommendation, ...access } = await lockRow(tx, viewer, Recommendation, id);
      if (!maySpeakForDelegation(access.admission))
        refuseViewer("DELEGATIONS_ONLY", "Only delegations seated at this round table may do this.");
      await work(tx, access, recommendation);
      return tx.findOneByOrFail(Recommendation, { id });
    });
  }
}

/**
 * Takes the next recommendation number of the round table and returns it with its symbol. The UPDATE locks the round
 * table's row until commit, so no number is skipped or used twice.
 */
export async function reserveSymbol(
  tx: EntityManager,
  roundTable: RoundTable,
): Promise<{ number: number; symbol: string }> {
  const number = roundTable.lastRecommendation + 1;
  await tx.update(RoundTable, { id: roundTable.id }, { lastRecommendation: number });
  const conference = await tx.findOneByOrFail(Conference, { id: roundTable.conferenceId });
  const series = await tx.findOneByOrFail(Series, { id: conference.seriesId });
  return { number, symbol: symbolOf(series.code, conference.number, roundTable.code, number) };
}

async function requireItemOpen(tx: EntityManager, agendaItemId: string): Promise<void> {
  requireItemNotOver(await tx.findOneByOrFail(AgendaItem, { id: agendaItemId }));
}

async function requireNotRemoved(tx: EntityManager, id: string): Promise<Recommendation> {
  return (await tx.findOneBy(Recommendation, { id })) ?? refuse(new NotFound());
}
