/**
 * Runs before the commands of `rotunda`, the tests and the benchmarks. Installs packages and PostgreSQL, compiles TypeScript,
 * generates the types of the web app, and builds the playground, the API reference, the web app and the package of the
 * SDK, but only what is outdated. `--no-pages` leaves out these four builds.
 *
 * If nothing is outdated, it prints nothing and writes nothing, so it also works in a folder that the user cannot write.
 * Outputs contain a hash of their sources. File times do not matter, because copies of the folder change them. It must work
 * in a fresh clone without node_modules, so it uses only Node's built-in modules. Two runs at the same time are possible.
 *
 * It also runs before npm makes a package: as `prepack` for `npm pack`, and as `prepare` for an installation from a git URL.
 */
import "./require-node.mjs";
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { accessSync, constants, existsSync, linkSync, mkdirSync, mkdtempSync, readdirSync } from "node:fs";
import { readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, relative } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { needsPostgres, providePostgres } from "./postgresql/install.mjs";
import { explainFailure, ProgramFailed } from "./prepare-errors.mjs";

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const at = (...parts) => join(root, ...parts);
const say = (line) => console.error(`prepare: ${line}`);
const textOf = (path) => (existsSync(path) ? readFileSync(path, "utf8") : "");

function hashOf(...contents) {
  const hash = createHash("sha256");
  for (const content of contents) hash.update(content).update("\0");
  return hash.digest("hex");
}

const COMPILED = ["src", "common", "migrations", "scripts", "bench", "clients/rehearsal", "clients/sdk"];
/** The benchmarks use the translation engine and the generated files of the tests. */
const COMPILED_FILES = ["ormconfig.ts", "test/support/translation-engine.ts", "test/support/built-files.ts"];
const TYPES = {
  title: "the types of the web app",
  program: "clients/web/generate.mjs",
  sources: ["clients/web/generate.mjs", "schema/schema.graphql", "schema/operations/web"],
  output: "clients/web/src/api/generated",
  stamp: "dist/.web-types",
};
const PAGES = [
  { title: "the playground", folder: "clients/playground", sources: ["clients/playground", "schema"] },
  {
    title: "the API reference",
    folder: "clients/reference",
    sources: [
      "clients/reference",
      "clients/playground",
      "schema",
      "src/domain",
      "src/extensions",
      "src/server/core-list.ts",
      "src/server/modules.ts",
    ],
  },
  { title: "the web app", folder: "clients/web", sources: ["clients/web", "clients/sdk", "common", ...TYPES.sources] },
  {
    title: "the package of the SDK",
    folder: "clients/sdk/archives",
    sources: ["clients/sdk", "schema/schema.graphql", "schema/core.graphql", "package.json", "LICENSE"],
  },
];
const withPages = process.argv[2] !== "--no-pages";
const BUILDS = withPages ? PAGES : [];
/** The command of `rotunda` that runs next, if any. Commands run what is built, so they need no devDependencies. */
const command = withPages ? process.argv[2] : undefined;
/** The npm script that has started this program, unless `rotunda` has. */
const script = command === undefined ? process.env.npm_lifecycle_event : undefined;
/** A package does not contain PostgreSQL. Its first start installs it. */
const isPacking = script === "prepare" || script === "prepack";
/** `npm run schema` cannot wait for the types: operations may already use a field that it is about to write. */
const withTypes = script !== "schema";
const lacksPostgres = () => !isPacking && needsPostgres(root, command);
const LOCK = at("dist/.prepare.lock");
const INSTALLED = at("node_modules/.rotunda-lock-hash");
/** Everything is built again if packages, the compiler's options or this program change. */
const tools = hashOf(textOf(at("package-lock.json")), textOf(at(".swcrc")), textOf(fileURLToPath(import.meta.url)));

/** Whether npm has installed Rotunda as a package. Then everything is built, and the sources are missing. */
const isPackage = !existsSync(at("package-lock.json"));

