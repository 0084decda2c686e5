import type { Dependencies, Resources } from "../domain/domain-module.js";
import type { MailSettings } from "./mail/mail-settings.rules.js";
import type { RehearsalRunner } from "./rehearsal/rehearsal.service.js";
import type { Destinations } from "./webhooks/destinations.js";

/** What the server gives each module. The core sees only `Dependencies`. */
export interface ExtensionDependencies extends Dependencies, ExtensionResources {
  /** Null on servers without demo data, which refuse simulated conferences. */
  readonly rehearsals: RehearsalRunner | null;
}

export interface ExtensionResources extends Resources {
  /** Where webhooks may be sent; null if they are switched off. */
  readonly webhookDestinations: Destinations | null;
  /** Null unless SMTP_URL is set. */
  readonly mailSettings: MailSettings | null;
}
