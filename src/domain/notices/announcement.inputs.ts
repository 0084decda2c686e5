import { Field, ID, InputType } from "type-graphql";
import { TranslationInput } from "../../platform/graphql/translations.js";

@InputType({ description: "Input for making an announcement." })
export class MakeAnnouncementInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => ID, {
    nullable: true,
    description: "Only the people whom this round table admits get the announcement. Omit it for the whole conference.",
  })
  roundTableId?: string | null;

  @Field(() => [TranslationInput], {
    description:
      "The text in one to four languages, up to 500 characters each. People whose language is missing read the first one.",
  })
  texts!: TranslationInput[];

  @Field(() => Boolean, {
    nullable: true,
    description:
      "Only while the regions meet: people who are admitted later get the announcement too, and returnToPlenary withdraws it.",
  })
  endsWithSplit?: boolean | null;
}

@InputType({ description: "Input for withdrawing an announcement." })
export class WithdrawAnnouncementInput {
  @Field(() => ID, { description: "The announcement to withdraw." })
  announcementId!: string;
}
