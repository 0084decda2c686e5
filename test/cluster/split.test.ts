// Covers: domain/split/ domain/breakout/ domain/round-table/attendance/set-presence.ts domain/structure/delegations/check-in-at-regions.ts
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { postIdea, readNode } from "../support/breakout.js";
import { Client } from "../support/client.js";
import { type Cluster, startCluster } from "../support/cluster.js";
import { runCommand } from "../support/command.js";
import { eventually } from "../support/eventually.js";
import { OwnServers } from "../support/own-postgres.js";
import { recountAfter } from "../support/recount.js";
import { withLock } from "../support/round-table-lock.js";
import { OpenServer } from "../support/server.js";
import {
  bringBack,
  declare,
  endTimeOf,
  openMeeting,
  PLAN,
  presentAt,
  proposeText,
  rank,
  rowsOf,
  split,
  stateOf,
  voteFor,
  waitForStep,
} from "../support/split.js";
import { step } from "../support/step.js";
import { rowCounts, tablesWith } from "../support/stored-words.js";
import { change, outcomeOf, read, signInAs } from "../support/structure.js";
import { verifiedTrail, waitForCompleteTrail } from "../support/verified-trail.js";

let cluster: Cluster;
/** The first node. It keeps its port over a restart. */
let server: OpenServer;
beforeAll(async () => {
  cluster = (await startCluster(2, { DEMO: "off" }))!;
  const { nodes, databaseUrl, keyDir } = cluster;
  const connection = { url: nodes[0]!.url, databaseUrl, keyDir, logFile: "", adminCode: "" };
  const { out } = await runCommand(connection as never, "admin", ["create-admin", "--name", "Ada"]);
  server = new OpenServer({ ...connection, adminCode: out.trim() }, () => cluster.close());
}, 120_000);
afterAll(() => server?.close(), 30_000);

const onSecondNode = ({ token }: Client): Client => new Client(cluster.nodes[1]!.url, token);

/** Lets both regions rank the same topic first, and adopt a text. */
async function work({ chair, heads, agendaItemId }: Awaited<ReturnType<typeof openMeeting>>): Promise<void> {
  const { AFRICA, EUROPE } = await split(chair, agendaItemId);
  for (const [region, head] of [
    [AFRICA!, heads.ZM!],
    [EUROPE!, heads.FR!],
  ] as const) {
    await rank(chair, head, region, ["Ports", "Training"]);
    await declare(chair, await voteFor(chair, [head], await proposeText(head, region, "Scanners")));
  }
}

async function expectReturnedOnce(chair: Client, agendaItemId: string): Promise<void> {
  expect(await rowsOf(chair, agendaItemId)).toEqual([
    ["Ports", 1, 1],
    ["Training", 0, 0],
  ]);
  expect((await readNode(chair, agendaItemId, "AgendaItem", "recommendations { id }")).recommendations).toHaveLength(2);
}

async function expectProved(conferenceId: string): Promise<void> {
  expect((await recountAfter(server, conferenceId)).findings).toEqual([]);
  expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
}

