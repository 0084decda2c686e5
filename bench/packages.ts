import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { packageRoot } from "../src/platform/package-root.js";

const folder = join(packageRoot(), "bench");
const requireHere = createRequire(join(folder, "package.json"));

/** Loads a package of bench/package.json. It uses `graphql`, `graphql-ws` and `ws` of the main project. */
export function benchPackage<T>(name: string): T {
  return requireHere(name) as T;
}

/** Installs the packages of bench/package.json, unless the current package-lock.json is installed already. */
export function installPackages(): void {
  const hashFile = join(folder, "node_modules", ".rotunda-lock-hash");
  const hash = createHash("sha256")
    .update(readFileSync(join(folder, "package-lock.json")))
    .digest("hex");
  if (existsSync(hashFile) && readFileSync(hashFile, "utf8") === hash) return requireSingleGraphql();
  console.error("bench: installing the other servers (npm ci in bench/). This happens only once.");
  const { status, error } = spawnSync("npm", ["ci", "--ignore-scripts", "--no-audit", "--no-fund"], {
    cwd: folder,
    stdio: ["ignore", "ignore", "inherit"],
  });
  if (status !== 0) throw new Error(`npm ci in bench/ failed${error ? `: ${error.message}` : ""}`);
  writeFileSync(hashFile, hash);
  requireSingleGraphql();
}

/** Throws if there is a second copy of graphql, because graphql rejects schemas that another copy has created. */
function requireSingleGraphql(): void {
  const main = createRequire(join(packageRoot(), "package.json")).resolve("graphql");
  const bench = createRequire(requireHere.resolve("mercurius")).resolve("graphql");
  if (main !== bench)
    throw new Error(
      "bench/node_modules contains its own copy of graphql. Delete bench/node_modules and run this again.",
    );
}

/** Returns the versions of the measured packages, for the report. */
export function packageVersions(): Record<string, string> {
  const mainPackages = ["graphql", "graphql-ws", "ws", "@apollo/server", "type-graphql", "typeorm", "pg"];
  const benchPackages = ["@graphql-yoga/subscription", "mercurius", "fastify"];
  const versionOf = (base: string, name: string): [string, string] => {
    const text = readFileSync(join(base, "node_modules", name, "package.json"), "utf8");
    return [name, (JSON.parse(text) as { version: string }).version];
  };
  return Object.fromEntries([
    ...mainPackages.map((name) => versionOf(packageRoot(), name)),
    ...benchPackages.map((name) => versionOf(folder, name)),
  ]);
}
