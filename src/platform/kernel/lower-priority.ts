import type { ChildProcess } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { constants, getPriority, setPriority } from "node:os";

/** Lets a child process give way to the server. With the lowest priority, a busy server could stop it completely. */
export function lowerPriority({ pid }: ChildProcess): void {
  // If the server itself has an even lower priority, raising that of the child would throw.
  if (pid) setPriority(pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
}

/**
 * Lowers the priority of a child that was started with `detached`. Linux can put such a child into its own autogroup, and then
 * `lowerPriority` has no effect (see sched(7)). Any other child shares the server's autogroup, so do not pass one. The priority is
 * restored after `milliseconds`, so that the child also finishes on an overloaded machine.
 */
export function lowerAutogroupPriority(child: ChildProcess, milliseconds: number): void {
  // Other systems do not have this file.
  const write = (priority: number): void =>
    void writeFile(`/proc/${child.pid}/autogroup`, String(priority)).catch(() => undefined);
  write(constants.priority.PRIORITY_BELOW_NORMAL);
  const timer = setTimeout(write, milliseconds, constants.priority.PRIORITY_NORMAL).unref();
  child.once("exit", () => clearTimeout(timer));
}
