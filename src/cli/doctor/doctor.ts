/** `rotunda doctor`: runs every check, also after one has failed, and leaves nothing changed. */
import { checkConfig } from "../../config.js";
import { namingDatabaseVariable } from "../../server/meeting/hints.js";
import { messageOf, say } from "../command.js";
import { checkDatabase } from "./database.js";
import { type AsyncFindings, error, type Finding, type Findings } from "./finding.js";
import { checkFonts } from "./fonts.js";
import { checkKeys } from "./keys.js";
import { checkMailServer } from "./mail.js";
import { checkMeeting } from "./meeting.js";
import { checkIdentityProvider, checkPort } from "./network.js";
import { checkRedis } from "./redis.js";
import { checkInstallation, checkSettings } from "./settings.js";
import { checkTranslationEngine } from "./translation.js";

export async function doctor(): Promise<void> {
  const { config, problems } = checkConfig(process.env);
  const checks: Record<string, () => Findings | AsyncFindings> = {
    installation: () => checkInstallation(config),
    fonts: () => checkFonts(),
    settings: () => checkSettings(config, process.env),
    KEY_DIR: () => checkKeys(config),
    DATABASE_URL: () => checkDatabase(config),
    REDIS_URL: () => checkRedis(config),
    OIDC_ISSUER: () => checkIdentityProvider(config),
    SMTP_URL: () => checkMailServer(config),
    TRANSLATION: () => checkTranslationEngine(config),
    MEETING: () => checkMeeting(config),
    PORT: () => checkPort(config),
  };
  const counts = { ok: 0, warning: 0, error: 0 };
  const show = ({ level, subject, message }: Finding): void => {
    counts[level] += 1;
    say(`${level.padEnd(8)}${subject}: ${message}`);
  };
  for (const { variable, message } of problems) show(error(variable, `${message}.`));
  const named = (text: string): string => namingDatabaseVariable(text, config.meeting !== null);
  for (const [subject, check] of Object.entries(checks)) {
    // The check of an invalid variable would examine the default, which the operator does not mean.
    if (problems.some(({ variable }) => variable.startsWith(subject) || variable === named(subject))) continue;
    try {
      for await (const finding of check())
        show({ ...finding, subject: named(finding.subject), message: named(finding.message) });
    } catch (cause) {
      show(error(named(subject), named(messageOf(cause))));
    }
  }
  const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? "" : "s"}`;
  say(`\n${count(counts.error, "error")}, ${count(counts.warning, "warning")}.`);
  if (counts.error > 0) process.exitCode = 1;
}
