// Covers: platform/sealing/ domain/ballot/secret/
import { randomUUID } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { readConfig } from "../../../src/config.js";
import { openInfrastructure } from "../../../src/server/infrastructure.js";
import { createAdministrator } from "../../support/administrator.mjs";
import { query } from "../../support/chaos-database.js";
import { Client } from "../../support/client.js";
import { buildConference } from "../../support/conference.js";
import { postmasterOf } from "../../support/embedded-servers.js";
import { eventually } from "../../support/eventually.js";
import { readSeed } from "../../support/seed.js";
import { SeededRandom } from "../../support/seeded-random.js";
import type { TestServer } from "../../support/server.js";
import { freePort, type ServerProcess, startServer } from "../../support/server-process.js";
import { CHOICES, type Choice, tallyOf } from "./test-ballot.js";

const SEATS = 24;
const ROUNDS = Number(process.env["SECRET_CHAOS"] ?? 9);
/** In the first rounds the kill comes just before the commit; in later rounds at a random time. */
const BEFORE_COMMIT_MS = 120;
const SEED = readSeed({ variable: "SECRET_SEED", fixed: 1 });
const CAST = `mutation C($input: CastSecretVoteInput!) { castSecretVote(input: $input) { __typename ... on DomainError { code } ... on BallotSealFaulty { fault } } }`;
const SHOWN = `query S($id: ID!) { ballot(id: $id) { state options { id choice } box { state fault } decision { outcome tally { for against abstain } paperCount } } }`;

const directory = mkdtempSync(join(tmpdir(), "rotunda-secret-chaos-"));
const [dataDir, keyDir] = [join(directory, "data"), join(directory, "keys")];
const ballotKeyDir = join(directory, "ballots");
const random = new SeededRandom(SEED);
let server: ServerProcess;
let environment: Record<string, string>;
let chair: Client;
let tableId: string;
let itemId: string;
const heads = new Map<string, Client>();
/** How often each failure occurred. Without these failures the rounds would prove nothing. */
const failures = { lostOpenings: 0, unansweredCasts: 0, partlyCast: 0, stillOpenAtClose: 0, keysWiped: 0 };

const keyFiles = (): string[] => readdirSync(ballotKeyDir).filter((name) => name.endsWith(".key"));
const isKeyOf = (ballotId: string) => (name: string) => name.includes(ballotId);

function databaseUrl(): string {
  const postgres = join(dataDir, "postgres");
  const port = readFileSync(join(postgres, "cluster", "postmaster.pid"), "utf8").split("\n")[3]!;
  return `postgresql://rotunda:${readFileSync(join(postgres, "password"), "utf8").trim()}@127.0.0.1:${port}/rotunda`;
}

/**
 * Adds a short pause before the commit when a ballot is opened, voted on or closed. A kill in this pause shows whether something was done
 * too early. Without the pause it would rarely hit this moment.
 */
const PAUSES = `
  CREATE SCHEMA chaos;
  CREATE FUNCTION chaos.pause() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(TG_ARGV[0]::float); RETURN NULL; END';
  CREATE CONSTRAINT TRIGGER pause_opening AFTER INSERT ON ballot_seal DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW EXECUTE FUNCTION chaos.pause('0.2');
  CREATE CONSTRAINT TRIGGER pause_closing AFTER UPDATE ON ballot DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW WHEN (OLD.closed_at IS NULL AND NEW.closed_at IS NOT NULL) EXECUTE FUNCTION chaos.pause('0.2');
  CREATE CONSTRAINT TRIGGER pause_casting AFTER INSERT ON sealed_paper DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW EXECUTE FUNCTION chaos.pause('0.002')`;

