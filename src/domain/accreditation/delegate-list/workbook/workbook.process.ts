import { answerTask } from "../../../../platform/kernel/limited-process.js";
import { readDelegateList } from "../delegate-list.rules.js";
import type { WorkbookResult, WorkbookTask } from "./read-in-process.js";
import { readSheets } from "./read-sheets.js";
import { WorkbookRefused } from "./workbook-refused.js";

/** The main file of the process that `readInProcess` starts. It reads one workbook. */
answerTask(read);

function read({ workbook, delegations, answers }: WorkbookTask): Promise<WorkbookResult> {
  return readSheets(Buffer.from(workbook, "base64")).then(
    (sheets) => readDelegateList(sheets, delegations, answers),
    (error: unknown) => (error instanceof WorkbookRefused ? error.problem : { reason: "WORKBOOK_UNREADABLE" }),
  );
}
