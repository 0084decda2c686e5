import { In } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import type { Attempt } from "./attempts.js";
import type { Message } from "./compose-mail.rules.js";
import { Contact } from "../../domain/conference/contacts/contact.entity.js";
import type { DemoMail } from "./mail.types.js";

export const KEPT_DEMO_MAILS = 100;

interface KeptMail extends DemoMail {
  readonly conferenceId: string;
  readonly accessCodeId: string;
}

/** Takes the place of the mail server in the demo. The mails are only in memory, because the database never has a link. */
export class DemoMailbox {
  private mails: readonly KeptMail[] = [];

  add({ conferenceId, accessCodeId }: Attempt, { to, language, subject, text, link }: Message): void {
    const mail = { conferenceId, accessCodeId, address: to.address, language, subject, text, link, sentAt: new Date() };
    this.mails = [mail, ...this.mails].slice(0, KEPT_DEMO_MAILS);
  }

  /** Newest first, without the mails to addresses that were changed or removed. */
  async mailsOf(reader: Reader, conferenceId: string): Promise<DemoMail[]> {
    const mails = this.mails.filter((mail) => mail.conferenceId === conferenceId);
    const contacts = await reader.read((tx) =>
      tx.findBy(Contact, { accessCodeId: In(mails.map(({ accessCodeId }) => accessCodeId)) }),
    );
    const current = new Set(contacts.map(({ accessCodeId }) => accessCodeId));
    return mails.filter(({ accessCodeId }) => current.has(accessCodeId));
  }
}
