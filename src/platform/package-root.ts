import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { isInProject, programName, shortPath } from "./shell.js";

/** Returns the folder of package.json. In tests the code runs from src/, otherwise from dist/src/. */
export function packageRoot(): string {
  let folder = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(folder, "package.json"))) {
    if (folder === dirname(folder)) throw new Error("package.json was not found in any parent folder");
    folder = dirname(folder);
  }
  return folder;
}

/** Returns the version in package.json. */
export function packageVersion(): string {
  return (JSON.parse(readFileSync(join(packageRoot(), "package.json"), "utf8")) as { version: string }).version;
}

/**
 * Returns what a person types to run a command, in the folder in which they have started this one: `npm run admin -- help`
 * in a clone of the repository, and for example `npx rotunda admin help` elsewhere. `options` must be quoted already.
 * The result can contain a path of this machine, so never send it to a client of the API.
 */
export function commandLine(command: string, options = ""): string {
  const root = packageRoot();
  if (isClone() && isInProject(root))
    return `npm ${command === "start" ? "" : "run "}${command}${options && ` -- ${options}`}`;
  return [programName(root), command, options].join(" ").trimEnd();
}

/** Returns where a person finds a file of the package, such as docs/using/files.md. Never send it to a client of the API. */
export function packageFile(name: string): string {
  return shortPath(join(packageRoot(), name));
}

/** Returns whether this is a clone of the repository. An installed package has neither the sources nor a lock file. */
export function isClone(): boolean {
  return existsSync(join(packageRoot(), "package-lock.json"));
}
