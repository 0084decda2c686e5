import { createServer, get, type IncomingMessage } from "node:http";
import { get as getOverTls } from "node:https";
import { json } from "node:stream/consumers";
import type { Config } from "../../config.js";
import { discoverProvider } from "../../platform/auth/identity-provider.js";
import { listen, PortBusy } from "../../server/startup-errors.js";
import { type AsyncFindings, error, ok, warning } from "./finding.js";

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
    const overHttp = (): Promise<unknown> => readJson(get, `http://${target}`);
    const answer = mayUseTls ? readJson(getOverTls, `https://${target}`).catch(overHttp) : overHttp();
    const { status } = (await answer) as { status: string };
    return ["ok", "disk full", "unavailable"].includes(status) ? status : null;
  } catch {
    return null;
  }
}

/**
 * Uses no outbound proxy, and accepts any certificate: the request stays on this machine, has no secret, and does not use the
 * certificate's name.
 */
async function readJson(send: typeof getOverTls, url: string): Promise<unknown> {
  const options = { rejectUnauthorized: false, agent: false, signal: AbortSignal.timeout(TIMEOUT_MS) };
  return json(await new Promise<IncomingMessage>((resolve, reject) => send(url, options, resolve).on("error", reject)));
}

export async function* checkIdentityProvider({ identityProvider }: Config): AsyncFindings {
  if (identityProvider === null) return;
  yield await discoverProvider(identityProvider).then(
    () => ok("OIDC_ISSUER", "The provider responds. Only a real sign-in tests the client id and its secret."),
    (cause: Error) => error("OIDC_ISSUER", `The provider cannot be used (${cause.message}). Check the address.`),
  );
}
