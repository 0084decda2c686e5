// Covers: domain/ballot/schedule/ domain/ballot/lock-ballot.ts domain/ballot/decisions/ballot-closing.service.ts
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { startCluster } from "../support/cluster.js";
import { runCommand } from "../support/command.js";
import { eventually } from "../support/eventually.js";
import { recountAfter } from "../support/recount.js";
import { OpenServer } from "../support/server.js";
import { openMeeting } from "../support/split.js";
import { change, read } from "../support/structure.js";

let cluster;
/** The first node. It keeps its port over a restart. */
let server;
beforeAll(async () => {
  cluster = await startCluster(2, { DEMO: "off" });
  const { nodes, databaseUrl, keyDir } = cluster;
  const connection = { url: nodes[0].url, databaseUrl, keyDir, logFile: "", adminCode: "" };
  const { out } = await runCommand(connection, "admin", ["create-admin", "--name", "Ada"]);
  server = new OpenServer({ ...connection, adminCode: out.trim() }, () => cluster.close());
}, 120_000);
afterAll(() => server?.close(), 30_000);

/** One of five delegations votes Yes in a ballot whose deadline is a few seconds ahead. */
async function beginVote() {
  const meeting = await openMeeting(server, "ZM KE NG GH SN");
  const ballotId = await meeting.openBallot({ mode: "RECORDED" });
  await change(meeting.heads.ZM, "castVote", { ballotId, choice: "FOR" });
  const { ballot } = await change(meeting.chair, "extendBallot", { ballotId, seconds: 10 }, "ballot { closesAt }");
  const state = () => read(meeting.chair, "ballot", ballotId, "state closesAt");
  return { ...meeting, ballotId, state, deadlinePassed: sleep(Date.parse(ballot.closesAt) + 1_000 - Date.now()) };
}

async function expectRejectedByTheOthers({ chair, heads, conferenceId, ballotId, decide }) {
  for (const code of ["KE", "NG", "GH", "SN"]) await change(heads[code], "castVote", { ballotId, choice: "AGAINST" });
  await decide(ballotId);
  expect((await read(chair, "ballot", ballotId, "decision { outcome }")).decision.outcome).toBe("NOT_ADOPTED");
  expect((await recountAfter(server, conferenceId)).findings).toEqual([]);
}

async function kill(node) {
  node.signal("SIGKILL");
  await node.exited;
}

it("a deadline is dropped if all nodes were killed, before the first of them takes a vote again", async () => {
  const vote = await beginVote();
  await Promise.all(cluster.nodes.map(kill));
  await vote.deadlinePassed;
  await Promise.all([cluster.restart(0), cluster.restart(1)]);
  expect(await vote.state()).toEqual({ state: "OPEN", closesAt: null });
  await expectRejectedByTheOthers(vote);
});

it("a deadline is dropped if all nodes stood still, as on a laptop that sleeps", async () => {
  const vote = await beginVote();
  for (const node of cluster.nodes) node.signal("SIGSTOP");
  await vote.deadlinePassed;
  for (const node of cluster.nodes) node.signal("SIGCONT");
  await eventually(async () => (await vote.state()).closesAt === null);
  await expectRejectedByTheOthers(vote);
});

it("a deadline counts if one node took votes", async () => {
  const vote = await beginVote();
  await kill(cluster.nodes[0]);
  await vote.deadlinePassed;
  await cluster.restart(0);
  expect((await vote.state()).state).toBe("CLOSED");
});
