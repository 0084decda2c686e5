import type { ErrorReason } from "../../domain/error-reason.enums.js";

/** Why a file cannot be read. */
export interface FileProblem {
  readonly reason: Extract<ErrorReason, `TEXT_FILE_${string}`>;
  /** A sentence after the description of the reason. */
  readonly detail?: string | undefined;
}

export class FileRefused extends Error implements FileProblem {
  constructor(
    readonly reason: FileProblem["reason"],
    readonly detail?: string,
  ) {
    super(reason);
  }
}
