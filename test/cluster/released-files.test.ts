// Covers: test/releases/ verification/ domain/conference-import/
// Covers: extensions/consultation/import-consultations
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";
import { runCommand } from "../support/command.js";
import { emptyDatabase } from "../support/database.mjs";
import { commitOf, hasCommit, readReleaseFile, releasePath, RELEASES } from "../support/releases.js";

const folder = mkdtempSync(join(tmpdir(), "rotunda-released-files-"));
afterAll(() => rmSync(folder, { recursive: true }));

const git = (...args: string[]): string => execFileSync("git", args, { cwd: packageRoot(), encoding: "utf8" });

/** Most files are the same in several releases. */
const imported = new Set<string>();

describe.each(RELEASES)("the files of release %s", (version) => {
  it("include an exported audit trail that verifies without a database, but not after a change", async () => {
    const verify = (file: string) =>
      runCommand({ databaseUrl: "", keyDir: folder }, "audit", ["verify", "--file", file]);
    expect(await verify(releasePath(version, "trail.jsonl"))).toMatchObject({
      code: 0,
      out: expect.stringContaining("intact"),
    });
    const changed = join(folder, "changed.jsonl");
    writeFileSync(changed, readReleaseFile(version, "trail.jsonl").replace("AGAINST", "FOR"));
    expect(await verify(changed)).toMatchObject({ code: 1 });
  });

  it("include conference files that the current code imports", async () => {
    const commit = commitOf(version);
    if (!hasCommit(commit)) return;
    const names = git("grep", "--files-with-matches", "rotunda-conference/", commit, "--", "data/*.json");
    const database = await emptyDatabase();
    try {
      // Without a match, git grep fails.
      for (const name of names.trim().split("\n")) {
        const [file, text] = [join(folder, "conference.json"), git("show", name)];
        if (imported.has(text)) continue;
        writeFileSync(file, text);
        const result = await runCommand({ databaseUrl: database.url, keyDir: join(folder, "keys") }, "import", [file]);
        const loaded = `${JSON.parse(text).conference.title}, was loaded`;
        expect(result).toMatchObject({ code: 0, err: expect.stringContaining(loaded) });
        imported.add(text);
      }
    } finally {
      await database.drop();
    }
  });
});
