import { type ChildProcess, fork } from "node:child_process";
import { join } from "node:path";
import { packageRoot } from "../src/platform/package-root.js";
import type { ChildMessage } from "./messages.js";
import { childEnvironment } from "./settings.js";

/** A child process ended unexpectedly or could not start. */
export class ChildEnded extends Error {}

interface PendingCommand {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** The id of the pending "command" that waits for a child to start. */
const START = 0;

const running = new Set<Child>();
process.on("exit", () => running.forEach((child) => child.kill()));

/** A child process of the benchmark, and its commands. It ends with the runner. */
export class Child {
  port = 0;
  /** A description of how the process ended; null while it runs. */
  endReason: string | null = null;
  /** Resolves with `endReason` when the process ends. */
  readonly whenEnded: Promise<string>;
  private readonly pending = new Map<number, PendingCommand>();
  private lastId = START;
  /** The end of everything that the process has printed. */
  private output = "";

  private constructor(private readonly process: ChildProcess) {
    running.add(this);
    for (const stream of [process.stdout, process.stderr])
      stream?.on("data", (chunk: Buffer) => (this.output = (this.output + chunk.toString()).slice(-4_000)));
    process.on("message", (message: ChildMessage) => this.onMessage(message));
    // "close" comes after "exit", when the output is complete.
    this.whenEnded = new Promise((resolve) =>
      process.once("close", (code, signal) => {
        this.onEnd(`ended with ${signal ?? `code ${code}`}: ${this.lastErrorLine()}`);
        resolve(this.endReason!);
      }),
    );
  }

  /** Starts a file of dist/bench/ in `root` and waits until it is ready. */
  static async start(file: string, options: object = {}, root = packageRoot()): Promise<Child> {
    const child = new Child(
      fork(join(root, "dist", "bench", file), {
        execArgv: ["--enable-source-maps", "--expose-gc"],
        env: childEnvironment(options),
        stdio: ["ignore", "pipe", "pipe", "ipc"],
      }),
    );
    try {
      await child.waitForResult(START, 60_000, `the start of ${file}`);
      return child;
    } catch (error) {
      await child.stop();
      throw error;
    }
  }

  get pid(): number {
    return this.process.pid!;
  }

  /** Sends a command and returns its result. */
  send<T>(command: object, milliseconds = 60_000): Promise<T> {
    if (this.endReason !== null) return Promise.reject(new ChildEnded(this.endReason));
    const id = (this.lastId += 1);
    const result = this.waitForResult(id, milliseconds, JSON.stringify(command));
    this.process.send({ id, command }, () => undefined); // Sending fails only if the process ends; `onEnd` handles that.
    return result as Promise<T>;
  }

  async stop(): Promise<void> {
    if (this.endReason !== null) return;
    this.kill();
    await this.whenEnded;
  }

  kill(): void {
    this.process.kill("SIGKILL");
  }

  private waitForResult(id: number, milliseconds: number, description: string): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        this.pending.delete(id);
        reject(new Error(`waited ${milliseconds} ms for ${description}`));
      }, milliseconds);
      this.pending.set(id, {
        resolve: (result) => (clearTimeout(timer), resolve(result)),
        reject: (error) => (clearTimeout(timer), reject(error)),
      });
    });
  }

  private onMessage(message: ChildMessage): void {
    if ("ready" in message) {
      this.port = message.port;
      this.takePending(START)?.resolve(null);
    } else if ("failed" in message) this.takePending(START)?.reject(new ChildEnded(message.failed));
    else if ("error" in message) this.takePending(message.id)?.reject(new Error(message.error));
    else this.takePending(message.id)?.resolve(message.result);
  }

  private takePending(id: number): PendingCommand | undefined {
    const command = this.pending.get(id);
    this.pending.delete(id);
    return command;
  }

  private onEnd(reason: string): void {
    this.endReason = reason;
    running.delete(this);
    for (const command of this.pending.values()) command.reject(new ChildEnded(reason));
    this.pending.clear();
  }

  /** Returns the last line of the output that contains "error", or else the last line. */
  private lastErrorLine(): string {
    const lines = this.output.trim().split("\n");
    return lines.findLast((line) => /error/i.test(line))?.trim() ?? lines.at(-1) ?? "";
  }
}

/** Runs `work` with a child process and stops it afterwards. */
export async function withChild<T>(
  file: string,
  options: object,
  work: (child: Child) => Promise<T>,
  root = packageRoot(),
): Promise<T> {
  const child = await Child.start(file, options, root);
  try {
    return await work(child);
  } finally {
    await child.stop();
  }
}
