import { fork } from "node:child_process";
import { lowerPriority } from "../../../../platform/kernel/lower-priority.js";
import { Semaphore } from "../../../../platform/kernel/semaphore.js";
import type { Nameable } from "../../find-delegations.rules.js";
import type { ListAnswers, ListReading } from "../delegate-list.rules.js";
import type { ListProblem } from "../list-problem.rules.js";
import type { WorkbookProblem } from "./workbook-refused.js";

const SECONDS = 30;
const HEAP_MEGABYTES = 256;
/** A server reads one workbook at a time. Others wait for this time at most; then their clients receive UNAVAILABLE. */
const reader = new Semaphore(1, 45_000);

type Delegation = Nameable & { readonly id: string };

/** What the process receives. */
export interface WorkbookTask {
  /** In Base64. */
  readonly workbook: string;
  readonly delegations: readonly Delegation[];
  readonly answers: ListAnswers;
}

export type WorkbookResult = ListReading<Delegation> | WorkbookProblem | ListProblem;

/** Reads the list in a workbook in a process of its own, so that no workbook can hold up the server or use up its memory. */
export function readInProcess(task: WorkbookTask): Promise<WorkbookResult> {
  return reader.run(() => runProcess(task));
}

function runProcess(task: WorkbookTask): Promise<WorkbookResult> {
  return new Promise((resolve, reject) => {
    const child = fork(new URL("./workbook.process.js", import.meta.url), {
      env: {},
      execArgv: [`--max-old-space-size=${HEAP_MEGABYTES}`],
      serialization: "advanced",
      stdio: ["ignore", "ignore", "ignore", "ipc"],
      timeout: SECONDS * 1000,
      killSignal: "SIGKILL",
    });
    const stop = (): void => void child.kill("SIGKILL");
    process.once("exit", stop);
    child.once("message", (result) => resolve(result as WorkbookResult));
    child.on("error", reject); // not `once`: sending to a process that cannot start causes a second error
    child.once("close", (_code, signal) => {
      process.off("exit", stop);
      const detail = `Reading the workbook needs more than ${SECONDS} seconds or ${HEAP_MEGABYTES} MB of memory.`;
      if (signal) resolve({ reason: "WORKBOOK_TOO_LARGE", detail });
      else reject(new Error("The reader of workbooks ended without a result."));
    });
    child.send(task);
    lowerPriority(child);
  });
}