beforeAll(async () => {
  const config = readConfig({ DATA_DIR: dataDir, KEY_DIR: keyDir, BALLOT_KEY_DIR: ballotKeyDir, DEMO: "off" });
  const infrastructure = await openInfrastructure(config, { log: () => undefined });
  const adminCode = await createAdministrator(infrastructure);
  await infrastructure.database.source.query(PAUSES);
  await infrastructure.close();
  const port = String(await freePort());
  environment = {
    DATA_DIR: dataDir,
    KEY_DIR: keyDir,
    BALLOT_KEY_DIR: ballotKeyDir,
    DEMO: "off",
    PORT: port,
    LOG_LEVEL: "error",
  };
  server = await startServer(environment);
  const signIn = async (code: string): Promise<Client> =>
    new Client(server.url, await new Client(server.url).accessToken(code));
  const access: Pick<TestServer, "administrator" | "signIn" | "sql"> = {
    administrator: () => signIn(adminCode),
    signIn,
    sql: (text, values) => query(databaseUrl(), text, values),
  };
  const conference = await buildConference(access, { africanDelegations: SEATS });
  chair = await conference.as("facilitator-africa");
  tableId = conference.roundTableIds.get("africa")!;
  await chair.execute("OpenRoundTable", { roundTableId: tableId });
  const { data } = await chair.run("Room", { roundTableId: tableId });
  itemId = data.roundTable.agendaItems[0].id as string;
  await chair.execute("TakeUpAgendaItem", { agendaItemId: itemId });
  for (const ref of conference.africanHeads) {
    const head = await conference.as(ref);
    await head.execute("CheckIn", { roundTableId: tableId });
    heads.set(ref, head);
  }
});
afterAll(async () => {
  server.signal("SIGKILL");
  await server.exited;
  await sleep(1_500); // the embedded PostgreSQL ends after the server
  rmSync(directory, { recursive: true, force: true });
});

type Victim = "server" | "PostgreSQL";

/** Kills a process and restarts the server. Makes all key files look old, so that unused ones are deleted at once. */
async function killAndRestart(victim: Victim): Promise<void> {
  if (victim === "server") server.signal("SIGKILL");
  else process.kill(postmasterOf(join(dataDir, "postgres")), "SIGKILL");
  await Promise.race([server.exited, sleep(15_000, undefined, { ref: false })]);
  server.signal("SIGKILL");
  await server.exited;
  const before = keyFiles().length;
  for (const name of keyFiles()) utimesSync(join(ballotKeyDir, name), 0, 0);
  server = await startServer(environment);
  failures.keysWiped += before - keyFiles().length;
}

let texts = 0;

/** The delegations take turns, because each has a quota of texts. */
async function newText(): Promise<string> {
  const sponsor = [...heads.values()][(texts += 1) % heads.size];
  const text = { agendaItemId: itemId, title: randomUUID(), text: `Text ${randomUUID()}.` };
  return (await sponsor!.execute("ProposeRecommendation", text)).recommendation.id as string;
}

const openSecret = (recommendationId: string): Promise<any> =>
  chair.execute("OpenBallot", { recommendationId, mode: "SECRET" });

async function shown(id: string): Promise<any> {
  return (await chair.send(SHOWN, { id })).data.ballot;
}

/** A secret vote that a head wants to cast. It always uses the same idempotency key. */
interface IntendedVote {
  readonly head: Client;
  readonly choice: Choice;
  readonly key: string;
  isConfirmed: boolean;
}

const intendedVotes = (): IntendedVote[] =>
  [...heads.values()].map((head, place) => ({
    head,
    choice: CHOICES[place % 3]!,
    key: randomUUID(),
    isConfirmed: false,
  }));

/** Sends all unconfirmed votes, six at a time. */
async function castAll(ballotId: string, options: Record<Choice, string>, all: readonly IntendedVote[]): Promise<void> {
  const waiting = all.filter(({ isConfirmed }) => !isConfirmed);
  const worker = async (): Promise<void> => {
    for (let vote = waiting.shift(); vote; vote = waiting.shift()) {
      const input = { ballotId, optionId: options[vote.choice], idempotencyKey: vote.key };
      const answer = await vote.head.send(CAST, { input }).catch(() => null);
      vote.isConfirmed = answer?.data?.castSecretVote.__typename === "CastSecretVoteSuccess";
      if (!answer) failures.unansweredCasts += 1;
    }
  };
  await Promise.all(Array.from({ length: 6 }, worker));
}

