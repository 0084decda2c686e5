import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { userInfo } from "node:os";
import { join } from "node:path";
import { eventually } from "../support/eventually.js";

const { WINEPREFIX, PATH, HOME } = process.env;
if (!WINEPREFIX) throw new Error("Run these tests with .ci/windows.");

/** The paths on Linux of C:\, the clone and the folder for data in the profile. */
export const DRIVE = join(WINEPREFIX, "drive_c");
export const CLONE = join(DRIVE, "round tables");
export const APP_DATA = join(DRIVE, "users", userInfo().username, "AppData/Local/Rotunda");

type Variables = Record<string, string>;

const ENVIRONMENT = {
  PATH,
  HOME,
  WINEPREFIX,
  WINEDEBUG: "-all",
  WINEPATH: "C:\\node",
  npm_config_offline: "true",
  npm_config_update_notifier: "false",
  HOST: "127.0.0.1",
  PORT: "0",
};

/** Types a line into a Command Prompt in the clone, and waits for its end. */
export async function run(line: string, variables: Variables = {}): Promise<{ code: number; output: string }> {
  const { exited, output } = type(line, variables);
  return { code: await exited, output: output() };
}

/** Starts a server and returns what it has printed when it is ready. */
export async function serve(line: string, variables: Variables): Promise<string> {
  const { exited, output } = type(line, variables);
  let hasEnded = false;
  void exited.then(() => (hasEnded = true));
  await eventually(() => hasEnded || output().includes("Stop with Ctrl-C"), 1_500_000, line);
  if (hasEnded) throw new Error(`${line} ended:\n${output()}`);
  return output();
}

/** Ends all programs of this WINEPREFIX at once, like a flat battery. */
export function switchOff(): void {
  for (const option of ["--kill", "--wait"]) spawnSync("wineserver", [option], { env: ENVIRONMENT });
}

let count = 0;

/** Node for Windows cannot use the pipes of Linux, so a batch file redirects its output. */
function type(line: string, variables: Variables): { exited: Promise<number>; output: () => string } {
  const name = `line-${(count += 1)}`;
  writeFileSync(join(DRIVE, `${name}.txt`), "");
  writeFileSync(join(DRIVE, `${name}.cmd`), `@echo off\r\n${line} <nul >C:\\${name}.txt 2>&1\r\n`);
  const env = { ...ENVIRONMENT, ...variables };
  const child = spawn("wine", ["cmd", "/c", `C:\\${name}.cmd`], { cwd: CLONE, env, stdio: "ignore" });
  return {
    exited: once(child, "exit").then(([code]) => code),
    output: () => readFileSync(join(DRIVE, `${name}.txt`), "utf8"),
  };
}
