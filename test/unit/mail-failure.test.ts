import { expect, it } from "@jest/globals";
import { failureOf } from "../../src/extensions/mail/send-failure.rules.js";

it.each([
  ["DATA", "454 Throttling failure: Maximum sending rate exceeded.", "LIMIT_REACHED"],
  ["DATA", "454 Throttling failure: Daily message quota exceeded.", "LIMIT_REACHED"],
  ["DATA", "550-5.4.5 Daily user sending limit exceeded.\n550 5.4.5 See the help.", "LIMIT_REACHED"],
  ["DATA", "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", "LIMIT_REACHED"],
  ["DATA", "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException", "LIMIT_REACHED"],
  ["DATA", "432 4.3.2 Concurrent connections limit exceeded.", "LIMIT_REACHED"],
  ["MAIL FROM", "421 4.4.2 Message submission rate for this client has exceeded the configured limit", "LIMIT_REACHED"],
  ["RCPT TO", "450 4.2.1 Peak SMTP relay limit exceeded for customer.", "LIMIT_REACHED"],
  ["RCPT TO", "554 5.7.1 <a@example.org>: Recipient address rejected: You have exceeded your quota", "LIMIT_REACHED"],
  ["AUTH PLAIN", "454 4.7.0 Too many login attempts", "LIMIT_REACHED"],
  ["AUTH PLAIN", "535 5.7.8 Username and Password not accepted", "SIGN_IN_FAILED"],
  ["RCPT TO", "530 5.7.0 Authentication required", "SIGN_IN_FAILED"],
  ["MAIL FROM", "550 No", "SENDER_REFUSED"],
  ["RCPT TO", "553 5.7.1 <a@example.org>: Sender address rejected: not owned by user", "SENDER_REFUSED"],
  ["RCPT TO", "554 5.7.1 <a@example.org>: Relay access denied", "SENDER_REFUSED"],
  ["DATA", "554 5.2.252 SendAsDenied", "SENDER_REFUSED"],
  ["EHLO", "421 4.7.0 Try again later, closing connection.", "SERVER_UNAVAILABLE"],
  ["DATA", "451 4.3.0 Plus tard", "SERVER_UNAVAILABLE"],
  ["DATA", "451 4.7.1 Try again later", "DEFERRED"],
  ["DATA", "550 5.1.90 You have reached your daily limit for message recipients.", "LIMIT_REACHED"],
  ["DATA", "554 Message rejected: Email address is not verified.", "SENDER_REFUSED"],
  ["RCPT TO", "550 5.1.1 User unknown in relay recipient table", "REFUSED"],
  ["RCPT TO", "550 <quota@rate-limit.example>: no such user", "REFUSED"],
  ["RCPT TO", "552 5.2.2 Quota exceeded", "REFUSED"],
  ["DATA", "552 Message size exceeds the limit", "REFUSED"],
  ["DATA", "554 5.7.1 Rejected as spam", "REFUSED"],
  ["RCPT TO", "452 4.2.2 The email account that you tried to reach is over quota.", "DEFERRED"],
  ["RCPT TO", "450 4.2.1 The user you are trying to contact is receiving mail too quickly.", "DEFERRED"],
  ["DATA", "451 4.7.1 Greylisted", "DEFERRED"],
])("takes the reply to %s, %j, for %s", (command, response, expected) => {
  const code = command.startsWith("AUTH") ? "EAUTH" : "EENVELOPE";
  const error = { code, command, response, responseCode: Number(response.slice(0, 3)) };
  const { pauseReason, failure } = failureOf(error, !/^(AUTH|EHLO)/.test(command));
  expect(pauseReason ?? failure).toBe(expected);
});
