/** How the shell of the person who has started Rotunda finds programs and files. Hints that they can type need this. */
import { existsSync, realpathSync } from "node:fs";
import { delimiter, dirname, join, relative, sep } from "node:path";

export const IS_WINDOWS: boolean = process.platform === "win32";

// eslint-disable-next-line no-restricted-properties -- the variables of the shell and of npm are not settings of the server
const environment = process.env;
const LOCAL_PROGRAMS = join("node_modules", ".bin");

/**
 * Returns the words that start the Rotunda in the folder `root`. After `npx ARCHIVE` or `npx GIT_URL` it is the path in
 * the cache of npx: `npx rotunda` would fetch a package of that name from the registry, and `npx GIT_URL` may install
 * a newer commit over the server that is running.
 */
export function programName(root: string): string {
  const script = join(root, "scripts", "rotunda.mjs");
  const isFoundIn = (folders: readonly string[]): boolean => {
    const first = folders.map((folder) => join(folder, "rotunda")).find((path) => existsSync(path));
    return first !== undefined && realpathSync(first) === script;
  };
  // npm adds folders to the PATH of the programs that it starts. The person's shell does not have them.
  const searchPath = (environment["PATH"] ?? "").split(delimiter).filter((one) => !one.endsWith(LOCAL_PROGRAMS));
  if (isFoundIn(searchPath)) return "rotunda";
  if (isFoundIn(withParents(shellFolder()).map((folder) => join(folder, LOCAL_PROGRAMS)))) return "npx rotunda";
  return `node ${quote(script)}`;
}

/** Returns whether `npm run`, typed by the person, uses the package.json in the folder `root`. */
export function isInProject(root: string): boolean {
  return withParents(shellFolder()).find((folder) => existsSync(join(folder, "package.json"))) === root;
}

/** Returns an absolute path as a relative one if it is inside the person's folder. */
export function shortPath(path: string): string {
  return path.startsWith(shellFolder() + sep) ? relative(shellFolder(), path) : path;
}

/** Returns a text as one word of a POSIX shell or of Windows' Command Prompt, with quotes only if it needs them. */
export function quote(text: string): string {
  if (IS_WINDOWS) return /^[\w@+:./\\-]+$/.test(text) ? text : `"${text}"`;
  return /^[\w@%+:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** Returns a command line that runs with an environment variable. */
export function withVariable(name: string, value: string | number, command: string): string {
  return IS_WINDOWS ? `set "${name}=${value}" && ${command}` : `${name}=${quote(String(value))} ${command}`;
}

/** `npm run` changes to the folder of package.json. INIT_CWD is the folder in which the person typed the command. */
export function shellFolder(): string {
  const isChanged = environment["npm_config_local_prefix"] === process.cwd();
  return (isChanged && environment["INIT_CWD"]) || process.cwd();
}

function withParents(folder: string): string[] {
  return folder === dirname(folder) ? [folder] : [folder, ...withParents(dirname(folder))];
}
