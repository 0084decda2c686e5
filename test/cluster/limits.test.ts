// Covers: docs/reference/limits.md platform/graphql/ platform/http/ extensions/text-files/ domain/joining/
// Covers: clients/playground/inputs.mjs
// Covers: domain/quotas.rules.ts
import { afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { MAX_CURSORS } from "../../src/domain/feed/conference-feed.service.js";
import { MAX_FILTER_IDS } from "../../src/platform/graphql/filter-ids.js";
import { MAX_UNPACKED_BYTES, READING_MEGABYTES, READING_SECONDS } from "../../src/extensions/text-files/file-limits.js";
import { LIMITS } from "../../src/platform/graphql/limits.js";
import { CONNECTION_LIMITS } from "../../src/platform/http/limits.js";
import { itForAll } from "../support/for-all.js";
import { useServer } from "../support/server.js";
import { WEBHOOKS_ON } from "../support/webhooks.js";
import { COSTLY_FILES, COSTLY_LISTS, FILE_CASES, fileListCase, problemsOf } from "./limits/file-cases.js";
import { inputCase, textsAndLists } from "./limits/input-cases.js";
import { DOCUMENTED, HEAP_CAP, type Limit } from "./limits/page.js";
import { loadTooManyRows, REQUEST_CASES } from "./limits/request-cases.js";
import { ACCEPTED, type Case, openScene, type Scene } from "./limits/scene.js";

/** Limits whose exact point depends on time or on the data. Other tests cause them, mostly with shorter intervals. */
const IN_THE_CODE: Readonly<Record<string, number>> = {
  "unpacked size of a Word file, without pictures": MAX_UNPACKED_BYTES,
  "time to read a file": READING_SECONDS * 1_000,
  "memory to read a file": READING_MEGABYTES * 2 ** 20,
  "requests of a person above 64 KiB at once": CONNECTION_LIMITS.largeRequestsPerIdentity,
  "size of a message before `connection_ack`, or without a token": CONNECTION_LIMITS.payloadBytes,
  "messages above 64 KiB at once": CONNECTION_LIMITS.largeMessagesPerSocket,
  "size of a subscription": LIMITS.payloadBytes,
  "messages at once, with pings": CONNECTION_LIMITS.messageBurst,
  "operations on a socket before signing in": CONNECTION_LIMITS.anonymousOperationsPerSocket,
  "rows that it loads": LIMITS.rows,
  "ids in each list of a filter": MAX_FILTER_IDS,
  "cursors of `conferenceEvents`": MAX_CURSORS,
};

/** Nothing listens there. The server asks the provider only after it has read the request. */
const PROVIDER = {
  OIDC_ISSUER: "http://127.0.0.1:1",
  OIDC_CLIENT_ID: "rotunda",
  OIDC_CLIENT_SECRET: "secret",
  OIDC_REDIRECT_URI: "http://127.0.0.1:1/",
};

const server = useServer({ ...HEAP_CAP, ...WEBHOOKS_ON, ...PROVIDER, LOG_LEVEL: "warn" });
let scene: Scene;

beforeAll(async () => {
  scene = await openScene(server);
});
afterEach(expectServerToAnswer);

/** This also renews the tokens, which some cases send without the client. */
async function expectServerToAnswer(): Promise<void> {
  for (const client of [scene.head, scene.secretariat, scene.administrator])
    expect((await client.send("{ viewer { __typename } }")).data).toEqual({ viewer: { __typename: "Viewer" } });
}

/** Like `itForAll`, and the server must still answer after each row. */
function itSurvivesAll<Row>(
  title: string,
  rows: Row[],
  nameOf: (row: Row) => string,
  check: (row: Row) => Promise<void>,
) {
  itForAll(title, rows, nameOf, (row) => check(row).finally(expectServerToAnswer), 180_000);
}

function caseOf({ section, what }: Limit): Case | undefined {
  if (what.startsWith("/")) return fileListCase(what);
  return /^\w+\.[\w.]+$/.test(what) ? inputCase(section, what) : (REQUEST_CASES[what] ?? FILE_CASES[what]);
}

const documented = (what: string): Limit | undefined => DOCUMENTED.find((limit) => limit.what === what);

describe("docs/reference/limits.md", () => {
  it("has a row for each case", () => {
    const cases = Object.keys({ ...IN_THE_CODE, ...REQUEST_CASES, ...FILE_CASES });
    expect(cases.filter((what) => !documented(what))).toEqual([]);
  });

  it.each(Object.entries(IN_THE_CODE))("has the value of the code: %s", (what, value) => {
    expect(documented(what)?.value).toBe(value);
  });

  const tried = DOCUMENTED.filter(({ what }) => !(what in IN_THE_CODE));
  itSurvivesAll(
    "has the values and the refusals of the server",
    tried,
    ({ section, what }) => `${section}, ${what}`,
    async (limit) => {
      const found = caseOf(limit);
      if (!found) throw new Error("This row has no case.");
      expect(await found.attempt(scene, limit.value + 1)).toBe(limit.refusal);
      if (found.farPast) expect(await found.farPast(scene)).toBe(limit.refusal);
      // Input at the limit may fail a later check, for example because its ids are those of nothing.
      expect(await found.attempt(scene, limit.value)).not.toMatch(new RegExp(`^${limit.refusal}$|INTERNAL|^status 5`));
    },
  );

  it("has the refusals of too many rows and too many messages", async () => {
    expect(await loadTooManyRows(scene)).toBe(documented("rows that it loads")!.refusal);
    const messages = "messages at once, with pings";
    expect(await REQUEST_CASES[messages]!.attempt(scene, 10_000)).toBe(documented(messages)!.refusal);
  });
});

describe("input that is as costly as the limits allow", () => {
  it.each(Object.entries(COSTLY_FILES))(
    "is refused with a short answer: a conference file with %s",
    async (_, file) => {
      const problems = await problemsOf(scene, file());
      expect(problems.length).toBeGreaterThan(0);
      expect(JSON.stringify(problems).length).toBeLessThan(100_000);
    },
  );

  const others = textsAndLists().filter(([, field]) => !documented(field));
  itSurvivesAll(
    "is answered: the other texts and lists",
    others,
    (row) => row.join(", "),
    async ([section, field]) => {
      expect(await inputCase(section, field).farPast!(scene)).not.toMatch(/INTERNAL|UNAVAILABLE|^status/);
    },
  );

  it.each(Object.entries(COSTLY_LISTS))("is answered: a list of delegates with %s", async (_, read) => {
    expect(await read(scene)).toMatch(new RegExp(`^(${ACCEPTED}|INVALID_INPUT)`));
  });
});
