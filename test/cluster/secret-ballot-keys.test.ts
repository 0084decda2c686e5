// Covers: platform/sealing/ domain/ballot/secret/
import { afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { makeMaster } from "../../src/platform/sealing/key-store.js";
import { runCommand } from "../support/command.js";
import { buildConference } from "../support/conference.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { propose } from "../support/plenary.js";
import { ballotsWithKeys, castSecretVote, openSecretBallot, optionsOf, readBallot } from "../support/secret-ballots.js";
import { openServer, type OpenServer, useServer } from "../support/server.js";

/** Servers search for old keys only when they start. */
const INTERVALS = { deleteBallotKeys: 1_000_000_000 };

describe("a second server", () => {
  const server = useServer({}, INTERVALS);
  let roundTable: OpenRoundTable;
  let secondServer: OpenServer;
  beforeAll(async () => {
    roundTable = await openRoundTable(await buildConference(server));
  });
  afterEach(() => secondServer.close());

  const head = (place = 0) => [...roundTable.heads.values()][place]!;
  const close = (ballotId: string) => roundTable.chair.mutate("closeBallot", { ballotId }, "ballot { id }");
  const start = async (keyDir: string): Promise<void> => {
    const folders = { KEY_DIR: keyDir, BALLOT_KEY_DIR: server.ballotKeyDir };
    secondServer = await openServer({ DATABASE_URL: server.databaseUrl, ...folders }, INTERVALS);
  };
  const keyFile = (ballotId: string): string => {
    const directory = server.ballotKeyDir;
    return join(
      directory,
      readdirSync(directory).find((name) => name.endsWith(`.${ballotId}.key`))!,
    );
  };

  it("destroys the keys of secret ballots that ended before it started", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    const file = keyFile(ballotId);
    const key = readFileSync(file);
    await close(ballotId);
    writeFileSync(file, key); // as if the first server had died before it destroyed the key
    await start(server.keyDir);
    expect(ballotsWithKeys(server)).not.toContain(ballotId);
  });

  it("keeps the key of an open ballot that is in another database", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    utimesSync(keyFile(ballotId), 1, 1);
    secondServer = await openServer({ KEY_DIR: server.keyDir }, INTERVALS);
    expect(ballotsWithKeys(server)).toContain(ballotId);
    await close(ballotId);
  });

  it("accepts and counts secret votes together with the first if both use the same key directory", async () => {
    await start(server.keyDir);
    const { ballotId } = await openSecretBallot(roundTable);
    const [first, second] = [secondServer.client(head(0).token), secondServer.client(head(1).token)];
    const options = await optionsOf(first, ballotId);
    const receipt = await castSecretVote(first, ballotId, options.FOR, "key");
    expect(await castSecretVote(head(0), ballotId, options.AGAINST, "key")).toEqual(receipt);
    await castSecretVote(second, ballotId, options.FOR);
    const chair = secondServer.client(roundTable.chair.token);
    expect(await chair.mutate("closeBallot", { ballotId })).toMatchObject({ __typename: "CloseBallotSuccess" });
    expect((await readBallot(roundTable.chair, ballotId)).decision).toMatchObject({
      paperCount: 2,
      outcome: "ADOPTED",
    });
    expect(ballotsWithKeys(server)).not.toContain(ballotId);
  });

  it("rejects secret ballots if it has no sealing key, and leaves them to the servers that have it", async () => {
    const keyDir = copyKeys();
    const { ballotId } = await openSecretBallot(roundTable);
    secondServer = await openServer({ DATABASE_URL: server.databaseUrl, KEY_DIR: keyDir, NODE_ENV: "production" });
    const options = await optionsOf(head(0), ballotId);
    await castSecretVote(head(0), ballotId, options.FOR);
    const [voter, chair] = [secondServer.client(head(1).token), secondServer.client(roundTable.chair.token)];
    expect(await castSecretVote(voter, ballotId, options.FOR, "key")).toMatchObject({
      message: expect.stringContaining("does not share the key directory"),
    });
    expect(await chair.mutate("closeBallot", { ballotId })).toMatchObject({ code: "BALLOT_SEAL_FAULTY" });
    expect((await readBallot(head(), ballotId)).box).toMatchObject({ state: "SEALED", fault: null });
    expect(secondServer.logged.join("")).toMatch(/secret ballots are not possible on this server: .*cannot seal votes/);
    const next = { recommendationId: roundTable.recommendationId, mode: "SECRET" };
    expect(await chair.mutate("openBallot", next)).toMatchObject({ code: "MODE_NOT_AVAILABLE" });
    expect(await close(ballotId)).toMatchObject({ __typename: "CloseBallotSuccess" });
    expect(ballotsWithKeys(server)).not.toContain(ballotId);
    rmSync(keyDir, { recursive: true });
  });

  it("writes nothing to a key directory that its group reads, if BALLOT_KEY_DIR names another folder", async () => {
    const keyDir = copyKeys();
    writeFileSync(join(keyDir, "sealing-key"), readFileSync(join(server.keyDir, "sealing-key")));
    const files = readdirSync(keyDir);
    for (const name of files) chmodSync(join(keyDir, name), 0o440);
    chmodSync(keyDir, 0o550);
    const folders = { KEY_DIR: keyDir, BALLOT_KEY_DIR: server.ballotKeyDir };
    secondServer = await openServer({ DATABASE_URL: server.databaseUrl, ...folders }, INTERVALS);
    const { ballotId } = await openSecretBallot({ ...roundTable, chair: secondServer.client(roundTable.chair.token) });
    await castSecretVote(head(0), ballotId, (await optionsOf(head(0), ballotId)).FOR);
    expect(await close(ballotId)).toMatchObject({ __typename: "CloseBallotSuccess" });
    expect(readdirSync(keyDir)).toEqual(files);
    chmodSync(keyDir, 0o700);
    rmSync(keyDir, { recursive: true });
  });

  it("makes both refuse secret ballots for as long as it runs with another folder for their keys", async () => {
    const BALLOT_KEY_DIR = mkdtempSync(join(tmpdir(), "rotunda-ballots-"));
    const next = {
      recommendationId: await propose(roundTable, "head-zm", { title: "Later", text: "A text." }),
      mode: "SECRET",
    };
    secondServer = await openServer({ DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir, BALLOT_KEY_DIR });
    for (const node of [server, secondServer])
      expect(await node.client(roundTable.chair.token).mutate("openBallot", next)).toMatchObject({
        code: "MODE_NOT_AVAILABLE",
        message: expect.stringContaining("the same BALLOT_KEY_DIR"),
      });
    expect((await runCommand(server, "doctor", [], { PORT: "0" })).out).toMatch(
      /^error +BALLOT_KEY_DIR: .*do not share/m,
    );
    await secondServer.close();
    await start(server.keyDir);
    await close((await openSecretBallot(roundTable)).ballotId);
    rmSync(BALLOT_KEY_DIR, { recursive: true });
  });

  it("can only cancel open secret ballots after the sealing key was replaced", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    const keyDir = copyKeys();
    makeMaster(keyDir);
    const adopted = await runCommand({ databaseUrl: server.databaseUrl, keyDir }, "admin", ["adopt-keys"]);
    expect(adopted).toMatchObject({ code: 0, out: expect.stringMatching(/\nSecret ballots that are open now .*\n$/) });
    await start(keyDir);
    const next = { recommendationId: roundTable.recommendationId, mode: "SECRET" };
    expect(await roundTable.chair.mutate("openBallot", next)).toMatchObject({
      code: "MODE_NOT_AVAILABLE",
      message: expect.stringMatching(/still uses keys that were replaced/),
    });
    const chair = secondServer.client(roundTable.chair.token);
    expect(await chair.mutate("closeBallot", { ballotId })).toMatchObject({
      message: expect.stringContaining("does not share the key directory"),
    });
    const reason = "The key was replaced.";
    expect(await chair.mutate("cancelBallot", { ballotId, reason })).toMatchObject({
      __typename: "CancelBallotSuccess",
    });
    expect(await chair.mutate("openBallot", next)).toMatchObject({ __typename: "OpenBallotSuccess" });
    rmSync(keyDir, { recursive: true });
  });

  /** Returns a key directory like that of the server, but without a sealing key. */
  function copyKeys(): string {
    const keyDir = mkdtempSync(join(tmpdir(), "rotunda-other-keys-"));
    for (const name of ["signing-key.pem", "pepper"])
      writeFileSync(join(keyDir, name), readFileSync(join(server.keyDir, name)), { mode: 0o600 });
    return keyDir;
  }
});
