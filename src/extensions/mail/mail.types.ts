import { Field, Int, ObjectType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { MailFailure, MailKind, MailPauseReason, RecipientStatus } from "./mail.enums.js";

@ObjectType({
  description: "A participant with the e-mail address and the last invitation or reminder. Only for the secretariat.",
})
@guard(inherited)
export class MailRecipient {
  /** Of the participation. */
  id!: string;

  @Field(() => String, { nullable: true, description: "The e-mail address; null if the person has none." })
  address!: string | null;

  @Field(() => Boolean, { description: "Whether another participant has the same address, and so gets its links." })
  isAddressShared!: boolean;

  @Field(() => Locale, {
    nullable: true,
    description:
      "The language of the mails; null for English or, if that is no working language, the first working language.",
  })
  language!: Locale | null;

  @Field(() => RecipientStatus, { description: "Whether mails reach the person." })
  status!: RecipientStatus;

  @Field(() => MailKind, { nullable: true, description: "The kind of the last mail; null if there is none." })
  lastKind!: MailKind | null;

  @Field(() => Date, { nullable: true, description: "When its last attempt ended; null before the first one." })
  lastAttemptAt!: Date | null;

  @Field(() => Date, { nullable: true, description: "When its next attempt is due; null if there will be none." })
  nextAttemptAt!: Date | null;

  @Field(() => MailFailure, { nullable: true, description: "Why its last attempt failed; otherwise null." })
  failure!: MailFailure | null;

  @Field(() => String, {
    nullable: true,
    description: "The words of the mail server, if the failure is REFUSED or DEFERRED; otherwise null.",
  })
  reply!: string | null;
}

@ObjectType({
  description: "A pause of all mails. None is given up during it, and it ends by itself when its reason is gone.",
})
@guard(inherited)
export class MailPause {
  @Field(() => MailPauseReason, { description: "Why mails wait." })
  reason!: MailPauseReason;

  @Field(() => Date, { description: "When the mail server is tried again." })
  nextAttemptAt!: Date;
}

@ObjectType({ description: "How many participants have a status." })
@guard(inherited)
export class RecipientCount {
  @Field(() => RecipientStatus, { description: "The status." })
  status!: RecipientStatus;

  @Field(() => Int, { description: "The number of people." })
  count!: number;
}

@ObjectType({ description: "A mail that the demo shows instead of sending it." })
@guard(inherited)
export class DemoMail {
  @Field(() => String, { description: "The address of the recipient." })
  address!: string;

  @Field(() => Locale, { description: "The language of the mail." })
  language!: Locale;

  @Field(() => String, { description: "The subject." })
  subject!: string;

  @Field(() => String, { description: "The body as plain text." })
  text!: string;

  @Field(() => String, { description: "The link in the text, relative to this server." })
  link!: string;

  @Field(() => Date, { description: "When it would have been sent." })
  sentAt!: Date;
}