it("a node that is killed during a split or a return leaves nothing of it, and the retry does all of it", async () => {
  const meeting = await openMeeting(server, "ZM FR");
  const { chair, conferenceId, roundTableId, agendaItemId } = meeting;
  const stored = async () => {
    await waitForCompleteTrail(server, conferenceId);
    const states = await server.sql(
      `SELECT to_json(t)::text FROM round_table t UNION SELECT to_json(i)::text FROM agenda_item i
       UNION SELECT to_json(b)::text FROM breakout b UNION SELECT to_json(r)::text FROM recommendation r ORDER BY 1`,
    );
    return { states, counts: { ...(await rowCounts(server)), trail_head: 0 } };
  };
  /** Events are numbered last, so the mutation has written everything else when it waits for this lock. */
  const killDuring = async (mutation: string): Promise<void> => {
    const [before, input] = [await stored(), { agendaItemId, idempotencyKey: randomUUID() }];
    let pids: number[] = [];
    await withLock(
      server,
      "SELECT FROM live_topic WHERE topic_id = $1 FOR NO KEY UPDATE",
      [roundTableId],
      async (waits) => {
        const lost = onSecondNode(chair)
          .mutate(mutation, input)
          .catch(() => "lost");
        pids = await waits();
        cluster.nodes[1]!.signal("SIGKILL");
        expect(await lost).toBe("lost");
      },
    );
    const running = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND pid = ANY($1)";
    await eventually(async () => (await server.sql(running, [pids])).length === 0, 20_000, "the end of its connection");
    expect(await stored()).toEqual(before);
    await change(chair, mutation, input);
    await cluster.nodes[1]!.exited;
    await cluster.restart(1);
    const after = await stored();
    await change(onSecondNode(chair), mutation, input);
    expect(await stored()).toEqual(after);
  };

  await killDuring("splitByRegion");
  expect(await stateOf(chair, meeting)).toBe("SUSPENDED");
  await work(meeting);
  await killDuring("returnToPlenary");
  await expectReturnedOnce(chair, agendaItemId);
  expect([await stateOf(chair, meeting), await presentAt(chair, meeting)]).toEqual(["OPEN", "FR ZM"]);
  await expectProved(conferenceId);
}, 180_000);

it("two chairs on two nodes make one split and one return, and the conference can be deleted during a split", async () => {
  const meeting = await openMeeting(server, "ZM FR");
  const { chair, conferenceId, roundTableId, agendaItemId } = meeting;
  const staff = { conferenceId, name: "Second chair", isSecretariat: true };
  const { participation } = await change(chair, "addStaff", staff, "participation { id }");
  const chairs = [chair, onSecondNode(await signInAs(server, chair, participation.id))];
  const changesSoFar = async () =>
    (await server.sql("SELECT FROM live_event WHERE topic_id = $1 AND kind = 'SPLIT_CHANGED'", [roundTableId])).length;

  await step("the same item", async () => {
    const [first, second] = await Promise.all(chairs.map((client) => split(client, agendaItemId)));
    expect([second, await changesSoFar()]).toEqual([first, 1]);
    await work(meeting);
    await Promise.all(chairs.map((client) => bringBack(client, agendaItemId)));
    await expectReturnedOnce(chair, agendaItemId);
    expect(await changesSoFar()).toBe(2);
  });

  await step("different items", async () => {
    const { agendaItem } = await change(chair, "addAgendaItem", { roundTableId, title: "Fraud" }, "agendaItem { id }");
    const itemIds = [agendaItemId, agendaItem.id];
    const outcomes = await Promise.all(
      chairs.map((client, index) => outcomeOf(client, "splitByRegion", { agendaItemId: itemIds[index] })),
    );
    expect(outcomes.toSorted()).toEqual(["OK", "PLENARY_SPLIT"]);
    const { splitItem } = await read(chair, "roundTable", roundTableId, "splitItem { id }");
    expect(splitItem.id).toBe(itemIds[outcomes.indexOf("OK")]);
    await expectProved(conferenceId);
  });

  await step("round tables and items that refer to each other are deleted together", async () => {
    const [{ name }] = await server.sql(
      "SELECT s.code || '/' || c.number AS name FROM conference c JOIN series s ON s.id = c.series_id WHERE c.id = $1",
      [conferenceId],
    );
    const remove = (...more: string[]) =>
      runCommand(server, "admin", ["delete-conference", "--conference", name, ...more]);
    expect(await remove("--confirm", /--confirm (\w+)/.exec((await remove()).out)![1]!)).toMatchObject({ code: 0 });
    expect(await server.sql("SELECT FROM round_table WHERE conference_id = $1", [conferenceId])).toEqual([]);
  });
}, 180_000);

/** Splits with a plan. Each region posts two ideas. */
async function splitWithIdeas(at: OpenServer, first = "Ports") {
  const meeting = await openMeeting(at, "ZM FR");
  const { AFRICA: africa, EUROPE: europe } = await split(meeting.chair, meeting.agendaItemId, { plan: PLAN });
  const ideaId = await postIdea(meeting.heads.ZM!, africa!.breakoutId, first);
  await postIdea(meeting.heads.ZM!, africa!.breakoutId, "Fuel");
  for (const body of ["Laws", "Fuel"]) await postIdea(meeting.heads.FR!, europe!.breakoutId, body);
  return { ...meeting, africa: africa!, europe: europe!, ideaId };
}

