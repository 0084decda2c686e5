import {
  createHmac,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
} from "node:crypto";
import { mkdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { commandLine } from "../package-root.js";
import { publishDurably } from "../sealing/durable-files.js";
import { canBePrivate, isPrivateFile, privacyRemedy } from "../sealing/private-files.js";

/** The secret keys of the server. They are stored in files, never in the database, and have no defaults. */
export interface Keys {
  readonly signing: KeyObject;
  readonly verifying: KeyObject;
  /** Returns a keyed hash of an access code or refresh token. The database stores only this hash. */
  hash(purpose: string, secret: string): Buffer;
}

/** The keys are missing, damaged or readable by other users. The message says what to do. */
export class KeysMissing extends Error {}

const SIGNING = "signing-key.pem";
const PEPPER = "pepper";
/** All files that belong into the backup of a key directory. The keys of open secret ballots do not. */
export const KEY_FILES = [PEPPER, "sealing-key", SIGNING];

/**
 * Reads the keys from a directory. With `create`, creates missing keys (files 0600, directory 0700). Throws
 * `KeysMissing` if the keys cannot be used.
 */
export function loadKeys(directory: string, create: boolean): Keys {
  const complete = [SIGNING, PEPPER].every((name) => exists(join(directory, name)));
  if (!complete && !create) {
    throw new KeysMissing(
      `There are no keys in ${directory}. For a new database, create them once with \`${commandLine("admin", "make-keys")}\` and include them in your backups. For an existing one, restore them from the backup or set KEY_DIR.`,
    );
  }
  if (!complete) makeKeys(directory);
  for (const name of [SIGNING, PEPPER]) {
    const path = join(directory, name);
    if (!isPrivateFile(path)) throw new KeysMissing(notPrivate(path));
  }
  const signing = readSigningKey(join(directory, SIGNING));
  const pepper = Buffer.from(readFileSync(join(directory, PEPPER), "utf8").trim(), "hex");
  if (pepper.length < 32)
    throw new KeysMissing(`${join(directory, PEPPER)} is damaged: it must contain 64 hexadecimal digits.`);
  return {
    signing,
    verifying: createPublicKey(signing),
    hash: (purpose, secret) => createHmac("sha256", pepper).update(purpose).update("\0").update(secret).digest(),
  };
}

export const notPrivate = (path: string): string =>
  `${path} can be read by others, or changed by its group. ${privacyRemedy(path)}`;

/** Throws `KeysMissing` if keys that are written to this directory would not be private. */
export function requirePrivateFolder(directory: string): void {
  if (!canBePrivate(directory))
    throw new KeysMissing(
      `Other users may be able to read keys in ${directory}. Change KEY_DIR or DATA_DIR. ${privacyRemedy(directory)}`,
    );
}

function readSigningKey(path: string): KeyObject {
  const content = readFileSync(path);
  try {
    return createPrivateKey(content);
  } catch {
    throw new KeysMissing(`${path} is damaged: it must contain a private key in PEM format.`);
  }
}

/** Creates new keys. Throws `KeysMissing` if only one file is missing: with a new pepper, no access code would work. */
export function makeKeys(directory: string): void {
  const found = [SIGNING, PEPPER].filter((name) => exists(join(directory, name)));
  if (found.length === 1)
    throw new KeysMissing(
      `${directory} contains ${found[0]} but not the other key. Restore the missing file from your backup; without it no access code works.`,
    );
  requirePrivateFolder(directory);
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const { privateKey } = generateKeyPairSync("ed25519");
  publishDurably(join(directory, SIGNING), Buffer.from(privateKey.export({ type: "pkcs8", format: "pem" })));
  try {
    publishDurably(join(directory, PEPPER), Buffer.from(randomBytes(32).toString("hex")));
  } catch (error) {
    rmSync(join(directory, SIGNING)); // one key without the other would prevent every later start
    throw error;
  }
}

/** Unlike `existsSync`, throws if this user may not look into the directory. */
function exists(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false }) !== undefined;
}
