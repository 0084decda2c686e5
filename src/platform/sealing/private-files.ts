/**
 * Node can neither read nor set the permissions of Windows. There a file counts as private if it is in the user's profile,
 * which by default only that user, administrators and the system can open.
 */
import { existsSync, realpathSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, sep } from "node:path";
import { IS_WINDOWS, quote } from "../shell.js";

/** Returns whether only the owner of a file can change it, and only the owner and the group can read it. */
export function isPrivateFile(path: string): boolean {
  return IS_WINDOWS ? canBePrivate(path) : (statSync(path).mode & 0o037) === 0;
}

/** Returns whether a file that is created at or below this absolute path with the mode 600 is private. */
export function canBePrivate(path: string): boolean {
  if (!IS_WINDOWS) return true;
  if (!existsSync(path)) return path !== dirname(path) && canBePrivate(dirname(path));
  // This follows junctions, and gives both paths the same spelling.
  return (realpathSync.native(path) + sep).startsWith(realpathSync.native(homedir()) + sep);
}

/** Returns the sentence that says how to make a file private. */
export function privacyRemedy(path: string): string {
  return IS_WINDOWS ? `Choose a folder in your profile, ${homedir()}.` : `Run: chmod g-wx,o= ${quote(path)}`;
}
