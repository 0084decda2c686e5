/** `npm run check`: runs all static checks in parallel, and prints the output of those that fail. */
import { spawn } from "node:child_process";
import { availableParallelism } from "node:os";
import { delimiter } from "node:path";

/** `npm ci` deletes this folder, so no cache outlives the tools that wrote it. */
const CACHE = "node_modules/.cache";
/** TypeScript 6, which the linters need, also has a program named tsc. */
const TSC = "node_modules/typescript-7/bin/tsc";
const SOURCE = "src common clients bench scripts ormconfig.ts migrations";

/**
 * ESLint's cache skips a file whose text is unchanged, even if a type that it imports has changed. A finding that follows
 * from such a type appears only without the cache: in CI, and with `npm run lint`.
 * @param {string} name
 * @param {string} files
 * @returns {string}
 */
const lint = (name, files) =>
  `eslint ${files} --max-warnings 0 --cache --cache-strategy content --cache-location ${CACHE}/eslint-${name}`;

/** The longest come first, so that the cores finish together. Each run of ESLint loads only the types that it needs. */
const CHECKS = [
  ["lint of the tests", lint("tests", "test")],
  ["lint of the source", lint("source", ". --ignore-pattern test/ --ignore-pattern clients/web/")],
  ["format", "prettier --experimental-cli --check --log-level warn ."], // with its cache, it is much faster than --cache
  ["lint of the web app", lint("web", "clients/web")],
  ["imports", `depcruise ${SOURCE} --output-type err-long --cache ${CACHE}/depcruise --cache-strategy content`],
  ["types", `node ${TSC}`],
  ["migrations", "node dist/scripts/check-migrations.js"],
  ["schema files", "node dist/scripts/emit-schema.js --check"],
  ["tables of the manual", "node dist/scripts/docs/run.js --check"],
  ["types of the web app", `node ${TSC} -p clients/web`],
];

/** The tools create many short-lived objects. With more room for them, they collect garbage less often. */
const env = {
  ...process.env,
  NODE_OPTIONS: `--max-semi-space-size=64 ${process.env.NODE_OPTIONS ?? ""}`,
  PATH: `node_modules/.bin${delimiter}${process.env.PATH}`,
};

const run = (command) =>
  new Promise((resolve) => {
    const child = spawn(command, { shell: true, env, stdio: ["ignore", "pipe", "pipe"] });
    let output = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += chunk));
    child.on("close", (code) => resolve({ code, output }));
  });

const prepared = await run("node scripts/prepare.mjs --no-pages");
if (prepared.code !== 0) {
  console.error(prepared.output);
  process.exit(1);
}
let failed = 0;
const waiting = [...CHECKS];
const worker = async () => {
  for (let check = waiting.shift(); check; check = waiting.shift()) {
    const [name, command] = check;
    const started = Date.now();
    const { code, output } = await run(command);
    console.log(`${code === 0 ? "ok    " : "FAILED"} ${name} (${((Date.now() - started) / 1000).toFixed(1)} s)`);
    if (code !== 0) {
      failed += 1;
      console.error(output.trim());
    }
  }
};
await Promise.all(Array.from({ length: Math.min(4, availableParallelism()) }, worker));
process.exit(failed === 0 ? 0 : 1);
