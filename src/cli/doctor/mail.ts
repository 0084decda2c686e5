import type { Config } from "../../config.js";
import { isLoopback } from "../../platform/http/network.js";
import { TokenError } from "../../extensions/mail/fetch-access-token.js";
import { greetingName, type MailSettings } from "../../extensions/mail/mail-settings.rules.js";
import { MailPauseReason } from "../../extensions/mail/mail.enums.js";
import { failureOf, type SmtpError } from "../../extensions/mail/send-failure.rules.js";
import { type SmtpTrial, trySmtp } from "../../extensions/mail/try-smtp.js";
import { loggableError } from "../../platform/monitoring/loggable-error.js";
import { packageFile } from "../../platform/package-root.js";
import { type AsyncFindings, error, type Finding, ok, warning } from "./finding.js";

const SUBJECT = "SMTP_URL";
const TIMEOUT_MS = 5_000;
/** The replies to a sign-in without TLS. */
const ENCRYPTION_REQUIRED = [530, 538];

export async function* checkMailServer({ mail }: Config): AsyncFindings {
  if (mail === null) return;
  if (mail.server.tls === "off" && !isLoopback(mail.server.host))
    yield warning(SUBJECT, "TLS is off. Whoever can read this network can sign in with the links in the mails.");
  if (/(^|\.)(office365|outlook|gmail)\.com$/i.test(mail.server.host) && !mail.replyTo)
    yield warning(
      "SMTP_REPLY_TO",
      "This provider may keep sent mails with their links. Send from a mailbox that nobody opens, and name another one here.",
    );
  try {
    yield judge(mail, await trySmtp(mail, TIMEOUT_MS));
  } catch (cause) {
    yield connectionProblem(mail, cause as SmtpError);
  }
}

function judge({ server, sender, origin }: MailSettings, { isSignedIn, recipient, refusal }: SmtpTrial): Finding {
  const mail = `a mail from ${sender.address} to ${recipient}`;
  const withTls = server.tls === "off" ? "If it requires STARTTLS, end SMTP_URL with ?tls=on. " : "";
  const unusedLogin = server.login && !isSignedIn ? "It offers no sign-in, so the user in SMTP_URL is not used. " : "";
  if (refusal === null) {
    const accepted = `The mail server ${isSignedIn ? "accepts the sign-in, and " : ""}would take ${mail}.`;
    return unusedLogin
      ? warning(SUBJECT, `${accepted} ${unusedLogin}${withTls}Without a sign-in, it may refuse other recipients.`)
      : ok(SUBJECT, `${accepted} Links begin with ${origin}. Only a real mail tests the delivery.`);
  }
  const { pauseReason, cause } = failureOf(refusal, true);
  if (pauseReason === MailPauseReason.LIMIT_REACHED) return limitReached(cause);
  // After a sign-in, a reply could quote the password.
  const reason = isSignedIn ? cause : (refusal.response?.replaceAll(/[\s\p{Cc}]+/gu, " ") ?? cause);
  const withLogin = server.login ? "" : "If it requires a sign-in, add a user and a password to SMTP_URL. ";
  const refused = `The mail server refuses ${mail} (${reason}). ${isSignedIn ? "" : unusedLogin + withTls + withLogin}`;
  return pauseReason === null
    ? warning(SUBJECT, `${refused}The refusal may concern only this recipient. Invite yourself to find out.`)
    : error(SUBJECT, `${refused}Check that it accepts this machine and SMTP_FROM.`);
}

function connectionProblem({ oauth, origin, server }: MailSettings, thrown: SmtpError): Finding {
  if (thrown instanceof TokenError)
    return error(
      "SMTP_OAUTH_TOKEN_URL",
      `${thrown.message} Check the SMTP_OAUTH_ variables. A secret or a refresh token may have expired.`,
    );
  const { pauseReason, cause } = failureOf(thrown, false);
  // The reply to a failed sign-in can quote the password.
  const reason = thrown.code === "EAUTH" ? cause : loggableError(thrown).message;
  if (pauseReason === MailPauseReason.LIMIT_REACHED) return limitReached(reason);
  if (server.tls === "off" && ENCRYPTION_REQUIRED.includes(thrown.responseCode ?? 0))
    return error(
      SUBJECT,
      `The mail server requires STARTTLS before the sign-in (${reason}). End SMTP_URL with ?tls=on.`,
    );
  if (pauseReason === MailPauseReason.SIGN_IN_FAILED)
    return error(
      SUBJECT,
      oauth
        ? `The mail server refuses the token (${reason}). Check the user, the scope, and that the client may send from this mailbox by SMTP.`
        : `The mail server refuses the user or the password (${reason}). If both are right, it may require OAuth 2: see ${packageFile("docs/operating/e-mail.md")}.`,
    );
  const advice = /certificate/i.test(reason)
    ? `Its certificate must be valid for ${server.host}. For one of your own authority, set NODE_EXTRA_CA_CERTS.`
    : thrown.responseCode && thrown.code !== "ETLS"
      ? `Check that it accepts this machine, which greets as ${greetingName(origin)}.`
      : "Check the host, the port and TLS.";
  return error(SUBJECT, `The mail server cannot be used (${reason}). ${advice}`);
}

function limitReached(reason: string): Finding {
  return warning(SUBJECT, `The sending account has reached a limit (${reason}). Mails wait until it is lifted.`);
}
