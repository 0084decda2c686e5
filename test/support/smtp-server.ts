import type { AddressInfo, Socket } from "node:net";
import PostalMime, { type Email } from "postal-mime";
import { SMTPServer, type SMTPServerOptions } from "smtp-server";
import { eventually } from "./eventually.js";

/** A mail as a mail program would show it. */
export interface ReceivedMail extends Email {
  /** The addresses of the envelope. */
  readonly recipients: readonly string[];
  readonly link: string;
  /** The link without its origin, for a test whose server has another address than PUBLIC_URL. */
  readonly path: string;
  /** What `signIn` takes as the access code. */
  readonly token: string;
}

/** A mail server on loopback that keeps what it receives. Give `environment()` to the server under test. */
export class TestSmtpServer {
  /** The accepted mails, in the order of their arrival. */
  readonly mails: ReceivedMail[] = [];
  /** Addresses that it refuses, with the code of the reply: 550 for good, 450 for now. */
  readonly refused = new Map<string, number>();
  /** Mails to these addresses are read, but neither confirmed nor accepted until `release()`. */
  readonly slow = new Set<string>();
  /** The mails that wait for `release()`. */
  readonly held: { readonly mail: ReceivedMail; readonly accept: () => void }[] = [];
  /** Returns the reply with which a mail is refused after it was read, such as "454 Throttling failure"; null accepts it. */
  refusal: (address: string) => string | null = () => null;
  /** The names with which clients have greeted, one for each sign-in. */
  readonly signIns: string[] = [];
  port = 0;
  private server: SMTPServer | null = null;

  /** `options` replace those of the package smtp-server, for example to require a password. */
  constructor(private readonly options: SMTPServerOptions = {}) {}

  /** After `stop()`, it starts on the same port. */
  async start(): Promise<this> {
    const server = new SMTPServer({
      authOptional: true,
      disabledCommands: ["STARTTLS"],
      disableReverseLookup: true,
      closeTimeout: 1,
      allowInsecureAuth: true,
      onAuth: ({ username }, { hostNameAppearsAs }, done) => {
        this.signIns.push(hostNameAppearsAs);
        done(null, { user: username });
      },
      onRcptTo: ({ address }, _session, done) => {
        const responseCode = this.refused.get(address);
        done(responseCode ? Object.assign(new Error(`<${address}>: mailbox unavailable`), { responseCode }) : null);
      },
      onData: (stream, { envelope }, done) => {
        const recipients = envelope.rcptTo.map(({ address }) => address);
        void stream.toArray().then((chunks) => this.receive(Buffer.concat(chunks), recipients, done), done);
      },
      ...this.options,
    });
    server.on("error", () => undefined); // servers under test are killed in the middle of a mail
    server.server.on("connection", (socket: Socket) => socket.setNoDelay()); // or each mail waits for a delayed ACK
    await new Promise<void>((resolve) => server.listen(this.port, "127.0.0.1", resolve));
    this.port = (server.server.address() as AddressInfo).port;
    this.server = server;
    return this;
  }

  async stop(): Promise<void> {
    const { server } = this;
    this.server = null;
    if (server) await new Promise<void>((resolve) => server.close(() => resolve()));
  }

  /** The variables that switch e-mail on. */
  environment(publicUrl = "https://rotunda.example.org"): Record<string, string> {
    return {
      SMTP_URL: `smtp://127.0.0.1:${this.port}`,
      SMTP_FROM: "Secretariat <conference@example.org>",
      PUBLIC_URL: publicUrl,
    };
  }

  mailsTo(address: string): ReceivedMail[] {
    return this.mails.filter(({ recipients }) => recipients.includes(address));
  }

  /** Waits for the mail with this number (from 1) to an address. */
  async waitForMail(address: string, number = 1): Promise<ReceivedMail> {
    await eventually(() => this.mailsTo(address).length >= number);
    return this.mailsTo(address)[number - 1]!;
  }

  /** Accepts the mails that are held, and is no longer slow. */
  release(): void {
    this.slow.clear();
    for (const { accept } of this.held.splice(0)) accept();
  }

  private async receive(raw: Buffer, recipients: readonly string[], confirm: (error?: Error) => void): Promise<void> {
    const email = await PostalMime.parse(raw);
    const [link = "", path = "", token = ""] =
      /^https?:\/\/[^/]+(\/\w+#invitation=(\S+))$/m.exec(email.text ?? "") ?? [];
    const mail = { ...email, recipients, link, path, token };
    const accept = (): void => {
      const reply = this.refusal(recipients[0]!);
      if (reply) return confirm(Object.assign(new Error(reply.slice(4)), { responseCode: Number(reply.slice(0, 3)) }));
      this.mails.push(mail);
      confirm();
    };
    if (recipients.some((address) => this.slow.has(address))) this.held.push({ mail, accept });
    else accept();
  }
}