// npm also runs `prepare` after `npm ci` and `npm install` in a clone. Nothing is built then, because the first command
// does that. npm sets this variable only if it makes or links a package.
if (script === "prepare" && !process.env.npm_package_resolved) process.exit(0);

// On Windows, `npm` is a batch file, which only a shell can start. The builds inherit this variable.
if (process.platform === "win32")
  process.env.npm_execpath ??= join(dirname(process.execPath), "node_modules/npm/bin/npm-cli.js");

let outdated = [];
try {
  outdated = findOutdated();
  if (outdated.length > 0 && command !== undefined && process.env.NODE_ENV === "production") {
    const parts = outdated.join(", ");
    say(`nothing is built in production, but this is outdated or missing: ${parts}. In ${root}, run: npm run build`);
    process.exit(1);
  }
  if (outdated.length > 0) await withLock(prepare);
} catch (error) {
  console.error(`prepare: ${explainFailure(error, { root, outdated, isPackage })}`);
  process.exit(1);
}

/** Returns the names of the parts that must be installed or built. */
function findOutdated() {
  const isCompiled = outdatedSources().length === 0 && orphans().length === 0;
  const parts = [...(isCompiled ? [] : ["the server"]), ...BUILDS.filter(isOutdated).map(({ title }) => title)];
  const needsTools = parts.length > 0 || command === undefined;
  if (withTypes && needsTools && areTypesOutdated()) parts.push(TYPES.title);
  if (lacksPostgres()) parts.unshift("PostgreSQL");
  return isInstalled(needsTools) ? parts : ["the packages", ...parts];
}

/** Checks everything again, because another run may have done it in the meantime. */
async function prepare() {
  if (findOutdated().includes("the packages")) install();
  if (lacksPostgres()) providePostgres(root, { say, run });
  removeOrphans();
  await compile();
  if (findOutdated().includes(TYPES.title)) generateTypes();
  for (const build of BUILDS.filter(isOutdated)) {
    say(`building ${build.title}`);
    const hash = hashOfBuild(build); // read first, so that a later change makes the output outdated
    run(process.execPath, at(build.folder, "build.mjs"));
    writeAtomically(stampOf(build), hash);
  }
}

function install() {
  say(`installing packages (npm ci), ${existsSync(at("node_modules")) ? "package-lock.json has changed" : "once"}`);
  accessSync(existsSync(at("node_modules")) ? at("node_modules") : root, constants.W_OK);
  const npm = process.env.npm_execpath?.endsWith(".js") ? [process.execPath, process.env.npm_execpath] : ["npm"];
  // Otherwise the `prepare` of this `npm ci` would inherit it, and wait forever for the lock of this process.
  delete process.env.npm_package_resolved;
  // The compiler is a devDependency, so these are needed even with NODE_ENV=production.
  // `npm install --global` passes its option on to this script, and `npm ci` would refuse it.
  run(...npm, "ci", "--include=dev", "--global=false", "--no-audit", "--no-fund");
  writeAtomically(INSTALLED, hashOfInstallation());
}

/** Returns whether the right packages are installed, by `npm ci` above or in another way. */
function isInstalled(withTools) {
  if (isPackage) return true;
  const hidden = textOf(at("node_modules/.package-lock.json"));
  if (!hidden) return false;
  if (textOf(INSTALLED) === hashOfInstallation()) return true;
  const present = JSON.parse(hidden).packages;
  const wanted = Object.entries(JSON.parse(readFileSync(at("package-lock.json"), "utf8")).packages);
  return wanted.every(([path, entry]) => {
    if (path === "") return true;
    const found = present[path];
    if (found) return found.version === entry.version && existsSync(at(path));
    // Packages for other platforms are optional and not installed.
    return entry.optional === true || (!withTools && (entry.dev === true || entry.devOptional === true));
  });
}

