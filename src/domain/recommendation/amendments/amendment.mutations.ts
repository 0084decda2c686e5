import { Field, ID, InputType, Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import type { AmendmentTranslationService } from "./amendment-translation.service.js";
import { Amendment } from "./amendment.entity.js";
import { ContradictionRuling } from "./amendment.enums.js";
import type { AmendmentService } from "./amendment.service.js";

@InputType({ description: "Input for ruling on an amendment." })
export class RuleOnAmendmentInput {
  @Field(() => ID, { description: "The amendment." })
  amendmentId!: string;

  @Field(() => Boolean, { description: "Whether the amendment is in order." })
  isInOrder!: boolean;

  @Field(() => String, {
    nullable: true,
    description: "The reason, up to 500 characters. Required if the amendment is not in order.",
  })
  reason?: string | null;
}

const RuleOnAmendment = mutationResult(
  "ruleOnAmendment",
  "The chair ruled on the amendment.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidInput, InvalidState],
);

@InputType({ description: "Input for ruling on an amendment that adopted amendments contradict." })
class RuleOnContradictionInput {
  @Field(() => ID, { description: "The contradicted amendment." })
  amendmentId!: string;

  @Field(() => ContradictionRuling, { description: "What happens to it." })
  ruling!: ContradictionRuling;
}

const RuleOnContradiction = mutationResult(
  "ruleOnContradiction",
  "The chair ruled on the contradiction.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidInput, InvalidState],
);

@InputType({ description: "Input for ruling whether two amendments are alternatives." })
export class RuleOnAlternativesInput {
  @Field(() => ID, { description: "An amendment that has not been decided." })
  amendmentId!: string;

  @Field(() => ID, {
    description: "The other amendment, which inserts words at the same place. It may be part of the text already.",
  })
  alternativeId!: string;

  @Field(() => Boolean, {
    description: "True if only one of them can apply. With false, the chair takes back an earlier ruling.",
  })
  areAlternatives!: boolean;
}

const RuleOnAlternatives = mutationResult(
  "ruleOnAlternatives",
  "The chair ruled whether the amendments are alternatives.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidInput, InvalidState],
);

@InputType({ description: "Input for accepting an amendment." })
class AcceptAmendmentInput {
  @Field(() => ID, { description: "The amendment." })
  amendmentId!: string;
}

const AcceptAmendment = mutationResult(
  "acceptAmendment",
  "The delegation accepted the amendment. `amendment.state` is ACCEPTED_BY_SPONSORS when all sponsors have accepted it.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidState, RoundTableNotOpen],
);

@InputType({ description: "Input for filing a translation of an amendment." })
export class FileAmendmentTranslationInput {
  @Field(() => ID, { description: "The amendment." })
  amendmentId!: string;

  @Field(() => Locale, {
    description:
      "The language of the translation: a working language of the conference, but not the language of the original.",
  })
  locale!: Locale;

  @Field(() => String, {
    description:
      "The whole new text in this language, up to 300,000 characters. It must have as many paragraphs, separated by blank lines, as `Amendment.text`. For REPLACE, it must differ from the current translation in the same way as in the original language.",
  })
  text!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "The filed translation that the user has seen, or an empty text if there was none. If another one has been filed since, the mutation returns `StaleVersion`. If omitted, it is replaced.",
  })
  expectedText?: string | null;
}

const FileAmendmentTranslation = mutationResult(
  "fileAmendmentTranslation",
  "The translation was filed.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidInput, InvalidState, StaleVersion],
);

@InputType({ description: "Input for withdrawing an amendment." })
class WithdrawAmendmentInput {
  @Field(() => ID, { description: "The amendment." })
  amendmentId!: string;
}

const WithdrawAmendment = mutationResult(
  "withdrawAmendment",
  "The amendment was withdrawn.",
  { amendment: [Amendment, "The amendment."] },
  [InvalidState],
);

/** Mutations on amendments. To put an amendment to the vote, a client opens a ballot on it. */
@Resolver()
export class AmendmentMutations {
  constructor(
    private readonly amendments: AmendmentService,
    private readonly translations: AmendmentTranslationService,
  ) {}

  @mutation(
    RuleOnAmendment,
    "Rules whether an amendment is in order. If it is not, it can neither be accepted nor put to the vote. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async ruleOnAmendment(@input(RuleOnAmendmentInput) input: RuleOnAmendmentInput, @currentViewer viewer: Viewer) {
    return RuleOnAmendment.success({ amendment: await this.amendments.rule(viewer, input) });
  }

  @mutation(
    RuleOnContradiction,
    "Rules on an amendment that adopted amendments contradict: it lapses, or it keeps the rest. To vote on its own words instead, open a ballot on it. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async ruleOnContradiction(
    @input(RuleOnContradictionInput) input: RuleOnContradictionInput,
    @currentViewer viewer: Viewer,
  ) {
    return RuleOnContradiction.success({ amendment: await this.amendments.ruleOnContradiction(viewer, input) });
  }

  @mutation(
    RuleOnAlternatives,
    "Rules whether two amendments that insert words at one place are alternatives. Without a ruling, both apply: “within a month within a year”. Only the facilitator, a vice-chair or the secretariat may do this. Safe to repeat.",
  )
  async ruleOnAlternatives(
    @input(RuleOnAlternativesInput) input: RuleOnAlternativesInput,
    @currentViewer viewer: Viewer,
  ) {
    return RuleOnAlternatives.success({ amendment: await this.amendments.ruleOnAlternatives(viewer, input) });
  }

  @mutation(
    AcceptAmendment,
    "Accepts an amendment without a vote. When all sponsors of the recommendation have accepted it, the recommendation gets a new version. An amendment to another amendment is accepted by the delegation that proposed the other one. Safe to repeat.",
  )
  async acceptAmendment(
    @input(AcceptAmendmentInput) { amendmentId }: AcceptAmendmentInput,
    @currentViewer viewer: Viewer,
  ) {
    return AcceptAmendment.success({ amendment: await this.amendments.accept(viewer, amendmentId) });
  }

  @mutation(
    FileAmendmentTranslation,
    "Files a translation of an amendment, or replaces it. If the amendment is adopted, it also changes the translation of the paragraph, which is a draft until it is conformed. Only the secretariat may do this. Safe to repeat.",
  )
  async fileAmendmentTranslation(
    @input(FileAmendmentTranslationInput) input: FileAmendmentTranslationInput,
    @currentViewer viewer: Viewer,
  ) {
    return FileAmendmentTranslation.success({ amendment: await this.translations.file(viewer, input) });
  }

  @mutation(
    WithdrawAmendment,
    "Withdraws an amendment that has not been put to the vote. The delegation that proposed it may do this, and staff if they entered it. Safe to repeat.",
  )
  async withdrawAmendment(
    @input(WithdrawAmendmentInput) { amendmentId }: WithdrawAmendmentInput,
    @currentViewer viewer: Viewer,
  ) {
    return WithdrawAmendment.success({ amendment: await this.amendments.withdraw(viewer, amendmentId) });
  }
}
