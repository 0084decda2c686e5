import { Field, ID, Int, ObjectType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import type { AnnullingOffice } from "../ballot/procedure/procedure.enums.js";
import { CorrigendumState } from "./corrigendum.enums.js";
import type { Change } from "./corrigendum.rules.js";

@ObjectType({
  implements: Node,
  description:
    "A correction of one language of an adopted text, or the proposal of one. It needs the chair and the secretariat: one proposes, the other confirms. The adopted version and all hashes stay as they are; only fields that begin with `corrected` have the new words.",
})
@guard(inherited)
@shareable
export class Corrigendum {
  @Field(() => ID, { description: "Identifier." })
  id!: string;
  @Field(() => CorrigendumState, { description: "The state." })
  state!: CorrigendumState;
  @Field(() => Int, {
    nullable: true,
    description: "Its number among those of the text in all languages, starting at 1; null unless it is ISSUED.",
  })
  number!: number | null;
  @Field(() => String, {
    nullable: true,
    description: "The document symbol, for example HNCB/15/AFR/R.3/Corr.1; null unless it is ISSUED.",
  })
  symbol!: string | null;
  @Field(() => Locale, { description: "The language that it corrects." })
  locale!: Locale;
  @Field(() => String, { description: "The reason." })
  reason!: string;
  @Field(() => Date, { description: "When it was proposed." })
  proposedAt!: Date;
  @Field(() => Date, { nullable: true, description: "When it was confirmed; null unless it is ISSUED." })
  issuedAt!: Date | null;
  @Field(() => Boolean, {
    description: "False if its words no longer have their stored hash, because somebody has changed the database.",
  })
  isIntact!: boolean;

  recommendationId!: string;
  roundTableId!: string;
  versionId!: string;
  changes!: readonly Change[];
  originId!: string | null;
  proposedById!: string;
  proposedAs!: AnnullingOffice;
  settledById!: string | null;
  isLeftBehind!: boolean;
  /** Whether it is issued, and its version is the adopted one. After an annulment, its words are part of a later version. */
  isInForce!: boolean;
}

@ObjectType({ description: "What a corrigendum changes in one paragraph or in the title." })
@guard(inherited)
@shareable
export class CorrigendumChange {
  @Field(() => ID, { nullable: true, description: "The paragraph: `Paragraph.paragraphId`; null for the title." })
  paragraphId!: string | null;
  @Field(() => String, {
    nullable: true,
    description: "As `Paragraph.number`; null for the title and for a paragraph without a number.",
  })
  paragraphNumber!: string | null;
  @Field(() => String, { description: "The whole paragraph or title before this corrigendum." })
  before!: string;
  @Field(() => String, { description: "The same after it." })
  after!: string;
}

@ObjectType({ description: "A corrigendum to a text from which another one was forwarded or merged." })
@guard(inherited)
@shareable
export class OriginCorrigendum {
  @Field(() => Corrigendum, { description: "The corrigendum. Its paragraphs are those of the earlier text." })
  corrigendum!: Corrigendum;
  @Field(() => Boolean, {
    description:
      "True if it could not be carried into the later text, and that may still have the mistake. Staff must then correct it there.",
  })
  isMissing!: boolean;
}
