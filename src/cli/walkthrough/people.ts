/** The people of the walkthrough. Each sends requests over HTTP and receives live events over a WebSocket. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type DocumentNode, type GraphQLFormattedError, parse, print, separateOperations } from "graphql";
import { type Client as Socket, createClient } from "graphql-ws";
import { WebSocket } from "ws";
import { commandLine, packageRoot } from "../../platform/package-root.js";
import type { DomainError, Event, RoundTable } from "./output.js";

/** The operations in schema/operations/ by name, each with its fragments. */
const OPERATIONS = readOperations(join(packageRoot(), "schema", "operations"));
/** How often a request is sent if the connection fails. The idempotency key prevents that a mutation runs twice. */
const ATTEMPTS = 3;

/** Ends the walkthrough. Only its message is printed. */
export class WalkthroughError extends Error {}

interface GraphQLResult {
  readonly data?: Record<string, unknown> | null;
  readonly errors?: readonly { readonly message: string; readonly extensions?: { readonly code?: string } }[];
}

/** A person who is signed in. */
export class Person {
  private socket: Socket | null = null;

  private constructor(
    readonly url: string,
    readonly name: string,
    private readonly token: string | null,
  ) {}

  static async signIn(url: string, accessCode: string): Promise<Person> {
    const signedIn = await new Person(url, "a person", null).mutate<{
      accessToken: string;
      viewer: { displayName: string };
    }>("SignIn", { accessCode });
    if ("code" in signedIn && signedIn.code === "ACCESS_CODE_REJECTED")
      throw new WalkthroughError(
        `The server at ${url} has no demo data (it rejects the access code ${accessCode}). Stop it, and start the demo with an empty DATA_DIR: DATA_DIR=.data/demo ${startCommand(url)}`,
      );
    const { accessToken, viewer } = requireSuccess(signedIn, "Signing in");
    return new Person(url, viewer.displayName, accessToken);
  }

  /** Sends a document of schema/operations/, or the document `own`. Sends it again if the connection fails. */
  async execute(name: string, variables: object = {}, own?: string): Promise<GraphQLResult> {
    const body = JSON.stringify({ query: own ?? print(OPERATIONS[name]!), variables, operationName: name });
    const headers = { "content-type": "application/json", ...this.credentials() };
    for (let attempt = 1; ; attempt += 1) {
      const result = await fetch(this.url, { method: "POST", headers, body }).then(readResult, () => null);
      const code = result?.errors?.[0]?.extensions?.code;
      if (result && code !== "UNAVAILABLE") return result;
      if (attempt === ATTEMPTS) throw new WalkthroughError(`The server at ${this.url} no longer responds (${name}).`);
      await sleep(300 * attempt);
    }
  }

  async data<T>(name: string, variables: object = {}, own?: string): Promise<T> {
    const { data, errors } = await this.execute(name, variables, own);
    if (errors || !data)
      throw new WalkthroughError(`${name} failed: ${errors?.[0]?.message ?? "the server sent no data"}`);
    return data as T;
  }

  /** Sends a mutation and returns its result: success or a domain error. */
  async mutate<T>(name: string, input: object, own?: string): Promise<(T & { __typename: string }) | DomainError> {
    const data = await this.data<Record<string, (T & { __typename: string }) | DomainError>>(name, { input }, own);
    return Object.values(data)[0]!; // each document has one mutation
  }

  /** Loads a round table; null if the person may not see it. */
  async loadRoundTable(roundTableId: string): Promise<RoundTable | null> {
    return (await this.data<{ roundTable: RoundTable | null }>("Room", { roundTableId })).roundTable;
  }

  watch(roundTableId: string, after: string | null, onEvent: (event: Event) => void = () => undefined): Feed {
    this.socket ??= createClient({
      url: this.url.replace(/^http/, "ws"),
      webSocketImpl: WebSocket,
      connectionParams: this.credentials(),
      retryAttempts: 0,
    });
    return new Feed(this.socket, { roundTableId, after }, onEvent);
  }

  async leave(): Promise<void> {
    await this.socket?.dispose();
  }

