/** The people of the walkthrough. Each sends requests over HTTP and receives live events over a WebSocket. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type DocumentNode, parse, print, separateOperations } from "graphql";
import { RequestError, type Session, signIn } from "../../../clients/sdk/session.js";
import { commandLine, packageRoot } from "../../platform/package-root.js";
import type { DomainError, Event, RoundTable } from "./output.js";

/** The operations in schema/operations/ by name, each with its fragments. */
const OPERATIONS = readOperations(join(packageRoot(), "schema", "operations"));

/** Ends the walkthrough. Only its message is printed. */
export class WalkthroughError extends Error {}

/** A person who is signed in. */
export class Person {
  private constructor(
    private readonly session: Session,
    readonly name: string,
  ) {}

  static async signIn(url: string, accessCode: string): Promise<Person> {
    try {
      const session = await signIn({ url, accessCode, attempts: 3 });
      const { viewer } = await session.request<{ viewer: { displayName: string } }>("{ viewer { displayName } }");
      return new Person(session, viewer.displayName);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      throw new WalkthroughError(
        error.code === "ACCESS_CODE_REJECTED"
          ? `The server at ${url} has no demo data (it rejects the access code ${accessCode}). Stop it, and start the demo with an empty DATA_DIR: DATA_DIR=.data/demo ${startCommand(url)}`
          : `Signing in failed (${error.code}): ${error.message}`,
      );
    }
  }

  get url(): string {
    return this.session.url;
  }

  /** Sends a document of schema/operations/, or the document `own`. */
  async data<T>(name: string, variables: object = {}, own?: string): Promise<T> {
    return this.session.request<T>(own ?? OPERATIONS[name]!, variables).catch((error: unknown) => {
      throw error instanceof RequestError ? new WalkthroughError(`${name} failed: ${error.message}`) : error;
    });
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

  watch(roundTableId: string, after: string, onEvent: (event: Event) => void = () => undefined): Feed {
    return new Feed(this.session, roundTableId, after, onEvent);
  }

  leave(): void {
    this.session.close();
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
  const result: unknown = await response.json().catch(() => null);
  if (typeof result !== "object" || result === null || !("data" in result || "errors" in result))
    throw new WalkthroughError(
      `There is no GraphQL API at ${response.url} (HTTP ${response.status}). Check the address.`,
    );
}

/** Returns the command that starts a server on the port of this address. */
function startCommand(url: string): string {
  const port = URL.canParse(url) ? new URL(url).port : "";
  return `${["", "4000"].includes(port) ? "" : `PORT=${port} `}${commandLine("start")}`;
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
  /** Resolves with the reason when the subscription ends. */
  readonly ended: Promise<string>;
  private readonly waiting = new Set<() => void>();

  constructor(session: Session, roundTableId: string, after: string, onEvent: (event: Event) => void) {
    const live = session.resume<{ roundTableEvents: Event }>({
      query: print(OPERATIONS["RoomEvents"]!),
      variables: { roundTableId },
      after,
      load: () => Promise.resolve(null), // the walkthrough needs every event, so it cannot go on from a later state
      onEvent: ({ data }) => {
        if (!data) return;
        this.events.push(data.roundTableEvents);
        onEvent(data.roundTableEvents);
        for (const look of this.waiting) look();
      },
    });
    this.ended = live.ended.then(({ reason }) => reason);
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
