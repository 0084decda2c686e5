// Covers: platform/kernel/
import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { expect, it } from "@jest/globals";
import { lowerAutogroupPriority } from "../../src/platform/kernel/lower-priority.js";
import { eventually } from "../support/eventually.js";

const autogroupOf = (pid: number): string => readFileSync(`/proc/${pid}/autogroup`, "utf8").trim();
// Without root, Linux allows only one such change every 100 ms, and other tests also make them.
const itWithAutogroups = existsSync("/proc/self/autogroup") && process.getuid?.() === 0 ? it : it.skip;

itWithAutogroups("lowers the priority of a child's autogroup for some time, and not that of the server", async () => {
  const own = autogroupOf(process.pid);
  const child = spawn("sleep", ["30"], { detached: true, stdio: "ignore" });
  try {
    lowerAutogroupPriority(child, 2_000);
    await eventually(() => autogroupOf(child.pid!).endsWith("nice 10"));
    expect(autogroupOf(process.pid)).toBe(own);
    await eventually(() => autogroupOf(child.pid!).endsWith("nice 0"));
  } finally {
    child.kill();
  }
});
