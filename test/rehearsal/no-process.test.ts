import { execFile } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "@jest/globals";
import { packageRoot } from "../../src/platform/package-root.js";

const module = pathToFileURL(join(packageRoot(), "dist/src/server/rehearsal-process.js")).href;

/** A server whose Node.js program was removed: it cannot create a process, and sending to the process fails a moment later. */
const SERVER = `
  import { createServer } from "node:http";
  import { setTimeout as sleep } from "node:timers/promises";
  const { RehearsalProcess } = await import(${JSON.stringify(module)});
  process.execPath = "/nowhere/node";
  const server = createServer().listen(0, "127.0.0.1");
  await new Promise((resolve) => server.once("listening", resolve));
  const player = new RehearsalProcess(() => server);
  const { id } = player.start({ delegationCount: 5, speed: 50, seed: 1, agendaItemsPerRoundTable: 1 });
  await sleep(300);
  const { state, message, endedAt } = player.current;
  await player.stop();
  console.log(JSON.stringify({ isSame: player.current.id === id, state, message, hasEnded: endedAt !== null }));
  server.close();
`;

it("a simulated conference fails if its process cannot be started, and the server keeps running", async () => {
  const run = promisify(execFile)(process.execPath, ["--input-type=module", "--eval", SERVER], { timeout: 20_000 });
  expect(JSON.parse((await run).stdout)).toEqual({
    isSame: true,
    state: "FAILED",
    hasEnded: true,
    message: expect.stringContaining("could not be started"),
  });
});
