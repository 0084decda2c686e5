import { createServer, type IncomingMessage } from "node:http";
import { get } from "node:https";
import { json } from "node:stream/consumers";
import { Redis } from "ioredis";
import { type Config, isLoopback } from "../../config.js";
import { TokenError } from "../../domain/mail/fetch-access-token.js";
import { greetingName, type MailSettings } from "../../domain/mail/mail-settings.rules.js";
import { MailPauseReason } from "../../domain/mail/mail.enums.js";
import { failureOf, type SmtpError } from "../../domain/mail/send-failure.rules.js";
import { verifySmtp } from "../../domain/mail/smtp.js";
import { tlsOptionsFor } from "../../event-log/redis-tls.js";
import { discoverProvider } from "../../platform/auth/identity-provider.js";
import { loggableError } from "../../platform/monitoring/loggable-error.js";
import { packageFile } from "../../platform/package-root.js";
import { listen, PortBusy } from "../../server/startup-errors.js";
import { type AsyncFindings, error, type Finding, ok, warning } from "./finding.js";

const TIMEOUT_MS = 5_000;

export async function* checkPort({ host, port, meeting }: Config): AsyncFindings {
  const server = createServer();
  try {
    await listen(server, { host, port, meeting });
    server.close();
    yield ok("PORT", `Port ${port} on ${host} is free.`);
  } catch (cause) {
    const status = cause instanceof PortBusy ? await readiness(host, port, meeting !== null) : null;
    if (status === null) throw cause;
    yield status === "ok"
      ? ok("PORT", `Rotunda runs on port ${port} and is ready.`)
      : warning("PORT", `Rotunda runs on port ${port}, but reports "${status}". Look at its log.`);
  }
}

/** Returns what /readyz reports; null if another program uses the port. */
async function readiness(host: string, port: number, mayUseTls: boolean): Promise<string | null> {
  try {
    const target = `${host.includes(":") ? `[${host}]` : host}:${port}/readyz`;
    const { status } = (await fetch(`http://${target}`, { signal: AbortSignal.timeout(TIMEOUT_MS) }).then(
      (response) => response.json(),
      (cause: Error) => (mayUseTls ? readOverTls(`https://${target}`) : Promise.reject(cause)),
    )) as { status: string };
    return ["ok", "disk full", "unavailable"].includes(status) ? status : null;
  } catch {
    return null;
  }
}

/** Accepts any certificate: the request stays on this machine, has no secret, and does not use the certificate's name. */
async function readOverTls(url: string): Promise<unknown> {
  const options = { rejectUnauthorized: false, agent: false, signal: AbortSignal.timeout(TIMEOUT_MS) };
  return json(await new Promise<IncomingMessage>((resolve, reject) => get(url, options, resolve).on("error", reject)));
}

export async function* checkRedis({ redisUrl, transport }: Config): AsyncFindings {
  if (redisUrl === null) return;
  if (transport !== "redis") return yield warning("REDIS_URL", `It is not used, because TRANSPORT is ${transport}.`);
  const timeouts = { connectTimeout: TIMEOUT_MS, commandTimeout: TIMEOUT_MS };
  const redis = new Redis(redisUrl, {
    ...timeouts,
    ...tlsOptionsFor(redisUrl),
    lazyConnect: true,
    retryStrategy: () => null,
  });
  let firstError: Error | undefined; // `connect` itself says only that the connection is closed
  redis.on("error", (cause: Error) => (firstError ??= cause));
  try {
    await redis.connect();
    const info = await redis.info("server");
    const version = /redis_version:(\S+)/.exec(info)?.[1] ?? "";
    const isUsable =
      version.localeCompare("6.2", "en", { numeric: true }) >= 0 && !/_mode:(cluster|sentinel)/.test(info);
    yield isUsable
      ? ok("REDIS_URL", `Redis ${version} responds.`)
      : error("REDIS_URL", `Redis ${version} responds, but Rotunda needs a single server of version 6.2 or newer.`);
  } catch (cause) {
    const reason = loggableError(firstError?.message ? firstError : cause).message;
    yield error("REDIS_URL", `Redis cannot be used (${reason}). Check the address and the password.`);
  } finally {
    redis.disconnect();
  }
}

export async function* checkIdentityProvider({ identityProvider }: Config): AsyncFindings {
  if (identityProvider === null) return;
  yield await discoverProvider(identityProvider).then(
    () => ok("OIDC_ISSUER", "The provider responds. Only a real sign-in tests the client id and its secret."),
    (cause: Error) => error("OIDC_ISSUER", `The provider cannot be used (${cause.message}). Check the address.`),
  );
}

export async function* checkMailServer({ mail }: Config): AsyncFindings {
  if (mail === null) return;
  if (mail.server.tls === "off" && !isLoopback(mail.server.host))
    yield warning("SMTP_URL", "TLS is off. Whoever can read this network can sign in with the links in the mails.");
  if (/(^|\.)(office365|outlook|gmail)\.com$/i.test(mail.server.host) && !mail.replyTo)
    yield warning(
      "SMTP_REPLY_TO",
      "This provider may keep sent mails with their links. Send from a mailbox that nobody opens, and name another one here.",
    );
  try {
    await verifySmtp(mail, TIMEOUT_MS);
    yield ok(
      "SMTP_URL",
      `The mail server responds. Links begin with ${mail.origin}. Only a real mail tests the sender.`,
    );
  } catch (cause) {
    yield mailProblem(mail, cause as SmtpError);
  }
}

function mailProblem({ oauth, origin }: MailSettings, thrown: SmtpError): Finding {
  if (thrown instanceof TokenError)
    return error(
      "SMTP_OAUTH_TOKEN_URL",
      `${thrown.message} Check the SMTP_OAUTH_ variables. A secret or a refresh token may have expired.`,
    );
  const { pauseReason, cause } = failureOf(thrown, false);
  // The reply to a failed sign-in can quote the password.
  const reason = thrown.code === "EAUTH" ? cause : loggableError(thrown).message;
  if (pauseReason === MailPauseReason.LIMIT_REACHED)
    return warning("SMTP_URL", `The sending account has reached a limit (${reason}). Mails wait until it is lifted.`);
  if (pauseReason === MailPauseReason.SIGN_IN_FAILED)
    return error(
      "SMTP_URL",
      oauth
        ? `The mail server refuses the token (${reason}). Check the user, the scope, and that the client may send from this mailbox by SMTP.`
        : `The mail server refuses the user or the password (${reason}). If both are right, it may require OAuth 2: see ${packageFile("docs/operating/e-mail.md")}.`,
    );
  const advice =
    thrown.responseCode && thrown.code !== "ETLS"
      ? `Check that it accepts this machine, which greets as ${greetingName(origin)}.`
      : "Check the host, the port and TLS.";
  return error("SMTP_URL", `The mail server cannot be used (${reason}). ${advice}`);
}
