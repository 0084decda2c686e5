/**
 * Makes a server print the bytes that it has in use when it gets SIGUSR2. It collects garbage first, so the figure does not
 * depend on the moment, as the resident memory does.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

export const REPORT_MEMORY = `--import=${import.meta.url}`;

if (process.env.NODE_OPTIONS?.includes(REPORT_MEMORY)) {
  setFlagsFromString("--expose-gc");
  const collectGarbage = runInNewContext("gc");
  process.on("SIGUSR2", async () => {
    collectGarbage();
    await nextTurn(); // finalizers release memory for the second pass
    collectGarbage();
    const { heapUsed, external } = process.memoryUsage();
    process.stderr.write(`bytes in use: ${heapUsed + external}\n`);
  });
}
