import { readFileSync } from "node:fs";
import { availableParallelism, cpus, loadavg, release, totalmem } from "node:os";
import { packageVersions } from "./packages.js";

/** Returns the properties of this machine that affect the results. */
export function machineFacts() {
  return {
    cores: availableParallelism(),
    processor: cpus()[0]?.model.trim() ?? "unknown",
    memoryGiB: Math.round(totalmem() / 2 ** 30),
    kernel: release(),
    node: process.version,
    versions: packageVersions(),
  };
}

export type MachineFacts = ReturnType<typeof machineFacts>;

/** Returns the load averages of 1, 5 and 15 minutes. If other programs were busy, only the ratios are useful. */
export const loadAverage = (): string =>
  loadavg()
    .map((average) => average.toFixed(2))
    .join(" ");

/** The sockets of the largest scenario, and other files that a process has open. */
const NEEDED_FILES = 5_000 + 200;

/**
 * Throws if the limit of open files is too low for the largest scenario. Node has already raised the soft limit to the
 * hard limit.
 */
export function checkOpenFiles(): void {
  let limits: string;
  try {
    limits = readFileSync("/proc/self/limits", "utf8");
  } catch {
    return; // Only Linux has this file.
  }
  const limit = Number(/^Max open files\s+(\d+)/m.exec(limits)?.[1] ?? Number.POSITIVE_INFINITY);
  if (limit < NEEDED_FILES)
    throw new Error(
      `This shell allows ${limit} open files, but 5,000 sockets need ${NEEDED_FILES}. Run "ulimit -n ${NEEDED_FILES}" first.`,
    );
}
