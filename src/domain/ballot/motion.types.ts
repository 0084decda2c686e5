import { Field, ID, ObjectType } from "type-graphql";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Paragraph } from "../recommendation/paragraphs/paragraph.types.js";
import type { RecommendationVersion } from "../recommendation/versions/recommendation-version.entity.js";
import { Ballot } from "./ballot.entity.js";
import { MotionKind } from "./motions/motion.enums.js";

@ObjectType({
  implements: Node,
  description:
    "A question of procedure about a text, which the round table decides by a ballot. It never adopts the text. Fields, events and webhooks about ballots leave motions out, unless they say otherwise.",
})
@guard(inherited)
@shareable
export class Motion {
  @Field(() => ID, { description: "Identifier. It differs from that of the ballot." })
  readonly id: string;

  @Field(() => MotionKind, { description: "What the motion asks." })
  readonly kind: MotionKind;

  @Field(() => Ballot, {
    description:
      "The ballot on the motion. Vote in it, close it, declare it and annul it like any other. Its decision is on the motion: ADOPTED means that Yes won.",
  })
  readonly ballot: Ballot;

  /** A motion is stored in the row of its ballot. */
  constructor(ballot: Ballot) {
    this.id = ballot.motionId!;
    this.kind = ballot.motionKind!;
    this.ballot = ballot;
  }
}

@ObjectType({ description: "What a separate vote does to a text if the paragraphs are not retained." })
@guard(inherited)
@shareable
export class TextDivision {
  @Field(() => [Paragraph], {
    description: "The paragraphs that are voted on, with their sub-paragraphs, and with the numbers that they have.",
  })
  separated!: Paragraph[];

  @Field(() => [Paragraph], { description: "The text without them, with the numbers that it would have." })
  remaining!: Paragraph[];

  @Field(() => Boolean, {
    description: "Whether an operative paragraph remains. If none does, the text counts as not adopted.",
  })
  hasOperativeParagraph!: boolean;

  version!: RecommendationVersion;
}
