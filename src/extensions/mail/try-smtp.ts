import { Readable } from "node:stream";
import type SMTPConnection from "nodemailer/lib/smtp-connection";
import { fetchAccessToken } from "./fetch-access-token.js";
import type { MailSettings } from "./mail-settings.rules.js";
import type { SmtpError } from "./send-failure.rules.js";
import { connectionOptions } from "./smtp.js";

export interface SmtpTrial {
  /** False without a user, and if the server offers no sign-in. Mails are then sent without one. */
  readonly isSignedIn: boolean;
  readonly recipient: string;
  /** Null if the server has accepted the sender and the recipient, and has asked for the mail. */
  readonly refusal: SmtpError | null;
}

/**
 * Takes the steps of a mail to the secretariat's own address, but hangs up before its content, so that nothing is sent.
 * Throws if the connection or the sign-in fails.
 */
export async function trySmtp(settings: MailSettings, timeout: number): Promise<SmtpTrial> {
  const { default: Connection } = await import("nodemailer/lib/smtp-connection");
  const connection = new Connection({ ...connectionOptions(settings, timeout), socketTimeout: timeout });
  const lost = new Promise<never>((_resolve, reject) => connection.on("error", reject));
  const step = (start: (done: (error?: Error | null) => void) => void): Promise<void> =>
    Promise.race([lost, new Promise<void>((resolve, reject) => start((error) => (error ? reject(error) : resolve())))]);
  try {
    await step((done) => connection.connect(done));
    const auth = connection.allowsAuth ? await authOf(settings) : null;
    if (auth) await step((done) => connection.login(auth, done));
    const envelope = { from: settings.sender.address, to: (settings.replyTo ?? settings.sender).address };
    // The content is read when the server asks for it. It never ends, and a server discards a mail without an end.
    const refusal = await step((done) =>
      connection.send({ ...envelope }, new Readable({ read: () => done() }), done),
    ).then(
      () => null,
      (error: SmtpError) => error,
    );
    return { isSignedIn: auth !== null, recipient: envelope.to, refusal };
  } finally {
    connection.close();
  }
}

type Auth = NonNullable<Parameters<SMTPConnection["login"]>[0]>;

async function authOf({ server: { login }, oauth }: MailSettings): Promise<Auth | null> {
  if (!login || !oauth) return login && { ...login };
  const { default: XOAuth2 } = await import("nodemailer/lib/xoauth2");
  return { user: login.user, oauth2: new XOAuth2({ user: login.user, accessToken: await fetchAccessToken(oauth) }) };
}
