import { participationById } from "../../domain/conference/conference.loaders.js";
import { manages } from "../../domain/conference/conference.policy.js";
import type { DomainModule } from "../../domain/domain-module.js";
import type { ExtensionDependencies } from "../extension-dependencies.js";
import { DemoMailbox } from "./demo-mailbox.service.js";
import { InvitationResolver } from "./invitation.fields.js";
import { MailQueue } from "./mail-queue.entity.js";
import { MailSender } from "./mail-sender.service.js";
import { Mail, MailLink } from "./mail.entity.js";
import * as mailEvents from "./mail.events.js";
import { ConferenceMailResolver, MailRecipientResolver } from "./mail.fields.js";
import { recipientById } from "./mail.loaders.js";
import { MailMutations } from "./mail.mutations.js";
import { MailService } from "./mail.service.js";
import { ATTEMPT_SECONDS } from "./queue-state.js";

/**
 * The links of a person belong to one row of `access_code`. The secretariat cannot see whether a person has used a link
 * or asked for a new one. A fault of the sending account pauses the queue, and gives up no mail.
 *
 * Mails are scanned, forwarded and kept, so they carry a link that works once, and no access code. Reminders go to
 * everybody, because otherwise returned mails and the mail server's log would show who has answered a consultation. No
 * form takes an address, because anybody could then send mails to participants, or test who takes part. Providers limit
 * an account, so the pause and the rate are in one row, and only the node with its lease sends.
 */
export const mailModule: DomainModule<ExtensionDependencies> = {
  entities: [Mail, MailLink, MailQueue],
  events: [mailEvents],
  resultTypes: {
    async MailRecipient(context, id) {
      const person = await context.load(participationById, id);
      return (await manages(context, person)) ? context.load(recipientById, id) : null;
    },
  },
  create({ database, transactions, codes, keys, mailSettings, rehearsals, intervals, log }) {
    const hasDemoData = rehearsals !== null;
    const isOn = mailSettings !== null || hasDemoData;
    const demoMailbox = new DemoMailbox();
    const timeout = intervals["mailTimeout"] ?? ATTEMPT_SECONDS * 1_000;
    const sender = new MailSender(database, keys, mailSettings, demoMailbox, timeout, log);
    return {
      resolvers: [
        new MailMutations(new MailService(transactions, codes, keys, isOn)),
        new ConferenceMailResolver(mailSettings !== null, hasDemoData ? demoMailbox : null),
        new MailRecipientResolver(),
        new InvitationResolver(keys, isOn),
      ],
      services: [sender],
      jobs: isOn ? [{ name: "pollMails", interval: 1_000, run: () => sender.poll(), stop: () => sender.stop() }] : [],
    };
  },
};
