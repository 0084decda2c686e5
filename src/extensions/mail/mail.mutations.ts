import { type ClassType, Extensions, Int, Mutation, Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, notRepeatable, returnDomainErrors } from "../../platform/graphql/mutation.js";
import { anyone, guard } from "../../platform/graphql/policy.js";
import { AccessCodeRejected } from "../../domain/identity/identity.errors.js";
import { currentViewer, type Viewer } from "../../domain/identity/viewer.policy.js";
import { RequestMailLinkInput, SendInvitationsInput, SendRemindersInput, SetContactInput } from "./mail.inputs.js";
import { type MailService, MAXIMUM_LINKS_PER_DAY } from "./mail.service.js";
import { MailRecipient } from "./mail.types.js";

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
  [InvalidInput, InvalidState],
);
const SendReminders = mutationResult(
  "sendReminders",
  "The reminders are queued.",
  { queuedCount: [Int, "The number of people who get one."] },
  [InvalidInput, InvalidState],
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
  @notRepeatable("the sender has no account for a key, and a call after a minute sends another mail")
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
