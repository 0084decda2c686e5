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
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { limitRate } from "../round-table/limit-rate.js";
import { adaptAmendmentsToRevision, lapseAmendmentsTo } from "./amendments/adoption/settle-amendments.js";
import { Recommendation, RecommendationState } from "./recommendation.entity.js";
import { matchParagraphs } from "./paragraphs.rules.js";
import type { SubmittedText } from "./proposal.service.js";
import {
  RecommendationDisownedEvent,
  RecommendationRemovedEvent,
  RecommendationRevisedEvent,
  RecommendationWithdrawnEvent,
} from "./recommendation.events.js";
import type { ReviseRecommendationInput } from "./text.inputs.js";
import { isEditable, isVotable } from "./recommendation.rules.js";
import { endSponsorships, leaveSponsors, sponsorsOf } from "./sponsorship.service.js";
import { type CurrentText, readCurrentText, replaceText } from "./versions/text-versions.js";
import { MAX_TITLE_LENGTH, requireParagraphs } from "./text-input.js";
import { BallotState } from "../ballot/ballot.enums.js";
import { RoundTableState } from "../round-table/round-table.entity.js";
import { DraftingGroup } from "../drafting/groups/drafting-group.entity.js";
import { requireNotWithGroup } from "./require-not-with-group.js";
import { requireProposer } from "./chairs-text.js";
import type { Sponsorship } from "./sponsorship.entity.js";
import { hadOnlyUndoneAgreements } from "./undone-agreements.js";
import { changeState } from "./change-state.js";
import { isSameWording } from "./writing/merge-edits.rules.js";
import { requireChoices, requireMerged } from "./writing/require-merged.js";

/** After this many versions, only adopted amendments can create new ones. All versions are kept. */
export const MAX_VERSIONS = 100;

/** Lets the proposer of a recommendation revise or withdraw it, and the chair remove it. */
export class RecommendationService {
  constructor(private readonly transactions: Transactions) {}

  /** Replaces the text by a new version. Possible only until a ballot on the recommendation is opened. An undone agreement does not count. */
  async revise(viewer: Viewer, input: ReviseRecommendationInput): Promise<SubmittedText> {
    const choices = requireChoices(input.resolutions);
    const newTitle = input.title == null ? null : requireText("title", input.title, MAX_TITLE_LENGTH);
    let notes: SubmittedText["notes"] = [];
    const revised = await this.asProposer(
      viewer,
      input.recommendationId,
      async (tx, { roundTable, admission }, recommendation) => {
        await requireRevisable(tx, recommendation);
        // The wording of a group's copy replaces that of its origin, so the proposer may do no more here than there.
        const group = await tx.findOneBy(DraftingGroup, { copyId: recommendation.id });
        const origin = group && (await tx.findOneBy(Recommendation, { id: group.originId }));
        if (origin) await requireRevisable(tx, origin);
        requireBelowVersionLimit(recommendation);
        const before = await readCurrentText(tx, recommendation);
        const base = input.merge ? await readBase(tx, recommendation, input.expectedVersion) : before;
        const read = requireParagraphs(input, { locale: base.version.originalLocale, earlier: base.paragraphs });
        notes = read.notes;
        if (base.version.number !== input.expectedVersion) refuse(new StaleVersion(recommendation.currentVersion));
        const saved = wordingOf(before);
        const sent = { title: newTitle ?? base.version.title, paragraphs: read.paragraphs };
        const isBehind = base.version.number !== saved.number;
        const merged = isBehind ? requireMerged(wordingOf(base), saved, sent, choices) : sent;
        if (input.merge && isSameWording(merged, saved)) return;
        await limitRate(tx, admission, "drafting", RATES.drafting);
        const paragraphs = matchParagraphs(before.paragraphs, merged.paragraphs, uuidv4);
        const { title } = merged;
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
    return this.asProposer(viewer, recommendationId, async (tx, _access, recommendation) => {
      await requireWithdrawable(tx, recommendation);
      await requireNotWithGroup(tx, recommendation);
      const { id, state } = recommendation;
      const sponsors = await sponsorsOf(tx, id);
      if (sponsors.length > 1)
        refuseState(
          "HAS_OTHER_SPONSORS",
          state,
          "Other delegations also sponsor the recommendation. Use withdrawSponsorship instead, and one of them becomes the proposer.",
          [recommendation],
        );
      await withdrawText(tx, recommendation, sponsors);
    });
  }

  /**
   * Records that a delegation rejects what staff entered for it. If the text can still be withdrawn, the delegation also leaves its
   * sponsors, and the last sponsor withdraws it. Safe to repeat.
   */
  async disown(viewer: Viewer, recommendationId: string): Promise<Recommendation> {
    const id = requireId(recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: text, roundTable, admission } = await lockRow(tx, viewer, Recommendation, id);
      const delegationId = admission.seat?.delegationId;
      if (!maySpeakForDelegation(admission) || delegationId !== text.enteredForId)
        return refuseViewer("PROPOSER_ONLY", "Only the delegation for which staff entered a text may disown it.");
      if (text.disownedAt) return text;
      const sponsors = await sponsorsOf(tx, id);
      const own = sponsors.find((one) => one.delegationId === delegationId);
      const others = sponsors.filter((one) => one !== own);
      const isOver = roundTable.state === RoundTableState.CLOSED || roundTable.state === RoundTableState.CANCELLED;
      const leaves = own && !isOver && isVotable(text.state) && !(await standingBallots(tx, id)).some(isOnText);
      if (leaves && others.length === 0) await requireWithdrawable(tx, text);

      await tx.update(Recommendation, { id }, { disownedAt: () => "clock_timestamp()" });
      tx.publish(RecommendationDisownedEvent, roundTable.id, { recommendationId: id, delegationId });
      if (leaves) await (others.length > 0 ? leaveSponsors(tx, text, [own], others) : withdrawText(tx, text, sponsors));
      return tx.findOneByOrFail(Recommendation, { id });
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
      await removeText(tx, recommendation);
      return item;
    });
  }

