import { Field, Int, ObjectType } from "type-graphql";
import type { Translations } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Paragraph } from "../recommendation/paragraphs/paragraph.types.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { RoundTableKind } from "../round-table/round-table.entity.js";
import { LineageRelation } from "./lineage.enums.js";

@ObjectType({
  description:
    "A recommendation from which another one was forwarded or merged, or one that was created in this way. If the viewer is not admitted to its round table, only the details that became known by forwarding are shown.",
})
@guard(inherited)
export class LineageStep {
  @Field(() => String, { description: "The document symbol." })
  symbol!: string;
  @Field(() => String, { description: "The title." })
  title!: string;
  bodyTitle!: string;
  bodyTitleTranslations!: Translations;
  @Field(() => RoundTableKind, { description: "The kind of its round table." })
  bodyKind!: RoundTableKind;
  @Field(() => LineageRelation, {
    description: "How the later of the two recommendations was created from the earlier one.",
  })
  relation!: LineageRelation;
  @Field(() => Int, { description: "The number of steps between the two recommendations, starting at 1." })
  depth!: number;
  @Field(() => Date, { description: "When the later of the two recommendations was created." })
  at!: Date;
  @Field(() => Recommendation, {
    nullable: true,
    description: "The recommendation; null if the viewer is not admitted to its round table.",
  })
  recommendation!: Recommendation | null;
}

@ObjectType({
  description:
    "The origins of a recommendation and the recommendations created from it, as far as the viewer may see them.",
})
@guard(inherited)
export class Lineage {
  @Field(() => [LineageStep], {
    description: "The recommendations from which it was forwarded or merged, and their own origins, the nearest first.",
  })
  ancestors!: LineageStep[];
  @Field(() => [LineageStep], { description: "The recommendations that were created from it, the nearest first." })
  descendants!: LineageStep[];
}

@ObjectType({ description: "The origin of a paragraph." })
@guard(inherited)
export class ParagraphOriginStep {
  @Field(() => LineageStep, { description: "The recommendation that contained the paragraph." })
  step!: LineageStep;
  @Field(() => String, {
    nullable: true,
    description: "The `Paragraph.number` that it has there; null if it has none.",
  })
  number!: string | null;
}

@ObjectType({ description: "A paragraph of another recommendation with a similar text." })
@guard(inherited)
export class SimilarParagraph {
  @Field(() => Paragraph, {
    description: "The paragraph. Its `text` is in the language in which the two paragraphs were compared.",
  })
  paragraph!: Paragraph;
  @Field(() => Recommendation, { description: "The recommendation that contains the paragraph." })
  recommendation!: Recommendation;
  @Field(() => Int, {
    description:
      "How similar the two paragraphs are, from 0 to 100. It is the share of words and pairs of neighbouring words that both have.",
  })
  similarity!: number;
}
