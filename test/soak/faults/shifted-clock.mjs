/**
 * Loaded into a server with `--import`. Each SIGUSR2 sets its clock ahead by the milliseconds in the file CLOCK_FILE, and then
 * deletes the file. As after a real jump, timers and `performance.now()` are not affected.
 */
import { readFileSync, rmSync } from "node:fs";

let ahead = 0;
process.on("SIGUSR2", () => {
  ahead = Number(readFileSync(process.env.CLOCK_FILE, "utf8"));
  rmSync(process.env.CLOCK_FILE);
});

const realNow = Date.now;
Date.now = () => realNow() + ahead;
globalThis.Date = new Proxy(Date, {
  construct: (target, args, newTarget) => Reflect.construct(target, args.length > 0 ? args : [Date.now()], newTarget),
});
