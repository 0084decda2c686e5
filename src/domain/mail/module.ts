import type { Dependencies, DomainModule, Job } from "../domain-module.js";
import { ATTEMPT_SECONDS } from "./attempts.js";
import { Contact } from "./contact.entity.js";
import { DemoMailbox } from "./demo-mailbox.service.js";
import { MailSender } from "./mail-sender.service.js";
import { Mail, MailLink } from "./mail.entity.js";
import * as mailEvents from "./mail.events.js";
import { ConferenceMailResolver, MailRecipientResolver } from "./mail.fields.js";
import { MailMutations } from "./mail.mutations.js";
import { MailService } from "./mail.service.js";

/**
 * The links of a person belong to one row of `access_code`. The secretariat cannot see whether a person has used a link
 * or asked for a new one.
 */
export const mailModule: DomainModule = {
  entities: [Contact, Mail, MailLink],
  events: [mailEvents],
  create(dependencies) {
    const { transactions, codes, keys, mailSettings, rehearsals } = dependencies;
    const hasDemoData = rehearsals !== null;
    const isOn = mailSettings !== null || hasDemoData;
    const demoMailbox = new DemoMailbox();
    return {
      resolvers: [
        new MailMutations(new MailService(transactions, codes, keys, isOn)),
        new ConferenceMailResolver(mailSettings !== null, hasDemoData ? demoMailbox : null),
        new MailRecipientResolver(),
      ],
      jobs: isOn ? [senderJob(dependencies, demoMailbox)] : [],
    };
  },
};

function senderJob({ database, keys, mailSettings, intervals, log }: Dependencies, demoMailbox: DemoMailbox): Job {
  const timeout = intervals["mailTimeout"] ?? ATTEMPT_SECONDS * 1_000;
  const sender = new MailSender(database, keys, mailSettings, demoMailbox, timeout, log);
  return { name: "pollMails", interval: 1_000, run: () => sender.poll(), stop: () => sender.stop() };
}
