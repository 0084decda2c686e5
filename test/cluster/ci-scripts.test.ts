// Covers: .ci/
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";

/** Stands in for npm: prints its arguments and the lines of Jest, and fails if it gets those in FAILING. */
const NPM = `#!/usr/bin/env bash
echo "ran: $*"
[[ $* == *test* ]] || exec test "$*" != "$FAILING"
echo "PASS test/quick.test.ts (9.5 s)"
[ "$*" != "$FAILING" ] || { echo "FAIL test/slow.test.ts (70.1 s)"; echo "Tests: 2 failed, 8 passed, 10 total"; exit 1; }
echo "Tests: 10 passed, 10 total"`;

const folder = mkdtempSync(join(tmpdir(), "rotunda-ci-"));
beforeAll(() => {
  cpSync(join(packageRoot(), ".ci"), join(folder, ".ci"), { recursive: true });
  writeFileSync(join(folder, ".ci/install-tools"), "");
  writeFileSync(join(folder, "npm"), NPM, { mode: 0o755 });
});
afterAll(() => rmSync(folder, { recursive: true }));

function run(command: string, FAILING = "") {
  const env = { PATH: `${folder}:${process.env["PATH"]}`, FAILING };
  const { status, stdout, stderr } = spawnSync("bash", command.split(" "), { cwd: folder, env, encoding: "utf8" });
  const ran = [...stdout.matchAll(/^ran: (.*)/gm)].map(([, args]) => args);
  return { status, stdout, stderr, ran, last: stdout.trim().split("\n").at(-1) };
}

describe(".ci/run", () => {
  it("counts the tests and the other steps", () => {
    expect(run(".ci/run")).toMatchObject({
      status: 0,
      last: "53 passed, 0 failed",
      ran: expect.arrayContaining(["test", "run test:api"]),
    });
  });

  it("stops after a failed build or check", () => {
    expect(run(".ci/run", "run build")).toMatchObject({ status: 1, ran: ["run build"], last: "1 passed, 1 failed" });
    expect(run(".ci/run", "run check")).toMatchObject({ status: 1, ran: ["run build", "run check"] });
  });

  it("goes on after failed tests, and prints the slowest files", () => {
    const { status, last, stdout } = run(".ci/run", "test");
    expect([status, last]).toEqual([1, "51 passed, 2 failed"]);
    expect(stdout).toMatch(/slowest files\n +70 s {2}test\/slow.test.ts\n +10 s {2}test\/quick/);
  });
});

describe(".ci/full", () => {
  it("runs only the named parts, and says how to repeat a failed one", () => {
    const { status, ran, stdout } = run(".ci/full short soak-2", "test");
    expect([status, ran]).toEqual([1, ["run build", "test", expect.stringMatching(/^run test:soak -- --shard 2\/2 /)]]);
    expect(stdout).toContain("repeat it with .ci/full short");
  });

  it("runs each file that the shards leave out, one at a time", () => {
    const [, shard, ...alone] = run(".ci/full web-1 alone").ran;
    const files = shard!.split("--testPathIgnorePatterns ")[1]!.split(" ");
    expect(alone).toEqual(files.map((file) => `run test:${file.split("/")[1]} -- --runTestsByPath ${file}`));
    for (const file of files) expect(existsSync(join(packageRoot(), file))).toBe(true);
  });

  it("names the parts if it gets an unknown one", () => {
    expect(run(".ci/full web")).toMatchObject({ status: 2, ran: [], stderr: expect.stringContaining("web-1 web-2") });
  });
});
