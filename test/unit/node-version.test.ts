import { spawnSync } from "node:child_process";
import { expect, it } from "@jest/globals";
import { checkNodeVersion } from "../../src/cli/doctor/node-version.js";

it.each([
  ["26.10.0", "2029-04-30", "ok", "on Node 26.10.0."],
  ["26.10.0", "2029-05-01", "warning", "ended on 2029-04-30. Use a current LTS version."],
  ["30.0.0", "2030-05-01", "warning", "newer than those that Rotunda was tested with."],
])("doctor rates Node %s on %s as %s", (version, day, level, words) => {
  expect(checkNodeVersion(version, new Date(day))).toMatchObject({ level, message: expect.stringContaining(words) });
});

it.each(["scripts/rotunda.mjs", "scripts/prepare.mjs"])("%s refuses a Node before 26", (script) => {
  const older = 'data:text/javascript,Object.defineProperty(process.versions, "node", { value: "24.16.0" })';
  expect(spawnSync(process.execPath, ["--import", older, script, "help"], { encoding: "utf8" })).toMatchObject({
    status: 1,
    stdout: "",
    stderr: expect.stringContaining("Rotunda needs Node 26 or newer, but this is Node 24.16.0."),
  });
});
