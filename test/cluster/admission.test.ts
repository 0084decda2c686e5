// Covers: event-log/ platform/database/ domain/feed/ domain/round-table/
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { loseNotifications, readChaosCounts, rollBackTransactions } from "../support/chaos-database.js";
import { type ChaosRedis, startChaosRedis } from "../support/chaos-redis.js";
import { type Cluster, startCluster } from "../support/cluster.js";
import { eventually } from "../support/eventually.js";
import {
  cursorAt,
  type DemoRoundTable,
  demoRoundTables,
  type Head,
  headsOf,
  postComments,
} from "../support/demo-round-tables.js";
import { Follower } from "../support/follower.js";
import { DemoPeople, retry } from "../support/demo-people.js";
import { volume } from "../support/quick.mjs";
import { random } from "../support/seed.js";
import { redisUrl } from "../support/services.js";
import {
  asSeenByObserver,
  eventsInLog,
  firstDifference,
  type ReceivedEvent,
  seqOf,
} from "../support/received-events.js";

/** How many subscriptions are ended over each transport. */
const ENDS = Number(process.env["ADMISSION_ENDS"] ?? volume({ full: 150, quick: 40 }));
const LANES = volume({ full: 20, quick: 6 });
const WITHDRAWN = volume({ full: 40, quick: 12 });
const SECRETARIAT = "secretariat";

/** A subscription that ended with its admission. */
interface Ended {
  readonly follower: Follower;
  readonly roundTable: DemoRoundTable;
  readonly from: number;
  readonly participationId: string;
  readonly asObserver: boolean;
}

