import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { Conference } from "../conference/conference.entity.js";
import { RuleSet } from "../conference/rule-sets/rule-set.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { RATES } from "../quotas.rules.js";
import { refuseInput, refuseState, refuseViewer } from "../refusals.js";
import { requireSeen } from "../require-seen.js";
import { requireActingDelegation } from "../round-table/acting-delegation.js";
import { type Admission, maySpeakForDelegation, viewerRoleOf } from "../round-table/admission.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { lockRow, requireItemNotOver, requireOpen, type RoundTableAccess } from "../round-table/access.js";
import { limitRate } from "../round-table/limit-rate.js";
import { requireLocale } from "../round-table/require-locale.js";
import { isChairsText, requireProposer, requireStaffWriter } from "./chairs-text.js";
import type { ProposeDraftInput, TakeUpRecommendationInput } from "./recommendation.inputs.js";
import { insertText, type NewText } from "./versions/insert-text.js";
import { Recommendation, RecommendationState } from "./recommendation.entity.js";
import { RecommendationProposedEvent, RecommendationTakenUpEvent } from "./recommendation.events.js";
import type { NewRecommendationInput, ProposeRecommendationInput } from "./text.inputs.js";
import type { Note } from "./reading/read-text.rules.js";
import { addSponsor, requireSponsors } from "./sponsorship.service.js";
import { MAX_TITLE_LENGTH, requireParagraphs } from "./text-input.js";
import { changeState } from "./change-state.js";
import { openingGuard } from "./versions/version-guards.js";

/** A new or revised recommendation, and what its author should check in the reading of its text. */
export interface SubmittedText {
  readonly recommendation: Recommendation;
  readonly notes: readonly Note[];
}

/** Creates drafts, proposes recommendations, and proposes withdrawn ones again. */
export class ProposalService {
  constructor(
    private readonly transactions: Transactions,
    private readonly textQuota: number,
  ) {}

  /** Proposes a new recommendation. The round table must be open. */
  propose(viewer: Viewer, input: ProposeRecommendationInput): Promise<SubmittedText> {
    return this.create(viewer, input, RecommendationState.PROPOSED);
  }

  /** Creates a draft. Unlike `propose`, this also works before the round table opens or while it is suspended. */
  draft(viewer: Viewer, input: NewRecommendationInput): Promise<SubmittedText> {
    return this.create(viewer, input, RecommendationState.DRAFT);
  }

  /** Proposes a draft of the viewer's delegation, also one that was imported with the conference file. */
  async proposeDraft(
    viewer: Viewer,
    { recommendationId, expectedVersion }: ProposeDraftInput,
  ): Promise<Recommendation> {
    return this.withLockedText(viewer, recommendationId, async (tx, { roundTable, admission }, recommendation) => {
      const { id, state } = recommendation;
      await requireProposer(tx, admission, recommendation, "Only the delegation that wrote the draft may propose it.");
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
      await requireSponsors(tx, recommendation, rules.texts.minimumSponsors);
      requireSeen(await openingGuard(tx, recommendation, expectedVersion, admission.participationId));
      const proposedAt = () => "clock_timestamp()";
      await changeState(tx, [id], RecommendationState.PROPOSED, { proposedAt });
      tx.publish(RecommendationProposedEvent, roundTable.id, { recommendationId: id });
    });
  }

