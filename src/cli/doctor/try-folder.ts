import { randomBytes } from "node:crypto";
import { existsSync, rmSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { publishDurably } from "../../platform/sealing/durable-files.js";

/**
 * Writes a file as the server writes a key, and deletes it. Returns a sentence with the problem, or null. The server creates
 * a missing folder, so then the nearest existing one is tried.
 */
export function tryFolder(folder: string): string | null {
  let existing = folder;
  while (!existsSync(existing) && existing !== dirname(existing)) existing = dirname(existing);
  const path = join(existing, `.rotunda-doctor-${randomBytes(8).toString("hex")}`);
  try {
    if (!statSync(existing).isDirectory()) return `${existing} is a file.`;
    publishDurably(path, randomBytes(64));
    rmSync(path);
    return null;
  } catch (cause) {
    const { code, syscall } = cause as NodeJS.ErrnoException;
    if (code === "ENOSPC" || code === "EDQUOT") return `The disk of ${existing} is full.`;
    if (syscall === "link") return `The file system of ${existing} has no hard links.`;
    return `This user cannot write to ${existing} (${code}).`;
  }
}
