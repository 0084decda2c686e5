import { In } from "typeorm";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireDistinct, requireId, requireText } from "../../../platform/graphql/input.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { Ballot } from "../../ballot/ballot.entity.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { RATES } from "../../quotas.rules.js";
import { requireAmendable } from "../../recommendation/amendments/proposing/amendment-checks.js";
import { MAX_CHANGES } from "../../recommendation/amendments/proposing/amendment-input.js";
import { AmendmentWithdrawal } from "../../recommendation/amendments/amendment-withdrawal.entity.js";
import { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { changesOf } from "../../recommendation/amendments/change.rules.js";
import { lockAmendment, type LockedAmendment } from "../../recommendation/amendments/lock-amendment.js";
import { type Proposer, requireAmendmentProposer } from "../../recommendation/amendments/proposer.js";
import { isChairsText } from "../../recommendation/chairs-text.js";
import { MAX_TEXT_LENGTH } from "../../recommendation/paragraphs.rules.js";
import { requireNotWithGroup } from "../../recommendation/require-not-with-group.js";
import { MAX_TITLE_LENGTH } from "../../recommendation/text-input.js";
import { refuseInput, refuseState, refuseViewer } from "../../refusals.js";
import { requireVersion } from "../../require-seen.js";
import { requireOpen } from "../../round-table/access.js";
import { maySpeakForDelegation, viewerRoleOf } from "../../round-table/admission.policy.js";
import { limitRate } from "../../round-table/limit-rate.js";
import { DraftingGroup } from "../groups/drafting-group.entity.js";
import type { CorrectAmendmentInput } from "./amendment-correction.inputs.js";
import { isNamedByStaff, obstacleToCorrection } from "./amendment-correction.rules.js";
import { replaceAmendment } from "./replace-amendment.js";
import { Proposal } from "../../recommendation/proposals/proposal.entity.js";

/** Corrects the words or the proposer of an open amendment, by withdrawing it and proposing it anew in one step. */
export class AmendmentCorrectionService {
  constructor(private readonly transactions: Transactions) {}

  /** Returns the amendment that replaces the corrected one. */
  correct(viewer: Viewer, input: CorrectAmendmentInput): Promise<Amendment> {
    const amendmentId = requireId(input.amendmentId);
    return this.transactions.run(viewer, async (tx) => {
      const locked = await lockAmendment(tx, viewer, amendmentId);
      const { access, recommendation, amendment } = locked;
      const texts = requireWordings(amendment, input);
      const named = {
        onBehalfOfId: input.onBehalfOfId == null ? null : requireId(input.onBehalfOfId),
        isChairsProposal: input.isChairsProposal === true,
      };
      const all = await tx.findBy(Amendment, { recommendationId: recommendation.id });
      const proposer = await requireNewProposer(tx, locked, all, named);
      requireOpen(access.roundTable);
      await requireAmendable(tx, recommendation);
      await requireNotWithGroup(tx, recommendation);
      const group = await tx.findOneBy(DraftingGroup, { copyId: recommendation.id });
      const obstacle = obstacleToCorrection(amendment, all, await tx.findBy(Ballot, { amendmentId }), group);
      if (obstacle) refuseState(obstacle.reason, amendment.state, obstacle.message, obstacle.objects);
      requireVersion(input.expectedVersion, recommendation.currentVersion);
      requireKnownChanges(amendment, texts);
      await limitRate(tx, access.admission, "drafting", RATES.drafting);
      return replaceAmendment(tx, locked, { id: uuidv7(), proposer, texts });
    });
  }
}

/** Returns the new texts by the ids of their changes. */
function requireWordings(amendment: Amendment, { wordings }: CorrectAmendmentInput): Map<string, string> {
  const sent = wordings ?? [];
  if (sent.length > MAX_CHANGES + 1)
    refuseInput("VALUE_OUT_OF_RANGE", "wordings", `At most ${MAX_CHANGES + 1} changes can be corrected at once.`);
  const ids = sent.map(({ changeId }) => changeId.toLowerCase());
  requireDistinct("wordings", ids, "A change is named twice.");
  const ofTitle = changesOf(amendment).find(({ paragraphId }) => paragraphId === amendment.recommendationId);
  const maximumOf = (id: string): number => (id === ofTitle?.id ? MAX_TITLE_LENGTH : MAX_TEXT_LENGTH);
  return new Map(ids.map((id, index) => [id, requireText("text", sent[index]!.text, maximumOf(id))]));
}

function requireKnownChanges(amendment: Amendment, texts: ReadonlyMap<string, string>): void {
  const worded = changesOf(amendment).flatMap(({ id, text }) => (text === null ? [] : id));
  if ([...texts.keys()].some((id) => !worded.includes(id)))
    refuseInput("VALUE_UNKNOWN", "changeId", "The amendment has no change with this id and a text.");
}

/** Checks that the viewer may correct the amendment, and returns in whose name it will stand. */
async function requireNewProposer(
  tx: Transaction,
  { access, amendment }: LockedAmendment,
  all: readonly Amendment[],
  named: Parameters<typeof requireAmendmentProposer>[2],
): Promise<Proposer> {
  const { admission } = access;
  const isStaff = viewerRoleOf(admission) === "STAFF";
  if (!isStaff && !(maySpeakForDelegation(admission) && admission.seat!.delegationId === amendment.proposedById))
    refuseViewer("PROPOSER_ONLY", "Only the delegation that proposed the amendment, or staff for it, may correct it.");
  const isChairs = await isChairsText(tx, amendment);
  const same = { onBehalfOfId: isChairs ? null : amendment.proposedById, isChairsProposal: isChairs };
  const isNamed = named.onBehalfOfId !== null || named.isChairsProposal;
  const proposer = await requireAmendmentProposer(tx, access, isNamed ? named : same);
  if (proposer.proposedById === amendment.proposedById || isChairs) return proposer;
  const withdrawals = await tx.findBy(AmendmentWithdrawal, { amendmentId: In(all.map(({ id }) => id)) });
  const proposals = await tx.findBy(Proposal, { amendmentId: In(all.map(({ id }) => id)) });
  if (!isNamedByStaff(amendment, all, withdrawals, proposals))
    refuseState("SENT_BY_DELEGATION", amendment, "The delegation sent this amendment itself, so it stays in its name.");
  return proposer;
}
