import { fork } from "node:child_process";
import { lowerPriority, lowerAutogroupPriority } from "../../platform/kernel/lower-priority.js";
import { Overloaded, Semaphore } from "../../platform/kernel/semaphore.js";
import type { ArrangementProblem } from "./arrangement.rules.js";
import type { Arrangement } from "./solve-arrangement.js";

/** The solver checks its time limit only now and then, so it gets some more time before it is stopped. */
const GRACE_SECONDS = 10;
/** Most arrangements end within this time, even with a low priority. */
const LOW_PRIORITY_MS = 5_000;

/**
 * A large arrangement needs 220 MB and a processor core, so a server solves one at a time. Those of other conferences wait for
 * this time at most. Then their clients receive UNAVAILABLE, which asks them to try again.
 */
const solver = new Semaphore(1, 45_000);

/** What the process receives. */
export interface SolverTask {
  readonly problem: ArrangementProblem;
  readonly seconds: number;
}

/**
 * Solves a problem in a process of its own. It has a lower priority than the server, which answers other requests meanwhile, and
 * the system gets back all memory.
 */
export function solveInProcess(task: SolverTask): Promise<Arrangement> {
  return solver.run(() => runProcess(task));
}

function runProcess(task: SolverTask): Promise<Arrangement> {
  return new Promise((resolve, reject) => {
    const child = fork(new URL("./arrangement.process.js", import.meta.url), {
      env: {},
      detached: true, // Linux can share the processor between sessions, and the solver must not use up that of the server.
      execArgv: [],
      stdio: ["ignore", "ignore", "ignore", "ipc"],
      timeout: (task.seconds + GRACE_SECONDS) * 1000,
      killSignal: "SIGKILL",
    });
    const stop = (): void => void child.kill("SIGKILL");
    process.once("exit", stop);
    child.once("message", (arrangement) => resolve(arrangement as unknown as Arrangement));
    child.on("error", reject); // not `once`: sending to a process that cannot start causes a second error
    child.once("exit", (_code, signal) => {
      process.off("exit", stop);
      // Killed: the machine was too busy for the solver to end in time, or had too little memory.
      reject(signal ? new Overloaded() : new Error("The solver of bilateral meetings ended without a result."));
    });
    child.send(task);
    lowerPriority(child);
    lowerAutogroupPriority(child, LOW_PRIORITY_MS);
  });
}