  private credentials(): { authorization?: string } {
    return this.token ? { authorization: `Bearer ${this.token}` } : {};
  }
}

function readOperations(directory: string): Record<string, DocumentNode> {
  const files = readdirSync(directory).filter((file) => file.endsWith(".graphql"));
  const documents = files.map((file) => separateOperations(parse(readFileSync(join(directory, file), "utf8"))));
  return Object.fromEntries(documents.flatMap((one) => Object.entries(one)));
}

/** Throws an error with a helpful message if there is no server at the address. */
export async function requireServer(url: string): Promise<void> {
  const headers = { "content-type": "application/json" };
  const response = await fetch(url, { method: "POST", headers, body: '{"query":"{ __typename }"}' }).catch(() => null);
  if (!response)
    throw new WalkthroughError(
      `There is no server at ${url}. Start it with ${startCommand(url)}, or name its address: ${commandLine("walkthrough", "--url URL")}`,
    );
  await readResult(response);
}

/** Returns the command that starts a server on the port of this address. */
function startCommand(url: string): string {
  const port = URL.canParse(url) ? new URL(url).port : "";
  return `${["", "4000"].includes(port) ? "" : `PORT=${port} `}${commandLine("start")}`;
}

async function readResult(response: Response): Promise<GraphQLResult> {
  const result: unknown = await response.json().catch(() => null);
  if (typeof result === "object" && result !== null && ("data" in result || "errors" in result))
    return result as GraphQLResult;
  throw new WalkthroughError(
    `There is no GraphQL API at ${response.url} (HTTP ${response.status}). Check the address.`,
  );
}

/** Returns the result of a mutation. A domain error ends the walkthrough. */
export function requireSuccess<T>(result: (T & { __typename: string }) | DomainError, action: string): T {
  if (result.__typename.endsWith("Success")) return result as T;
  const { code, message } = result as DomainError;
  throw new WalkthroughError(`${action} failed (${code}): ${message}`);
}

/** A subscription to the events of a round table. */
export class Feed {
  readonly events: Event[] = [];
  /** Resolves with the error code when the subscription fails, or with null when it completes. */
  readonly ended: Promise<string | null>;
  private readonly waiting = new Set<() => void>();

  constructor(socket: Socket, variables: Record<string, unknown>, onEvent: (event: Event) => void) {
    const payload = { query: print(OPERATIONS["RoomEvents"]!), variables, operationName: "RoomEvents" };
    this.ended = new Promise((resolve) => {
      socket.subscribe<{ roundTableEvents: Event }>(payload, {
        next: ({ data, errors }) => {
          if (!data) return resolve(String(errors?.[0]?.extensions?.["code"]));
          this.events.push(data.roundTableEvents);
          onEvent(data.roundTableEvents);
          for (const look of this.waiting) look();
        },
        error: (error) => resolve(isErrors(error) ? String(error[0]?.extensions?.["code"]) : "a closed socket"),
        complete: () => resolve(null),
      });
    });
  }

  /** Runs a mutation and waits for the event that it causes. */
  async waitForEventOf<T>(type: string, mutation: () => Promise<T>): Promise<T> {
    const before = this.events.filter((event) => event.__typename === type).length;
    const result = await mutation();
    if (!(await this.waitFor(type, before + 1))) throw new WalkthroughError(`The event ${type} did not arrive.`);
    return result;
  }

  /** Waits up to three seconds until `count` events of a type have arrived. Returns whether they have. */
  async waitFor(type: string, count = 1): Promise<boolean> {
    const enough = (): boolean => this.events.filter((event) => event.__typename === type).length >= count;
    let look: () => void = () => undefined;
    const seen = new Promise<void>((resolve) => this.waiting.add((look = () => enough() && resolve())));
    look();
    await Promise.race([seen, this.ended, sleep(3_000, undefined, { ref: false })]);
    this.waiting.delete(look);
    return enough();
  }
}

function isErrors(error: unknown): error is readonly GraphQLFormattedError[] {
  return Array.isArray(error);
}
