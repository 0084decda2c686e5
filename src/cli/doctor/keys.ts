import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Client, ClientBase } from "pg";
import type { Config } from "../../config.js";
import { foreignKeyNotice, isOwnKey } from "../../domain/ballot/secret/ballot-keys.js";
import { fingerprintsOf, requireSameKeys, storedFingerprints, WrongKeys } from "../../platform/auth/key-binding.js";
import { KEY_FILES, loadKeys, notPrivate, requirePrivateFolder } from "../../platform/auth/keys.js";
import { commandLine } from "../../platform/package-root.js";
import { canBePrivate, isPrivateFile } from "../../platform/sealing/private-files.js";
import { KeyFolder } from "../../platform/sealing/key-files.js";
import { keyPlacesInUse } from "../../platform/sealing/key-places.js";
import { directoryIdOf, listKeys, readMaster, type StoredKey } from "../../platform/sealing/key-store.js";
import { type AsyncFindings, error, type Finding, type Findings, ok, warning } from "./finding.js";
import { tryFolder } from "./try-folder.js";

const NO_SECRET_BALLOTS = "Secret ballots are not possible.";

export function* checkKeys({ keyDir, ballotKeyDir, production }: Config): Findings {
  yield checkBallotKeyDir(ballotKeyDir);
  requirePrivateFolder(keyDir);
  const files = KEY_FILES.map((name) => join(keyDir, name)).filter((path) => existsSync(path));
  if (files.length === 0 && !production) {
    const problem = tryFolder(keyDir);
    return yield problem
      ? error("KEY_DIR", `There are no keys, and the start cannot create them. ${problem}`)
      : ok("KEY_DIR", `There are no keys yet. For a new database, the start can create them in ${keyDir}.`);
  }
  const exposed = files.filter((path) => !isPrivateFile(path));
  for (const path of exposed) yield error("KEY_DIR", notPrivate(path));
  if (exposed.length > 0) return;
  loadKeys(keyDir, false); // throws what the server would report
  if (readMaster(keyDir)) return yield ok("KEY_DIR", `The keys in ${keyDir} are complete and private.`);
  yield error(
    "KEY_DIR",
    `${join(keyDir, "sealing-key")} is missing or damaged. ${NO_SECRET_BALLOTS} Restore it from the backup. If there never was one, run \`${commandLine("admin", "make-keys")}\`.`,
  );
}

function checkBallotKeyDir(folder: string | null): Finding {
  if (folder === null)
    return ok(
      "BALLOT_KEY_DIR",
      "The keys of secret ballots stay in the server's memory. Do not stop it while one is open.",
    );
  const problem = canBePrivate(folder) ? tryFolder(folder) : `${folder} is outside of your profile.`;
  return problem
    ? error("BALLOT_KEY_DIR", `${problem} ${NO_SECRET_BALLOTS} Choose a folder that the server can write to.`)
    : ok("BALLOT_KEY_DIR", `This user can write the keys of secret ballots to ${folder}.`);
}

/** Compares the keys of secret ballots with the ballots in the database, and the places where the servers keep them. */
export async function* checkBallotKeys({ ballotKeyDir, formerBallotKeyDir }: Config, client: Client): AsyncFindings {
  if ((await keyPlacesInUse(queriesOf(client))).length > 1)
    yield error(
      "BALLOT_KEY_DIR",
      `The running servers do not share it. ${NO_SECRET_BALLOTS} Give all of them the same folder.`,
    );
  if (ballotKeyDir === null) return;
  const storedKeys = (): StoredKey[] =>
    [ballotKeyDir, formerBallotKeyDir].flatMap((folder) => (folder === null ? [] : listKeys(new KeyFolder(folder))));
  // The folder is read before and after the query, because ballots can open and close meanwhile.
  const before = storedKeys();
  const { rows: ballots } = await client.query<{ id: string; isOpen: boolean }>(
    `SELECT b.id, b.closed_at IS NULL AS "isOpen" FROM ballot b JOIN ballot_seal s ON s.ballot_id = b.id`,
  );
  const withKey = new Set([...before, ...storedKeys()].map(({ id }) => id));
  // No error, because backups never contain these keys, and a restore drill must pass.
  for (const { id } of ballots.filter((ballot) => ballot.isOpen && !withKey.has(ballot.id)))
    yield warning(
      "BALLOT_KEY_DIR",
      `The key of the open secret ballot ${id} is missing in ${ballotKeyDir}. Give all servers the same folder, or cancel the ballot and repeat it.`,
    );
  const { rows } = await client.query<{ identity: string }>("SELECT identity FROM live_incarnation");
  for (const key of before)
    if (!ballots.some(({ id }) => id === key.id) && !isOwnKey(key, rows[0]?.identity ?? null))
      yield warning("BALLOT_KEY_DIR", foreignKeyNotice(key));
}

/** Compares KEY_DIR with the keys that the database was used with. */
export async function* checkKeysOfDatabase(config: Config, client: Client): AsyncFindings {
  try {
    await requireKeysOfDatabase(config, client);
  } catch (cause) {
    if (cause instanceof WrongKeys) return yield error("KEY_DIR", cause.message);
    // `checkKeys` reports all other causes, but outside of production it takes an empty folder for a new one.
    if (config.production || KEY_FILES.some((name) => existsSync(join(config.keyDir, name)))) return;
    if (Object.values(await storedFingerprints(queriesOf(client))).some(Boolean))
      yield error(
        "KEY_DIR",
        `The database has been used with keys, but ${config.keyDir} has none. Restore them from the backup, or set KEY_DIR.`,
      );
  }
}

/** Throws `KeysMissing` if KEY_DIR has no usable keys, and `WrongKeys` if they are not those of the database. */
export async function requireKeysOfDatabase({ keyDir }: Config, client: Client): Promise<void> {
  const master = readMaster(keyDir);
  const own = fingerprintsOf(loadKeys(keyDir, false), master && directoryIdOf(master));
  requireSameKeys(await storedFingerprints(queriesOf(client)), own, keyDir);
}

/** Lets functions of the server run their queries on a plain connection. */
export function queriesOf(client: ClientBase): Parameters<typeof storedFingerprints>[0] {
  return { query: async (sql: string, parameters?: unknown[]) => (await client.query(sql, parameters)).rows as never };
}
