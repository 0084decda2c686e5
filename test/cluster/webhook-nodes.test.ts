// Covers: extensions/webhooks/
import { afterEach, beforeEach, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { faultsLogged } from "../support/faults.js";
import { expectMetrics } from "../support/metrics.js";
import { expectSuccess } from "../support/presentation.js";
import { freePort, startServer } from "../support/server-process.js";
import { type OpenServer, openServer, useServer } from "../support/server.js";
import { step } from "../support/step.js";
import { createWebhook, Receiver, WEBHOOKS_ON } from "../support/webhooks.js";

/** This server sends no webhooks. The tests start other nodes on its database. */
const server = useServer({ WEBHOOKS: "off" });
const nodes: OpenServer[] = [];
let conference: TestConference;
let secretariat: Client;
let receiver: Receiver;
beforeEach(async () => {
  conference = await buildConference(server);
  secretariat = await conference.as("secretariat");
  receiver = await new Receiver().open();
});
afterEach(async () => {
  await killNodes();
  await server.sql("DELETE FROM webhook");
  receiver.close();
});

const environment = () => ({ ...WEBHOOKS_ON, DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir });
const eventTypes = ["ROUND_TABLE_OPENED", "ROUND_TABLE_SUSPENDED", "ROUND_TABLE_RESUMED"];
const input = () => ({ conferenceId: conference.id, url: receiver.url, eventTypes });
const change = (verb: string, name = "africa", client = secretariat) =>
  expectSuccess(client.mutate(`${verb}RoundTable`, { roundTableId: conference.roundTableIds.get(name) }));

/** Returns a client of the secretariat at the new node. */
async function startNode(webhookTimeout = 600_000): Promise<Client> {
  const node = await openServer(environment(), { pollWebhooks: 5, webhookTimeout });
  nodes.push(node);
  return node.client(secretariat.token);
}

async function killNodes(): Promise<void> {
  for (const node of nodes.splice(0)) await node.close();
}

it("refuses to create a webhook until the operator has switched them on", async () => {
  expect((await secretariat.mutate("createWebhook", input())).reason).toBe("WEBHOOKS_OFF");
});

it("sends each event once and in order from two nodes, and none that was rolled back", async () => {
  const clients = await Promise.all([startNode(), startNode()]);
  const webhook = await createWebhook(clients[0], input());

  await step("a mutation fails at its commit, after it has stored its event", async () => {
    await server.sql(`CREATE CONSTRAINT TRIGGER fail_commit AFTER INSERT ON live_event INITIALLY DEFERRED
                      FOR EACH ROW EXECUTE FUNCTION refuse_change()`);
    await expect(change("open", "plenary")).rejects.toThrow("INTERNAL");
    await server.sql("DROP TRIGGER fail_commit ON live_event");
  });

  const names = ["africa", "americas"];
  const verbs = ["open", ...Array.from({ length: 24 }, (_, index) => (index % 2 ? "resume" : "suspend"))];
  await Promise.all(
    names.map(async (name, index) => {
      for (const verb of verbs) await change(verb, name, clients[index]);
    }),
  );
  await webhook.delivered(50);
  const events = receiver.verified(webhook.secret).map(({ data }) => data);
  expect([events.length, new Set(receiver.ids).size]).toEqual([50, 50]);
  for (const name of names) {
    const seqs = events
      .filter(({ roundTable }) => roundTable.id === conference.roundTableIds.get(name))
      .map(({ seq }) => seq);
    expect(seqs).toHaveLength(25);
    expect(seqs).toEqual([...new Set(seqs)].sort((a, b) => a - b));
  }
  expect(nodes.flatMap(faultsLogged)).toEqual([]);
});

it("loses no event if nodes are killed or stopped during a request", async () => {
  const webhook = await createWebhook(await startNode(), input(), secretariat);
  await change("open");
  await webhook.delivered(1);

  await step("a node is killed, and the sitting goes on without any node that sends", async () => {
    receiver.status = null;
    await change("suspend");
    await receiver.until(2);
    await killNodes();
    await change("resume");
    expect(await webhook.log()).toHaveLength(2);
    await server.advanceClock(46);
  });

  await step("the next node repeats the request, and releases the webhook when it is stopped", async () => {
    const node = await startServer({ ...environment(), PORT: String(await freePort()) });
    await receiver.until(3).finally(() => node.signal("SIGTERM"));
    expect(await node.exited).toBe(0);
    expect(await server.sql("SELECT lease_id FROM webhook")).toEqual([{ lease_id: null }]);
  });

  receiver.status = 204;
  await startNode();
  const [resumed, suspended, opened] = (await webhook.delivered(3)).map(({ id }) => id);
  expect(receiver.ids).toEqual([opened, suspended, suspended, suspended, resumed]);
  expect(receiver.verified(webhook.secret).at(-1).type).toBe("round_table.resumed");
});

it("ends a request that gets no response, and goes on with the next event", async () => {
  receiver.status = null;
  const webhook = await createWebhook(await startNode(100), input());
  await change("open");
  await change("suspend");
  const log = await webhook.log((all) => all.length === 2 && all.every(({ attemptCount }) => attemptCount > 0));
  expect(log).toMatchObject(Array(2).fill({ state: "PENDING", failure: "TIMED_OUT" }));
  await expectMetrics(nodes[0]!, { webhooks_failing: 1 });
});

it("shows on all nodes that a webhook fails or is overdue, until a delivery succeeds", async () => {
  const [client] = await Promise.all([startNode(), startNode()]);
  const expectFailing = (count: number) =>
    Promise.all(nodes.map((node) => expectMetrics(node, { webhooks_failing: count })));
  const webhook = await createWebhook(client, input());
  receiver.status = null;
  await change("open");
  await receiver.until(1);
  await expectFailing(0);
  await server.sql("UPDATE webhook_delivery SET next_attempt_at = now() - interval '11 minutes'");
  await expectFailing(1);

  receiver.requests[0]!.response.writeHead(410).end();
  await webhook.log(([delivery]) => delivery.state === "FAILED");
  await expectFailing(1);
  receiver.status = 204;
  await change("suspend");
  await expectFailing(0);
});
