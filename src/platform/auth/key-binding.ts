import { createHash } from "node:crypto";
import type { EntityManager } from "typeorm";
import type { Database } from "../database/database.js";
import { commandLine } from "../package-root.js";
import { repeat } from "../kernel/repeat.js";
import type { KeyStore } from "../sealing/key-store.js";
import type { Keys } from "./keys.js";

/** For each key its file, and what is lost if another key replaces it. */
const KEYS = {
  pepper: {
    file: "pepper",
    loss: "All access codes must be issued again, and everyone must sign in again. Webhooks must be created again.",
  },
  signingKey: {
    file: "signing-key.pem",
    loss: "Existing receipts and signed heads of audit trails can be verified only with the previous public key.",
  },
  sealingKey: { file: "sealing-key", loss: "Secret ballots that are open now can only be cancelled." },
} as const;
type KeyName = keyof typeof KEYS;
const KEY_NAMES = Object.keys(KEYS) as KeyName[];

/**
 * Fingerprints identify keys but do not reveal them. In the database, null means that it has not been used with such a
 * key yet; in a server, that the server cannot store the keys of secret ballots.
 */
export type KeyFingerprints = { readonly [name in KeyName]: string | null };

/** The database is used with other keys. The message names the files and says what to do. */
export class WrongKeys extends Error {}

const CHECK_MILLISECONDS = 1_000;
const LOCK = "SELECT pg_advisory_xact_lock(hashtextextended('rotunda key directory', 0))";
// `backup` and `doctor` also run this before the migrations, and the table of release 0.0.1 has no fingerprint columns.
const READ = `
  SELECT to_jsonb(k) ->> 'pepper_fingerprint' AS pepper, to_jsonb(k) ->> 'signing_key_fingerprint' AS "signingKey", id AS "sealingKey"
  FROM key_directory k ORDER BY number DESC LIMIT 1`;
const COMPLETE = `
  INSERT INTO key_directory AS k (number, pepper_fingerprint, signing_key_fingerprint, id)
  SELECT coalesce(max(number), 1), $1, $2, $3::uuid FROM key_directory
  ON CONFLICT (number) DO UPDATE SET
    pepper_fingerprint = coalesce(k.pepper_fingerprint, EXCLUDED.pepper_fingerprint),
    signing_key_fingerprint = coalesce(k.signing_key_fingerprint, EXCLUDED.signing_key_fingerprint),
    id = coalesce(k.id, EXCLUDED.id)`;
const REPLACE = `
  INSERT INTO key_directory (number, pepper_fingerprint, signing_key_fingerprint, id)
  SELECT 1 + coalesce(max(number), 0), $1, $2, $3::uuid FROM key_directory`;

/** Binds the database to the keys of this server, so that it is never used with keys that do not fit its content. */
export class KeyBinding {
  private readonly own: KeyFingerprints;

  /** `directory`: the key directory, for messages. */
  constructor(
    private readonly database: Database,
    private readonly directory: string,
    keys: Keys,
    keyStore: KeyStore | null,
  ) {
    this.own = fingerprintsOf(keys, keyStore?.directoryId ?? null);
  }

  /** Throws `WrongKeys` if the database is used with other keys. If it does not know a key yet, stores its fingerprint. */
  async check(): Promise<void> {
    const stored = await this.database.read(storedFingerprints);
    requireSameKeys(stored, this.own, this.directory);
    if (KEY_NAMES.every((name) => stored[name] !== null || this.own[name] === null)) return;
    await this.database.transaction(async (tx) => {
      await tx.query(LOCK);
      // Another server may have stored its keys meanwhile.
      requireSameKeys(await storedFingerprints(tx), this.own, this.directory);
      await tx.query(COMPLETE, [this.own.pepper, this.own.signingKey, this.own.sealingKey]);
    });
  }

  /** Uses the database with the keys of this server from now on. Returns what is lost, one sentence for each new key. */
  async replace(): Promise<string[]> {
    return this.database.transaction(async (tx) => {
      await tx.query(LOCK);
      const stored = await storedFingerprints(tx);
      const replaced = differences(stored, this.own);
      const { pepper, signingKey, sealingKey } = this.own;
      if (replaced.length > 0) await tx.query(REPLACE, [pepper, signingKey, sealingKey ?? stored.sealingKey]);
      else await tx.query(COMPLETE, [pepper, signingKey, sealingKey]);
      return replaced.map((name) => KEYS[name].loss);
    });
  }

  /** Checks every second whether the database was restored or its keys were replaced. If so, calls `onWrong` once. */
  watch(onWrong: (error: WrongKeys) => void): void {
    const job = repeat(
      CHECK_MILLISECONDS,
      () => this.check(),
      (_message, error) => {
        if (!(error instanceof WrongKeys)) return; // other jobs report that the database cannot be reached
        void job.stop();
        onWrong(error);
      },
    );
  }
}

/** `sealingKey`: the id of the key store; null if there is none. */
export function fingerprintsOf(keys: Keys, sealingKey: string | null): KeyFingerprints {
  const publicKey = keys.verifying.export({ type: "spki", format: "der" });
  return {
    pepper: keys.hash("key fingerprint", "").toString("hex").slice(0, 32),
    signingKey: createHash("sha256").update(publicKey).digest("hex").slice(0, 32),
    sealingKey,
  };
}

/** Throws `WrongKeys` if the database is used with other keys than those in `directory`. */
export function requireSameKeys(stored: KeyFingerprints, own: KeyFingerprints, directory: string): void {
  const wrong = differences(stored, own).map((name) => KEYS[name]);
  if (wrong.length === 0) return;
  const files = wrong.map(({ file }) => file).join(", ");
  const which = wrong.length === 1 ? `The file ${files} is not the one` : `The files ${files} are not those`;
  throw new WrongKeys(
    `The keys in ${directory} do not belong to this database. ${which} that the database was used with. Restore the key directory from the backup that belongs to this database, or set KEY_DIR to that directory. Only if those keys are lost or you want to replace them, run \`${commandLine("admin", "adopt-keys")}\`. The consequences of this command: ${wrong.map(({ loss }) => loss).join(" ")}`,
  );
}

function differences(stored: KeyFingerprints, own: KeyFingerprints): KeyName[] {
  return KEY_NAMES.filter((name) => stored[name] !== null && own[name] !== null && stored[name] !== own[name]);
}

/** Returns the fingerprints of the keys that the database is used with. */
export async function storedFingerprints(tx: Pick<EntityManager, "query">): Promise<KeyFingerprints> {
  const [newest]: KeyFingerprints[] = await tx.query(READ);
  return newest ?? { pepper: null, signingKey: null, sealingKey: null };
}