/** Includes npm's own list of what is installed, which changes when packages are removed. */
function hashOfInstallation() {
  return hashOf(textOf(at("package-lock.json")), textOf(at("node_modules/.package-lock.json")));
}

/** Runs a program. Throws with everything that it has written to stderr if it fails. */
function run(program, ...args) {
  const options = { cwd: root, stdio: ["inherit", "inherit", "pipe"], encoding: "utf8", maxBuffer: Infinity };
  const { status, error, stderr } = spawnSync(program, args, options);
  if (status !== 0) throw error ?? new ProgramFailed(`${stderr.trim()}\n${[program, ...args].join(" ")} failed`);
  process.stderr.write(stderr);
}

async function compile() {
  const sources = outdatedSources();
  if (sources.length === 0) return;
  const { transform } = await loadCompiler();
  const started = performance.now();
  const failures = (await Promise.all(sources.map((source) => compileOne(transform, source)))).filter(Boolean);
  if (failures.length > 0) {
    console.error(failures.join("\n"));
    process.exit(1);
  }
  const files = `${sources.length} file${sources.length === 1 ? "" : "s"}`;
  say(`compiled ${files} in ${Math.round(performance.now() - started)} ms`);
}

/** The compiler unpacks itself into the user's home folder. Users of services often have none that they can write. */
async function loadCompiler() {
  try {
    accessSync(process.env.HOME ?? process.env.USERPROFILE ?? "", constants.W_OK);
  } catch {
    const folder = mkdtempSync(join(tmpdir(), "rotunda-compiler-"));
    process.env.SWC_NATIVE_BINDING_CACHE ??= folder;
    process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  }
  return import("@swc/core");
}

function outdatedSources() {
  const sources = [...COMPILED, ...COMPILED_FILES].flatMap((path) => filesIn(path));
  return sources.filter((source) => {
    if (!source.endsWith(".ts") || source.endsWith(".d.ts") || !existsSync(at(source))) return false;
    return !textOf(at(outputOf(source))).endsWith(endOf(source, readFileSync(at(source))));
  });
}

function outputOf(source) {
  return join("dist", source.replace(/\.ts$/, ".js"));
}

/** Returns the last lines of the output. An incomplete output does not have them. */
function endOf(source, text) {
  const name = basename(outputOf(source));
  return `//# sourceHash=${hashOf(tools, text)}\n//# sourceMappingURL=${name}.map\n`;
}

/** Returns an error message, or undefined if the file was compiled. */
async function compileOne(transform, source) {
  const output = outputOf(source);
  const text = readFileSync(at(source), "utf8");
  const sourceFileName = relative(dirname(output), source);
  const options = { cwd: root, root, configFile: at(".swcrc"), sourceMaps: true, filename: at(source), sourceFileName };
  const compiled = await transform(text, options).catch((error) => error);
  if (compiled instanceof Error) {
    const [reason] = compiled.message.split("\n\n\nCaused by:"); // the rest is the stack trace of swc
    return `prepare: ${source} cannot be compiled\n${reason}`;
  }
  writeAtomically(at(`${output}.map`), compiled.map);
  writeAtomically(at(output), `${compiled.code}${endOf(source, text)}`);
  return undefined;
}

/** Returns compiled files whose source no longer exists. */
function orphans() {
  if (isPackage) return [];
  const folders = COMPILED.filter((folder) => existsSync(at(folder))); // a copy may have only dist/
  const outputs = folders.flatMap((folder) => filesIn(`dist/${folder}`));
  return outputs.filter((output) => {
    const source = relative("dist", output).replace(/\.js(\.map)?$/, ".ts");
    return /\.js(\.map)?$/.test(output) && !existsSync(at(source));
  });
}

/** Deletes compiled files whose source no longer exists. Otherwise they would still be used. */
function removeOrphans() {
  const removed = orphans();
  for (const output of removed) rmSync(at(output), { force: true });
  const count = removed.filter((output) => output.endsWith(".js")).length;
  if (count > 0) say(`removed ${count} compiled file${count === 1 ? "" : "s"} whose source no longer exists`);
}

