import { afterEach, expect, it } from "@jest/globals";
import type { SMTPServerOptions } from "smtp-server";
import { checkMailServer } from "../../src/cli/doctor/mail.js";
import { readConfig } from "../../src/config.js";
import { eventually } from "../support/eventually.js";
import { TestSmtpServer } from "../support/smtp-server.js";

let smtp: TestSmtpServer;
afterEach(() => smtp.stop());

const LOGIN = "rotunda:hidden@";
const refusal =
  (responseCode: number, message: string) => (_address: unknown, _session: unknown, done: (error: Error) => void) =>
    done(Object.assign(new Error(message), { responseCode }));
const NO_SIGN_IN: SMTPServerOptions = { disabledCommands: ["AUTH", "STARTTLS"] };
const ONLY_WITH_TLS: SMTPServerOptions = {
  ...NO_SIGN_IN,
  onMailFrom: refusal(530, "Must issue a STARTTLS command first"),
};

it.each<[string, SMTPServerOptions, string, RegExp]>([
  ["a sign-in", { authOptional: false }, LOGIN, /^ok The mail server accepts the sign-in, and would take a mail/],
  ["a relay", NO_SIGN_IN, "", /^ok The mail server would take a mail from conference@example.org/],
  ["a user that is not used", NO_SIGN_IN, LOGIN, /^warning .* offers no sign-in/],
  ["a sign-in only with TLS", ONLY_WITH_TLS, LOGIN, /^error .*530 Must issue.* offers no sign-in.*\?tls=on/],
  ["a missing user", { authOptional: false }, "", /^error .* add a user and a password/],
  ["a refused sender", { onMailFrom: refusal(553, "Not yours, hidden") }, LOGIN, /^error .*MAIL FROM 553.*SMTP_FROM/],
  ["a refused machine", { onRcptTo: refusal(554, "Relay access denied") }, "", /^error .*accepts this machine/],
  ["an unknown recipient", { onRcptTo: refusal(550, "5.1.1 User unknown") }, LOGIN, /^warning .*only this recipient/],
  ["a limit", { onMailFrom: refusal(454, "Throttling failure") }, LOGIN, /^warning .* has reached a limit/],
])("doctor judges %s by trying a mail, which it does not send", async (_title, options, login, expected) => {
  let isClosed = false;
  smtp = await new TestSmtpServer({ ...options, onClose: () => (isClosed = true) }).start();
  const config = readConfig({ ...smtp.environment(), SMTP_URL: `smtp://${login}127.0.0.1:${smtp.port}` });
  const lines = [];
  for await (const { level, message } of checkMailServer(config)) lines.push(`${level} ${message}`);
  expect(lines).toEqual([expect.stringMatching(expected)]);
  expect(lines[0]).not.toContain("hidden");
  await eventually(() => isClosed);
  expect(smtp.mails).toEqual([]);
});
