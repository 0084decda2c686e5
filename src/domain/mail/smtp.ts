import type { SMTPTransportOptions, Transporter } from "nodemailer";
import { languageTag } from "../../platform/graphql/locale.js";
import type { Message } from "./compose-mail.rules.js";
import { MailFailure } from "./mail.enums.js";
import type { MailSettings, SmtpAddress } from "./mail-settings.rules.js";

/** Why the mail server has not accepted a mail. */
export interface SendFailure {
  readonly failure: MailFailure;
  /** What the server said about this recipient or this mail. It can quote the address, so it must not be logged. */
  readonly reply: string | null;
  /** For the log: only codes. */
  readonly cause: string;
  /** The server may have taken the mail without confirming it. */
  readonly isUncertain: boolean;
}

/** The fields of nodemailer's errors. */
interface SmtpError {
  readonly code?: string;
  readonly command?: string;
  readonly syscall?: string;
  readonly response?: string;
  readonly responseCode?: number;
}

const MAXIMUM_REPLY_LENGTH = 300;
const AUTHENTICATION_REQUIRED = 530;

/** Hands one mail to the mail server, on a connection of its own. Returns null if the server has accepted it. */
export async function sendBySmtp(
  { server, sender }: MailSettings,
  { to, subject, text, html, language }: Message,
  signal: AbortSignal,
): Promise<SendFailure | null> {
  const transport = await openTransport(server);
  const headers = { "Auto-Submitted": "auto-generated", "Content-Language": languageTag(language) };
  try {
    const envelope = { from: sender.address, to: to.address };
    await transport.sendMail({ envelope, from: sender, to, subject, text, html, headers, signal });
    return null;
  } catch (error) {
    return failureOf(error as SmtpError, signal.aborted);
  }
}

/** Connects and signs in without sending anything. Throws if that fails. */
export async function verifySmtp({ server }: MailSettings, timeout: number): Promise<void> {
  const timeouts = {
    dnsTimeout: timeout,
    connectionTimeout: timeout,
    greetingTimeout: timeout,
    socketTimeout: timeout,
  };
  await (await openTransport(server, timeouts)).verify();
}

async function openTransport(
  { host, port, tls, login }: SmtpAddress,
  timeouts: SMTPTransportOptions = {},
): Promise<Transporter> {
  // Servers without e-mail and the commands do not load the library.
  const { createTransport } = await import("nodemailer");
  return createTransport({
    ...timeouts,
    host,
    port,
    secure: tls === "implicit",
    requireTLS: tls === "starttls",
    ignoreTLS: tls === "off",
    ...(login && { auth: login }),
  });
}

function failureOf(error: SmtpError, isAborted: boolean): SendFailure {
  const { code, command, syscall, response = "", responseCode } = error;
  const cause = [code, command, syscall, responseCode].filter(Boolean).join(" ");
  if (!responseCode) {
    const failure = isAborted || code === "ETIMEDOUT" ? MailFailure.TIMED_OUT : MailFailure.CONNECTION_FAILED;
    return { failure, reply: null, cause, isUncertain: syscall !== "connect" && code !== "EDNS" && code !== "ETLS" };
  }
  if ((command !== "RCPT TO" && command !== "DATA") || responseCode === AUTHENTICATION_REQUIRED)
    return { failure: MailFailure.SERVER_REFUSED, reply: null, cause, isUncertain: false };
  // Filters quote the link that they dislike. It is deleted after a refusal, so it signs nobody in.
  const reply = response
    .replaceAll(/[\s\p{Cc}]+/gu, " ")
    .slice(0, MAXIMUM_REPLY_LENGTH)
    .toWellFormed();
  return {
    failure: responseCode >= 500 ? MailFailure.REFUSED : MailFailure.DEFERRED,
    reply,
    cause,
    isUncertain: false,
  };
}
