import { type ClassType, Extensions, Field, ID, InputType, Int, Mutation, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { Locale } from "../../platform/graphql/locale.js";
import {
  input,
  mutation,
  mutationResult,
  RetryableInput,
  returnDomainErrors,
} from "../../platform/graphql/mutation.js";
import { anyone, guard } from "../../platform/graphql/policy.js";
import { AccessCodeRejected } from "../identity/identity.errors.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { RecipientStatus } from "./mail.enums.js";
import { type MailService, MAXIMUM_LINKS_PER_DAY, MAXIMUM_NAMED_PEOPLE } from "./mail.service.js";
import { MailRecipient } from "./mail.types.js";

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
export class SendInvitationsInput extends RetryableInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => [ID], { nullable: true, description: `Invites these 1 to ${MAXIMUM_NAMED_PEOPLE} people.` })
  participationIds?: string[] | null;

  @Field(() => RecipientStatus, {
    nullable: true,
    description: "Invites everybody with this status: NOT_INVITED, WAITING, FAILED or ACCESS_ENDED.",
  })
  status?: RecipientStatus | null;
}

@InputType({ description: "Input for reminding the invited people." })
export class SendRemindersInput extends RetryableInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;
}

@InputType({ description: "Input for getting a new link by e-mail." })
class RequestMailLinkInput {
  @Field(() => String, { description: "What follows `#invitation=` in an earlier link. It may be used or expired." })
  token!: string;
}

const SetContact = mutationResult(
  "setContact",
  "The address and the language are stored.",
  { recipient: [MailRecipient, "The person."] },
  [InvalidInput],
);
const SendInvitations = mutationResult(
  "sendInvitations",
  "The invitations are queued.",
  { queuedCount: [Int, "The number of people who get one."] },
  [InvalidInput, InvalidState, IdempotencyConflict],
);
const SendReminders = mutationResult(
  "sendReminders",
  "The reminders are queued.",
  { queuedCount: [Int, "The number of people who get one."] },
  [InvalidInput, InvalidState, IdempotencyConflict],
);
const RequestMailLink = mutationResult(
  "requestMailLink",
  "A mail with a new link is on its way.",
  { isQueued: [Boolean, "Always true."] },
  { only: [AccessCodeRejected, InvalidState] },
);

@Resolver()
export class MailMutations {
  constructor(private readonly mails: MailService) {}

  @mutation(
    SetContact,
    "Sets, changes or removes the e-mail address of a participant, and the language of the mails. The links to a former address end, with their sign-ins. Only the people of the secretariat may do this.",
  )
  async setContact(@input(SetContactInput) input: SetContactInput, @currentViewer viewer: Viewer) {
    return SetContact.success({ recipient: await this.mails.setContact(viewer, input) });
  }

  @mutation(
    SendInvitations,
    "Queues invitations, each with a link that signs in once. Whoever reads the mails to the address can then act in the person's name. An invitation that is still waiting is tried again now. Only the people of the secretariat may do this.",
  )
  async sendInvitations(@input(SendInvitationsInput) input: SendInvitationsInput, @currentViewer viewer: Viewer) {
    return SendInvitations.success({ queuedCount: await this.mails.invite(viewer, input) });
  }

  @mutation(
    SendReminders,
    "Queues a reminder with a new link for everybody whose status is DELIVERED, except for those who got one in the last hour. It does not matter who has answered a consultation. Only the people of the secretariat may do this.",
  )
  async sendReminders(@input(SendRemindersInput) input: SendRemindersInput, @currentViewer viewer: Viewer) {
    return SendReminders.success({ queuedCount: await this.mails.remind(viewer, input) });
  }

  @guard(anyone)
  @Extensions({ oncePerOperation: true })
  @Mutation(() => RequestMailLink.union as ClassType, {
    description: `Sends a new link to the address that got an earlier one, up to ${MAXIMUM_LINKS_PER_DAY} links in 24 hours. Within a minute it sends no second one, unless the first was used. Does not require an access token. Allowed once per operation.`,
  })
  requestMailLink(@input(RequestMailLinkInput) { token }: RequestMailLinkInput): Promise<object> {
    return returnDomainErrors(async () => {
      await this.mails.requestLink(token);
      return RequestMailLink.success({ isQueued: true });
    });
  }
}
