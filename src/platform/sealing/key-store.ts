import {
  createCipheriv,
  createDecipheriv,
  createHmac,
  createPrivateKey,
  generateKeyPairSync,
  hkdfSync,
  type KeyObject,
  randomBytes,
} from "node:crypto";
import { accessSync, constants, existsSync, mkdirSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { destroyDurably, publishDurably, syncDirectory, writeDurably } from "./durable-files.js";
import { canBePrivate, isPrivateFile } from "./private-files.js";
import { rawPrivateKey, rawPublicKey } from "./sealed-box.js";

const MASTER = "sealing-key";
const MASTER_BYTES = 48;

/** A key file in the directory. */
export interface StoredKey {
  /** The database that the key was created for. */
  readonly owner: string;
  readonly id: string;
  readonly fileName: string;
  /** The time of the file, in milliseconds. */
  readonly madeAt: number;
}

/** The keys that open sealed papers of secret ballots. They are files, and are never stored in the database. */
export interface KeyStore {
  /** Identifies the directory. Servers that share it have the same id. */
  readonly directoryId: string;
  /** Does not create a folder that has vanished: it may be a shared file system that is no longer mounted. */
  isWritable(): boolean;
  /** Creates a key pair, stores the private key on the disk and returns the public key (32 bytes). */
  createKeyPair(owner: string, id: string): Buffer;
  /** Returns the private key; null if it is missing or damaged. */
  read(id: string): KeyObject | null;
  /** Overwrites and deletes the private key and its pinned hash. Does nothing if they do not exist. */
  destroy(id: string): void;
  list(): StoredKey[];
  /**
   * Stores the hash of the only papers that the key may open. Returns false if another hash was stored before. The hash
   * is on the disk when this returns.
   */
  pin(id: string, hash: Buffer): boolean;
  isPinned(id: string): boolean;
  /** Derives a 32-byte secret for a purpose and an id. It cannot be computed from the database alone. */
  derive(purpose: string, id: string): Buffer;
  /**
   * Derives a 32-byte secret from the private key, so that nobody can compute it after the key was destroyed. Returns
   * null if the key is missing or damaged.
   */
  deriveFromKey(id: string, purpose: string): Buffer | null;
}

/**
 * Opens the key store. With `create`, creates the master key if it is missing. Returns null if the master key is
 * missing, damaged or readable by other users, or if the folder for the keys of ballots is not writable or cannot be private.
 * Secret ballots are then not possible.
 */
export function openKeyStore(
  directory: string,
  create: boolean,
  ballotDirectory = join(directory, "ballots"),
): KeyStore | null {
  if (create && !existsSync(join(directory, MASTER))) makeMaster(directory);
  const master = readMaster(directory);
  return master && canBePrivate(ballotDirectory) && makeFolder(ballotDirectory) && isWritable(ballotDirectory)
    ? new FileKeyStore(ballotDirectory, master)
    : null;
}

/** Returns the keys in the folder for the keys of ballots; none if there is no such folder. */
export function listKeys(folder: string): StoredKey[] {
  return namesIn(folder).flatMap((fileName) => {
    const [, owner, id] = NAME.exec(fileName) ?? [];
    const stat = owner && id ? unlessMissing(() => statSync(join(folder, fileName))) : null;
    return stat ? [{ owner: owner!, id: id!, fileName, madeAt: stat.mtimeMs }] : [];
  });
}

/** Returns the master key; null if it is missing, damaged or readable by other users. */
export function readMaster(directory: string): Buffer | null {
  const path = join(directory, MASTER);
  if (!existsSync(path) || !isPrivateFile(path)) return null;
  const master = Buffer.from(readFileSync(path, "utf8").trim(), "hex");
  return master.length === MASTER_BYTES ? master : null;
}

/** Returns the part of the master key that is not secret, as a UUID. */
export function directoryIdOf(master: Buffer): string {
  const id = master.subarray(0, 16).toString("hex");
  return id.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, "$1-$2-$3-$4-$5");
}

