import { fork } from "node:child_process";
import { Worker } from "node:worker_threads";
import { lowerAutogroupPriority, lowerPriority } from "./lower-priority.js";

export interface ProcessLimits {
  readonly seconds: number;
  readonly heapMegabytes: number;
  /**
   * Gives a long task its own session, which has a low priority for this time. Linux can share the processor between
   * sessions, and the task must not use up the server's share.
   */
  readonly lowPrioritySeconds?: number;
}

/**
 * Sends a task to a new process, so that it cannot hold up the server or use up its memory. Returns its result, or
 * null if it went past a limit. `module` must call `answerTask()`.
 */
export function runLimited<Result>(module: URL, task: object, limits: ProcessLimits): Promise<Result | null> {
  return new Promise((resolve, reject) => {
    const child = fork(module, {
      env: {},
      detached: Boolean(limits.lowPrioritySeconds),
      execArgv: [`--max-old-space-size=${limits.heapMegabytes}`],
      serialization: "advanced",
      stdio: ["ignore", "ignore", "ignore", "ipc"],
      timeout: limits.seconds * 1000,
      killSignal: "SIGKILL",
    });
    const stop = (): void => void child.kill("SIGKILL");
    process.once("exit", stop);
    child.once("message", (result) => resolve(result as Result));
    child.on("error", reject); // not `once`: sending to a process that cannot start causes a second error
    child.once("close", (_code, signal) => {
      process.off("exit", stop);
      if (signal) resolve(null);
      else reject(new Error(`${module.pathname} ended without a result.`));
    });
    child.send(task);
    lowerPriority(child);
    if (limits.lowPrioritySeconds) lowerAutogroupPriority(child, limits.lowPrioritySeconds * 1000);
  });
}

/** In the process that `runLimited()` has started: does its task, and ends. */
export function answerTask<Task>(work: (task: Task) => Promise<object>): void {
  process.once("message", (task: Task) => {
    void work(task).then((result) => process.send!(result, () => process.disconnect!()));
  });
}

/**
 * Ends this process as soon as it uses more memory. The limit of the heap does not count buffers, and only another
 * thread can look while a library unpacks into one.
 */
export function limitOwnMemory(megabytes: number): void {
  const check = `process.memoryUsage.rss() > ${megabytes * 2 ** 20} && process.kill(process.pid, "SIGKILL")`;
  new Worker(`setInterval(() => ${check}, 20)`, { eval: true, resourceLimits: { codeRangeSizeMb: 8 } }).unref();
}
