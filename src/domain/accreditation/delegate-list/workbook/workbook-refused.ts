import type { ErrorReason } from "../../../error-reason.enums.js";

/** Why a workbook cannot be read. */
export interface WorkbookProblem {
  readonly reason: Extract<ErrorReason, `WORKBOOK_${string}`>;
  /** Without it, the description of the reason is the message. */
  readonly detail?: string;
}

export class WorkbookRefused extends Error {
  constructor(readonly problem: WorkbookProblem) {
    super(problem.reason);
  }
}
