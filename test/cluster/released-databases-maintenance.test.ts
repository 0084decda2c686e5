// Covers: migrations/ test/releases/ cli/ verification/ domain/personal-data/ domain/structure/
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "@jest/globals";
import { MIGRATIONS } from "../../migrations/index.js";
import { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { emptyDatabase } from "../support/database.mjs";
import { query } from "../support/embedded-servers.js";
import { expectSuccess } from "../support/presentation.js";
import { RELEASES, restoreRelease } from "../support/releases.js";
import { freePort, startServer } from "../support/server-process.js";
import { databaseOnServer } from "../support/services.js";

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

describe.each(RELEASES)("the database of release %s", (version) => {
  it("has its summary records, lets texts be erased and people be anonymised, still verifies, and can be deleted", async () => {
    const database = await emptyDatabase();
    cleanups.push(() => database.drop());
    const release = await restoreRelease(version, database.url);
    cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
    const environment = { DATABASE_URL: database.url, KEY_DIR: release.keyDir, PORT: String(await freePort()) };
    const server = await startServer({ NODE_ENV: "production", ...environment });
    cleanups.push(() => (server.signal("SIGKILL"), server.exited));
    const sql = `SELECT p.id FROM participation p JOIN conference c ON c.id = conference_id JOIN series s ON s.id = series_id
      WHERE is_secretariat AND s.code = 'RIVERS' AND number = 1`;
    const [{ id }]: any[] = await query(database.url, sql);
    const { out: accessCode } = await runCommand(release, "admin", ["issue-code", "--participation", id]);
    const secretariat = new Client(server.url, await new Client(server.url).accessToken(accessCode.trim()));
    const { data } = await secretariat.send("{ conferences { nodes { id erasableTexts { textId kind } } } }");
    const records = await secretariat.send(
      "{ conferences { nodes { roundTables { summaryRecord { sections { sentences { text } } } } } } }",
    );
    expect(records.errors).toBeUndefined();
    const changes = JSON.stringify(records.data).match(/ proposed to (replace|insert) “/g) ?? [];
    expect(changes).toHaveLength((await query(database.url, "SELECT FROM amendment")).length);
    const { erasableTexts } = data.conferences.nodes[0];
    expect(erasableTexts).toContainEqual({ textId: expect.any(String), kind: "COMMENT" });
    for (const { textId } of erasableTexts) await expectSuccess(secretariat.mutate("eraseText", { textId }));
    const [voter]: any[] = await query(database.url, "SELECT participation_id FROM vote_record LIMIT 1");
    await expectSuccess(secretariat.mutate("anonymisePerson", { participationId: voter.participation_id }));
    // A word of the titles stands for a name that this release has left behind.
    const { id: conferenceId } = data.conferences.nodes[0];
    const mentions = async () => {
      const answer = await secretariat.run("NameMentions", { conferenceId, name: "River" });
      return answer.data.conference.nameMentions.map(({ kind }) => kind).filter((kind) => kind !== "RECORD");
    };
    expect(await mentions()).toContain("CONFERENCE");
    await expectSuccess(secretariat.mutate("eraseName", { conferenceId, name: "River" }));
    expect(await mentions()).toEqual([]);
    server.signal("SIGTERM");
    await server.exited;
    for (const check of [runCommand(release, "recount", []), runCommand(release, "audit", ["verify"])])
      expect(await check).toMatchObject({ code: 0 });

    const deletion = ["delete-conference", "--conference", "RIVERS/1"];
    const [, code] = /--confirm (\w+)/.exec((await runCommand(release, "admin", deletion)).out)!;
    expect(await runCommand(release, "admin", [...deletion, "--confirm", code!])).toMatchObject({ code: 0, err: "" });
    expect(await query(database.url, "SELECT FROM vote")).toEqual([]);
    expect(await runCommand(release, "audit", ["verify"])).toMatchObject({ code: 0 });
  });

  it("proves the words of paragraphs, also if that release did not compare them", async () => {
    const database = await emptyDatabase();
    cleanups.push(() => database.drop());
    const release = await restoreRelease(version, database.url);
    cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
    await query(
      database.url,
      "SET session_replication_role = replica; UPDATE paragraph_text SET text = 'Not ' || text",
    );
    await runCommand(release, "admin", ["migrate"]);
    expect(await runCommand(release, "audit", ["verify"])).toMatchObject({
      code: 1,
      out: expect.stringContaining("the paragraphs of version 1 in EN differ from the recorded text"),
    });
  });

  it("is migrated by `admin migrate`, but not by commands that read", async () => {
    const database = await emptyDatabase();
    cleanups.push(() => database.drop());
    const release = await restoreRelease(version, database.url);
    cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
    const migrations = (): Promise<unknown[]> => query(database.url, "SELECT name FROM migration ORDER BY name");
    const before = await migrations();
    for (const { code, out, err } of [
      await runCommand(release, "recount", []),
      await runCommand(release, "token", ["list"]),
    ])
      expect(code === 0 ? "done" : out + err).toMatch(/^done$|^The tables are those of an earlier version/);
    expect(await migrations()).toEqual(before);
    expect(await runCommand(release, "admin", ["migrate"])).toMatchObject({ code: 0, err: "" });
    expect(await migrations()).toHaveLength(MIGRATIONS.length);
  });

  it("can be backed up with its keys by the current code, before the upgrade", async () => {
    const database = await databaseOnServer();
    if (!database) return;
    cleanups.push(() => database.drop());
    const release = await restoreRelease(version, database.url);
    cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
    const [file, keys] = [join(release.keyDir, "rotunda.dump"), join(release.keyDir, "copy")];
    expect(await runCommand(release, "backup", [file, "--keys", keys])).toMatchObject({
      code: 0,
      err: expect.stringContaining(`The keys are in ${keys}`),
    });
  });
});
