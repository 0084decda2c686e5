import { randomBytes } from "node:crypto";
import { once } from "node:events";
import type { Client } from "pg";
import type { Config } from "../../config.js";
import { EmbeddedUnavailable } from "../../embedded-postgres/errors.js";
import { secrecyProblems } from "../../platform/database/settings-check.js";
import { DEMO_IN_MEETING } from "../../server/meeting/hints.js";
import { requireDatabaseServer } from "../../server/require-database-server.js";
import { secretariatNotices } from "../../server/secretariat-notices.js";
import { describeDatabase, hasEmbeddedDatabase, withConnection, withDatabaseUrl } from "../command.js";
import { migrationState } from "../../platform/database/migration-state.js";
import { NewerTables, otherNodes } from "../../platform/database/other-releases.js";
import { serverVersion } from "../postgresql-programs.js";
import { checkBackup } from "./backup.js";
import { type AsyncFindings, error, type Finding, ok, warning } from "./finding.js";
import { checkBallotKeys, checkKeysOfDatabase, queriesOf } from "./keys.js";
import { checkRole } from "./role.js";
import { checkSessions } from "./sessions.js";
import { tryFolder } from "./try-folder.js";

const SUBJECT = "DATABASE_URL";
/** Far more than machines with NTP differ. docs/operating/faults.md lists the effects of a wrong clock. */
const CLOCK_TOLERANCE_SECONDS = 5;

export async function* checkDatabase(config: Config): AsyncFindings {
  requireDatabaseServer(config);
  const url = config.databaseUrl;
  if (url === null) return yield* await checkEmbeddedDatabase(config);
  const findings: Finding[] = [];
  let state: { isPrimary: boolean; isUsable: boolean };
  try {
    state = await withConnection(url, async (client) => {
      await client.query("SET statement_timeout = '10s'");
      const { rowCount: isStandby } = await client.query("SELECT WHERE pg_is_in_recovery()");
      const run = async (check: typeof checkServer): Promise<void> => {
        for await (const finding of check(config, client)) findings.push(finding);
      };
      await run(checkServer);
      const { findings: ofRole, isUsable } = await checkRole(client);
      findings.push(...ofRole);
      await run(checkBackup);
      if (isUsable) await run(checkTables);
      if (!isStandby) await run(checkNotifications);
      if (isUsable) findings.push(...(await checkSecretariats(client)));
      return { isPrimary: !isStandby, isUsable };
    });
  } finally {
    yield* findings; // also those before a failure
  }
  if (state.isPrimary) yield* checkSessions(url, { withTrails: state.isUsable });
}

async function checkEmbeddedDatabase(config: Config): Promise<Finding[]> {
  const embedded = `It is not set, so the ${config.meeting ? "meeting" : "demo"} uses an embedded database in ${config.dataDir}`;
  if (!hasEmbeddedDatabase(config)) {
    const problem = tryFolder(config.dataDir);
    if (problem) return [error("DATA_DIR", `The embedded database cannot be created. ${problem}`)];
    return [ok(SUBJECT, `${embedded}. This user can write there. Only the first start tests PostgreSQL itself.`)];
  }
  const check = async (client: Client): Promise<Finding[]> => {
    const findings = [ok(SUBJECT, `${embedded}, which responds.`)];
    if ((await migrationState(client)).isNew) return findings;
    if (config.meeting && (await hasDemo(client))) return [error("DATA_DIR", `${config.dataDir} ${DEMO_IN_MEETING}`)];
    for await (const finding of checkKeysOfDatabase(config, client)) findings.push(finding);
    return [...findings, ...(await checkSecretariats(client))];
  };
  try {
    return await withDatabaseUrl(config, (url) => withConnection(url, check));
  } catch (cause) {
    // This is no error, because the start installs PostgreSQL if it is missing.
    if (cause instanceof EmbeddedUnavailable) return [warning("DATA_DIR", `It was not checked. ${cause.message}`)];
    throw cause;
  }
}

interface ServerFacts {
  readonly encoding: string;
  readonly isReadOnly: boolean;
  readonly isSuperuser: boolean;
  readonly connections: number;
  readonly now: Date;
}

