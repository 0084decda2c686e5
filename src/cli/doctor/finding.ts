/**
 * The result of one check. An error prevents the start or puts votes at risk; a warning is worth a look. "ok" claims only
 * what the check has tried.
 */
export interface Finding {
  readonly level: "ok" | "warning" | "error";
  /** The variable to change, or what else was checked. */
  readonly subject: string;
  readonly message: string;
}

export const ok = (subject: string, message: string): Finding => ({ level: "ok", subject, message });
export const warning = (subject: string, message: string): Finding => ({ level: "warning", subject, message });
export const error = (subject: string, message: string): Finding => ({ level: "error", subject, message });

/** A check yields its findings one by one, so that those before an exception are not lost. */
export type Findings = Generator<Finding, void, void>;
export type AsyncFindings = AsyncGenerator<Finding, void, void>;
