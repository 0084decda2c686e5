import { spawn } from "node:child_process";
import { programFile } from "./quick.mjs";
import type { TestServer } from "./server.js";

export interface CommandResult {
  /** The exit code; null after a signal. */
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/**
 * Runs a command like `npm run`, with the database and the keys of a server. `environment` replaces variables. An empty
 * string unsets a variable.
 */
export async function runCommand(
  server: Pick<TestServer, "databaseUrl" | "keyDir">,
  command: "admin" | "audit" | "backup" | "doctor" | "import" | "recount" | "restore" | "token",
  args: readonly string[],
  environment: Record<string, string> = {},
): Promise<CommandResult> {
  const script = programFile("dist/src/cli/run.js");
  const env = {
    PATH: process.env["PATH"],
    NODE_ENV: "test",
    DATABASE_URL: server.databaseUrl,
    KEY_DIR: server.keyDir,
    ...environment,
  };
  const child = spawn(process.execPath, [script, command, ...args], { env });
  const output = { out: "", err: "" };
  child.stdout.setEncoding("utf8").on("data", (text: string) => (output.out += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (output.err += text));
  const code = await new Promise<number | null>((resolve) => child.once("close", resolve));
  return { code, ...output };
}
