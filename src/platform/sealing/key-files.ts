/** The places for the keys of open secret ballots. With such a key, a copy of the database reveals every vote for good. */
import { createHash } from "node:crypto";
import { accessSync, constants, lstatSync, mkdirSync, readdirSync, readFileSync, statfsSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { destroyDurably, publishDurably, syncDirectory } from "./durable-files.js";
import { canBePrivate } from "./private-files.js";

/** Small files that never change. They are in a folder, or in the memory of this process. */
export interface KeyFiles {
  /** Does not create a folder that has vanished: it may be a shared file system that is no longer mounted. */
  isWritable(): boolean;
  names(): string[];
  /** Returns null if there is no such file. */
  read(name: string): Buffer | null;
  /** Returns the time of a file in milliseconds; null if there is no such file. */
  madeAt(name: string): number | null;
  /** The file appears only when it is complete. Does nothing if it exists. */
  create(name: string, content: Buffer): void;
  /** Overwrites and deletes a file. Does nothing if there is none. */
  destroy(name: string): void;
}

export class KeyFolder implements KeyFiles {
  constructor(private readonly path: string) {}

  /** Creates the folder if it is missing. Returns null if it is not writable or cannot be private. */
  static open(path: string): KeyFolder | null {
    if (!canBePrivate(path)) return null;
    try {
      if (mkdirSync(path, { recursive: true, mode: 0o700 }) !== undefined) syncDirectory(dirname(path));
    } catch {
      return null;
    }
    return isWritable(path) ? new KeyFolder(path) : null;
  }

  isWritable(): boolean {
    return isWritable(this.path);
  }

  names(): string[] {
    return unlessMissing(() => readdirSync(this.path)) ?? [];
  }

  read(name: string): Buffer | null {
    return unlessMissing(() => readFileSync(join(this.path, name)));
  }

  madeAt(name: string): number | null {
    return unlessMissing(() => statSync(join(this.path, name)).mtimeMs);
  }

  create(name: string, content: Buffer): void {
    publishDurably(join(this.path, name), content);
  }

  destroy(name: string): void {
    destroyDurably(join(this.path, name));
  }
}

/** For systems without a file system in memory. The keys end with the process. */
export class KeysInProcess implements KeyFiles {
  private readonly files = new Map<string, { readonly content: Buffer; readonly madeAt: number }>();

  isWritable(): boolean {
    return true;
  }

  names(): string[] {
    return [...this.files.keys()];
  }

  read(name: string): Buffer | null {
    return this.files.get(name)?.content ?? null;
  }

  madeAt(name: string): number | null {
    return this.files.get(name)?.madeAt ?? null;
  }

  create(name: string, content: Buffer): void {
    if (!this.files.has(name)) this.files.set(name, { content: Buffer.from(content), madeAt: Date.now() });
  }

  destroy(name: string): void {
    this.files.get(name)?.content.fill(0);
    this.files.delete(name);
  }
}

const SHARED_MEMORY = "/dev/shm";
/** What `statfs` reports for tmpfs. */
const TMPFS = 0x01021994;

/**
 * Returns the folder in memory that belongs to a key directory; null if the system has no place for it. It depends on the
 * path, so that a copy of the key directory can neither use nor destroy the keys of the original.
 */
export function memoryFolderOf(keyDir: string): string | null {
  if (process.platform !== "linux" || !isWritable(SHARED_MEMORY) || statfsSync(SHARED_MEMORY).type !== TMPFS)
    return null;
  const user = process.getuid!();
  const path = join(SHARED_MEMORY, `rotunda-${user}-${createHash("sha256").update(keyDir).digest("hex").slice(0, 16)}`);
  // Every user can create this name.
  const found = lstatSync(path, { throwIfNoEntry: false });
  return !found || (found.isDirectory() && found.uid === user) ? path : null;
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return statSync(folder).isDirectory();
  } catch {
    return false;
  }
}

/**
 * Returns null only if the file or its folder does not exist. Other errors are thrown, because they do not prove that a
 * key is missing.
 */
function unlessMissing<T>(read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT" || code === "ENOTDIR") return null;
    throw error;
  }
}
