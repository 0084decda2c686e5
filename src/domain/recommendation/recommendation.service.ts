import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { StaleVersion, NotFound } from "../../platform/graphql/domain-errors.js";
import { uuidv4 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Ballot } from "../ballot/ballot.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { RATES } from "../quotas.rules.js";
import { refuseState, refuseViewer } from "../refusals.js";
import { maySpeakForDelegation, mayPreside } from "../round-table/admission.policy.js";
import { lockRow, requireNotOver, type RoundTableAccess, lockRoundTable, requireChair } from "../round-table/access.js";
import { AgendaItem } from "../round-table/agenda-item.entity.js";
import { limitRate } from "../round-table/limit-rate.js";
import { adaptAmendmentsToRevision, lapseAmendmentsTo } from "./amendments/settle-amendments.js";
import { Recommendation, RecommendationState } from "./recommendation.entity.js";
import { matchParagraphs } from "./paragraphs.rules.js";
import type { SubmittedText } from "./proposal.service.js";
import {
  RecommendationRevisedEvent,
  RecommendationWithdrawnEvent,
  RecommendationRemovedEvent,
} from "./recommendation.events.js";
import type { ReviseRecommendationInput } from "./recommendation.types.js";
import { isEditable } from "./recommendation.rules.js";
import { endSponsorships, sponsorsOf } from "./sponsorship.service.js";
import { readCurrentText, replaceText } from "./text-versions.js";
import { MAX_TITLE_LENGTH, requireParagraphs } from "./text-input.js";
import { BallotState } from "../ballot/ballot.enums.js";

/** After this many versions, only adopted amendments can create new ones. All versions are stored for ever. */
const MAX_VERSIONS = 100;

/** Lets the delegation that proposed a recommendation revise or withdraw it, and the chair remove it. */
export class RecommendationService {
  constructor(private readonly transactions: Transactions) {}

  /** Replaces the text by a new version. Possible only until a ballot on the recommendation is opened. */
  async revise(viewer: Viewer, input: ReviseRecommendationInput): Promise<SubmittedText> {
    const newTitle = input.title == null ? null : requireText("title", input.title, MAX_TITLE_LENGTH);
    let notes: SubmittedText["notes"] = [];
    const revised = await this.asProposer(
      viewer,
      input.recommendationId,
      async (tx, { roundTable, admission }, recommendation) => {
        await requireRevisable(tx, recommendation);
        requireBelowVersionLimit(recommendation);
        const before = await readCurrentText(tx, recommendation);
        const read = requireParagraphs(input, { locale: before.version.originalLocale, earlier: before.paragraphs });
        notes = read.notes;
        if (recommendation.currentVersion !== input.expectedVersion)
          refuse(new StaleVersion(recommendation.currentVersion));
        await limitRate(tx, admission, "drafting", RATES.drafting);
        const paragraphs = matchParagraphs(before.paragraphs, read.paragraphs, uuidv4);
        const title = newTitle ?? recommendation.title;
        const by = admission.participationId;
        const version = await replaceText(tx, recommendation, before, { title, paragraphs, by });
        const payload = { recommendationId: recommendation.id, version };
        tx.publish(RecommendationRevisedEvent, roundTable.id, payload);
        await adaptAmendmentsToRevision(tx, recommendation, before.paragraphs, paragraphs);
      },
    );
    return { recommendation: revised, notes };
  }

  /** Withdraws a recommendation without other sponsors. Possible until the vote on the text itself has begun. */
  async withdraw(viewer: Viewer, recommendationId: string): Promise<Recommendation> {
    return this.asProposer(viewer, recommendationId, async (tx, { roundTable }, recommendation) => {
      await requireWithdrawable(tx, recommendation);
      const { id, state } = recommendation;
      const sponsors = await sponsorsOf(tx, id);
      if (sponsors.length > 1)
        refuseState(
          "HAS_OTHER_SPONSORS",
          state,
          "Other delegations also sponsor the recommendation. Use withdrawSponsorship instead, and one of them becomes the proposer.",
          [recommendation],
        );
      await endSponsorships(
        tx,
        sponsors.map((sponsorship) => sponsorship.id),
      );
      await tx.update(Recommendation, { id }, { state: RecommendationState.WITHDRAWN });
      const payload = { recommendationId: id };
      tx.publish(RecommendationWithdrawnEvent, roundTable.id, payload);
      await lapseAmendmentsTo(tx, recommendation, "The recommendation was withdrawn.");
    });
  }

