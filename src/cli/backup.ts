/**
 * `rotunda backup` and `rotunda restore`. A backup is an archive of pg_dump or, on a laptop without it, a row copy.
 *
 * The keys go to another folder, because whoever found them in the file could sign tokens. Base backups need a
 * superuser, and programs such as pgBackRest exist for them. The restore pipes SQL through psql, because pg_restore 17
 * sends a setting that older servers reject.
 */
import { createReadStream, createWriteStream, existsSync, mkdirSync, openSync, readdirSync } from "node:fs";
import { readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { Sequencer } from "../audit-trail/sequencer.js";
import { type Config, readConfig } from "../config.js";
import { grantCommand, WRONG_OWNER } from "../server/database-role/advice.js";
import { accidentalOwner, backupObstacle, hiddenTables, missingCreate } from "../server/database-role/check-role.js";
import { currentRole } from "../server/database-role/rights.js";
import { commandLineFor } from "../server/meeting/hints.js";
import { trailTerms } from "../server/trail-terms.js";
import { WrongKeys } from "../platform/auth/key-binding.js";
import { KEY_FILES, loadKeys, requirePrivateFolder } from "../platform/auth/keys.js";
import { packageVersion } from "../platform/package-root.js";
import { publishDurably, syncDirectory } from "../platform/sealing/durable-files.js";
import { canBePrivate } from "../platform/sealing/private-files.js";
import {
  CommandRefused,
  describeDatabase,
  messageOf,
  say,
  tableOf,
  withConnection,
  withDatabaseUrl,
  withInfrastructure,
} from "./command.js";
import { requireKeysOfDatabase } from "./doctor/keys.js";
import { migrationState } from "../platform/database/migration-state.js";
import { isInUse } from "../platform/database/other-releases.js";
import { findPrograms, howToInstall, installedPrograms, serverVersion, startProgram } from "./postgresql-programs.js";
import { copyRows } from "./row-copy/copy-rows.js";
import { SIGNATURE } from "./row-copy/format.js";

/** Standard output may be the backup itself, so this command reports on standard error. */
const report = (text: string): void => void process.stderr.write(`${text}\n`);

/** Never migrates the database, so that the new version can make the backup before an upgrade. */
export async function backUp(file: string, { keys: keyFolder }: { keys?: string }): Promise<void> {
  const config = readConfig(process.env);
  if (file === "-" && process.stdout.isTTY) throw new CommandRefused("Redirect the backup to a file: … - > FILE");
  if (file === "-" && process.env["npm_lifecycle_event"] === "backup")
    throw new CommandRefused(
      "npm writes its own lines to standard output, which would damage the backup. Name a file.",
    );
  if (file !== "-" && existsSync(file)) throw new CommandRefused(`${file} exists already. Choose another name.`);
  await withDatabaseUrl(config, async (url) => {
    report(`Making a backup of ${describeDatabase(config)}.`);
    const version = await withConnection(url, async (client) => {
      if ((await migrationState(client)).isNew)
        throw new CommandRefused(
          hiddenTables(await currentRole(client)) ?? "The database has no tables of Rotunda. Check DATABASE_URL.",
        );
      if (keyFolder !== undefined) await requireKeysOfDatabase(config, client);
      return serverVersion(client);
    });
    const isLaptop = config.meeting !== null || config.databaseUrl === null;
    // The oldest pg_dump that fits, because an archive can be read only by the same version and newer ones.
    const [programs] = isLaptop ? installedPrograms(version) : findPrograms(version);
    if (programs === undefined) await requireStopped(config, url, version);
    const write = (draft?: string): Promise<void> => (programs ? dump(programs, url, draft) : copy(url, draft));
    if (keyFolder !== undefined) copyKeys(config.keyDir, keyFolder);
    await (file === "-" ? write() : writeCompletely(file, write));
  });
  report(file === "-" ? "The backup is complete." : `The backup is in ${file} (${megabytes(file)} MB).`);
  report(
    keyFolder === undefined
      ? "It does not contain the server's keys, which a restore also needs. --keys FOLDER copies them."
      : `The keys are in ${keyFolder}. Store them apart from the backup.`,
  );
  for (const path of [file, keyFolder])
    if (path !== undefined && path !== "-" && !canBePrivate(path))
      report(`Warning: ${path} is outside of your profile, so other users may be able to read it.`);
}

async function requireStopped({ meeting }: Config, url: string, version: number): Promise<void> {
  if (await withConnection(url, isInUse))
    throw new CommandRefused(
      `There is no backup, because the ${meeting ? "meeting" : "server"} is running and pg_dump is missing. Stop it with Ctrl-C, repeat this command, and start it again; everybody stays signed in.\nFor backups while it runs: ${howToInstall(version)}`,
    );
}

/** Without a file, this and `copy` write to standard output. */
async function dump(programs: string, url: string, file?: string): Promise<void> {
  const options = ["--format=custom", "--lock-wait-timeout=60s", ...(file ? [`--file=${file}`] : [])];
  const streams = { url, input: "ignore", output: "inherit" } as const;
  const failure = await startProgram(join(programs, "pg_dump"), options, streams).failure;
  if (!failure) return;
  const obstacle = await withConnection(url, backupObstacle).catch(() => null); // the failure may be a lost connection
  throw new CommandRefused(`${failure}\nThere is no backup.${obstacle === null ? "" : ` ${obstacle}`}`);
}

async function copy(url: string, file?: string): Promise<void> {
  try {
    await withConnection(url, (client) =>
      copyRows(client, file ? createWriteStream(file, { flush: true }) : process.stdout),
    );
  } catch (error) {
    throw new CommandRefused(`${messageOf(error)}\nThere is no backup.`);
  }
}

/** The file gets its name only when it is complete and on the disk. Only its owner can read it. */
async function writeCompletely(file: string, write: (draft: string) => Promise<void>): Promise<void> {
  if (!existsSync(dirname(file))) throw new CommandRefused(`There is no folder ${dirname(file)}.`);
  const draft = `${file}.${process.pid}.incomplete`;
  writeFileSync(draft, "", { flag: "wx", mode: 0o600 });
  try {
    await write(draft); // this also flushes it to the disk
    renameSync(draft, file);
    syncDirectory(dirname(file));
  } finally {
    rmSync(draft, { force: true });
  }
}

const megabytes = (file: string): string => (statSync(file).size / 1_000_000).toFixed(1);

/** Never copies the keys of open secret ballots: together with a backup, they would reveal each vote. */
function copyKeys(from: string, to: string): void {
  const names = KEY_FILES.filter((name) => existsSync(join(from, name)));
  if (names.length === 0) throw new CommandRefused(`There are no keys in ${from}.`);
  const present = names.filter((name) => existsSync(join(to, name)));
  if (present.some((name) => !readFileSync(join(from, name)).equals(readFileSync(join(to, name)))))
    throw new CommandRefused(
      `${to} contains other keys, and keys are never replaced. Move them away, or use an empty folder in its place.`,
    );
  mkdirSync(to, { recursive: true, mode: 0o700 });
  for (const name of names) if (!present.includes(name)) publishDurably(join(to, name), readFileSync(join(from, name)));
}

export async function restore(file: string, { keys: keyFolder }: { keys?: string }): Promise<void> {
  const config = readConfig(process.env);
  if (file !== "-" && !existsSync(file))
    throw new CommandRefused(`There is no file ${file}, or this user may not open its folder.`);
  if (file !== "-" && statSync(file).isDirectory()) throw new CommandRefused(`${file} is a folder, not a backup.`);
  const input = file === "-" ? process.stdin : createReadStream(file, { fd: openSync(file, "r") });
  if (keyFolder === undefined && !KEY_FILES.some((name) => existsSync(join(config.keyDir, name))))
    throw new CommandRefused(
      `KEY_DIR is ${config.keyDir}, which ${existsSync(config.keyDir) ? "has no keys" : "does not exist"}. Set KEY_DIR to the folder with the server's keys, or name their backup with --keys FOLDER. Nothing was restored.`,
    );
  const work = async (url: string): Promise<void> => {
    const version = await requireEmptyDatabase(config, url);
    for (const folder of [config.ballotKeyDir, config.formerBallotKeyDir]) if (folder) requireNoBallotKeys(folder);
    if (keyFolder !== undefined) restoreKeys(keyFolder, config.keyDir);
    loadKeys(config.keyDir, false);
    await load(input, url, version).finally(() => input.destroy());
    await prepareForServers(config, url);
    const accident = accidentalOwner(await withConnection(url, currentRole));
    if (accident !== null) say(`Warning: ${accident}`);
  };
  await withDatabaseUrl(config, work, { create: true });
  if (config.databaseUrl && !config.meeting)
    say(`A restore grants no rights. If the servers use a restricted role, run ${grantCommand("ROLE")} now.`);
  const next = config.meeting ? `the meeting with \`${commandLineFor(config, "meeting")}\`` : "the servers";
  say(
    `Check the result with \`${commandLineFor(config, "recount")}\` and \`${commandLineFor(config, "audit", "verify")}\`, then start ${next}.`,
  );
}

/** The user of a server often may not create KEY_DIR, for example below /etc. */
function restoreKeys(from: string, keyDir: string): void {
  requirePrivateFolder(keyDir);
  try {
    copyKeys(from, keyDir);
  } catch (error) {
    const { code, path } = error as NodeJS.ErrnoException;
    if (path === undefined || KEY_FILES.some((name) => path === join(from, name))) throw error;
    const problem = existsSync(keyDir)
      ? "to which this user cannot write"
      : "which does not exist and cannot be created";
    throw new CommandRefused(
      `KEY_DIR is ${keyDir}, ${problem} (${code}). Make it a folder that belongs to the user of the server, or choose another KEY_DIR. Then repeat this command. Nothing was restored.`,
    );
  }
}

/** Returns the major version of the server. */
function requireEmptyDatabase(config: Config, url: string): Promise<number> {
  return withConnection(url, async (client) => {
    const isTrue = async (sql: string): Promise<boolean> => (await client.query(`SELECT WHERE ${sql}`)).rowCount === 1;
    const other = config.databaseUrl ? "Create a new database and name it in DATABASE_URL" : "Choose a new DATA_DIR";
    if (await isTrue("EXISTS (SELECT FROM pg_tables WHERE schemaname = current_schema())"))
      throw new CommandRefused(
        `There are tables in ${describeDatabase(config)}, and a restore never replaces data. ${other}. Start no server on it before the restore.`,
      );
    const role = await currentRole(client);
    const asOwner = `The role ${role.name} may not create tables in ${describeDatabase(config)}, which belongs to ${role.databaseOwner}. Restore with the owner's DATABASE_URL, then run ${grantCommand(role.name)} with that URL too. ${WRONG_OWNER}`;
    if (!role.mayCreate) throw new CommandRefused(`${missingCreate(role) ?? asOwner} Nothing was restored.`);
    return serverVersion(client);
  });
}

/**
 * With such a key, the restored database would count a ballot without the papers that came after the backup. If it does not
 * know the ballot, it would never destroy the key. The command deletes nothing, because a running server may need the key.
 */
function requireNoBallotKeys(folder: string): void {
  if (existsSync(folder) && readdirSync(folder).some((name) => name.endsWith(".key")))
    throw new CommandRefused(
      `${folder} contains the keys of secret ballots that were not closed. For a drill, set BALLOT_KEY_DIR to another folder. After a loss, stop all servers and delete the files in this folder; these ballots must be repeated.`,
    );
}

async function load(input: Readable, url: string, version: number): Promise<void> {
  let start = Buffer.alloc(0);
  for await (const chunk of input.iterator({ destroyOnReturn: false })) {
    start = Buffer.concat([start, chunk as Buffer]);
    if (start.length >= SIGNATURE.length) break;
  }
  async function* bytesFrom(offset: number): AsyncIterable<Buffer> {
    yield start.subarray(offset);
    yield* input;
  }
  if (start.toString("latin1").startsWith("age-encryption"))
    throw new CommandRefused("The file is encrypted. Decrypt it with `age --decrypt` first. Nothing was restored.");
  if (start.subarray(0, SIGNATURE.length).equals(SIGNATURE)) {
    const { loadRows } = await import("./row-copy/load-rows.js"); // it loads TypeORM, which a backup does not need
    return loadRows(bytesFrom(SIGNATURE.length), url);
  }
  const programs = installedPrograms(version).at(-1);
  if (programs) return loadArchive(programs, bytesFrom(0), url);
  const problem =
    start.toString("latin1", 0, 5) === "PGDMP"
      ? `This backup was made with pg_dump. ${howToInstall(version)}`
      : "The file is no backup, or it is compressed or encrypted.";
  throw new CommandRefused(`${problem}\nNothing was restored.`);
}

/**
 * Pipes the SQL of pg_restore into psql. It is one transaction, and pg_restore writes the COMMIT last, so nothing is
 * loaded if either program fails.
 */
async function loadArchive(programs: string, input: AsyncIterable<Buffer>, url: string): Promise<void> {
  const restoreOptions = ["--single-transaction", "--no-owner", "--no-privileges", "--no-comments", "--file=-"];
  const reader = startProgram(join(programs, "pg_restore"), restoreOptions, { input: "pipe", output: "pipe" });
  // Terse messages do not quote the rows of the backup.
  const psqlOptions = ["--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", "--set=VERBOSITY=terse"];
  const writer = startProgram(join(programs, "psql"), psqlOptions, { url, input: "pipe", output: "ignore" });
  // If a pipe breaks, one of the programs reports why.
  pipeline(input, reader.child.stdin!).catch(() => {});
  await pipeline(reader.child.stdout!, withoutNewSettings, writer.child.stdin!).catch(() => reader.child.kill());
  const rejected = await writer.failure;
  const unreadable = await reader.failure;
  const advice = rejected ? "" : " The file may be incomplete, compressed or encrypted.";
  if (rejected ?? unreadable) throw new CommandRefused(`${rejected ?? unreadable}\nNothing was restored.${advice}`);
}

/** pg_restore 17 and newer begin with a setting that older servers reject. */
async function* withoutNewSettings(chunks: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
  let start: string | null = "";
  for await (const chunk of chunks) {
    if (start === null) yield chunk;
    else start += chunk.toString("latin1");
    if (!start?.includes("\nSET client_encoding")) continue;
    yield Buffer.from(start.replace("\nSET transaction_timeout = 0;", ""), "latin1");
    start = null;
  }
}

/** Migrates the database, makes all clients reload, and adds the last events before the backup to the audit trails. */
async function prepareForServers(config: Config, databaseUrl: string): Promise<void> {
  await withConnection(databaseUrl, async (client) => {
    if ((await migrationState(client)).isNew)
      throw new CommandRefused("The file was loaded, but it is no backup of Rotunda.");
    await client.query("ANALYZE");
  });
  const rows = await withInfrastructure({ ...config, databaseUrl }, async ({ database, journal, keys }) => {
    await journal.raiseEpoch();
    await new Sequencer(database, trailTerms(keys, packageVersion())).run();
    return database.read<Record<string, string>[]>((tx) => tx.query(CONFERENCES));
  }).catch((error: unknown) => {
    throw error instanceof WrongKeys
      ? new CommandRefused(
          `The database was restored, so do not repeat the restore. But it cannot be used yet. ${error.message}`,
        )
      : error;
  });
  say(`The backup was restored into ${describeDatabase(config)}.\n`);
  const columns = ["CONFERENCE", "BALLOTS", "OPEN SECRET BALLOTS", "LAST CHANGE (UTC)"];
  say(tableOf(columns, rows.map(Object.values)));
}

const CONFERENCES = `
  SELECT s.code || '/' || c.number AS name, count(b.id) AS ballots,
    count(b.id) FILTER (WHERE b.mode = 'SECRET' AND b.state IN ('OPEN', 'LOCKING')) AS secret,
    coalesce((SELECT to_char(max(at) AT TIME ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS') FROM trail_entry
      WHERE scope_id = c.id AND topic_id IS NOT NULL), '') AS changed
  FROM conference c JOIN series s ON s.id = c.series_id
  LEFT JOIN round_table r ON r.conference_id = c.id LEFT JOIN ballot b ON b.round_table_id = r.id
  GROUP BY c.id, s.code ORDER BY s.code, c.number`;
