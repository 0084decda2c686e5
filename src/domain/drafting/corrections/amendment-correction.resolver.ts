import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidInput, InvalidState, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { allBallotsOf } from "../../ballot/ballot.loaders.js";
import { CHAIR_POSITION } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { amendmentById, amendmentsOf } from "../../recommendation/amendments/amendment.loaders.js";
import { RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import { groupByCopy } from "../groups/drafting-group.loaders.js";
import { CorrectAmendmentInput } from "./amendment-correction.inputs.js";
import { withdrawalsOf } from "./amendment-correction.loaders.js";
import { isNamedByStaff, obstacleToCorrection } from "./amendment-correction.rules.js";
import type { AmendmentCorrectionService } from "./amendment-correction.service.js";
import { wordedProposalsOf } from "../../recommendation/proposals/proposal.loaders.js";

const CorrectAmendment = mutationResult(
  "correctAmendment",
  "The amendment is withdrawn, and a new one replaces it.",
  { amendment: [Amendment, "The new amendment."] },
  [InvalidInput, InvalidState, StaleVersion, RoundTableNotOpen],
);

@Resolver(() => Amendment)
export class AmendmentCorrectionResolver {
  constructor(private readonly corrections: AmendmentCorrectionService) {}

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether it is open, had no ballot except cancelled and annulled ones, no amendment to it is open or adopted, and it has not come with its text to a drafting group. `correctAmendment` also waits for any ballot on the text.",
  })
  async canBeCorrected(@Root() amendment: Amendment, @Ctx() context: Context): Promise<boolean> {
    if (amendment.settledAt !== null) return false;
    const id = amendment.recommendationId;
    const [all, ballots, group] = await Promise.all([
      context.load(amendmentsOf, id),
      context.load(allBallotsOf, id),
      context.load(groupByCopy, id),
    ]);
    return obstacleToCorrection(amendment, all, ballots, group) === null;
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether it can be corrected and staff have chosen its proposer, so that they can name another delegation or the chair.",
  })
  async canChangeProposer(@Root() amendment: Amendment, @Ctx() context: Context): Promise<boolean> {
    if (!(await this.canBeCorrected(amendment, context))) return false;
    if ((await context.load(delegationById, amendment.proposedById))!.position === CHAIR_POSITION) return true;
    const id = amendment.recommendationId;
    return isNamedByStaff(
      amendment,
      await context.load(amendmentsOf, id),
      await context.load(withdrawalsOf, id),
      await context.load(wordedProposalsOf, id),
    );
  }

  @shareable
  @FieldResolver(() => Amendment, {
    nullable: true,
    description: "The amendment that `correctAmendment` has put in its place; null if there is none.",
  })
  async replacement(@Root() { id, recommendationId }: Amendment, @Ctx() context: Context): Promise<Amendment | null> {
    const found = (await context.load(withdrawalsOf, recommendationId)).find(({ amendmentId }) => amendmentId === id);
    return found?.replacementId ? context.load(amendmentById, found.replacementId) : null;
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description: "Whether it replaces an amendment that had other words. The positions on those do not count for it.",
  })
  async isReworded(@Root() { id, recommendationId }: Amendment, @Ctx() context: Context): Promise<boolean> {
    const withdrawals = await context.load(withdrawalsOf, recommendationId);
    return withdrawals.some(({ replacementId, isReworded }) => replacementId === id && isReworded);
  }

  @mutation(
    CorrectAmendment,
    "Corrects the words or the proposer of an open amendment: withdraws it and proposes it anew in one step. New words start without positions, acceptances and translations. Its delegation may do this, and staff, in which case the delegation gets a notice.",
  )
  async correctAmendment(@input(CorrectAmendmentInput) input: CorrectAmendmentInput, @currentViewer viewer: Viewer) {
    return CorrectAmendment.success({ amendment: await this.corrections.correct(viewer, input) });
  }
}
