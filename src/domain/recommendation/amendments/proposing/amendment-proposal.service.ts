import type { EntityManager } from "typeorm";
import type { Transactions } from "../../../../event-log/transactions.js";
import { requireId } from "../../../../platform/graphql/input.js";
import { NotFound } from "../../../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../../../platform/kernel/ids.js";
import { refuse } from "../../../../platform/kernel/refusal.js";
import { Conference } from "../../../conference/conference.entity.js";
import { RuleSet } from "../../../conference/rule-sets/rule-set.entity.js";
import type { Viewer } from "../../../identity/viewer.policy.js";
import { RATES } from "../../../quotas.rules.js";
import { refuseInput } from "../../../refusals.js";
import { requireVersion } from "../../../require-seen.js";
import { lockRow, requireOpen } from "../../../round-table/access.js";
import { limitRate } from "../../../round-table/limit-rate.js";
import type { RoundTable } from "../../../round-table/round-table.entity.js";
import { Recommendation } from "../../recommendation.entity.js";
import { addAmendment } from "./add-amendment.js";
import { requireAmendable } from "./amendment-checks.js";
import { requireAmendment } from "./amendment-input.js";
import { Amendment } from "../amendment.entity.js";
import type { ProposeAmendmentInput } from "./propose-amendment.inputs.js";
import { requireAmendmentProposer } from "../proposer.js";

export class AmendmentProposalService {
  constructor(private readonly transactions: Transactions) {}

  /** Proposes an amendment. The round table must be open. */
  async propose(viewer: Viewer, input: ProposeAmendmentInput): Promise<Amendment> {
    const recommendationId = requireId(input.recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: recommendation, ...access } = await lockRow(tx, viewer, Recommendation, recommendationId);
      const { roundTable, admission } = access;
      if (input.parentId != null) await requireParentExists(tx, recommendationId, requireId(input.parentId));
      // Checked only after locking: a viewer who is not admitted must always get `NotFound`.
      const requested = requireAmendment(input);
      const onBehalfOfId = input.onBehalfOfId == null ? null : requireId(input.onBehalfOfId);
      const isChairsProposal = input.isChairsProposal === true;
      const proposer = await requireAmendmentProposer(tx, access, { onBehalfOfId, isChairsProposal });
      requireOpen(roundTable);
      await requireAmendable(tx, recommendation);
      requireVersion(input.expectedVersion, recommendation.currentVersion);
      await limitRate(tx, admission, "drafting", RATES.drafting);
      if (requested.parentId !== null) await requireSubAmendments(tx, roundTable);
      return addAmendment(tx, recommendation, {
        id: uuidv7(),
        requested,
        proposer,
        submittedById: admission.participationId,
        refusesDuplicates: input.refuseDuplicates === true,
      });
    });
  }
}

/** Throws `NotFound` if the amendment to amend does not belong to this recommendation. */
async function requireParentExists(tx: EntityManager, recommendationId: string, id: string): Promise<void> {
  const found = await tx.findOneBy(Amendment, { id, recommendationId });
  if (!found) refuse(new NotFound());
}

async function requireSubAmendments(tx: EntityManager, roundTable: RoundTable): Promise<void> {
  const conference = await tx.findOneByOrFail(Conference, { id: roundTable.conferenceId });
  const { rules } = await tx.findOneByOrFail(RuleSet, { id: conference.ruleSetId });
  if (!rules.texts.subAmendments)
    refuseInput(
      "SUB_AMENDMENTS_NOT_ALLOWED",
      "parentId",
      "The rules of this conference do not allow amendments to amendments.",
    );
}
