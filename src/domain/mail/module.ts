import type { DomainModule } from "../domain-module.js";
import { Contact } from "./contact.entity.js";
import { Mail, MailLink } from "./mail.entity.js";
import * as mailEvents from "./mail.events.js";

export const mailModule: DomainModule = {
  entities: [Contact, Mail, MailLink],
  events: [mailEvents],
  create: () => ({ resolvers: [] }),
};
