/**
 * `node releases/record.mjs COMMIT [VERSION]`: builds a commit, lets it hold a small conference in the empty database of
 * DATABASE_URL, and writes the files that README.md in this folder describes. The default version is that of its package.json.
 */
import "reflect-metadata";
import { execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { cpSync, createWriteStream, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { closeCodesOf } from "../../dist/scripts/releases/close-codes.js";
import { freeTextKeysOf } from "../../dist/scripts/releases/free-text.js";
import { sdkExportsIn } from "../../dist/scripts/releases/sdk-exports.js";
import { TranslationEngine } from "../../dist/test/support/translation-engine.js";
import { buildRelease } from "./build.mjs";
import { holdConference } from "./conference.mjs";
import { readContents } from "./contents.mjs";

const { DATABASE_URL, PATH } = process.env;
if (![3, 4].includes(process.argv.length) || !DATABASE_URL) {
  console.error("Usage: DATABASE_URL=postgres://… node releases/record.mjs COMMIT [VERSION]");
  process.exit(2);
}

const commit = run("git", "rev-parse", "--verify", `${process.argv[2]}^{commit}`).trim();
const release = await buildRelease(commit);
const version = process.argv[3] ?? JSON.parse(readFileSync(join(release, "package.json"), "utf8")).version;
if (!/^\d+\.\d+\.\d+$/.test(version)) throw new Error(`${version} is not a version such as 0.2.0.`);
const isFirstRelease = version === "0.0.1";
const isAtLeast030 = version.localeCompare("0.3.0", "en", { numeric: true }) >= 0;
const isAtLeast040 = version.localeCompare("0.4.0", "en", { numeric: true }) >= 0;
const isAtLeast050 = version.localeCompare("0.5.0", "en", { numeric: true }) >= 0;
const engine = isAtLeast040 ? await TranslationEngine.start() : null;
const numbers = isFirstRelease ? ["1", "2"] : ["1"];
const conferences = isAtLeast050 ? ["RIVERS/1", "RIVERSP1/1", "FERRIE/1"] : numbers;
const target = fileURLToPath(new URL(version, import.meta.url));
const keyDir = mkdtempSync(join(tmpdir(), "rotunda-release-"));
const env = { PATH, DATABASE_URL, KEY_DIR: keyDir, NODE_ENV: "production", PORT: "0", DRAIN_SECONDS: "0" };

try {
  rotunda("admin", "make-keys");
  const adminCode = rotunda("admin", "create-admin", "--name", "Administrator").trim();
  const accessCodes = await withServer(
    (url) => holdConference(url, adminCode, isAtLeast030, engine, isAtLeast050),
    engine?.environment,
  );
  if (isFirstRelease) node(fileURLToPath(new URL("shared-secretariat.mjs", import.meta.url)), release);
  // Otherwise the tests would change after 90 days.
  for (const conference of conferences)
    rotunda("admin", "keep-events", "--conference", conference, "--days", "36500");
  const contents = await withServer((url) => readContents(url, accessCodes, isAtLeast030));
  // With INSERT statements and without the commands of psql, every client can load the dump.
  const dump = run("pg_dump", "--no-owner", "--no-privileges", "--rows-per-insert=100", DATABASE_URL);
  mkdirSync(target); // fails if this version is recorded already
  writeFileSync(join(target, "commit"), `${commit}\n`);
  cpSync(join(release, "schema/schema.graphql"), join(target, "schema.graphql"));
  const printInterface = join(release, "dist/scripts/releases/print-interface.js"); // missing before 0.3.0
  if (existsSync(printInterface)) writeFileSync(join(target, "interface.json"), node(printInterface));
  writeJson("close-codes.json", closeCodesOf((await load("platform/http/limits.js")).CLOSE));
  if (!isFirstRelease) writeJson("sdk-exports.json", sdkExportsIn(join(release, "clients/sdk")));
  if (isAtLeast030)
    cpSync(join(release, "clients/examples"), join(target, "sdk-program"), {
      recursive: true,
      filter: (path) => /(examples|\.ts)$/.test(path),
    });
  const modules = existsSync(join(release, "src/server/modules.ts")) ? "server/modules.js" : "domain/modules.js"; // up to 0.5.0
  if (isAtLeast030) writeJson("free-text.json", freeTextKeysOf((await load(modules)).EVENTS));
  if (!isFirstRelease) writeFileSync(join(target, "migrations.sha256"), checksums());
  writeFileSync(join(target, "database.sql"), dump.replace(/^\\(un)?restrict .*\n/gm, ""));
  cpSync(keyDir, join(target, "public-test-keys"), { recursive: true, filter: (path) => !path.endsWith("/ballots") });
  writeJson("public-access-codes.json", accessCodes);
  writeFileSync(join(target, "contents.json"), `${JSON.stringify(contents)}\n`);
  writeFileSync(join(target, "trail.jsonl"), rotunda("audit", "export", "RIVERS/1"));
  const hasBackup = ["src/cli", "scripts"].some((folder) => existsSync(join(release, folder, "backup.ts")));
  if (hasBackup) rotunda("backup", join(target, "backup.dump"));
  if (isAtLeast050) await writeRowCopy(join(target, "row-copy.dump"));
  console.log(`Recorded release ${version} in ${target}.`);
} finally {
  await engine?.close();
  rmSync(keyDir, { recursive: true });
}

/**
 * @param {string} name
 * @param {object} value
 */
function writeJson(name, value) {
  writeFileSync(join(target, name), `${JSON.stringify(value, null, 2)}\n`);
}

/**
 * Imports a module of the release's server.
 * @param {string} path
 */
function load(path) {
  return import(pathToFileURL(join(release, "dist/src", path)).href);
}

/**
 * Writes the backup of a laptop without pg_dump. `rotunda backup` would find the pg_dump that this program needs.
 * @param {string} file
 */
async function writeRowCopy(file) {
  const { withConnection } = await load("cli/command.js");
  const { copyRows } = await load("cli/row-copy/copy-rows.js");
  await withConnection(DATABASE_URL, (client) => copyRows(client, createWriteStream(file)));
}

function run(program, ...args) {
  return execFileSync(program, args, { encoding: "utf8", maxBuffer: Infinity });
}

/**
 * Runs a command of the release and returns its output.
 * @param {string} command
 * @param {string[]} args
 */
function rotunda(command, ...args) {
  if (isFirstRelease) return node(join(release, `dist/scripts/${command}.js`), ...args);
  return node(join(release, "scripts/rotunda.mjs"), command, ...args);
}

/** @param {string[]} args */
function node(...args) {
  return execFileSync(process.execPath, args, { env, encoding: "utf8", stdio: "pipe" });
}

/** Runs `work` with the address of the release's API. The server then stops, which completes the audit trail. */
async function withServer(work, variables = {}) {
  const options = { env: { ...env, ...variables }, stdio: ["ignore", "pipe", 2] };
  const server = spawn(process.execPath, [join(release, "dist/src/main.js")], options);
  const exited = once(server, "exit");
  try {
    const url = await new Promise((resolve, reject) => {
      server.stdout.on("data", (text) => {
        const [origin] = /http:\/\/127\.0\.0\.1:\d+/.exec(text) ?? [];
        if (origin) resolve(`${origin}/graphql`);
      });
      void exited.then(() => reject(new Error("The server of the release did not start.")));
    });
    return await work(url);
  } finally {
    server.kill("SIGTERM");
    await exited;
  }
}

/** Returns the checksums of the migrations and of the files in their folders, in the format of sha256sum. */
function checksums() {
  const files = readdirSync(join(release, "migrations"), { recursive: true }).filter((name) =>
    /^\d+-.*\.\w+$/.test(name),
  );
  const hashOf = (path) =>
    createHash("sha256")
      .update(readFileSync(join(release, path)))
      .digest("hex");
  return files
    .sort()
    .map((name) => `${hashOf(`migrations/${name}`)}  migrations/${name}\n`)
    .join("");
}
