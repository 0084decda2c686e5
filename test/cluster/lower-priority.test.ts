import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { expect, it } from "@jest/globals";
import { lowerSessionPriority } from "../../src/platform/kernel/lower-priority.js";
import { eventually } from "../support/eventually.js";

const sessionOf = (pid: number): string => readFileSync(`/proc/${pid}/autogroup`, "utf8").trim();
// Without root, Linux allows only one such change every 100 ms, and other tests also make them.
const itWithAutogroups = existsSync("/proc/self/autogroup") && process.getuid?.() === 0 ? it : it.skip;

itWithAutogroups("lowers the priority of a child's session for some time, and not that of the server", async () => {
  const own = sessionOf(process.pid);
  const child = spawn("sleep", ["30"], { detached: true, stdio: "ignore" });
  try {
    lowerSessionPriority(child, 2_000);
    await eventually(() => sessionOf(child.pid!).endsWith("nice 10"));
    expect(sessionOf(process.pid)).toBe(own);
    await eventually(() => sessionOf(child.pid!).endsWith("nice 0"));
  } finally {
    child.kill();
  }
});
