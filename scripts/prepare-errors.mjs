import { userInfo } from "node:os";

/** A program that `prepare` has started failed. The message contains what it has written to stderr. */
export class ProgramFailed extends Error {}

/**
 * Returns what happened and what to do. `outdated` are the parts that must be built; it is empty if the failure happened
 * while they were determined. An installed package (`isPackage`) is built, and can lack only PostgreSQL.
 */
export function explainFailure(error, { root, outdated, isPackage = false }) {
  const text = [error, error.cause]
    .flat()
    .map((one) => `${one?.code ?? ""} ${one?.message ?? ""}`)
    .join("\n");
  const task = isPackage
    ? "Rotunda must install PostgreSQL before it can run"
    : `Rotunda must be built before it can run (outdated or missing: ${outdated.join(", ")})`;
  const path = error.path ?? root;
  if (/\b(ENOSPC|EDQUOT)\b|no space left on device|quota exceeded/i.test(text))
    return `${task}, but the disk is full. Free some space in ${root}, then try again.`;
  if (/\b(EACCES|EPERM|EROFS)\b|permission denied|read-only file system/i.test(text)) {
    if (outdated.length === 0)
      return `${currentUser()} cannot read ${path}. The owner of the folder can allow it: chmod -R a+rX ${quote(root)}`;
    if (isPackage)
      return `${task}, but ${currentUser()} cannot write to ${path}. Run this command once as the owner of ${root}, or set DATABASE_URL.`;
    return `${task}, but ${currentUser()} cannot write to ${path}. Run \`npm run build\` in ${root} as its owner, or copy the folder to a place where you can write.`;
  }
  if (/^(EEXIST|ENOTDIR|EISDIR)$/.test(error.code))
    return `${task}, but ${path} is not what it should be: a file is in the place of a folder, or the other way round. Delete it, then try again.`;
  if (/^ERR_MODULE_NOT_FOUND$|native binding/i.test(error.code ?? error.message))
    return `${task}, but node_modules is incomplete or was installed on another system. Delete ${root}/node_modules, then try again.\n${error.message}`;
  return error instanceof ProgramFailed ? error.message : error.stack;
}

/**
 * Returns a text as one word of a POSIX shell, like `quote()` in src/platform/shell.ts, which may not be compiled yet.
 * @param {string} text
 * @returns {string}
 */
function quote(text) {
  return /^[\w@%+:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** A process can run under a user id without a name, for example in a container. */
function currentUser() {
  try {
    return `the user ${userInfo().username}`;
  } catch {
    return `the user with the id ${process.getuid?.()}`;
  }
}
