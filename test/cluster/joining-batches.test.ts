// Covers: src/domain/joining/ src/platform/auth/address-limit.ts
/** Calls the service directly, because only requests from one turn of the event loop are sure to share a batch. */
import "reflect-metadata";
import { afterEach, beforeEach, expect, it } from "@jest/globals";
import { DataSource } from "typeorm";
import { AskingService } from "../../src/domain/joining/asking.service.js";
import { loadKeys } from "../../src/platform/auth/keys.js";
import { Database } from "../../src/platform/database/database.js";
import { Refusal } from "../../src/platform/kernel/refusal.js";
import { newSecret, startRoundTable } from "../support/joining.js";
import { withLock } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";
import { change } from "../support/structure.js";

const server = useServer();
let source: DataSource, asking: AskingService, address: string;
let statementCount = 0;

beforeEach(async () => {
  source = await new DataSource({ type: "postgres", url: server.databaseUrl }).initialize();
  source.subscribers.push({ beforeQuery: () => void (statementCount += 1) });
  asking = new AskingService(new Database(source, 10), loadKeys(server.keyDir, false));
  address = newSecret();
});
afterEach(() => source.destroy());

/** Returns the name and the number of the request, or the reason of its refusal. */
async function ask(code: string, input: object = {}): Promise<string> {
  try {
    const { joinRequest } = await asking.ask({ code, countryCode: "KE", name: "Awa", ...input }, address);
    return `${joinRequest.name} ${joinRequest.number ?? "admitted"}`;
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return error.reason.errorReason;
  }
}
const askTogether = (code: string, inputs: readonly object[]): Promise<string[]> =>
  Promise.all(inputs.map((input) => ask(code, input)));
const askTimes = (code: string, count: number): Promise<string[]> => askTogether(code, Array(count).fill({}));
const WAITS = expect.stringMatching(/^Awa \d{4}$/);

it("stores 200 requests with as many statements as one, and in their order", async () => {
  const counts = [];
  for (const size of [1, 200]) {
    const { code, waiting } = await startRoundTable(server);
    statementCount = 0;
    const answers = await askTimes(code, size);
    counts.push(statementCount);
    expect((await waiting()).map(({ name, number }) => `${name} ${number}`)).toEqual(answers);
  }
  expect(counts[0]).toBeGreaterThan(0);
  expect(counts[1]).toBe(counts[0]);
});

it("gives each request of a mixed batch its own outcome", async () => {
  const [table, other] = [await startRoundTable(server), await startRoundTable(server)];
  const [admitted, kept, expired] = [await table.ask("ZM", "In"), await table.ask("KE", "Kept"), await table.ask("TG")];
  const [waitingElsewhere, admittedElsewhere] = [await other.ask("ML"), await other.ask("SN")];
  await table.admit([admitted]);
  await other.admit([admittedElsewhere]);
  await server.sql("UPDATE join_request SET expires_at = now() WHERE id = $1", [expired.id]);
  const secret = newSecret();
  const answers = await askTogether(table.code, [
    { secret },
    { secret },
    { secret, name: "Ada" },
    { secret, countryCode: "\0" },
    { name: " " },
    admitted,
    { ...kept, name: "Kept" },
    expired,
    waitingElsewhere,
    admittedElsewhere,
  ]);
  const waiting = await table.waiting();
  expect(waiting).toMatchObject([{ id: kept.id }, { name: "Ada" }, { name: "Awa" }]);
  const { number } = waiting[1];
  expect(answers).toEqual([
    `Awa ${number}`,
    `Awa ${number}`,
    `Ada ${number}`,
    "VALUE_UNKNOWN",
    "VALUE_MISSING",
    "In admitted",
    `Kept ${kept.number}`,
    WAITS,
    "VALUE_INVALID",
    "VALUE_INVALID",
  ]);
  await change(table.chair, "closeJoining", { conferenceId: table.conferenceId });
  expect(await askTogether(table.code, [{}, { secret }])).toEqual(["JOINING_CLOSED", `Awa ${number}`]);
});

it("reaches each limit in the middle of a batch", async () => {
  const { code } = await startRoundTable(server);
  await askTimes(code, 599);
  expect(await askTogether(code, [{ name: " " }, {}, {}])).toEqual(["VALUE_MISSING", WAITS, "TOO_FREQUENT"]);
  expect(await askTimes(code, 2)).toEqual(["TOO_FREQUENT", "TOO_FREQUENT"]);

  address = newSecret();
  await askTimes(code, 399);
  const secret = newSecret();
  expect(await askTogether(code, [{ secret }, {}, { secret, countryCode: "ML" }])).toEqual([
    WAITS,
    "JOINING_FULL",
    WAITS,
  ]);

  expect((await askTimes("AAAAAA", 101)).slice(99)).toEqual(["JOINING_CODE_UNKNOWN", "TOO_MANY_JOINING_CODES"]);
});

it("gives a secret to only one of two conferences, and stores the other requests", async () => {
  const tables = [await startRoundTable(server), await startRoundTable(server)];
  const secret = newSecret();
  let sent: Promise<string[]>[] = [];
  await withLock(server, "LOCK join_request IN SHARE MODE", [], async (waits) => {
    sent = tables.map(({ code }) => askTogether(code, [{ secret }, {}]));
    await waits(2);
  });
  expect((await Promise.all(sent)).flat().toSorted()).toEqual([WAITS, WAITS, WAITS, "VALUE_INVALID"]);
});

it("answers a request while those to other conferences wait for their locks", async () => {
  const locked = [await startRoundTable(server), await startRoundTable(server)];
  const free = await startRoundTable(server);
  const codes = locked.map(({ code }) => code);
  let sent: Promise<string[]>[] = [];
  await withLock(server, "SELECT FROM joining WHERE code = ANY($1) FOR UPDATE", [codes], async (waits) => {
    sent = codes.map((code) => askTimes(code, 20));
    await waits(2);
    expect(await ask(free.code)).toEqual(WAITS);
    expect(await waits(2)).toHaveLength(2);
  });
  expect((await Promise.all(sent)).flat()).toEqual(Array(40).fill(WAITS));
});