  /** Runs `work` with the recommendation locked, if the viewer acts for its proposer. */
  private async asProposer(
    viewer: Viewer,
    recommendationId: string,
    work: (tx: Transaction, access: RoundTableAccess, recommendation: Recommendation) => Promise<void>,
  ): Promise<Recommendation> {
    const id = requireId(recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: recommendation, ...access } = await lockRow(tx, viewer, Recommendation, id);
      requireNotOver(access.roundTable);
      const message = "Only the delegation that proposed the recommendation may do this.";
      await requireProposer(tx, access.admission, recommendation, message);
      await work(tx, access, recommendation);
      return tx.findOneByOrFail(Recommendation, { id });
    });
  }
}

export async function removeText(tx: Transaction, recommendation: Recommendation): Promise<void> {
  const { id, roundTableId, agendaItemId } = recommendation;
  await lapseAmendmentsTo(tx, recommendation, "The recommendation was removed.");
  const removedAt = (): string => "clock_timestamp()";
  await changeState(tx, [id], RecommendationState.WITHDRAWN, { removedAt });
  tx.publish(RecommendationRemovedEvent, roundTableId, { recommendationId: id, agendaItemId });
}

/** Returns the version from which a revision starts. Throws `StaleVersion` if there is none with this number. */
async function readBase(tx: EntityManager, { id, currentVersion }: Recommendation, number: number) {
  if (number < 1 || number > currentVersion) refuse(new StaleVersion(currentVersion));
  return readCurrentText(tx, { id, currentVersion: number });
}

const wordingOf = ({ version: { number, title }, paragraphs }: CurrentText) => ({ number, title, paragraphs });

async function withdrawText(tx: Transaction, text: Recommendation, sponsors: readonly Sponsorship[]): Promise<void> {
  await endSponsorships(tx, text.id, sponsors);
  await changeState(tx, [text.id], RecommendationState.WITHDRAWN);
  tx.publish(RecommendationWithdrawnEvent, text.roundTableId, { recommendationId: text.id });
  await lapseAmendmentsTo(tx, text, "The recommendation was withdrawn.");
}

async function standingBallots(tx: EntityManager, recommendationId: string): Promise<Ballot[]> {
  const ballots = await tx.findBy(Ballot, { recommendationId });
  return ballots.filter(({ state }) => state !== BallotState.CANCELLED && state !== BallotState.ANNULLED);
}

const isOnText = ({ amendmentId, motionId }: Ballot): boolean => amendmentId === null && motionId === null;

async function requireRevisable(tx: EntityManager, recommendation: Recommendation): Promise<void> {
  const { id, state } = recommendation;
  const isAsBefore = state === RecommendationState.UNDER_CONSIDERATION && (await hadOnlyUndoneAgreements(tx, id));
  if (!isEditable(state) && !isAsBefore)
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
  const standing = await standingBallots(tx, id);
  if (standing.some(isOnText))
    refuseState("TEXT_PUT_TO_VOTE", recommendation, "The vote on the text has begun, so it cannot be withdrawn.");
  const open = standing.filter(({ closedAt }) => closedAt === null);
  if (open.length > 0) refuseState("BALLOT_OPEN", state, "A ballot is open. Wait for its decision.", open);
  const undeclared = standing.filter(({ declaredAt }) => declaredAt === null);
  if (undeclared.length > 0)
    refuseState("DECISION_NOT_DECLARED", state, "A ballot is closed. Its decision must be declared first.", undeclared);
  await requireNoOrigins(tx, recommendation);
}

/** Throws `InvalidState` if the text is part of the record of a decision: by a ballot, or by its origin or use. */
export async function requireRemovable(tx: EntityManager, recommendation: Recommendation): Promise<void> {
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
