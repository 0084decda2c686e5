import type { IncomingMessage } from "node:http";
import { json } from "node:stream/consumers";
import { z } from "zod";
import { type IdentityProvider, ProviderUnavailable, ResponseRejected } from "../../platform/auth/identity-provider.js";
import type { Keys } from "../../platform/auth/keys.js";
import type { Database } from "../../platform/database/database.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { recordOf } from "../../platform/http/request-records.js";
import type { HttpRoute, RouteRequest } from "../../platform/http/routes.js";
import { sendJson } from "../../platform/http/send-json.js";
import { FairQueue } from "../../platform/kernel/fair-queue.js";
import { hasLinksByEmail, offerParticipations } from "./offer-participations.js";

interface Dependencies {
  readonly database: Database;
  readonly keys: Keys;
  readonly identityProvider: IdentityProvider | null;
}

type Log = (message: string) => void;

/** A whole conference may share one address. */
const PARALLEL_PER_ADDRESS = 16;
const MAXIMUM_BODY_BYTES = 16 * 1024;
const LOG_PAUSE_MS = 60_000;

const FinishRequest = z.object({ secret: z.string(), query: z.string() });

/**
 * The steps of single sign-on that wait for the provider. They are not mutations, because these share a queue with `signIn`:
 * a slow provider would delay everybody who signs in with an access code from the same address.
 */
export function singleSignOnRoutes(
  { database, keys, identityProvider: provider }: Dependencies,
  log: Log,
): HttpRoute[] {
  const status = jsonRoute("GET", "/single-sign-on", async () => ({ provider: provider?.settings.name ?? null }));
  if (!provider) return [status];
  const queue = new FairQueue({ limitFor: () => PARALLEL_PER_ADDRESS, hasPriorityWork: () => false });
  const logOnce = withoutRepetitions(log);
  const fail = failureHandler(logOnce);
  const warn: Log = (message) => logOnce(`single sign-on: ${message}`);
  return [
    status,
    jsonRoute("POST", "/single-sign-on/start", () => provider.start().catch(fail)),
    jsonRoute("POST", "/single-sign-on/finish", async ({ message, clientAddress }) => {
      const { socket } = message;
      const { secret, query } = await readFinishRequest(message);
      const noteFailure = (): void => recordOf(message).noteFailedSignIn("single_sign_on", clientAddress);
      const identity = await queue.run(clientAddress, socket, () =>
        provider.finish(secret, query, warn).catch((error: unknown) => {
          if (error instanceof ResponseRejected) noteFailure();
          return fail(error);
        }),
      );
      const participations = await database.transaction((tx) => offerParticipations(tx, keys, identity));
      if (participations.length === 0) {
        if (identity.isEmailUnknown && (await database.read((tx) => hasLinksByEmail(tx, identity.issuer))))
          fail(new ProviderUnavailable("a link may need the email address, but userinfo is not available"));
        noteFailure();
      }
      return { subject: identity.subject, email: identity.email, participations };
    }),
  ];
}

function jsonRoute(
  method: HttpRoute["method"],
  path: string,
  respond: (request: RouteRequest) => Promise<object>,
): HttpRoute {
  return {
    method,
    path,
    access: "public",
    // With a limit here, a few clients that send slowly could keep all others waiting.
    parallelRequests: Infinity,
    handle: async (request, response) => sendJson(response, 200, await respond(request)),
  };
}

async function readFinishRequest(message: IncomingMessage): Promise<z.infer<typeof FinishRequest>> {
  const { data } = FinishRequest.safeParse(await json(limited(message)).catch(() => null));
  if (data) return data;
  throw new RequestError(
    "BAD_REQUEST",
    `Send the strings "secret" and "query" as JSON of at most ${MAXIMUM_BODY_BYTES} bytes.`,
  );
}

async function* limited(message: IncomingMessage): AsyncIterable<Buffer> {
  let size = 0;
  for await (const chunk of message.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > MAXIMUM_BODY_BYTES) throw new RangeError("The request is too large.");
    yield chunk;
  }
}

/** Anybody can cause failures, so the log gets each message only once a minute. */
function withoutRepetitions(log: Log): Log {
  const logged = new Set<string>();
  return (message) => {
    if (logged.has(message)) return;
    logged.add(message);
    setTimeout(() => logged.delete(message), LOG_PAUSE_MS).unref();
    log(message);
  };
}

/** Returns a function that logs the cause and throws the error for the client. */
function failureHandler(log: Log): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof ProviderUnavailable) && !(error instanceof ResponseRejected)) throw error;
    log(`single sign-on failed: ${error.message}`);
    throw error instanceof ProviderUnavailable
      ? new RequestError(
          "UNAVAILABLE",
          "The identity provider is not available. Start again later, or use an access code.",
        )
      : new RequestError("UNAUTHENTICATED", "The identity provider has not confirmed this sign-in. Start again.");
  };
}
