/**
 * Bundles the programs that tests start most often. A server spends most of its start on finding and compiling some
 * thousand modules, so its bundle starts in less than half the time. Stack traces then name lines of the bundle.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "rolldown";

const root = fileURLToPath(new URL("../..", import.meta.url));
const PROGRAMS = { server: "dist/src/main.js", cli: "dist/src/cli/run.js", test: "test/support/test-server.mjs" };

/** Writes each program into a folder, under the path that it has in the repository. */
export async function bundlePrograms(folder) {
  await build({
    cwd: root,
    input: PROGRAMS,
    platform: "node",
    resolve: { mainFields: ["main"] }, // as Node does
    treeshake: false,
    logLevel: "silent", // packages import optional packages that are not installed
    plugins: [{ name: "keep-locations", transform: { filter: { code: /import\.meta\./ }, handler: keepLocation } }],
    // Decorators register types in the order of their modules, and GraphQL types are named after their classes.
    output: { dir: join(folder, "code"), format: "esm", strictExecutionOrder: true, keepNames: true },
  });
  writeFileSync(join(folder, "package.json"), JSON.stringify({ type: "module" }));
  for (const [name, path] of Object.entries(PROGRAMS)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), launcher(folder, name));
  }
}

/** Modules find data files and the programs that they start from their own location. */
function keepLocation(code, path) {
  return code
    .replaceAll("import.meta.url", JSON.stringify(pathToFileURL(path).href))
    .replaceAll("import.meta.dirname", JSON.stringify(dirname(path)));
}

/** Node has a compile cache since version 22. By itself it writes the cache at the exit, but tests kill their servers. */
function launcher(folder, name) {
  return `import module from "node:module";
module.enableCompileCache?.(${JSON.stringify(join(folder, "cache"))});
await import(${JSON.stringify(pathToFileURL(join(folder, "code", `${name}.js`)).href)});
module.flushCompileCache?.();
`;
}
