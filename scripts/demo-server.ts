import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { packageRoot } from "../src/platform/package-root.js";

/** Runs a server with fresh demo data until `use` has ended, and then deletes its data. */
export async function withDemoServer(use: (origin: string) => Promise<void>): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), "rotunda-demo-"));
  const { PATH, HOME } = process.env;
  const server = spawn(process.execPath, [join(packageRoot(), "scripts/rotunda.mjs"), "start"], {
    env: { PATH, HOME, PORT: "0", DATA_DIR: join(directory, "data"), LOG_LEVEL: "error" },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const exited = once(server, "exit");
  try {
    for await (const line of createInterface({ input: server.stdout })) {
      const [, origin] = /Web app +(\S+)\//.exec(line) ?? [];
      if (origin) return await use(origin);
    }
    throw new Error("The server did not start.");
  } finally {
    server.kill();
    await exited;
    rmSync(directory, { recursive: true, force: true });
  }
}