const FACTS = `
  SELECT current_setting('server_encoding') AS encoding, current_setting('transaction_read_only')::bool AS "isReadOnly",
    rolsuper AS "isSuperuser",
    least(current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int,
      nullif(rolconnlimit, -1), nullif(datconnlimit, -1)) AS connections, clock_timestamp() AS now
  FROM pg_roles, pg_database WHERE rolname = current_user AND datname = current_database()`;

async function* checkServer(config: Config, client: Client): AsyncFindings {
  const version = await serverVersion(client);
  if (version < 15) return yield error(SUBJECT, `This is PostgreSQL ${version}, but Rotunda needs 15 or newer.`);
  yield ok(SUBJECT, `PostgreSQL ${version} responds, with ${describeDatabase(config)}.`);
  const before = Date.now();
  const facts = (await client.query<ServerFacts>(FACTS)).rows[0]!;
  const seconds = Math.max(before - facts.now.getTime(), facts.now.getTime() - Date.now()) / 1_000;
  if (seconds > CLOCK_TOLERANCE_SECONDS)
    yield error(
      "clock",
      `The clocks of this machine and the database differ by ${Math.round(seconds)} s. Use NTP on both.`,
    );
  if (facts.encoding !== "UTF8")
    yield error(SUBJECT, `The database has the encoding ${facts.encoding}. Create one with ENCODING 'UTF8'.`);
  if (facts.isReadOnly) yield error(SUBJECT, "The database is read-only. If it is a standby, name the primary.");
  if (facts.isSuperuser && config.production)
    yield warning(SUBJECT, "The role is a superuser. Use an ordinary role, best a restricted one.");
  const needed = config.databasePool + 2; // the transport and the migrations have connections of their own
  if (facts.connections < needed)
    yield error(
      "DATABASE_POOL",
      `Each server needs ${needed} connections, but PostgreSQL allows ${facts.connections} in all. Lower DATABASE_POOL, or raise max_connections.`,
    );
  for (const problem of await secrecyProblems(queriesOf(client), config.isDurable))
    yield error("PostgreSQL", `${problem}. Until then, secret ballots are not possible.`);
}

async function* checkTables(config: Config, client: Client): AsyncFindings {
  const { isNew, isNewer, pending } = await migrationState(client);
  if (isNew) return yield ok("tables", "There are none yet. The first start creates them.");
  if (isNewer) return yield error("tables", new NewerTables().message);
  if (pending.length > 0) {
    const advice = (await otherNodes(client, config.databaseUrl ?? "")) ?? "Make a backup before.";
    yield warning("tables", `The next start changes them (${pending.join(", ")}). ${advice}`);
  } else yield ok("tables", "They are up to date.");
  if ((await hasDemo(client)) && !config.isLocal)
    yield error(SUBJECT, "The database contains the demo, whose access codes are public. Use another database.");
  yield* checkKeysOfDatabase(config, client);
  if (pending.length === 0) yield* checkBallotKeys(config, client);
}

async function hasDemo(client: Client): Promise<boolean> {
  return (await client.query("SELECT FROM conference WHERE is_demo LIMIT 1")).rowCount === 1;
}

async function checkSecretariats(client: Client): Promise<Finding[]> {
  const { isNew, pending } = await migrationState(client);
  if (isNew) return [];
  const when = pending.length > 0 ? "This applies after the next start. " : "";
  const notices = await secretariatNotices(queriesOf(client));
  return notices.map((notice) => warning("access codes", when + notice.replaceAll("\n", "\n        ")));
}

/** A connection pooler in transaction mode accepts LISTEN, but delivers no notifications. */
async function* checkNotifications({ transport, databaseUrl }: Config, client: Client): AsyncFindings {
  if (transport !== "postgres") return;
  const channel = `rotunda_doctor_${randomBytes(8).toString("hex")}`;
  await client.query(`LISTEN ${channel}`);
  const arrival = once(client, "notification", { signal: AbortSignal.timeout(5_000) }).then(Boolean, () => false);
  await withConnection(databaseUrl!, (other) => other.query(`NOTIFY ${channel}`));
  if (!(await arrival))
    yield error(SUBJECT, "Notifications do not arrive. Connect directly, or use a pooler in session mode.");
}
