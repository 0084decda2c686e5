import { existsSync } from "node:fs";
import { userInfo } from "node:os";
import { dirname } from "node:path";
import { isReadOnly, sqlState } from "../platform/database/errors.js";
import { adviceAfterRefusal } from "./database-role/advice.js";

const OTHER_FOLDER = "choose another folder with DATA_DIR (database and keys) or KEY_DIR (only keys)";

/**
 * Returns what happened and what to do if a file, a folder or the database refused an access: because of a missing
 * permission, a full disk, a read-only server, or a file in the place of a folder. Returns null for other errors.
 */
export function explainSystemError(error: unknown): string | null {
  const code = sqlState(error);
  if (code === "42501") return `the database refused an access: ${(error as Error).message}. ${adviceAfterRefusal()}`;
  if (isReadOnly(error))
    return `the database is read-only (${(error as Error).message}). DATABASE_URL must lead to the primary.`;
  if (code === "53100") return "the disk of the database is full. Free some space on it, then try again.";
  const { errno, path, message } = (error ?? {}) as NodeJS.ErrnoException;
  if (errno === undefined || (path === undefined && !/^(ENOSPC|EDQUOT)$/.test(code ?? ""))) return null;
  switch (code) {
    case "ENOSPC":
    case "EDQUOT":
      return `the disk is full${path === undefined ? "" : `, so ${path} cannot be written`}. Free some space on it, then try again.`;
    case "EACCES":
    case "EPERM":
    case "EROFS":
      return `${currentUser()} has no permission to use ${path}. Ask its owner for permission, or ${OTHER_FOLDER}.`;
    case "EEXIST":
    case "ENOTDIR":
      return `${fileIn(path!)} is a file, but a folder is needed there. Rename the file, or ${OTHER_FOLDER}.`;
    default:
      return `${path} cannot be used (${message}). Correct this, or ${OTHER_FOLDER}.`;
  }
}

/** Returns the part of the path that is a file. */
function fileIn(path: string): string {
  let part = path;
  while (!existsSync(part) && part !== dirname(part)) part = dirname(part);
  return part;
}

/** A process can run under a user id without a name, for example in a container. */
function currentUser(): string {
  try {
    return `the user ${userInfo().username}`;
  } catch {
    return `the user with the id ${process.getuid?.()}`;
  }
}
