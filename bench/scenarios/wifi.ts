import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import { AccessTokens } from "../../src/platform/auth/tokens.js";
import type { Infrastructure } from "../../src/server/infrastructure.js";
import { DemoClient } from "../demo-client.js";
import { Failures } from "../failures.js";
import type { Usage } from "../messages.js";
import type { PostgresCpu } from "../postgres-cpu.js";
import { Child, withChild } from "../processes.js";
import { openBenchInfrastructure } from "../rotunda-app.js";
import { openPlenary, type VotingRoundTable } from "../round-tables.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { median, medianRows } from "../statistics.js";
import { withSittingServer } from "./sitting-server.js";
import { Phone } from "./wifi-phone.js";

const FULL = { rounds: 3, devices: 320, voters: 190, outageMilliseconds: 5_000 };
const SHORT = { rounds: 1, devices: 16, voters: 10, outageMilliseconds: 500 };

const CHAIR = "demo-facilitator-plenary";
const LOCALES = ["EN", "FR", "ES", "AR"];
/** How many devices open their page at the same time, before the measurement. */
const ARRIVING = 32;

interface Hall {
  readonly plan: typeof FULL;
  readonly nodes: readonly Child[];
  readonly postgres: PostgresCpu;
  readonly infrastructure: Infrastructure;
  readonly plenary: VotingRoundTable;
}

/** Times are in milliseconds from the return of the network. */
type Sample = Record<
  "nodes" | "halfCurrent" | "allCurrent" | "allVoted" | "server" | "postgres" | "refused" | "signedOut",
  number
>;

async function run(settings: Settings): Promise<Outcome> {
  const plan = settings.short ? SHORT : FULL;
  const failures = new Failures();
  const samples: Sample[] = [];
  await withSittingServer(async ({ server, postgres, location }) => {
    const client = new pg.Client({ connectionString: location.databaseUrl! });
    await client.connect();
    const [plenary] = await openPlenary(client).finally(() => client.end());
    const infrastructure = await openBenchInfrastructure(location);
    const measure = (...nodes: Child[]): Promise<void> =>
      failures.run(`nodes: ${nodes.length}`, async () => {
        for (let round = 0; round < (settings.rounds ?? plan.rounds); round += 1)
          samples.push(await playRound({ plan, nodes, postgres, infrastructure, plenary: plenary! }, failures));
      });
    try {
      await measure(server);
      await withChild("servers/requests/rotunda.js", { ...location, metrics: true }, (other) => measure(server, other));
    } finally {
      await infrastructure.close();
    }
  });
  const rows = medianRows(
    samples,
    ({ nodes }) => ({ nodes }),
    (sample) => sample,
  );
  const title = `The Wi-Fi returns for ${plan.devices} devices in an open vote: times and CPU time in ms`;
  return { plan, tables: { [title]: rows }, failures: failures.errors };
}

/** While the network is down, a ballot opens, half of the delegations vote in another way, and a third of the tokens expire. */
async function playRound(hall: Hall, failures: Failures): Promise<Sample> {
  const { plan, nodes, infrastructure, plenary } = hall;
  const network = await Child.start("scenarios/wifi-network.js", { ports: nodes.map(({ port }) => port) });
  const phones = await signIn(hall, `http://127.0.0.1:${network.port}/graphql`);
  const wired = new DemoClient(nodes[0]!.port);
  let ballotId: string | undefined;
  try {
    for (let start = 0; start < phones.length; start += ARRIVING) {
      const group = phones.slice(start, start + ARRIVING);
      await Promise.all(group.map((phone) => phone.open(plenary.roundTableId)));
      for (const phone of group) await phone.until(() => phone.isCurrent);
    }
    const early = plenary.voters.slice(plan.voters / 2, plan.voters);
    await Promise.all([CHAIR, ...early.map(({ code }) => code)].map((code) => wired.token(code)));
    await network.send({ isDown: true });
    const outage = sleep(plan.outageMilliseconds);
    const issuer = new AccessTokens(infrastructure.keys);
    await Promise.all(phones.filter((_, index) => index % 3 === 0).map((phone) => phone.expireToken(issuer)));
    ballotId = await wired.openBallot(CHAIR, plenary.recommendationId);
    await Promise.all([
      outage,
      ...early.map(({ code }) => wired.mutate(code, "CastVote", { ballotId, choice: "FOR" })),
    ]);
    const sample = await measureReturn(hall, network, phones, ballotId);
    logProgress(JSON.stringify(sample));
    failures.errors.push(...new Set(phones.flatMap(({ refusals }) => refusals)));
    if (sample.signedOut > 0) failures.errors.push(`${sample.signedOut} devices were signed out.`);
    return sample;
  } finally {
    for (const phone of phones) phone.close();
    await network.stop();
    if (ballotId) await wired.cancelBallot(CHAIR, ballotId);
  }
}

/** The other half vote as soon as their phones show the ballot. It ends when every device shows all votes. */
async function measureReturn(
  { plan, nodes, postgres }: Hall,
  network: Child,
  phones: readonly Phone[],
  ballotId: string,
): Promise<Sample> {
  const current: number[] = [];
  const before = await cpuOfAll(nodes);
  let allVoted = 0;
  const microseconds = await postgres.during("rotunda", async () => {
    const start = performance.now();
    await network.send({ isDown: false });
    await Promise.all(
      phones.map(async (phone, index) => {
        await phone.until(() => phone.isCurrent && phone.voted !== null);
        current.push(Math.round(performance.now() - start));
        if (index < plan.voters / 2) await phone.vote(ballotId);
        await phone.until(() => phone.voted === plan.voters);
      }),
    );
    allVoted = Math.round(performance.now() - start);
  });
  return {
    nodes: nodes.length,
    halfCurrent: median(current),
    allCurrent: Math.max(...current),
    allVoted,
    server: Math.round((await cpuOfAll(nodes)) - before),
    postgres: Math.round(microseconds / 1_000),
    refused: phones.filter(({ refusals }) => refusals.length > 0).length,
    signedOut: phones.filter(({ isSignedOut }) => isSignedOut).length,
  };
}

/** There are more devices than voters, so some people have two. */
function signIn({ plan, infrastructure, plenary }: Hall, url: string): Promise<Phone[]> {
  return Promise.all(
    Array.from({ length: plan.devices }, async (_, index) => {
      const tokens = await infrastructure.signIns.signIn(plenary.voters[index % plan.voters]!.code, "127.0.0.1");
      return new Phone(url, tokens, LOCALES[index % LOCALES.length]!);
    }),
  );
}

/** In milliseconds. */
async function cpuOfAll(nodes: readonly Child[]): Promise<number> {
  const usages = await Promise.all(nodes.map((node) => node.send<Usage>({ do: "usage", gc: false })));
  return usages.reduce((sum, { user, system }) => sum + (user + system) / 1_000, 0);
}

/**
 * Devices use the session and the stores of the SDK, through a proxy that gives each connection to the next node. For
 * five seconds, the proxy cuts them off without telling the nodes. A ballot opens, 95 delegations vote, and a third of
 * the access tokens expire. Then all waiting connections arrive at once, and 95 more delegations vote. A device is
 * current when its three subscriptions run and it has the ballot. CPU time counts until every device shows 190 votes. A
 * refusal or a sign-out fails the run.
 */
export const wifi: Scenario = {
  name: "wifi",
  group: "sitting",
  description: "the network returns for a whole hall in an open vote, on one node and on two",
  run,
};
