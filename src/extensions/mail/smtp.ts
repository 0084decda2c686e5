import type { SMTPTransportOptions, Transporter } from "nodemailer";
import type { SMTPConnectionOptions } from "nodemailer/lib/smtp-connection";
import { languageTag } from "../../platform/graphql/locale.js";
import type { Message } from "./compose-mail.rules.js";
import { fetchAccessToken } from "./fetch-access-token.js";
import { greetingName, type MailSettings } from "./mail-settings.rules.js";
import { IDLE_SECONDS } from "./queue-state.js";
import { failureOf, type SendFailure, type SmtpError } from "./send-failure.rules.js";

/** Microsoft 365 allows no more for one mailbox. */
export const MAXIMUM_CONNECTIONS = 3;
const MAILS_PER_CONNECTION = 100;
/** Shorter than an attempt. */
const CONNECT_MS = 30_000;

/** The connections of this node to the mail server. They are opened when a mail needs one. */
export class SmtpPool {
  private transport: Promise<Transporter> | null = null;
  /** The signals of the mails that have got a signed-in connection. */
  private readonly begun = new WeakSet<object>();

  constructor(private readonly settings: MailSettings) {}

  /** Returns null if the mail server has accepted the mail. */
  async send({ to, subject, text, html, language }: Message, signal: AbortSignal): Promise<SendFailure | null> {
    const { sender: from, replyTo } = this.settings;
    const transport = await (this.transport ??= this.open());
    const headers = { "Auto-Submitted": "auto-generated", "Content-Language": languageTag(language) };
    const envelope = { from: from.address, to: to.address };
    try {
      await transport.sendMail({
        envelope,
        from,
        to,
        ...(replyTo && { replyTo }),
        subject,
        text,
        html,
        headers,
        signal,
      });
      return null;
    } catch (error) {
      return failureOf(error as SmtpError, this.begun.has(signal));
    }
  }

  /** The next mail connects and signs in again. */
  async close(): Promise<void> {
    const { transport } = this;
    this.transport = null;
    (await transport)?.close();
  }

  private async open(): Promise<Transporter> {
    // Servers without e-mail and the commands do not load the library.
    const { createTransport } = await import("nodemailer");
    const transport = createTransport({
      ...connectionOptions(this.settings, CONNECT_MS),
      auth: authOptions(this.settings),
      pool: true,
      maxConnections: MAXIMUM_CONNECTIONS,
      maxMessages: MAILS_PER_CONNECTION,
      idleTimeout: IDLE_SECONDS * 1_000,
    });
    // The error of a lost connection does not say how far the mail has come. The pool renders it only after the sign-in.
    transport.use("stream", ({ message, data }, done) => {
      message.processFunc((stream) => {
        this.begun.add(data.signal!);
        return stream;
      });
      done();
    });
    return transport;
  }
}

export function connectionOptions(settings: MailSettings, timeout: number): SMTPConnectionOptions {
  const { host, port, tls } = settings.server;
  return {
    host,
    port,
    name: greetingName(settings.origin),
    secure: tls === "implicit",
    requireTLS: tls === "starttls",
    ignoreTLS: tls === "off",
    dnsTimeout: timeout,
    connectionTimeout: timeout,
    greetingTimeout: timeout,
  };
}

function authOptions({ server: { login }, oauth }: MailSettings): SMTPTransportOptions["auth"] {
  if (!login || !oauth) return login ?? undefined;
  return {
    type: "OAuth2",
    user: login.user,
    // Sign-ins are rare, so each gets a new token.
    provisionCallback: (_user, _renew, done) => void fetchAccessToken(oauth).then((token) => done(null, token), done),
  };
}
