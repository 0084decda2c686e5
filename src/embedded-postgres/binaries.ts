import { execFile } from "node:child_process";
import { realpath } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { commandLine, packageRoot } from "../platform/package-root.js";
import { EmbeddedUnavailable } from "./errors.js";

/** The PostgreSQL programs. `directory` has bin/, lib/ and share/. */
export interface Binaries {
  readonly directory: string;
  readonly version: string;
}

/** Finds the programs that scripts/postgresql/install.mjs has provided. */
export async function locateBinaries(): Promise<Binaries> {
  // There are binaries for Windows, but the guard is a /bin/sh script.
  if (process.platform === "win32") throw new EmbeddedUnavailable("it does not run on Windows.");
  const link = join(packageRoot(), "dist/postgresql");
  try {
    const directory = await realpath(link); // another user may be able to read the directory, but not the link
    const { stdout } = await promisify(execFile)(join(directory, "bin/postgres"), ["--version"]);
    return { directory, version: /\d+(\.\d+)*/.exec(stdout)![0] };
  } catch (cause) {
    const remedy = `Delete it if it exists. Then \`${commandLine("start")}\` installs PostgreSQL.`;
    throw new EmbeddedUnavailable(`${link} has no PostgreSQL that runs on this machine. ${remedy}`, { cause });
  }
}