  /**
   * Removes a text on which no ballot was opened, and returns its agenda item. All its rows stay. It becomes WITHDRAWN too, so
   * that no rule takes it for a text that can still be decided. Safe to repeat.
   */
  async remove(viewer: Viewer, recommendationId: string): Promise<AgendaItem> {
    const id = requireId(recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const seen = await tx.findOne(Recommendation, { where: { id }, withDeleted: true });
      if (!seen) return refuse(new NotFound());
      const { roundTable, admission } = await lockRoundTable(tx, viewer, seen.roundTableId, "write");
      const recommendation = await tx.findOneBy(Recommendation, { id });
      if (!recommendation && !mayPreside(admission)) return refuse(new NotFound());
      requireChair(admission, "Removing a text");
      const item = await tx.findOneByOrFail(AgendaItem, { id: seen.agendaItemId });
      if (!recommendation) return item;
      requireNotOver(roundTable);
      await requireRemovable(tx, recommendation);
      await lapseAmendmentsTo(tx, recommendation, "The recommendation was removed.");
      const removedAt = (): string => "clock_timestamp()";
      await tx.update(Recommendation, { id }, { state: RecommendationState.WITHDRAWN, removedAt });
      tx.publish(RecommendationRemovedEvent, roundTable.id, { recommendationId: id, agendaItemId: item.id });
      return item;
    });
  }

  /** Runs `work` with the recommendation locked, if the viewer may speak for the delegation that proposed it. */
  private async asProposer(
    viewer: Viewer,
    recommendationId: string,
    work: (tx: Transaction, access: RoundTableAccess, recommendation: Recommendation) => Promise<void>,
  ): Promise<Recommendation> {
    const id = requireId(recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: recommendation, ...access } = await lockRow(tx, viewer, Recommendation, id);
      requireNotOver(access.roundTable);
      if (
        !maySpeakForDelegation(access.admission) ||
        access.admission.seat?.delegationId !== recommendation.proposedById
      ) {
        refuseViewer("PROPOSER_ONLY", "Only the delegation that proposed the recommendation may do this.");
      }
      await work(tx, access, recommendation);
      return tx.findOneByOrFail(Recommendation, { id });
    });
  }
}

async function requireRevisable(tx: EntityManager, recommendation: Recommendation): Promise<void> {
  const { state } = recommendation;
  if (!isEditable(state))
    refuseState(
      state === RecommendationState.UNDER_CONSIDERATION ? "TEXT_PUT_TO_VOTE" : "RECOMMENDATION_STATE",
      recommendation,
      `The recommendation is ${state} and can no longer be changed.`,
    );
  await requireNoOrigins(tx, recommendation);
}

/**
 * Ballots on amendments and motions prevent a withdrawal only until their decision is declared. Cancelled and annulled
 * ballots never do.
 */
async function requireWithdrawable(tx: EntityManager, recommendation: Recommendation): Promise<void> {
  const { id, state } = recommendation;
  if (state !== RecommendationState.UNDER_CONSIDERATION) return requireRevisable(tx, recommendation);
  const ballots = await tx.findBy(Ballot, { recommendationId: id });
  const standing = ballots.filter((one) => one.state !== BallotState.CANCELLED && one.state !== BallotState.ANNULLED);
  if (standing.some(({ amendmentId, motionId }) => amendmentId === null && motionId === null))
    refuseState("TEXT_PUT_TO_VOTE", recommendation, "The vote on the text has begun, so it cannot be withdrawn.");
  const open = standing.filter(({ closedAt }) => closedAt === null);
  if (open.length > 0) refuseState("BALLOT_OPEN", state, "A ballot is open. Wait for its decision.", open);
  const undeclared = standing.filter(({ declaredAt }) => declaredAt === null);
  if (undeclared.length > 0)
    refuseState("DECISION_NOT_DECLARED", state, "A ballot is closed. Its decision must be declared first.", undeclared);
  await requireNoOrigins(tx, recommendation);
}

/** Throws `InvalidState` if the text is part of the record of a decision: by a ballot, or by its origin or use. */
async function requireRemovable(tx: EntityManager, recommendation: Recommendation): Promise<void> {
  const { id, state } = recommendation;
  if (await tx.existsBy(Ballot, { recommendationId: id }))
    refuseState("TEXT_PUT_TO_VOTE", recommendation, "A ballot on this text was opened, so it stays in the record.");
  if (!isEditable(state) && state !== RecommendationState.WITHDRAWN)
    refuseState("RECOMMENDATION_STATE", recommendation, `The recommendation is ${state} and stays in the record.`);
  await requireNoOrigins(tx, recommendation);
}

function requireBelowVersionLimit(recommendation: Recommendation): void {
  const { currentVersion, state } = recommendation;
  if (currentVersion < MAX_VERSIONS) return;
  refuseState(
    "TOO_MANY_VERSIONS",
    state,
    `The recommendation has ${currentVersion} versions. A sponsor cannot create more. Propose a new recommendation.`,
    [recommendation],
  );
}

/**
 * Throws `InvalidState` if the text was forwarded or merged. One delegation alone may not change what a round table
 * adopted or the chair merged. No other rule for recommendations depends on the origin of the text.
 */
async function requireNoOrigins(tx: EntityManager, { id, state }: Recommendation): Promise<void> {
  const origins: { id: string }[] = await tx.query(
    "SELECT origin_id AS id FROM recommendation_origin WHERE recommendation_id = $1",
    [id],
  );
  if (origins.length > 0)
    refuseState(
      "TEXT_FROM_OTHER_ROUND_TABLES",
      state,
      "This text was forwarded or merged from other recommendations. To change it, propose an amendment.",
      origins,
    );
}
