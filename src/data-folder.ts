import { homedir } from "node:os";
import { resolve } from "node:path";
import { IS_WINDOWS } from "./platform/shell.js";

/**
 * Returns the absolute path of a DATA_DIR. On Windows, the current folder is no place for keys: other users can read
 * C:\rotunda, and OneDrive often copies the desktop and the documents.
 */
export function dataFolder(path: string): string {
  return IS_WINDOWS ? resolve(homedir(), "AppData/Local/Rotunda", path) : resolve(path);
}
