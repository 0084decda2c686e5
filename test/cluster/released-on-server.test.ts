// Covers: migrations/ test/releases/ cli/backup.ts cli/row-copy/ verification/ domain/structure/
import { rmSync } from "node:fs";
import { afterEach, describe, expect, it } from "@jest/globals";
import { runCommand } from "../support/command.js";
import {
  ballotCountOf,
  copyKeysOfRelease,
  releasePath,
  RELEASES,
  releasesSince,
  renewAccessCodes,
  restoreRelease,
} from "../support/releases.js";
import { databaseOnServer } from "../support/services.js";
import { expectWhole } from "../support/whole-release.js";

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

describe.each(RELEASES)("the database of release %s", (version) => {
  it("opens whole with the current code on a PostgreSQL server", async () => {
    const database = await databaseOnServer();
    if (!database) return;
    cleanups.push(() => database.drop());
    const release = await restoreRelease(version, database.url);
    cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
    await expectWhole(version, release);
  });
});

const BACKUPS = ["backup.dump", "row-copy.dump"].flatMap((file) =>
  releasesSince(file).map((version) => [file, version]),
);

describe.each(BACKUPS)("the %s of release %s", (file, version) => {
  it("is restored by the current code and opens whole", async () => {
    const database = await databaseOnServer();
    if (!database) return;
    cleanups.push(() => database.drop());
    const release = { databaseUrl: database.url, ...copyKeysOfRelease(version) };
    cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
    expect(await runCommand(release, "restore", [releasePath(version, file)])).toMatchObject({
      code: 0,
      out: expect.stringMatching(`RIVERS/1 +${ballotCountOf(version)} `),
    });
    await renewAccessCodes(database.url);
    await expectWhole(version, release);
  });
});
