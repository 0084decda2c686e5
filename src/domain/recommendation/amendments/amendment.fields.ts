import { Arg, Ctx, FieldResolver, ID, Query, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { guard, signedIn } from "../../../platform/graphql/policy.js";
import { lightList } from "../../../platform/graphql/row-budget.js";
import { shareableFor } from "../../../platform/graphql/read-plan.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { isUuid } from "../../../platform/kernel/ids.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { AMENDMENT_QUOTAS } from "../../quotas.rules.js";
import { toPieces } from "../paragraphs/paragraph.fields.js";
import { Paragraph, ParagraphTextObject, TextPiece } from "../paragraphs/paragraph.types.js";
import { ParagraphKind } from "../paragraphs/paragraph.enums.js";
import { Recommendation } from "../recommendation.entity.js";
import { recommendationById } from "../recommendation.loaders.js";
import { attributesAt, viewerRoleIn } from "../../round-table/admission.policy.js";
import { Amendment, AmendmentAcceptance } from "./amendment.entity.js";
import {
  acceptancesOf,
  amendmentById,
  amendmentsOf,
  amendmentTextsOf,
  shownAmendmentById,
} from "./amendment.loaders.js";
import { amendmentSymbol } from "./amendment.rules.js";
import { changesOf, wordingOf } from "./change.rules.js";
import { AmendmentSuggestion } from "./amendment.enums.js";
import { AmendmentConsequence, AmendmentContradiction, VotingPlace } from "./amendment.types.js";
import {
  consequencesOf,
  openContradictionsOf,
  paragraphIn,
  piecesWith,
  possibleAlternativesOf,
  previewOf,
  remainingPiecesOf,
  suggestionOf,
  votingOrderOf,
} from "./proposing/amendment-preview.js";

@Resolver(() => Amendment)
export class AmendmentResolver {
  @guard(signedIn)
  @shareableFor(async (context, id) => {
    const found = await context.load(shownAmendmentById, id);
    return found && attributesAt(context, found.roundTableId);
  })
  @Query(() => Amendment, {
    nullable: true,
    description: "An amendment; null if it does not exist or the viewer is not admitted to its round table.",
  })
  async amendment(
    @Arg("id", () => ID, { description: "Identifier." }) id: string,
    @Ctx() context: Context,
  ): Promise<Amendment | null> {
    const found = isUuid(id) ? await context.load(shownAmendmentById, id.toLowerCase()) : null;
    return found && (await viewerRoleIn(context, found.roundTableId)) ? found : null;
  }

  @shareable
  @FieldResolver(() => String, {
    description: "The document symbol, unique in the conference series, for example HNCB/15/AFR/R.3/A.2.",
  })
  async symbol(@Root() amendment: Amendment, @Ctx() context: Context): Promise<string> {
    return amendmentSymbol((await this.recommendation(amendment, context)).symbol, amendment.number);
  }

  @shareable
  @FieldResolver(() => Recommendation, { description: "The recommendation to which the amendment belongs." })
  async recommendation(@Root() amendment: Amendment, @Ctx() context: Context): Promise<Recommendation> {
    return (await context.load(recommendationById, amendment.recommendationId))!;
  }

  @shareable
  @FieldResolver(() => Paragraph, {
    nullable: true,
    description:
      "The paragraph that the amendment deletes, replaces or moves, as it is in `baseVersion`; null for ADD, for the title and for an amendment to another amendment. If there are several `changes`, that of the first one that has a text.",
  })
  paragraph(@Root() amendment: Amendment, @Ctx() context: Context): Promise<Paragraph | null> {
    const changes = changesOf(amendment);
    return paragraphIn(context, amendment, (changes.find(({ text }) => text !== null) ?? changes[0]!).paragraphId);
  }

  @shareable
  @FieldResolver(() => Paragraph, {
    nullable: true,
    description:
      "For ADD and MOVE: the paragraph of `baseVersion` after which the added or moved one stands; null if it is the first of its kind.",
  })
  afterParagraph(@Root() amendment: Amendment, @Ctx() context: Context): Promise<Paragraph | null> {
    return paragraphIn(context, amendment, amendment.afterParagraphId);
  }

  @shareable
  @FieldResolver(() => ParagraphKind, {
    nullable: true,
    description: "The kind of the paragraph that an ADD amendment adds; null for other amendments.",
  })
  addsKind(@Root() amendment: Amendment): ParagraphKind | null {
    return amendment.paragraphKind;
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "The whole new text. It includes what was adopted since the proposal, and the changes of amendments to this one. Blank lines separate its paragraphs, and the texts of several `changes`. Null for DELETE and MOVE.",
  })
  text(@Root() amendment: Amendment): string | null {
    return wordingOf(changesOf(amendment));
  }

  @shareable
  @FieldResolver(() => [ParagraphTextObject], {
    description: "The translations of `text`. If the amendment is adopted, they also change the translated paragraph.",
  })
  async translations(@Root() amendment: Amendment, @Ctx() context: Context): Promise<ParagraphTextObject[]> {
    return (await context.load(amendmentTextsOf, amendment.id)).map(({ locale, text }) => ({ locale, text }));
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description: "The new text as it was first proposed; null for DELETE and MOVE.",
  })
  proposedText(@Root() amendment: Amendment): string | null {
    return amendment.text;
  }

  @shareable
  @FieldResolver(() => Delegation, {
    description: "The delegation that proposed the amendment. For a proposal of the chair, see `Delegation.isChair`.",
  })
  async proposedBy(@Root() amendment: Amendment, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, amendment.proposedById))!;
  }

  @shareable
  @FieldResolver(() => [AmendmentAcceptance], { description: "The acceptances by sponsors, the earliest first." })
  @lightList
  acceptances(@Root() amendment: Amendment, @Ctx() context: Context): Promise<AmendmentAcceptance[]> {
    return context.load(acceptancesOf, amendment.id);
  }

  @shareable
  @FieldResolver(() => Amendment, {
    nullable: true,
    description: "The amendment that this one changes; null if this one changes the recommendation.",
  })
  async parent(@Root() amendment: Amendment, @Ctx() context: Context): Promise<Amendment | null> {
    return amendment.parentId ? context.load(amendmentById, amendment.parentId) : null;
  }

  @shareable
  @FieldResolver(() => [Amendment], { description: "The amendments to this amendment, in the order of their numbers." })
  async subAmendments(@Root() amendment: Amendment, @Ctx() context: Context): Promise<Amendment[]> {
    const all = await context.load(amendmentsOf, amendment.recommendationId);
    return all.filter(({ parentId }) => parentId === amendment.id);
  }

  @shareable
  @FieldResolver(() => [Amendment], {
    description: "The amendments that the chair ruled to be alternatives to this one.",
  })
  async alternatives(@Root() amendment: Amendment, @Ctx() context: Context): Promise<Amendment[]> {
    const all = await context.load(amendmentsOf, amendment.recommendationId);
    return all.filter(({ number }) => amendment.alternatives.includes(number));
  }

  @shareable
  @FieldResolver(() => [Amendment], {
    description:
      "The amendments that insert words at the same place. The chair can rule with `ruleOnAlternatives` that only one of the two applies. Empty once this amendment is settled.",
  })
  possibleAlternatives(@Root() amendment: Amendment, @Ctx() context: Context): Promise<Amendment[]> {
    return possibleAlternativesOf(context, amendment);
  }

  @shareable
  @FieldResolver(() => [AmendmentConsequence], {
    description:
      "The effects on other amendments if this one is adopted. Unaffected amendments are left out. Empty once this amendment is settled.",
  })
  ifAdopted(@Root() amendment: Amendment, @Ctx() context: Context): Promise<AmendmentConsequence[]> {
    return consequencesOf(context, amendment);
  }

  @shareable
  @FieldResolver(() => [AmendmentContradiction], {
    description:
      "What adopted amendments contradict in this one. The chair lets it lapse or keeps the rest with `ruleOnContradiction`, or puts it to the vote with its own words.",
  })
  @lightList
  contradictions(@Root() amendment: Amendment, @Ctx() context: Context): Promise<AmendmentContradiction[]> {
    return openContradictionsOf(context, amendment);
  }

  @shareable
  @FieldResolver(() => AmendmentSuggestion, {
    nullable: true,
    description: "What the chair should do about `contradictions`; null if there are none.",
  })
  suggestion(@Root() amendment: Amendment, @Ctx() context: Context): Promise<AmendmentSuggestion | null> {
    return suggestionOf(context, amendment);
  }

  @shareable
  @FieldResolver(() => [TextPiece], {
    description:
      "The paragraph or amendment that this one changes, in pieces. EQUAL and DELETE together give the text in `baseVersion`, EQUAL and INSERT the text with this amendment. A blank line separates several `changes`. A settled amendment to another amendment has only its new text.",
  })
  async pieces(@Root() amendment: Amendment, @Ctx() context: Context): Promise<TextPiece[]> {
    return toPieces(await piecesWith(context, amendment));
  }

  @shareable
  @FieldResolver(() => [TextPiece], {
    description:
      "Like `pieces`, but without the changes that adopted amendments contradict: the amendment after a KEEP_REST ruling. Empty if there are no `contradictions` or nothing would remain.",
  })
  @lightList
  async remainingPieces(@Root() amendment: Amendment, @Ctx() context: Context): Promise<TextPiece[]> {
    return toPieces(await remainingPiecesOf(context, amendment));
  }

  @shareable
  @FieldResolver(() => [Paragraph], {
    description: "The paragraphs of `baseVersion` after this amendment, in the original language.",
  })
  preview(@Root() amendment: Amendment, @Ctx() context: Context): Promise<Paragraph[]> {
    return previewOf(context, amendment);
  }
}

@Resolver(() => AmendmentAcceptance)
export class AmendmentAcceptanceResolver {
  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation." })
  async delegation(@Root() acceptance: AmendmentAcceptance, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, acceptance.delegationId))!;
  }
}

/** Fields of a recommendation that deal with its amendments. */
@Resolver(() => Recommendation)
export class RecommendationAmendmentsResolver {
  @shareable
  @FieldResolver(() => [Amendment], {
    description: `The amendments to this recommendation, at most ${AMENDMENT_QUOTAS.amendments.stored}, in the order of their numbers.`,
  })
  amendments(@Root() recommendation: Recommendation, @Ctx() context: Context): Promise<Amendment[]> {
    return context.load(amendmentsOf, recommendation.id);
  }

  @shareable
  @FieldResolver(() => [VotingPlace], {
    description:
      "The recommended order for putting the amendments that are not settled to the vote: the amendment furthest from the text comes first, and an amendment to another amendment comes before that one. The chair may choose a different order.",
  })
  votingOrder(@Root() recommendation: Recommendation, @Ctx() context: Context): Promise<VotingPlace[]> {
    return votingOrderOf(context, recommendation);
  }
}
