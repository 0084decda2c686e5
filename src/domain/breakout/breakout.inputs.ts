import { Field, ID, InputType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { OMITTED_LOCALE } from "../round-table/require-locale.js";

@InputType()
export abstract class BreakoutSettingsInput {
  @Field(() => String, {
    nullable: true,
    description: "The question to the room, up to 200 characters. If omitted, it stays as it is.",
  })
  question?: string | null;

  @Field(() => Locale, {
    nullable: true,
    description: `The language of the question. The question stays as it is in the other languages. ${OMITTED_LOCALE}`,
  })
  locale?: Locale | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "Whether to hide which delegation has posted an idea. Names are shown at first. After the first idea, a change is refused.",
  })
  hidesNames?: boolean | null;
}

@InputType({ description: "Input for asking for ideas." })
export class OpenBreakoutInput extends BreakoutSettingsInput {
  @Field(() => ID, { description: "The agenda item. It must not be CLOSED or DEFERRED." })
  agendaItemId!: string;
}

@InputType({ description: "Input for changing the settings of a breakout." })
export class ChangeBreakoutInput extends BreakoutSettingsInput {
  @Field(() => ID, { description: "The breakout." })
  breakoutId!: string;
}

@InputType({ description: "Input for closing a breakout." })
export class CloseBreakoutInput {
  @Field(() => ID, { description: "The breakout." })
  breakoutId!: string;
}
