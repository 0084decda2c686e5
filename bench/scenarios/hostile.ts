import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { WebSocket } from "ws";
import { packageRoot } from "../../src/platform/package-root.js";
import { DemoClient, openRoundTables, QUERIED_REGION } from "../demo-client.js";
import { withDemoDatabase } from "../demo-database.js";
import { contractRequest } from "../operations.js";
import { withChild } from "../processes.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { median, medianRows, ratio } from "../statistics.js";

/**
 * Each round measures a step 20 times as usual, and then 20 times with the hostile client; the medians count. The
 * floods come from the programs of the soak tests, at the same address as the delegates.
 */
export const hostile: Scenario = {
  name: "hostile",
  group: "requests",
  description: "votes and new sockets while one client floods the server, and expensive documents",
  run,
};

/** The times are in milliseconds. */
type Sample = readonly [step: string, usual: number, hostile: number];

async function run(settings: Settings): Promise<Outcome> {
  const rounds = settings.rounds ?? (settings.short ? 1 : 5);
  const plan: Plan = settings.short
    ? { repeats: 2, requests: 10, sockets: 10 }
    : { repeats: 20, requests: 500, sockets: 2_000 };
  const samples: Sample[] = [];
  await withDemoDatabase((location) =>
    withChild("servers/requests/rotunda.js", location, async (server) => {
      const client = new DemoClient(server.port);
      await openRoundTables(client);
      for (let round = 1; round <= rounds; round += 1) {
        samples.push(...(await measureRound(client, plan, round)));
        logProgress(`round ${round} of ${rounds}`);
      }
    }),
  );
  const rows = medianRows(
    samples,
    ([step]) => ({ step }),
    ([, usual, hostile]) => ({ "usual, ms": usual, "hostile, ms": hostile, ratio: ratio(hostile, usual) }),
  );
  return { plan: { rounds, ...plan }, tables: { "A hostile client": rows }, failures: [] };
}

interface Plan {
  readonly repeats: number;
  readonly requests: number;
  readonly sockets: number;
}

async function measureRound(client: DemoClient, plan: Plan, round: number): Promise<Sample[]> {
  const { chairCode, headCodes, recommendationId } = await client.votingSetup();
  const token = await client.token(`demo-facilitator-${QUERIED_REGION}`);
  const room = contractRequest("Room", { roundTableId: (await client.roundTable(QUERIED_REGION)).id });
  const flood = JSON.stringify({ headers: { authorization: `Bearer ${token}` }, body: JSON.stringify(room) });
  const vote = async (pause = 0): Promise<number> => {
    const ballotId = await client.openBallot(chairCode, recommendationId);
    const time = await medianTime(
      plan,
      (index) => client.mutate(headCodes[index]!, "CastVote", { ballotId, choice: "FOR" }),
      pause,
    );
    await client.cancelBallot(chairCode, ballotId);
    return time;
  };
  const connect = (): Promise<number> => medianTime(plan, () => openSocket(client.url, token));
  // Each document has another name, because the server validates a document only once.
  const repeatField = (count: number): Promise<number> =>
    medianTime(plan, (index) =>
      client.send({
        ...room,
        token,
        query: `query Q${round}_${index} { viewer { ${"facilitatedRoundTables { id } ".repeat(count)} } }`,
      }),
    );
  return [
    ["a vote", await vote(), await during("flood.mjs", [client.url, `${plan.requests}`, flood], vote)],
    [
      "a vote, five a second",
      await vote(200),
      await during("flood.mjs", [client.url, `${plan.requests}`, flood], () => vote(200)),
    ],
    ["a field, once and 240 times", await repeatField(1), await repeatField(240)],
    [
      "a new socket",
      await connect(),
      await during("hostile-sockets.mjs", [client.url, `${plan.sockets}`, "127.0.0.1"], connect),
    ],
  ];
}

async function medianTime({ repeats }: Plan, work: (index: number) => Promise<unknown>, pause = 0): Promise<number> {
  const times: number[] = [];
  for (let index = 0; index < repeats; index += 1) {
    const startedAt = performance.now();
    await work(index);
    times.push(performance.now() - startedAt);
    if (pause > 0) await sleep(Math.max(0, pause - times.at(-1)!));
  }
  return median(times);
}

/** Measures while a hostile client of the soak tests runs. */
async function during(program: string, args: readonly string[], measure: () => Promise<number>): Promise<number> {
  const child = fork(join(packageRoot(), "test/support", program), args, { execArgv: [] });
  const exited = once(child, "exit");
  try {
    await once(child, "message", { signal: AbortSignal.timeout(60_000) });
    return await measure();
  } finally {
    child.kill();
    await exited;
  }
}

async function openSocket(url: string, token: string): Promise<void> {
  const socket = new WebSocket(url.replace(/^http/, "ws"), "graphql-transport-ws");
  await once(socket, "open");
  socket.send(JSON.stringify({ type: "connection_init", payload: { authorization: `Bearer ${token}` } }));
  await once(socket, "message", { signal: AbortSignal.timeout(60_000) });
  socket.close();
}
