import { runLimited } from "../../../../platform/kernel/limited-process.js";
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
export async function readInProcess(task: WorkbookTask): Promise<WorkbookResult> {
  const module = new URL("./workbook.process.js", import.meta.url);
  const limits = { seconds: SECONDS, heapMegabytes: HEAP_MEGABYTES };
  const result = await reader.run(() => runLimited<WorkbookResult>(module, task, limits));
  const detail = `Reading the workbook needs more than ${SECONDS} seconds or ${HEAP_MEGABYTES} MB of memory.`;
  return result ?? { reason: "WORKBOOK_TOO_LARGE", detail };
}