async function expectEachStepOnce(at: OpenServer, { roundTableId }: { roundTableId: string }): Promise<void> {
  const events = await at.sql(
    "SELECT kind FROM live_event WHERE topic_id = $1 AND kind ~ '^(RANKING|IDEA_TOPIC)_' ORDER BY seq",
    [roundTableId],
  );
  expect(events.map(({ kind }) => kind).join(" ")).toBe(
    "IDEA_TOPIC_CREATED IDEA_TOPIC_CREATED RANKING_OPENED RANKING_CLOSED",
  );
}

it("two nodes take each step of a plan once, also if they are killed in the middle of it", async () => {
  const { chair, conferenceId, africa } = await splitWithIdeas(server);
  /** Holds the step before its commit until both nodes have found it due. */
  const withBothWaiting = (work: () => unknown) =>
    withLock(
      server,
      "SELECT FROM live_topic WHERE topic_id = $1 FOR NO KEY UPDATE",
      [africa.roundTableId],
      async () => {
        await endTimeOf(server, africa);
        const waiting = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
        await eventually(async () => (await server.sql(waiting)).length >= 2, 20_000, "both nodes at the step");
        await work();
      },
    );

  await withBothWaiting(() => undefined);
  await waitForStep(chair, africa, "PRIORITIES");
  await withBothWaiting(async () => {
    // Either can be the one that has begun the step.
    for (const node of cluster.nodes) node.signal("SIGKILL");
    await Promise.all(cluster.nodes.map(({ exited }) => exited));
  });
  await Promise.all(cluster.nodes.map((_, index) => cluster.restart(index)));
  await waitForStep(chair, africa, "TEXT");
  await expectEachStepOnce(server, africa);
  await expectProved(conferenceId);
}, 180_000);

it("a plan goes on after a crash of PostgreSQL, during which its time has run out", async () => {
  const servers = await OwnServers.create();
  try {
    const postgres = await servers.startPostgres();
    const node = await servers.startNode(postgres.url);
    const { chair, africa } = await splitWithIdeas(node);
    await change(chair, "setBreakoutTimer", { breakoutId: africa.breakoutId, seconds: 2 });
    await postgres.crash();
    await sleep(2_000);
    await postgres.restart();
    const stepOf = () => read(chair, "breakout", africa.breakoutId, "plannedStep").catch(() => null);
    await eventually(async () => (await stepOf())?.plannedStep === "PRIORITIES", 60_000, "the next step");
    await endTimeOf(node, africa);
    await waitForStep(chair, africa, "TEXT");
    await expectEachStepOnce(node, africa);
  } finally {
    await servers.close();
  }
}, 180_000);

it("an idea that the plenary had in its table is erased from all tables, and the audit trail still holds", async () => {
  const { chair, conferenceId, agendaItemId, ideaId } = await splitWithIdeas(server, "Quagga smugglers");
  await change(chair, "returnToPlenary", { agendaItemId, bringsIdeas: true });
  await expectProved(conferenceId);
  expect(await tablesWith(server, "quagga")).toEqual(["idea_topic", "idea_wording", "reported_topic"]);
  await change(chair, "withdrawIdea", { ideaId });
  await expectProved(conferenceId);
  await change(chair, "eraseText", { textId: ideaId });
  await waitForCompleteTrail(server, conferenceId);
  expect(await tablesWith(server, "quagga")).toEqual([]);
  expect(await runCommand(server, "audit", ["verify", conferenceId])).toMatchObject({ code: 0 });

  const tamper =
    "UPDATE reported_topic SET title = '[erased]' WHERE title = 'Laws' AND report_id IN (SELECT id FROM priority_report ORDER BY id DESC LIMIT 2)";
  await server.sql(tamper);
  expect((await verifiedTrail(server, conferenceId)).findings).toHaveLength(1);
}, 180_000);
