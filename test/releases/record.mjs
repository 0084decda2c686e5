/**
 * `node test/releases/record.mjs COMMIT`: builds a commit, lets it hold small conferences in the empty database of
 * DATABASE_URL, and writes the files that README.md in this folder describes.
 */
import "reflect-metadata";
import { execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { cpSync, createWriteStream, mkdirSync, mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { TranslationEngine } from "../../dist/test/support/translation-engine.js";
import { buildRelease } from "./build.mjs";
import { holdConferences } from "./conference.mjs";
import { readContents } from "./contents.mjs";

const { DATABASE_URL, PATH } = process.env;
if (process.argv.length !== 3 || !DATABASE_URL) {
  console.error("Usage: DATABASE_URL=postgres://… node test/releases/record.mjs COMMIT");
  process.exit(2);
}

const commit = run("git", "rev-parse", "--verify", `${process.argv[2]}^{commit}`).trim();
const release = await buildRelease(commit);
const { version } = JSON.parse(readFileSync(join(release, "package.json"), "utf8"));
const engine = await TranslationEngine.start();
/** Stands for the mail server and the receiver of webhooks. It drops each connection, so that both queues keep their rows. */
const outage = createServer((socket) => socket.destroy()).unref();
await once(outage.listen(0, "127.0.0.1"), "listening");
const outageHost = `127.0.0.1:${outage.address().port}`;
const target = fileURLToPath(new URL(version, import.meta.url));
const keyDir = mkdtempSync(join(tmpdir(), "rotunda-release-"));
const env = { PATH, DATABASE_URL, KEY_DIR: keyDir, NODE_ENV: "production", PORT: "0", DRAIN_SECONDS: "0" };

try {
  rotunda("admin", "make-keys");
  const adminCode = rotunda("admin", "create-admin", "--name", "Administrator").trim();
  const accessCodes = await withServer((url) => holdConferences(url, adminCode, engine, `http://${outageHost}/`), {
    ...engine.environment,
    WEBHOOKS: "on",
    WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1/32",
    SMTP_URL: `smtp://${outageHost}`,
    SMTP_FROM: "secretariat@lakes.example",
    PUBLIC_URL: "https://lakes.example",
  });
  // Otherwise the tests would change after 90 days.
  for (const conference of ["RIVERS/1", "RIVERSP1/1", "FERRIE/1", "LAKES/1"])
    rotunda("admin", "keep-events", "--conference", conference, "--days", "36500");
  const contents = await withServer((url) => readContents(url, accessCodes));
  // With INSERT statements and without the commands of psql, every client can load the dump.
  const dump = run("pg_dump", "--no-owner", "--no-privileges", "--rows-per-insert=100", DATABASE_URL);
  mkdirSync(target); // fails if this version is recorded already
  writeFileSync(join(target, "commit"), `${commit}\n`);
  writeFileSync(join(target, "migrations.sha256"), checksums());
  writeFileSync(join(target, "database.sql.gz"), gzipSync(dump.replace(/^\\(un)?restrict .*\n/gm, ""), { level: 9 }));
  cpSync(keyDir, join(target, "public-test-keys"), { recursive: true, filter: (path) => !path.endsWith("/ballots") });
  writeFileSync(join(target, "public-access-codes.json"), `${JSON.stringify(accessCodes, null, 2)}\n`);
  writeFileSync(join(target, "contents.json"), `${JSON.stringify(contents)}\n`);
  writeFileSync(join(target, "trail.jsonl"), rotunda("audit", "export", "RIVERS/1"));
  rotunda("backup", join(target, "backup.dump"));
  await writeRowCopy(join(target, "row-copy.dump"));
  console.log(`Recorded release ${version} in ${target}.`);
} finally {
  await engine.close();
  rmSync(keyDir, { recursive: true });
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
 * @param {string[]} args
 */
function rotunda(...args) {
  const program = join(release, "scripts/rotunda.mjs");
  return execFileSync(process.execPath, [program, ...args], { env, encoding: "utf8", stdio: "pipe" });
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