  /** Proposes a withdrawn recommendation again, for the viewer's delegation. It keeps its versions and its symbol. */
  async takeUp(
    viewer: Viewer,
    { recommendationId, expectedVersion }: TakeUpRecommendationInput,
  ): Promise<Recommendation> {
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
      requireSeen(await openingGuard(tx, recommendation, expectedVersion, admission.participationId));
      await limitRate(tx, admission, "drafting", RATES.drafting);
      // The new proposer may not revise what the round table has voted on.
      const wasVotedOn = await tx.existsBy(Ballot, { recommendationId: id });
      const next = wasVotedOn ? RecommendationState.UNDER_CONSIDERATION : RecommendationState.PROPOSED;
      const isForChair = await actsForChair(tx, admission, recommendation);
      const proposedById = isForChair ? recommendation.proposedById : admission.seat!.delegationId;
      await changeState(tx, [id], next, { proposedById });
      if (!isForChair) await addSponsor(tx, id, proposedById, admission.participationId);
      tx.publish(RecommendationTakenUpEvent, roundTable.id, { recommendationId: id });
    });
  }

  private async create(
    viewer: Viewer,
    input: ProposeRecommendationInput,
    state: RecommendationState.PROPOSED | RecommendationState.DRAFT,
  ): Promise<SubmittedText> {
    const agendaItemId = requireId(input.agendaItemId);
    const title = requireText("title", input.title, MAX_TITLE_LENGTH);
    const topicId = input.topicId == null ? null : requireId(input.topicId);
    const onBehalfOfId = input.onBehalfOfId == null ? null : requireId(input.onBehalfOfId);
    const isForChair = input.isChairsText === true;
    return this.transactions.run(viewer, async (tx) => {
      const { row: item, ...access } = await lockRow(tx, viewer, AgendaItem, agendaItemId, "write");
      // Checked only after locking: a viewer who is not admitted must always get `NotFound`.
      const locale = await requireLocale(tx, item.roundTableId, input.locale, wordsOfText(input));
      const { paragraphs, notes } = requireParagraphs(input, { locale });
      const author = await requireAuthor(tx, access.admission, isForChair, onBehalfOfId);
      const text = { ...author, id: uuidv7(), item, state, topicId, title, locale, paragraphs };
      return { recommendation: await insertText(tx, access, this.textQuota, text), notes };
    });
  }

  /** Runs `work` with the recommendation locked, if the viewer acts for a seated delegation, or for the chair on its text. */
  private async withLockedText(
    viewer: Viewer,
    recommendationId: string,
    work: (tx: Transaction, access: RoundTableAccess, recommendation: Recommendation) => Promise<void>,
  ): Promise<Recommendation> {
    const id = requireId(recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: recommendation, ...access } = await lockRow(tx, viewer, Recommendation, id);
      if (!maySpeakForDelegation(access.admission) && !(await actsForChair(tx, access.admission, recommendation)))
        refuseViewer("DELEGATIONS_ONLY", "Only delegations seated at this round table may do this.");
      await work(tx, access, recommendation);
      return tx.findOneByOrFail(Recommendation, { id });
    });
  }
}

export const wordsOfText = ({ title, text, paragraphs }: NewRecommendationInput): (string | null | undefined)[] => [
  title,
  text,
  ...(paragraphs ?? []).map((paragraph) => paragraph.text),
];

/** Returns whose a new text is, if the viewer may write for them. */
async function requireAuthor(
  tx: EntityManager,
  admission: Admission,
  isForChair: boolean,
  onBehalfOfId: string | null,
): Promise<Pick<NewText, "delegationId" | "isEnteredByStaff">> {
  if (isForChair) {
    requireStaffWriter(admission, "Writing a chair's text");
    if (onBehalfOfId) refuseInput("VALUES_CONFLICT", "onBehalfOfId", "A chair's text belongs to no delegation.");
    return { delegationId: null, isEnteredByStaff: false };
  }
  if (!onBehalfOfId && !maySpeakForDelegation(admission) && viewerRoleOf(admission) === "STAFF")
    refuseViewer(
      "DELEGATIONS_ONLY",
      "You speak for no delegation here. Send isChairsText: true for a text of the chair, or onBehalfOfId for that of a delegation.",
    );
  const { delegationId, isByStaff } = await requireActingDelegation(
    tx,
    admission,
    onBehalfOfId,
    "propose recommendations",
  );
  return { delegationId, isEnteredByStaff: isByStaff };
}

async function actsForChair(tx: EntityManager, admission: Admission, text: Recommendation): Promise<boolean> {
  return viewerRoleOf(admission) === "STAFF" && isChairsText(tx, text);
}

async function requireItemOpen(tx: EntityManager, agendaItemId: string): Promise<void> {
  requireItemNotOver(await tx.findOneByOrFail(AgendaItem, { id: agendaItemId }));
}