async function optionsOf(id: string): Promise<Record<Choice, string>> {
  const { options } = await shown(id);
  return Object.fromEntries(options.map((one: any) => [one.choice, one.id])) as Record<Choice, string>;
}

async function inBox(ballotId: string): Promise<{ marks: number; papers: number }> {
  const [row] = await query<{ marks: number; papers: number }>(
    databaseUrl(),
    `SELECT (SELECT count(*)::int FROM ballot_eligibility WHERE ballot_id = $1 AND has_voted) AS marks,
            (SELECT count(*)::int FROM sealed_paper WHERE ballot_id = $1) AS papers`,
    [ballotId],
  );
  return row!;
}

/** Sends all unconfirmed votes again, closes the ballot, and checks that the tally contains exactly the intended votes. */
async function finish(ballotId: string, all: readonly IntendedVote[]): Promise<void> {
  const state = await shown(ballotId);
  if (state.state === "OPEN") {
    await castAll(ballotId, await optionsOf(ballotId), all);
    expect(all.filter(({ isConfirmed }) => !isConfirmed)).toEqual([]);
    expect(await inBox(ballotId)).toEqual({ marks: SEATS, papers: SEATS });
    await chair.execute("CloseBallot", { ballotId });
  }
  const tally = tallyOf(all.map(({ choice }) => choice));
  expect((await shown(ballotId)).decision).toMatchObject({
    tally: { for: tally.FOR, against: tally.AGAINST, abstain: tally.ABSTAIN },
    paperCount: SEATS,
  });
  expect((await inBox(ballotId)).papers).toBe(0);
  expect(keyFiles().filter(isKeyOf(ballotId))).toEqual([]);
}

/** Checks that exactly the open ballots have a key. */
async function expectKeysOfOpenBallots(): Promise<void> {
  const open = await query<{ id: string }>(
    databaseUrl(),
    "SELECT id FROM ballot WHERE mode = 'SECRET' AND closed_at IS NULL",
  );
  const names = keyFiles();
  expect(names).toHaveLength(open.length);
  for (const { id } of open) expect(names.filter(isKeyOf(id))).toHaveLength(1);
}

async function killWhileOpening(victim: Victim, isFirst: boolean): Promise<void> {
  const recommendationId = await newText();
  const opening = openSecret(recommendationId).catch(() => null);
  // The first kill comes between the creation of the key and the commit, so that the next start must delete a key.
  if (isFirst) await eventually(() => keyFiles().length > 0);
  else await sleep(random.int(5, 300));
  await killAndRestart(victim);
  const answered = await opening;
  const rows = await query<{ id: string }>(
    databaseUrl(),
    "SELECT id FROM ballot WHERE mode = 'SECRET' AND closed_at IS NULL",
  );
  if (answered?.ballot) expect(rows.map(({ id }) => id)).toContain(answered.ballot.id);
  if (rows.length === 0) failures.lostOpenings += 1;
  await expectKeysOfOpenBallots();
  await finish(rows[0]?.id ?? (await openSecret(recommendationId)).ballot.id, intendedVotes());
}

async function killWhileCasting(victim: Victim): Promise<void> {
  const ballotId = (await openSecret(await newText())).ballot.id as string;
  const all = intendedVotes();
  const casting = castAll(ballotId, await optionsOf(ballotId), all);
  await sleep(random.int(10, 120));
  await killAndRestart(victim);
  await casting;
  const { marks, papers } = await inBox(ballotId);
  const confirmed = all.filter(({ isConfirmed }) => isConfirmed).length;
  expect(marks).toBe(papers);
  expect(papers).toBeGreaterThanOrEqual(confirmed);
  if (papers < SEATS) failures.partlyCast += 1;
  await expectKeysOfOpenBallots();
  await finish(ballotId, all);
}