describe.each(["postgres", "redis"])("revoked admissions on three nodes with an unreliable %s transport", (name) => {
  let cluster: Cluster | null;
  let redis: ChaosRedis | null = null;
  let people: DemoPeople;
  let roundTables: DemoRoundTable[];
  let heads: Head[];
  const followers: Follower[] = [];
  const ended: Ended[] = [];
  /** How many subscriptions started only after the end of the admission. */
  let refused = 0;
  let isPosting = true;

  beforeAll(async () => {
    const url = name === "redis" ? await redisUrl() : "";
    if (url) redis = await startChaosRedis(url);
    const environment = { TRANSPORT: name, ...(redis && { REDIS_URL: redis.url }) };
    cluster = url === null ? null : await startCluster(3, environment, loseNotifications);
    if (!cluster) return;
    people = new DemoPeople(cluster);
    roundTables = await demoRoundTables(cluster.databaseUrl);
    heads = await headsOf(cluster.databaseUrl);
    await rollBackTransactions(cluster.databaseUrl);
  });
  afterAll(async () => {
    isPosting = false;
    for (const one of followers) one.stop();
    await cluster?.close();
    await redis?.close();
  });

  /** Sends a mutation as the secretariat to a node, and retries it if it was rolled back. */
  const mutation = (node: number, what: string, input: object, fields?: string): Promise<any> =>
    retry(async () => (await people.client(SECRETARIAT, node)).mutate(what, input, fields));
  const follow = async (code: string, node: number, roundTable: DemoRoundTable): Promise<[Follower, number]> => {
    const after = await cursorAt(people, node, code, roundTable.id);
    const one = new Follower(() => people.urlOf(node), await people.token(code), roundTable.id, after);
    followers.push(one);
    return [one, seqOf(after)];
  };
  const isOver = (one: Follower): boolean => one.errorCode !== null;

  /** Appoints a person, waits until the person has received 0 to 3 events from one node, and ends the appointment on another. */
  const appointAndEnd = async (person: Head, role: string): Promise<Follower> => {
    const { participationId } = person;
    const roundTable = random.pick(
      roundTables.filter((one) => one.kind === "REGIONAL" && one.id !== person.roundTableId),
    );
    const node = people.anyNode();
    const input = { roundTableId: roundTable.id, participationId, role };
    const { appointment } = await mutation(people.anyNode(), "appoint", input, "appointment { id }");
    const [follower, from] = await follow(person.code, node, roundTable);
    const events = random.int(0, 3);
    await eventually(() => follower.events.length >= events, 10_000, `${events} events`);
    await mutation(people.anyNode(node), "endAppointment", { appointmentId: appointment.id });
    await eventually(() => isOver(follower), 10_000, "the end");
    if (follower.errorCode === "NOT_FOUND" && events === 0) refused += 1;
    else ended.push({ follower, roundTable, from, participationId, asObserver: role === "OBSERVER" });
    return follower;
  };
  const appointRepeatedly = async (person: Head, first: number): Promise<void> => {
    const roles = ["OBSERVER", "RAPPORTEUR", "VICE_CHAIR"];
    let last: Follower | null = null;
    for (let turn = first; ended.length < ENDS && turn < first + ENDS; turn += 1) {
      const follower = await appointAndEnd(person, roles[turn % 3]!);
      last?.stop(); // the newest one stays open to check that nothing arrives after its end
      last = follower;
    }
  };
  /** Withdraws delegates who follow two round tables on two nodes. */
  const withdraw = async (those: readonly Head[]): Promise<void> => {
    const plenary = roundTables.find((roundTable) => roundTable.kind === "PLENARY")!;
    for (const { code, roundTableId, delegateId, participationId } of those) {
      // With another function, the end of the sign-in cannot overtake that of the subscriptions.
      await mutation(people.anyNode(), "appointCredentialsOfficer", { participationId });
      const regional = roundTables.find((roundTable) => roundTable.id === roundTableId)!;
      const [here, there] = [people.anyNode(), people.anyNode()];
      const watches = await Promise.all([follow(code, here, regional), follow(code, there, plenary)]);
      await eventually(() => watches.every(([one]) => one.events.length > 0), 10_000, "an event of each");
      await mutation(people.anyNode(here), "withdrawDelegate", { delegateId });
      await eventually(() => watches.every(([one]) => isOver(one)), 10_000, "the end of both");
      for (const [place, [follower, from]] of watches.entries())
        ended.push({ follower, roundTable: [regional, plenary][place]!, from, participationId, asObserver: false });
    }
  };
  /** Returns what is wrong with a subscription that ended, or null. */
  const errorOf = (one: Ended, log: readonly ReceivedEvent[]): string | null => {
    const cut = endOf(one, log);
    const { events, errorCode: code, eventsAfterEnd } = one.follower;
    if (code !== "REVOKED" || eventsAfterEnd > 0) return `${code}, ${eventsAfterEnd} events after it`;
    if (one.from + events.length >= cut) return `saw ${one.from + events.length}, and the end was ${cut}`;
    const entitled = log.slice(one.from, one.from + events.length);
    return firstDifference(events, one.asObserver ? asSeenByObserver(entitled) : entitled);
  };

  it(`send no event from the revocation on, but all events before it, in ${ENDS} rounds`, async () => {
    if (!cluster) return;
    const watches = roundTables.flatMap((roundTable) =>
      [0, 1, 2].map((node) => follow(roundTable.chair, node, roundTable)),
    );
    const others = await Promise.all(watches);
    const comments = roundTables.map((roundTable) => postComments(people, roundTable, 120, () => isPosting));
    const [lanes, leaving] = [heads.slice(0, LANES), heads.slice(LANES, LANES + WITHDRAWN)];
    await Promise.all([
      ...lanes.map((person, place) => appointRepeatedly(person, place)),
      ...[0, 1, 2, 3].map((part) => withdraw(leaving.filter((_, index) => index % 4 === part))),
    ]);
    const hasRolledBack = async () => (await readChaosCounts(cluster!.databaseUrl)).rolledBack > ENDS / 10;
    await eventually(hasRolledBack, 60_000, "enough rollbacks");
    isPosting = false;
    await Promise.all(comments);

    const logs = new Map<string, ReceivedEvent[]>();
    for (const roundTable of roundTables)
      logs.set(roundTable.id, await eventsInLog(cluster.databaseUrl, roundTable.id));
    for (const [index, [one, from]] of others.entries()) {
      const log = logs.get(roundTables[Math.floor(index / 3)]!.id)!.slice(from);
      expect(log.map((event) => event.seq)).toEqual(log.map((_, place) => from + 1 + place));
      await eventually(() => one.events.length >= log.length, 20_000, "all events for the others");
      expect(firstDifference(one.events, log)).toBeNull();
      expect(one.errorCode).toBeNull();
    }
    expect(ended.map((one) => errorOf(one, logs.get(one.roundTable.id)!)).filter((error) => error !== null)).toEqual(
      [],
    );
    const exact = ended.filter(
      (one) => one.from + one.follower.events.length === endOf(one, logs.get(one.roundTable.id)!) - 1,
    );
    const chaos = await readChaosCounts(cluster.databaseUrl);
    const hints = redis?.counts ?? chaos;
    console.info(
      `${name}: ${ended.length} ends, ${exact.length} of them after all earlier events, ${refused} started too late, ${others.length} unaffected subscriptions,`,
      `${[...logs.values()].flat().length} events, ${chaos.rolledBack} mutations rolled back; of ${hints.sent} hints ${hints.dropped} dropped and ${hints.duplicated} duplicated`,
    );
    // Shares vary more in a small sample.
    expect(ended.length).toBeGreaterThanOrEqual(ENDS);
    expect(exact.length).toBeGreaterThan(ENDS * volume({ full: 0.95, quick: 0.75 }));
    expect(ended.filter((one) => one.follower.events.length > 0).length).toBeGreaterThan(ENDS / 2);
    expect(hints.dropped).toBeGreaterThan(hints.sent / volume({ full: 5, quick: 20 }));
  });

  it("completes every subscription on every node when a round table is cancelled", async () => {
    if (!cluster) return;
    let cancelled = 0;
    for (const roundTable of roundTables) {
      const seated = heads
        .slice(LANES + WITHDRAWN)
        .find((one) => roundTable.kind === "PLENARY" || one.roundTableId === roundTable.id)!;
      const codes = [roundTable.chair, seated.code];
      const watches = await Promise.all(
        codes.flatMap((code) => [0, 1, 2].map((node) => follow(code, node, roundTable))),
      );
      const before = await cursorAt(people, 0, roundTable.chair, roundTable.id);
      let open = true;
      const comments = [1, 2].map(() => postComments(people, roundTable, 10, () => open));
      await eventually(() => watches.every(([one]) => one.events.length > 2), 10_000, "some events");
      await mutation(people.anyNode(), "cancelRoundTable", { roundTableId: roundTable.id, reason: "Chaos" });
      open = false;
      await Promise.all(comments);
      // Events of a cancelled round table are not published: nothing follows the cancellation.
      const input = { roundTableId: roundTable.id, participationId: heads[0]!.participationId, role: "OBSERVER" };
      await mutation(people.anyNode(), "appoint", input);
      await eventually(() => watches.every(([one]) => one.completed), 10_000, "the end for all");
      const late = new Follower(() => people.urlOf(1), await people.token(seated.code), roundTable.id, before);
      followers.push(late);
      await eventually(() => late.completed, 10_000, "the end of a late subscription");

      const log = await eventsInLog(cluster.databaseUrl, roundTable.id);
      const end = log.findIndex((event) => event.kind === "ROUND_TABLE_CANCELLED");
      expect(end).toBe(log.length - 1);
      for (const [one, from] of [...watches, [late, seqOf(before)] as const]) {
        expect(firstDifference(one.events, log.slice(from, end + 1))).toBeNull();
        expect([one.errorCode, one.eventsAfterEnd]).toEqual([null, 0]);
      }
      cancelled += watches.length;
    }
    console.info(`${name}: ${cancelled} subscriptions to ${roundTables.length} cancelled round tables`);
    expect(roundTables.length).toBe(6);
  });
});

/** The number of the event that ended this admission. */
function endOf(one: Ended, log: readonly ReceivedEvent[]): number {
  const end = log.find(
    ({ seq, kind, about }) => seq > one.from && kind === "ADMISSION_ENDED" && about === one.participationId,
  );
  return end?.seq ?? Infinity;
}
