import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";
import { IdeaKind } from "./idea.entity.js";

@InputType({ description: "Input for posting an idea." })
export class PostIdeaInput {
  @Field(() => ID, { description: "The breakout. It must be open." })
  breakoutId!: string;

  @Field(() => IdeaKind, { description: "What the idea tells the round table." })
  kind!: IdeaKind;

  @Field(() => String, { description: "The text, up to 500 characters." })
  body!: string;

  @Field(() => Locale, { description: "The language of the text." })
  locale!: Locale;

  @Field(() => ID, { nullable: true, description: "Only for staff: the delegation that said the idea aloud." })
  delegationId?: string | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "The value of `Breakout.hidesNames` that the author saw. If the chair has changed it since, the idea is refused. It is needed if names are shown after they were hidden.",
  })
  namesHidden?: boolean | null;

  @Field(() => ID, {
    nullable: true,
    description: "The part of the own delegation's answer to a consultation from which the idea comes.",
  })
  answerPartId?: string | null;
}

@InputType({ description: "Input for changing an idea." })
export class EditIdeaInput {
  @Field(() => ID, { description: "The idea. Its breakout must be open." })
  ideaId!: string;

  @Field(() => IdeaKind, { description: "What the idea tells the round table." })
  kind!: IdeaKind;

  @Field(() => String, { description: "The text, up to 500 characters." })
  body!: string;

  @Field(() => Locale, { description: "The language of the text." })
  locale!: Locale;

  @Field(() => ID, {
    nullable: true,
    description:
      "Only for staff: the delegation that really said it. The idea is then withdrawn and posted anew with another id. It keeps its topic and its support, except that of this delegation.",
  })
  delegationId?: string | null;

  @Field(() => Int, {
    nullable: true,
    description:
      "The `Idea.version` that this one replaces. Another one gives STALE_VERSION. If omitted, any is replaced.",
  })
  expectedVersion?: number | null;
}

@InputType({ description: "Input for withdrawing an idea." })
export class WithdrawIdeaInput {
  @Field(() => ID, { description: "The idea." })
  ideaId!: string;
}

@InputType({ description: "Input for supporting an idea." })
export class SupportIdeaInput {
  @Field(() => ID, { description: "An idea of another delegation. Its breakout must be open." })
  ideaId!: string;

  @Field(() => Boolean, { description: "False takes the support back." })
  isSupported!: boolean;

  @Field(() => Int, {
    nullable: true,
    description: "The `Idea.version` that the supporter has read; 1 if omitted. Another one gives STALE_VERSION.",
  })
  expectedVersion?: number | null;
}