async function killWhileClosing(victim: Victim, isFirst: boolean): Promise<void> {
  const ballotId = (await openSecret(await newText())).ballot.id as string;
  const all = intendedVotes();
  await castAll(ballotId, await optionsOf(ballotId), all);
  const closing = chair.execute("CloseBallot", { ballotId }).catch(() => null);
  await sleep(isFirst ? BEFORE_COMMIT_MS : random.int(5, 300));
  await killAndRestart(victim);
  const answered = await closing;
  const after = await shown(ballotId);
  if (answered?.ballot) expect(after.state).not.toBe("OPEN");
  if (after.state === "OPEN") failures.stillOpenAtClose += 1;
  await expectKeysOfOpenBallots();
  await finish(ballotId, all);
}

describe("a secret ballot", () => {
  it(`keeps all confirmed votes and leaves no key after kills of the server or PostgreSQL, in ${ROUNDS} rounds (SECRET_SEED=${SEED})`, async () => {
    const mutations = [killWhileOpening, killWhileCasting, killWhileClosing];
    for (let round = 0; round < ROUNDS; round += 1)
      await mutations[round % 3]!(round % 2 === 0 ? "server" : "PostgreSQL", round < 3);
    console.info(`Chaos in ${ROUNDS} rounds: ${JSON.stringify(failures)}`);
    expect(keyFiles()).toEqual([]);
    for (const what of ["lostOpenings", "partlyCast", "stillOpenAtClose", "keysWiped"] as const)
      expect([what, failures[what] > 0]).toEqual([what, true]);
  }, 240_000);

  it("has no key after it is closed, because the next start deletes a key that survived a crash", async () => {
    const ballotId = (await openSecret(await newText())).ballot.id as string;
    const all = intendedVotes();
    await castAll(ballotId, await optionsOf(ballotId), all);
    const [name] = keyFiles();
    const key = readFileSync(join(ballotKeyDir, name!));
    await finish(ballotId, all);
    // Simulates a kill between the commit and the deletion of the key.
    writeFileSync(join(ballotKeyDir, name!), key, { mode: 0o600 });
    await killAndRestart("server");
    expect(keyFiles()).toEqual([]);
  });

  it("accepts no votes while its key is missing, and is counted when the key is back", async () => {
    const ballotId = (await openSecret(await newText())).ballot.id as string;
    const options = await optionsOf(ballotId);
    const all = intendedVotes();
    await castAll(ballotId, options, all.slice(0, 20));
    const [name] = keyFiles();
    const [kept, aside] = [join(ballotKeyDir, name!), join(directory, name!)];
    server.signal("SIGKILL");
    await server.exited;
    renameSync(kept, aside);
    server = await startServer(environment);
    expect((await shown(ballotId)).box).toEqual({ state: "FAULTY", fault: "KEY_MISSING" });
    const input = { ballotId, optionId: options.FOR };
    const refused = await all.at(-1)!.head.send(CAST, { input });
    expect(refused.data.castSecretVote).toMatchObject({ code: "BALLOT_SEAL_FAULTY", fault: "KEY_MISSING" });
    expect((await chair.execute("CloseBallot", { ballotId })).__typename).toBe("BallotSealFaulty");
    expect(await inBox(ballotId)).toEqual({ marks: 20, papers: 20 });
    const comment = await chair.mutate("postComment", {
      recommendationId: await newText(),
      body: "Other mutations still work.",
    });
    expect(comment.__typename).toBe("PostCommentSuccess");
    server.signal("SIGKILL");
    await server.exited;
    renameSync(aside, kept);
    server = await startServer(environment);
    expect((await shown(ballotId)).box).toEqual({ state: "SEALED", fault: null });
    await finish(ballotId, all);
  });
});