/** The stamp also covers the output, which lies among the sources, where git and editors can change it. */
function areTypesOutdated() {
  return existsSync(at(TYPES.program)) && textOf(at(TYPES.stamp)) !== hashOfBuild(TYPES) + hashOfTypes();
}

function generateTypes() {
  say(`generating ${TYPES.title}`);
  const hash = hashOfBuild(TYPES);
  run(process.execPath, at(TYPES.program));
  writeAtomically(at(TYPES.stamp), hash + hashOfTypes());
}

function hashOfTypes() {
  return hashOfFiles(filesIn(TYPES.output));
}

/** FOLDER/build.mjs creates dist/FOLDER. It replaces the whole folder, and so deletes the old stamp. */
function isOutdated(build) {
  return existsSync(at(build.folder, "build.mjs")) && textOf(stampOf(build)) !== hashOfBuild(build);
}

function stampOf({ folder }) {
  return at("dist", folder, ".sources");
}

/** Leaves out the generated types, so that a built folder is complete without them. */
function hashOfBuild({ sources }) {
  return hashOfFiles(sources.flatMap((path) => filesIn(path)).filter((path) => !path.startsWith(TYPES.output)));
}

function hashOfFiles(files) {
  return hashOf(tools, ...files.toSorted().flatMap((path) => [path, readFileSync(at(path))]));
}

/** Runs the work alone. A second run waits until the first has ended. */
async function withLock(work) {
  const own = identityOf(process.pid);
  const release = () => textOf(LOCK) === own && rmSync(LOCK, { force: true });
  for (let isReported = false; !claim(own); await sleep(200)) {
    const owner = textOf(LOCK);
    const [pid] = owner.split(" ");
    if (owner && identityOf(pid) !== owner) rmSync(LOCK, { force: true });
    else if (owner && !isReported) say(`waiting for another prepare, process ${pid}`);
    isReported = true;
  }
  process.once("exit", release);
  await work();
  release();
}

/** Creates the lock file and returns whether that was possible. A link, unlike a new file, is never empty. */
function claim(own) {
  const draft = `${LOCK}.${process.pid}`;
  mkdirSync(dirname(LOCK), { recursive: true });
  try {
    writeFileSync(draft, own);
    linkSync(draft, LOCK);
    return true;
  } catch (error) {
    if (error.code === "EEXIST") return false;
    throw error;
  } finally {
    rmSync(draft, { force: true });
  }
}

/**
 * Returns the process id, its start time and this folder; an empty text if the process has ended. The id alone is not
 * enough: systems use ids again, and a copy of the folder may contain the lock of the original.
 */
function identityOf(pid) {
  try {
    process.kill(Number(pid), 0);
  } catch (error) {
    if (error.code !== "EPERM") return "";
  }
  // Only Linux has this file. The start time is the 20th field after the name, which may contain spaces.
  const started = textOf(`/proc/${pid}/stat`).split(") ").at(-1).split(" ")[19] ?? "";
  return `${pid} ${started} ${root}`;
}

/**
 * Returns all files below a folder, relative to the root and with "/" on every system; for a file, itself. Skips
 * node_modules, which bench/ has too.
 */
function filesIn(folder) {
  if (!existsSync(at(folder))) return [];
  if (statSync(at(folder)).isFile()) return [folder];
  return readdirSync(at(folder), { withFileTypes: true }).flatMap((entry) => {
    if (entry.isDirectory()) return entry.name === "node_modules" ? [] : filesIn(`${folder}/${entry.name}`);
    return entry.isFile() ? [`${folder}/${entry.name}`] : [];
  });
}

function writeAtomically(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  const draft = `${path}.${process.pid}.tmp`;
  try {
    writeFileSync(draft, text);
    renameSync(draft, path);
  } finally {
    rmSync(draft, { force: true }); // after a failure, for example on a full disk
  }
}
