import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { memoryFolderOf } from "../../src/platform/sealing/key-files.js";
import { Client } from "./client.js";
import type { CommandResult } from "./command.js";
import { eventually } from "./eventually.js";
import { startRoundTable } from "./joining.js";
import { sql } from "./own-postgres.js";
import { programFile } from "./quick.mjs";

/** `rotunda meeting` in a process of its own, on 127.0.0.1. */
export interface Meeting {
  readonly dataDir: string;
  readonly port: number;
  /** The one-time link as it was printed. Without a certificate, it leads to 127.0.0.1. */
  readonly link: string;
  /** The code in the link, for `signIn`. */
  readonly code: string;
  /** The origin for phones as it was printed, such as http://laptop.test:41234. The browser must resolve the name. */
  readonly origin: string;
  /** The API on 127.0.0.1, for `Client`. */
  readonly url: string;
  /** Returns everything that the meeting has printed so far, on both streams. */
  output(): string;
  /** Stops it, by default like Ctrl-C, and resolves with the exit code. The data stay. */
  stop(signal?: NodeJS.Signals): Promise<number | null>;
}

export interface MeetingOptions {
  /** Default: a new temporary folder. */
  readonly dataDir?: string;
  /** Default: --address laptop.test */
  readonly args?: readonly string[];
  readonly environment?: Record<string, string>;
}

const stops: (() => Promise<unknown>)[] = [];
const folders: string[] = [];

/** For afterAll: stops all meetings of this file and deletes their temporary folders. */
export async function endMeetings(): Promise<void> {
  await Promise.all(stops.splice(0).map((stop) => stop()));
  const all = folders.splice(0).flatMap((folder) => [folder, memoryFolderOf(join(folder, "keys")) ?? folder]);
  for (const folder of all) rmSync(folder, { recursive: true, force: true });
}

/** Returns an empty folder that `endMeetings` deletes. */
export function temporaryFolder(): string {
  folders.push(mkdtempSync(join(tmpdir(), "rotunda-meeting-")));
  return folders.at(-1)!;
}

/** Starts a meeting on a free port and waits until it is ready. Rejects with its output if it ends before. */
export async function startMeeting(options: MeetingOptions = {}): Promise<Meeting> {
  const { dataDir = temporaryFolder(), args = ["--address", "laptop.test"], environment } = options;
  const { output, result, stop } = spawnProgram(["meeting", ...args], { DATA_DIR: dataDir, ...environment });
  let hasEnded = false;
  void result.then(() => (hasEnded = true));
  await eventually(() => hasEnded || output().includes("Stop with Ctrl-C"), 120_000, "the start of the meeting");
  if (hasEnded) throw new Error(`The meeting ended:\n${output()}`);
  const { link, code } = linkIn(output());
  const port = Number(environment?.["PORT"] ?? new URL(link).port);
  const origin = /Phones +(http\S+)/.exec(output())?.[1] ?? "";
  return { dataDir, port, link, code, origin, url: `http://127.0.0.1:${port}/graphql`, output, stop };
}

/** Starts a round table through the API, with the code of the printed link. */
export function roundTableOf({ url, code }: Meeting): ReturnType<typeof startRoundTable> {
  const client = (token?: string): Client => new Client(url, token);
  const signIn = async (accessCode: string): Promise<Client> => client(await client().accessToken(accessCode));
  return startRoundTable({ url, client, signIn, administrator: () => signIn(code) });
}

/** Runs a command of `rotunda` to its end, with MEETING=on and this folder. */
export function runForMeeting(
  dataDir: string,
  words: readonly string[],
  environment: Record<string, string> = {},
): Promise<CommandResult> {
  return spawnProgram(words, { MEETING: "on", DATA_DIR: dataDir, ...environment }).result;
}

/** The embedded database of a running meeting, for example to move a deadline. */
export function databaseOf({ dataDir }: Meeting): {
  sql: (text: string, values?: readonly unknown[]) => Promise<any[]>;
} {
  const port = readFileSync(join(dataDir, "postgres/cluster/postmaster.pid"), "utf8").split("\n")[3];
  const password = readFileSync(join(dataDir, "postgres/password"), "utf8").trim();
  return { sql: (text, values) => sql(`postgresql://rotunda:${password}@127.0.0.1:${port}/rotunda`, text, values) };
}

/** Returns the link to the form in the output of `rotunda meeting`, and its code. */
export function linkIn(output: string): { link: string; code: string } {
  const [link, code] = /http\S+\/start#code=(\S+)/.exec(output) ?? [];
  if (!link || !code) throw new Error(`There is no link in:\n${output}`);
  return { link, code };
}

function spawnProgram(
  words: readonly string[],
  environment: Record<string, string>,
): Pick<Meeting, "output" | "stop"> & { result: Promise<CommandResult> } {
  const env = { PATH: process.env["PATH"], HOST: "127.0.0.1", PORT: "0", ...environment };
  const child = spawn(process.execPath, [programFile("dist/src/cli/run.js"), ...words], { env });
  const printed = { out: "", err: "" };
  child.stdout.setEncoding("utf8").on("data", (text: string) => (printed.out += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (printed.err += text));
  const result = new Promise<CommandResult>((resolve) => child.once("close", (code) => resolve({ code, ...printed })));
  const stop = async (signal: NodeJS.Signals = "SIGINT"): Promise<number | null> => {
    child.kill(signal);
    return (await result).code;
  };
  stops.push(stop);
  return { output: () => printed.out + printed.err, result, stop };
}
