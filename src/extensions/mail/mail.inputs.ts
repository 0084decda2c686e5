import { Field, ID, InputType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { RecipientStatus } from "./mail.enums.js";

export const MAXIMUM_NAMED_PEOPLE = 500;
export const MAXIMUM_NOTE_LENGTH = 2_000;

@InputType({ description: "Input for setting the e-mail address of a participant. What is left out stays as it is." })
export class SetContactInput {
  @Field(() => ID, { description: "The participation of the person." })
  participationId!: string;

  @Field(() => String, { nullable: true, description: "Exactly one e-mail address. Null removes the address." })
  address?: string | null;

  @Field(() => Locale, {
    nullable: true,
    description:
      "The language of the mails; null for English or, if that is no working language, the first working language. It is stored only for people with an address.",
  })
  language?: Locale | null;
}

@InputType({ description: "Input for inviting people by e-mail. Send either `participationIds` or `status`." })
export class SendInvitationsInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => [ID], { nullable: true, description: `Invites these 1 to ${MAXIMUM_NAMED_PEOPLE} people.` })
  participationIds?: string[] | null;

  @Field(() => RecipientStatus, {
    nullable: true,
    description: "Invites everybody with this status: NOT_INVITED, WAITING, FAILED or ACCESS_ENDED.",
  })
  status?: RecipientStatus | null;

  @Field(() => String, {
    nullable: true,
    description: `Words of the secretariat for these invitations, at most ${MAXIMUM_NOTE_LENGTH} characters. Everybody gets them as plain text, untranslated. If it is omitted, an invitation that has not arrived keeps its earlier note; an empty text removes that.`,
  })
  note?: string | null;
}

@InputType({ description: "Input for reminding the invited people." })
export class SendRemindersInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;
}

@InputType({ description: "Input for getting a new link by e-mail." })
export class RequestMailLinkInput {
  @Field(() => String, { description: "What follows `#invitation=` in an earlier link. It may be used or expired." })
  token!: string;
}
