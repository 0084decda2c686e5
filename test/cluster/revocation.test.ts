// Covers: server/ platform/auth/ domain/identity/
import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { Hub } from "../../src/event-log/hub.js";
import { appendEvents, Journal } from "../../src/event-log/journal.js";
import { Transactions } from "../../src/event-log/transactions.js";
import { startApp, type TestApp } from "../support/app.js";
import { ChaosTransport, LocalNetwork } from "../support/chaos-transport.js";
import { volume } from "../support/quick.mjs";
import { random, readSeed } from "../support/seed.js";
import { HUB_OPTIONS, TestSubscriber } from "../support/test-subscriber.js";

const ROUNDS = volume({ full: 1_000, quick: 200 });
const AT_ONCE = 50;

describe("a revoked admission, on another node that receives only 70 % of the hints", () => {
  let app: TestApp;
  beforeAll(async () => {
    app = await startApp();
  });
  afterAll(() => app.close());

  it(`ends subscriptions before the revoking event in ${ROUNDS} rounds, while others get every event`, async () => {
    const network = new LocalNetwork();
    const chaos = [1, 2].map(
      (number) =>
        new ChaosTransport(network.node(), {
          seed: readSeed({ variable: "CHAOS_SEED" }) + number,
          drop: 0.3,
          duplicate: 0.2,
          delay: 30,
        }),
    );
    const { database } = app.infrastructure;
    const journal = new Journal(database);
    const nodes = chaos.map((transport) => new Transactions(database, transport));
    const hubs = chaos.map((transport) => new Hub(journal, transport, { ...HUB_OPTIONS, maxCatchUps: 4 }));
    let rolledBack = 0;
    let eventsBeforeEnd = 0;

    const append = (node: number, topicId: string, revokes: string[] = []): Promise<void> =>
      nodes[node]!.run(null, async (tx) => {
        const events = [{ topicId, kind: "TEST", payload: {}, revokes }];
        if (revokes.length > 0 || !random.maybe(0.1)) return tx.append(events);
        await appendEvents(tx, events, null);
        throw new Error("rolled back");
      }).catch((error: Error) => {
        if (error.message !== "rolled back") throw error;
        rolledBack += 1;
      });
    const round = async (number: number): Promise<void> => {
      const topicId = randomUUID();
      await nodes[0]!.run(null, (tx) => tx.createTopic(topicId, randomUUID()));
      const revokedId = randomUUID();
      // The revoked person follows one node, and the other node publishes the revocation. One subscription starts before it, one during it.
      const watch = (principalId?: string): TestSubscriber =>
        new TestSubscriber(hubs[number % 2]!, { topicId, ...(principalId && { principalId }) });
      const witness = watch();
      const early = watch(revokedId);
      const before = Array.from({ length: number % 4 }, () => append((number + 1) % 2, topicId));
      const end = append((number + 1) % 2, topicId, [revokedId]);
      const late = watch(revokedId);
      const after = Array.from({ length: 4 }, () => append(number % 2, topicId));
      await Promise.all([...before, end, ...after]);
      const [{ head, cut }] = (await database.read((tx) =>
        tx.query(
          "SELECT max(seq)::int AS head, max(seq) FILTER (WHERE cuts IS NOT NULL)::int AS cut FROM live_event WHERE topic_id = $1",
          [topicId],
        ),
      )) as [{ head: number; cut: number }];
      await witness.until(head);
      expect(witness.seqs).toEqual(Array.from({ length: head }, (_, index) => index + 1));
      for (const one of [early, late]) {
        expect(await one.ended).toMatchObject({ extensions: { code: "REVOKED" } });
        expect(one.seqs).toEqual(Array.from({ length: one.seqs.length }, (_, index) => index + 1));
        expect(one.seqs.length).toBeLessThan(cut);
        eventsBeforeEnd += one.seqs.length;
      }
      witness.leave();
    };
    for (let first = 0; first < ROUNDS; first += AT_ONCE)
      await Promise.all(Array.from({ length: AT_ONCE }, (_, index) => round(first + index)));
    // Without enough lost hints, rollbacks and events before the revocation, the rounds would prove nothing.
    expect(rolledBack).toBeGreaterThan(ROUNDS / 10);
    expect(eventsBeforeEnd).toBeGreaterThan(ROUNDS / 4);
    for (const transport of chaos) expect(transport.counts.dropped).toBeGreaterThan(ROUNDS / 10);
    for (const hub of hubs) await hub.close();
    for (const transport of chaos) await transport.close();
  });
});
