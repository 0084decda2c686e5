import { Field, ID, InputType, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { AgendaItemNotUnderDiscussion, QuorumNotMet, RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import type { BallotOpeningService } from "../ballot-opening.service.js";
import { BallotAlreadyOpen, ModeNotAvailable, RuleSetForbids } from "../ballot.errors.js";
import { BallotTermsInput } from "../ballot-terms.types.js";
import { MotionKind } from "./motion.enums.js";
import { MAX_SEPARATE_PARAGRAPHS } from "../motion.rules.js";
import { Motion } from "../motion.types.js";

@InputType({
  description:
    "The input of openMotion. The rule set supplies the values that are omitted. A separate vote needs the majority of the whole text by default, and a motion to take no action a simple majority if the rule set allows it.",
})
export class OpenMotionInput extends BallotTermsInput {
  @Field(() => ID, {
    description:
      "The recommendation. It must be PROPOSED or UNDER_CONSIDERATION, and its agenda item must be under discussion.",
  })
  recommendationId!: string;

  @Field(() => MotionKind, { description: "What the motion asks." })
  kind!: MotionKind;

  @Field(() => [ID], {
    nullable: true,
    description: `Only for a SEPARATE_VOTE: 1 to ${MAX_SEPARATE_PARAGRAPHS} values of \`Paragraph.paragraphId\`, which are decided together with their sub-paragraphs. Amendments that depend on them must be decided first.`,
  })
  paragraphIds?: string[] | null;
}

const OpenMotion = mutationResult(
  "openMotion",
  "The ballot on the motion is open and accepts votes.",
  {
    motion: [Motion, "The motion."],
    warnings: [[String], "Warnings for the chair (English), for example that the counts may be withheld."],
  },
  [
    InvalidInput,
    InvalidState,
    RoundTableNotOpen,
    AgendaItemNotUnderDiscussion,
    BallotAlreadyOpen,
    QuorumNotMet,
    RuleSetForbids,
    ModeNotAvailable,
    IdempotencyConflict,
  ],
);

@Resolver()
export class MotionMutations {
  constructor(private readonly opening: BallotOpeningService) {}

  @mutation(
    OpenMotion,
    "Puts a motion to the vote: to take no action on a text, or a separate vote on paragraphs. All further steps use the mutations of ballots, with the id of `Motion.ballot`. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async openMotion(@input(OpenMotionInput) input: OpenMotionInput, @currentViewer viewer: Viewer) {
    const { ballot, warnings } = await this.opening.openMotion(viewer, input);
    return OpenMotion.success({ motion: new Motion(ballot), warnings });
  }
}
