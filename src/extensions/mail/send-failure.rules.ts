import { MailFailure, MailPauseReason } from "./mail.enums.js";

/** Why the mail server has not accepted a mail. */
export interface SendFailure {
  readonly failure: MailFailure;
  /** Null if the failure concerns only this mail. */
  readonly pauseReason: MailPauseReason | null;
  /** What the server said after it had learnt the recipient. It can quote the address, so it must not be logged. */
  readonly reply: string | null;
  /** For the log: only codes. */
  readonly cause: string;
  /** The server may have taken the mail without confirming it. */
  readonly isUncertain: boolean;
}

/** The fields of nodemailer's errors. */
export interface SmtpError {
  readonly code?: string;
  readonly command?: string;
  readonly syscall?: string;
  readonly response?: string;
  readonly responseCode?: number;
  /** Of `TokenError`. */
  readonly tokenProblem?: string;
}

const { LIMIT_REACHED, SIGN_IN_FAILED, SENDER_REFUSED, SERVER_UNAVAILABLE } = MailPauseReason;
const MAXIMUM_REPLY_LENGTH = 300;
const CLOSING = 421;
const AUTHENTICATION_REQUIRED = 530;

// Providers use the same codes for the account and for a recipient, so the words have to decide too.
const ENHANCED_CODE = /^\d{3}[ -]([45]\.\d{1,3}\.\d{1,3})\b/;
/** With its last part, Microsoft 365 also says that the mailbox of the sender is full. */
const ACCOUNT_LIMIT =
  /(sending|relay|submission) ?(limit|quota|rate)|(daily|hourly) (limit|quota)|Submission\.Exception:QuotaExceeded/i;
const ABOUT_SENDER =
  /^\d{3}[ -]\d\.1\.[78]\b|sender (address|verify|identity)|client host|SendAsDenied|send as this|OutboundSpam|relay(ing)? (access )?(denied|not permitted)|unable to relay|sending (is )?(paused|suspended|disabled)|unauthenticated|address is not verified/i;
const ABOUT_RECIPIENT =
  /^\d{3}[ -]\d\.(1\.\d+|2\.[1-3]|3\.4)\b|mailbox|inbox|over ?quota|storage|\bdisk\b|\bsize\b|\bhops?\b|receiv(e|ing)\b|(this|that) (recipient|address)|gr[ae]y-?list/i;
const ANY_LIMIT =
  /^\d{3}[ -]\d\.4\.5\b|\b(rate-?limit|limits?\b|rate\b)|quota|throttl|too (many|much|fast|quickly)|slow down|per (second|minute|hour|day)/i;

/** Decides whether an error is the fault of one mail. `hasBegun`: it came after the connection and the sign-in. */
export function failureOf(error: SmtpError, hasBegun: boolean): SendFailure {
  const { code, command, syscall, response = "", responseCode, tokenProblem } = error;
  const codes = [code, command, syscall, responseCode, ENHANCED_CODE.exec(response)?.[1], tokenProblem];
  const known = { cause: codes.filter(Boolean).join(" "), reply: null, isUncertain: false };
  if (responseCode === AUTHENTICATION_REQUIRED || (code === "EAUTH" && !responseCode))
    return { ...known, failure: MailFailure.SERVER_REFUSED, pauseReason: SIGN_IN_FAILED };
  if (!responseCode) {
    const failure = code === "EABORT" || code === "ETIMEDOUT" ? MailFailure.TIMED_OUT : MailFailure.CONNECTION_FAILED;
    return { ...known, failure, pauseReason: hasBegun ? null : SERVER_UNAVAILABLE, isUncertain: hasBegun };
  }
  // Filters quote the link that they dislike. It is deleted after a refusal, so it signs nobody in.
  const reply = response
    .replaceAll(/[\s\p{Cc}]+/gu, " ")
    .slice(0, MAXIMUM_REPLY_LENGTH)
    .toWellFormed();
  // An address such as quota@example.org must decide nothing.
  const words = reply.replaceAll(/\S*(@|:\/\/)\S*/g, "");
  if (!hasBegun || command === "MAIL FROM")
    return {
      ...known,
      failure: MailFailure.SERVER_REFUSED,
      pauseReason: reasonBeforeRecipient(words, responseCode, code),
    };
  const pauseReason = reasonAfterRecipient(words, responseCode, command);
  const failure = responseCode >= 500 && !pauseReason ? MailFailure.REFUSED : MailFailure.DEFERRED;
  return { ...known, failure, pauseReason, reply };
}

function reasonBeforeRecipient(words: string, responseCode: number, code?: string): MailPauseReason {
  if (code === "EAUTH" && responseCode >= 500) return SIGN_IN_FAILED;
  if (ANY_LIMIT.test(words)) return LIMIT_REACHED;
  return responseCode < 500 || code === "ETLS" ? SERVER_UNAVAILABLE : SENDER_REFUSED;
}

function reasonAfterRecipient(words: string, responseCode: number, command?: string): MailPauseReason | null {
  if (ACCOUNT_LIMIT.test(words)) return LIMIT_REACHED;
  if (ABOUT_SENDER.test(words)) return ANY_LIMIT.test(words) ? LIMIT_REACHED : SENDER_REFUSED;
  if (ABOUT_RECIPIENT.test(words)) return null;
  if (ANY_LIMIT.test(words)) return LIMIT_REACHED;
  if (responseCode === CLOSING) return SERVER_UNAVAILABLE;
  // Greylisting puts off each mail once with this code. Each probe is another mail, so it would not end a pause.
  if (ENHANCED_CODE.exec(words)?.[1] === "4.7.1") return null;
  // After RCPT TO, the server has accepted the recipient, and the rest is alike in all mails.
  return responseCode < 500 && command !== "RCPT TO" ? SERVER_UNAVAILABLE : null;
}
