import { type ChildProcess, fork } from "node:child_process";
import { createHash } from "node:crypto";
import { lowerPriority } from "../../../platform/kernel/lower-priority.js";
import { Overloaded, Semaphore } from "../../../platform/kernel/semaphore.js";
import type { DataTable, Pages } from "../document.js";
import { emblemError, type EmblemProblem } from "../masthead/emblem-problems.js";

export type RenderTask =
  | { readonly format: "CSV"; readonly data: DataTable }
  | { readonly format: "PDF" | "DOCX"; readonly pages: Pages }
  /** An uploaded picture, which becomes a PNG file. */
  | { readonly format: "EMBLEM"; readonly base64: string };

export type RenderResult =
  { readonly content: Uint8Array } | { readonly error: string } | { readonly problem: EmblemProblem };

const RENDER_MS = 60_000;
/** After this time without work, the process ends and the system gets back its memory. */
const IDLE_MS = 30_000;
const CACHED_FILES = 24;

/** Renders files one after the other in a process with a lower priority, so that the server keeps recording votes. */
export class Renderer {
  private readonly turns = new Semaphore(1, RENDER_MS);
  /** The last files by the hash of their content, so they are never outdated and never those of a viewer who sees more. */
  private readonly files = new Map<string, Promise<Uint8Array>>();
  private child: ChildProcess | null = null;
  private timer: NodeJS.Timeout | undefined;

  /** Rejects with `Overloaded` if it takes too long, or if the process is killed. */
  render(task: RenderTask): Promise<Uint8Array> {
    const json = JSON.stringify(task);
    const key = createHash("sha256").update(json).digest("hex");
    let file = this.files.get(key);
    if (!file) {
      file = this.turns.run(() => this.send(json));
      file.catch(() => this.files.delete(key));
      this.files.set(key, file);
      if (this.files.size > CACHED_FILES) this.files.delete(this.files.keys().next().value!);
    }
    return file;
  }

  private async send(task: string): Promise<Uint8Array> {
    const child = this.child?.connected ? this.child : (this.child = startProcess());
    this.stopAfter(RENDER_MS);
    try {
      const result = await new Promise<RenderResult>((resolve, reject) => {
        child.once("message", resolve).once("exit", () => reject(new Overloaded()));
        child.send(task, (error) => error && reject(new Overloaded()));
      });
      if ("error" in result) throw new Error(`A file could not be rendered: ${result.error}`);
      if ("problem" in result) throw emblemError(result.problem);
      return result.content;
    } finally {
      child.removeAllListeners("message").removeAllListeners("exit");
      this.stopAfter(IDLE_MS);
    }
  }

  private stopAfter(milliseconds: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.child?.kill("SIGKILL");
      this.child = null;
      this.files.clear();
    }, milliseconds).unref();
  }
}

/** The process ends by itself when the server ends, because its channel closes. */
function startProcess(): ChildProcess {
  const child = fork(new URL("./render.process.js", import.meta.url), {
    env: {},
    detached: true, // Ctrl-C must not end it while the server finishes its requests.
    execArgv: [],
    serialization: "advanced",
    stdio: ["ignore", "ignore", "ignore", "ipc"],
  });
  child.on("error", () => undefined); // if it cannot start, sending fails as well
  child.unref();
  child.channel?.unref();
  lowerPriority(child);
  return child;
}