/** Returns false if the folder is missing and cannot be created. Key directories may be mounted read-only. */
function makeFolder(folder: string): boolean {
  try {
    if (mkdirSync(folder, { recursive: true, mode: 0o700 }) !== undefined) syncDirectory(dirname(folder));
    return true;
  } catch {
    return false;
  }
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return statSync(folder).isDirectory();
  } catch {
    return false;
  }
}

/** Creates the master key, which encrypts all other keys. Does nothing if it exists. */
export function makeMaster(directory: string): void {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  publishDurably(join(directory, MASTER), Buffer.from(randomBytes(MASTER_BYTES).toString("hex")));
}

class FileKeyStore implements KeyStore {
  readonly directoryId: string;
  private readonly secret: Buffer;

  constructor(
    private readonly directory: string,
    master: Buffer,
  ) {
    this.directoryId = directoryIdOf(master);
    this.secret = master.subarray(16);
  }

  isWritable(): boolean {
    return isWritable(this.directory);
  }

  createKeyPair(owner: string, id: string): Buffer {
    const { publicKey, privateKey } = generateKeyPairSync("x25519");
    const nonce = randomBytes(12);
    const cipher = createCipheriv("aes-256-gcm", this.wrappingKey(), nonce);
    cipher.setAAD(Buffer.from(id));
    const plain = privateKey.export({ type: "pkcs8", format: "der" }) as Buffer;
    const wrapped = Buffer.concat([nonce, cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
    plain.fill(0);
    // A crash can leave an incomplete file. That does no harm, because the ballot was not opened then.
    writeDurably(join(this.directory, `${owner}.${id}.key`), wrapped);
    return rawPublicKey(publicKey);
  }

  read(id: string): KeyObject | null {
    const [path] = this.pathsOf(id);
    const wrapped = path && readIfThere(path);
    if (!wrapped) return null;
    try {
      const decipher = createDecipheriv("aes-256-gcm", this.wrappingKey(), wrapped.subarray(0, 12));
      decipher.setAAD(Buffer.from(id));
      decipher.setAuthTag(wrapped.subarray(-16));
      const plain = Buffer.concat([decipher.update(wrapped.subarray(12, -16)), decipher.final()]);
      const key = createPrivateKey({ key: plain, type: "pkcs8", format: "der" });
      plain.fill(0);
      return key;
    } catch {
      return null;
    }
  }

  destroy(id: string): void {
    for (const path of this.pathsOf(id)) destroyDurably(path);
    destroyDurably(this.pinOf(id));
  }

  list(): StoredKey[] {
    return listKeys(this.directory);
  }

  pin(id: string, hash: Buffer): boolean {
    publishDurably(this.pinOf(id), hash);
    return readIfThere(this.pinOf(id))?.equals(hash) ?? false;
  }

  isPinned(id: string): boolean {
    return readIfThere(this.pinOf(id)) !== null;
  }

  derive(purpose: string, id: string): Buffer {
    return createHmac("sha256", this.secret).update(purpose).update("\0").update(id).digest();
  }

  deriveFromKey(id: string, purpose: string): Buffer | null {
    const key = this.read(id);
    return key && createHmac("sha256", rawPrivateKey(key)).update(purpose).digest();
  }

  private wrappingKey(): Buffer {
    return Buffer.from(hkdfSync("sha256", this.secret, Buffer.alloc(0), "rotunda wrap v1", 32));
  }

  /** Ids are unique, so the database that the key was created for does not matter here. */
  private pathsOf(id: string): string[] {
    const names = namesIn(this.directory).filter((name) => NAME.exec(name)?.[2] === id);
    return names.map((name) => join(this.directory, name));
  }

  private pinOf(id: string): string {
    return join(this.directory, `${id}.count`);
  }
}

const NAME = /^([^.]+)\.([^.]+)\.key$/;

const namesIn = (folder: string): string[] => unlessMissing(() => readdirSync(folder)) ?? [];
const readIfThere = (path: string): Buffer | null => unlessMissing(() => readFileSync(path));

/**
 * Returns null only if the file or its folder does not exist. Other errors are thrown, because they do not prove that a
 * key is missing.
 */
function unlessMissing<T>(read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT" || code === "ENOTDIR") return null;
    throw error;
  }
}
