import { randomBytes } from "node:crypto";
import { closeSync, fstatSync, fsyncSync, linkSync, openSync, rmSync } from "node:fs";
import { writeFileSync, writeSync } from "node:fs";
import { dirname } from "node:path";
import { IS_WINDOWS } from "../shell.js";

/**
 * Writes a new file and returns when it is safely on the disk. Throws if the file exists. A crash can leave an
 * incomplete file.
 */
function writeDurably(path: string, content: Buffer): void {
  const file = openSync(path, "wx", 0o600);
  try {
    writeFileSync(file, content); // unlike writeSync, it throws if the disk has room for only a part
    fsyncSync(file);
  } catch (error) {
    rmSync(path, { force: true });
    throw error;
  } finally {
    closeSync(file);
  }
  syncDirectory(dirname(path));
}

/** Like `writeDurably`, but the file appears only when it is complete. Does nothing if the file exists. */
export function publishDurably(path: string, content: Buffer): void {
  const draft = `${path}.${randomBytes(8).toString("hex")}.new`;
  try {
    writeDurably(draft, content);
    linkSync(draft, path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
  } finally {
    rmSync(draft, { force: true });
  }
  syncDirectory(dirname(path));
}

/** Overwrites and deletes a file, and returns when both are safely on the disk. Does nothing if there is no file. */
export function destroyDurably(path: string): void {
  let file: number;
  try {
    file = openSync(path, "r+");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return;
    throw error;
  }
  try {
    writeSync(file, randomBytes(fstatSync(file).size), 0, undefined, 0);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
  rmSync(path, { force: true });
  syncDirectory(dirname(path));
}

/** Writes the entries of a directory to the disk, so that new and deleted files survive a power failure. */
export function syncDirectory(path: string): void {
  if (IS_WINDOWS) return; // it refuses this with EPERM, and NTFS keeps a journal of these entries
  const directory = openSync(path, "r");
  try {
    fsyncSync(directory);
  } finally {
    closeSync(directory);
  }
}
