import type { ChildProcess } from "node:child_process";
import { constants, getPriority, setPriority } from "node:os";

/** Lets a child process give way to the server. With the lowest priority, a busy server could stop it completely. */
export function lowerPriority({ pid }: ChildProcess): void {
  // If the server itself has an even lower priority, raising that of the child would throw.
  if (pid) setPriority(pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
}
