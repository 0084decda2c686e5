import { rmSync } from "node:fs";
import { afterEach, describe, expect, it } from "@jest/globals";
import { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { emptyDatabase } from "../support/database.mjs";
import { RELEASES, restoreRelease } from "../support/releases.js";
import { freePort, startServer } from "../support/server-process.js";
import { databaseOnServer } from "../support/services.js";

const DECISIONS = "{ conferences(first: 1) { nodes { ballots { nodes { mode decision { outcome } } } } } }";

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

describe.each(RELEASES)("the database of release %s", (version) => {
  it.each([
    ["the embedded PostgreSQL", emptyDatabase],
    ["a PostgreSQL server", databaseOnServer],
  ])("works with the current code on %s, and its results and audit trail are correct", async (_, create) => {
    const database = await create();
    if (!database) return;
    cleanups.push(() => database.drop());
    const release = await restoreRelease(version, database.url);
    cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
    const server = await startServer({
      NODE_ENV: "production",
      DATABASE_URL: database.url,
      KEY_DIR: release.keyDir,
      PORT: String(await freePort()),
    });
    cleanups.push(() => (server.signal("SIGKILL"), server.exited));

    const chair = new Client(server.url, await new Client(server.url).accessToken(release.accessCodes["Chair"]!));
    const { nodes } = (await chair.send(DECISIONS)).data.conferences.nodes[0].ballots;
    const decisions = nodes.map(({ mode, decision }: any) => `${mode} ${decision.outcome}`);
    expect(decisions.sort()).toEqual(["RECORDED ADOPTED", "RECORDED NOT_ADOPTED", "SECRET ADOPTED"]);
    server.signal("SIGTERM");
    expect(await server.exited).toBe(0);

    expect(await runCommand(release, "recount", [])).toMatchObject({
      code: 0,
      out: expect.stringContaining("3 ballots"),
    });
    expect(await runCommand(release, "audit", ["verify"])).toMatchObject({
      code: 0,
      out: expect.stringContaining("RIVERS/1"),
    });
  });
});
