import { expect, it } from "@jest/globals";
import { checkNodeVersion } from "../../src/cli/doctor/node-version.js";

it.each([
  ["20.9.0", "2026-12-30", "error", "It needs Node 20.19 or newer. Use Node 24."],
  ["20.20.0", "2026-12-30", "warning", "ended on 2026-04-30. Use Node 24."],
  ["25.1.0", "2026-12-30", "warning", "Use Node 24."],
  ["22.22.3", "2027-04-30", "ok", "on Node 22.22.3."],
  ["22.22.3", "2027-05-01", "warning", "Use Node 24."],
  ["24.16.0", "2026-12-30", "ok", "on Node 24.16.0."],
  ["24.16.0", "2028-05-01", "warning", "Use a current LTS version."],
  ["26.10.0", "2026-12-30", "ok", "on Node 26.10.0."],
  ["30.0.0", "2030-05-01", "warning", "newer than those that Rotunda was tested with."],
])("doctor rates Node %s on %s as %s", (version, day, level, words) => {
  expect(checkNodeVersion(version, new Date(day))).toMatchObject({ level, message: expect.stringContaining(words) });
});
