// Covers: scripts/releases/ releases/ schema/schema.graphql former-names/
import { execFile, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, describe, expect, it } from "@jest/globals";
import { buildRelease } from "../../releases/build.mjs";
import { packageRoot } from "../../src/platform/package-root.js";
import { runCommand } from "../support/command.js";
import { hasCommit, readReleaseFile, RELEASES } from "../support/releases.js";
import { useServer } from "../support/server.js";

describe.each(RELEASES)("the walkthrough of release %s", (version) => {
  const server = useServer({ DEMO: "on" });

  it("runs against the current server, unchanged", async () => {
    const commit = readReleaseFile(version, "commit").trim();
    if (!hasCommit(commit)) return;
    const release = await buildRelease(commit, { withPages: false });
    const cli = ["dist/src/cli/run.js", "dist/scripts/cli.js"].map((path) => join(release, path)).find(existsSync);
    const program = cli ? [cli, "walkthrough"] : [join(release, "dist/scripts/walkthrough.js")];
    const args = [...program, "--url", server.url, "--pace", "0"];
    const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { env: {} });
    expect(stderr).toBe("");
    expect(stdout.replace(/\s+/g, " ")).toMatch(/ADOPTED.*15 for, 5 against, 4 abst.*HNCB\/15\/PLEN\/R\.\d/);
    expect(stdout).not.toMatch(/undefined|NaN/);
  }, 600_000);
});

describe("the first release's way to call a command", () => {
  const server = useServer({ DEMO: "on", BOARD: "off" });

  it("works for `recount help`", async () => {
    expect(await runCommand(server, "recount", ["help"])).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^Usage/),
    });
  });

  it("works for BOARD=off, which switches the web app off", async () => {
    expect((await fetch(new URL("/en", server.url))).status).toBe(404);
  });
});

describe("the check of releases in `npm run check`", () => {
  const copy = mkdtempSync(join(tmpdir(), "rotunda-renamed-"));
  afterAll(() => rmSync(copy, { recursive: true }));

  it("fails with the name of each released thing that was changed in the code", () => {
    for (const path of [
      "dist",
      "releases",
      "package.json",
      "scripts/rotunda.mjs",
      "clients/sdk",
      "clients/web/src/signed-in.tsx",
    ])
      cpSync(join(packageRoot(), path), join(copy, path), { recursive: true });
    symlinkSync(join(packageRoot(), "node_modules"), join(copy, "node_modules"));
    const check = () =>
      spawnSync(process.execPath, ["dist/scripts/releases/check.js"], { cwd: copy, encoding: "utf8" });
    const rename = (path: string, name: string, other: string): void =>
      writeFileSync(join(copy, path), readFileSync(join(copy, path), "utf8").replaceAll(name, other));
    expect(check()).toMatchObject({ status: 0, stderr: "" });

    rename("dist/src/domain/conference/conference.entity.js", '"city"', '"town"');
    rename("dist/src/cli/program.js", "--dry-run", "--try");
    rename("dist/src/config.js", "MAX_SOCKETS", "SOCKET_LIMIT");
    rename("dist/src/domain/programme/calendar.route.js", "/calendar", "/agenda");
    rename("package.json", '"board"', '"rooms"');
    rename("clients/sdk/urql.ts", "overUrql", "withUrql");
    rename("dist/src/platform/http/limits.js", "1012", "1001");
    rename("dist/src/domain/ballot/ballot.events.js", "freeText: [", 'freeText: ["note",');
    const { status, stderr } = check();
    expect(status).toBe(1);
    expect(stderr.split("\n")).toEqual(
      expect.arrayContaining([
        "0.2.0: Conference.city was removed.",
        "0.2.0: The command `import --dry-run` was removed.",
        "0.2.0: The variable `MAX_SOCKETS` was removed.",
        "0.2.0: The route `GET /calendar/{secret}.ics` was removed.",
        "0.0.1: The program `npm run board` was removed.",
        "0.1.0: `rotunda-sdk/urql` no longer exports the value overUrql.",
        "0.0.1: The close code for `restart` changed from 1012 to 1001.",
        "0.3.0: The event BALLOT_CANCELLED has new free text in `note`. Declare a new kind of event for it.",
      ]),
    );
  }, 120_000);
});
