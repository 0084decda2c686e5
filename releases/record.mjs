/**
 * `node releases/record.mjs COMMIT`: builds a commit, lets it hold a small conference in the empty database of
 * DATABASE_URL, and writes the files that README.md in this folder describes.
 */
import { execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildRelease } from "./build.mjs";
import { holdConference } from "./conference.mjs";

const { DATABASE_URL, PATH } = process.env;
if (process.argv.length !== 3 || !DATABASE_URL) {
  console.error("Usage: DATABASE_URL=postgres://… node releases/record.mjs COMMIT");
  process.exit(2);
}

const commit = run("git", "rev-parse", "--verify", `${process.argv[2]}^{commit}`).trim();
const release = await buildRelease(commit);
const { version } = JSON.parse(readFileSync(join(release, "package.json"), "utf8"));
const target = fileURLToPath(new URL(version, import.meta.url));
const keyDir = mkdtempSync(join(tmpdir(), "rotunda-release-"));
const env = { PATH, DATABASE_URL, KEY_DIR: keyDir, NODE_ENV: "production", PORT: "0", DRAIN_SECONDS: "0" };

try {
  admin("make-keys");
  const adminCode = admin("create-admin", "--name", "Administrator").trim();
  const accessCodes = await withServer((url) => holdConference(url, adminCode));
  admin("keep-events", "--conference", "1", "--days", "36500"); // otherwise the tests would change after 90 days
  // With INSERT statements and without the commands of psql, every client can load the dump.
  const dump = run("pg_dump", "--no-owner", "--no-privileges", "--rows-per-insert=100", DATABASE_URL);
  mkdirSync(target); // fails if this version is recorded already
  writeFileSync(join(target, "commit"), `${commit}\n`);
  writeFileSync(join(target, "migrations.sha256"), checksums());
  writeFileSync(join(target, "database.sql"), dump.replace(/^\\(un)?restrict .*\n/gm, ""));
  cpSync(keyDir, join(target, "public-test-keys"), { recursive: true, filter: (path) => !path.endsWith("/ballots") });
  writeFileSync(join(target, "public-access-codes.json"), `${JSON.stringify(accessCodes, null, 2)}\n`);
  console.log(`Recorded release ${version} in ${target}.`);
} finally {
  rmSync(keyDir, { recursive: true });
}

function run(program, ...args) {
  return execFileSync(program, args, { encoding: "utf8", maxBuffer: Infinity });
}

function admin(...args) {
  const options = { env, encoding: "utf8", stdio: "pipe" };
  return execFileSync(process.execPath, [join(release, "scripts/rotunda.mjs"), "admin", ...args], options);
}

/** Runs `work` with the address of the release's API. The server then stops, which completes the audit trail. */
async function withServer(work) {
  const server = spawn(process.execPath, [join(release, "dist/src/main.js")], { env, stdio: ["ignore", "pipe", 2] });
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
