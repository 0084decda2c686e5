import {
  createCipheriv,
  createDecipheriv,
  createHmac,
  createPrivateKey,
  generateKeyPairSync,
  hkdfSync,
  type KeyObject,
  randomBytes,
  randomInt,
} from "node:crypto";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { publishDurably } from "./durable-files.js";
import { type KeyFiles, KeyFolder, KeysInProcess } from "./key-files.js";
import { isPrivateFile } from "./private-files.js";
import { rawPrivateKey, rawPublicKey } from "./sealed-box.js";

const MASTER = "sealing-key";
const MASTER_BYTES = 48;
const PLACE_ID = "place-id";
const NAME = /^([^.]+)\.([^.]+)\.key$/;

/** The key file of a ballot. */
export interface StoredKey {
  /** The database that the key was created for. */
  readonly owner: string;
  readonly id: string;
  readonly fileName: string;
  /** The time of the file, in milliseconds. */
  readonly madeAt: number;
}

/**
 * Opens the key store. With `create`, creates the master key in `directory` if it is missing. The keys of ballots are in
 * `folder`, or without one in this process. Returns null if the master key is missing, damaged or readable by other users, or
 * if the folder is not writable or cannot be private. Secret ballots are then not possible.
 */
export function openKeyStore(directory: string, create: boolean, folder: string | null = null): KeyStore | null {
  if (create && !existsSync(join(directory, MASTER))) makeMaster(directory);
  const master = readMaster(directory);
  const files = master && (folder === null ? new KeysInProcess() : KeyFolder.open(folder));
  if (!files) return null;
  if (!files.read(PLACE_ID)) files.create(PLACE_ID, Buffer.from(String(randomInt(1, 2 ** 31))));
  return new KeyStore(files, master);
}

export function listKeys(files: KeyFiles): StoredKey[] {
  return files.names().flatMap((fileName) => {
    const [, owner, id] = NAME.exec(fileName) ?? [];
    const madeAt = owner && id ? files.madeAt(fileName) : null;
    return madeAt === null ? [] : [{ owner: owner!, id: id!, fileName, madeAt }];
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

/** Creates the master key, which encrypts all other keys. Does nothing if it exists. */
export function makeMaster(directory: string): void {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  publishDurably(join(directory, MASTER), Buffer.from(randomBytes(MASTER_BYTES).toString("hex")));
}

/** The keys that open sealed papers of secret ballots. They are never stored in the database. */
export class KeyStore {
  /** Identifies the master key. Servers that share it have the same id. */
  readonly directoryId: string;
  private readonly secret: Buffer;

  constructor(
    private readonly files: KeyFiles,
    master: Buffer,
  ) {
    this.directoryId = directoryIdOf(master);
    this.secret = master.subarray(16);
  }

  isWritable(): boolean {
    return this.files.isWritable();
  }

  /** Returns a number that is the same for servers that share the keys of ballots; 0 if the folder was emptied. */
  placeId(): number {
    return Number(this.files.read(PLACE_ID)?.toString()) || 0;
  }

  /** Creates a key pair, stores the private key and returns the public key (32 bytes). */
  createKeyPair(owner: string, id: string): Buffer {
    const { publicKey, privateKey } = generateKeyPairSync("x25519");
    const nonce = randomBytes(12);
    const cipher = createCipheriv("aes-256-gcm", this.wrappingKey(), nonce);
    cipher.setAAD(Buffer.from(id));
    const plain = privateKey.export({ type: "pkcs8", format: "der" }) as Buffer;
    const wrapped = Buffer.concat([nonce, cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
    plain.fill(0);
    this.files.create(`${owner}.${id}.key`, wrapped);
    return rawPublicKey(publicKey);
  }

  /** Returns the private key; null if it is missing or damaged. */
  read(id: string): KeyObject | null {
    // Ids are unique, so the database that the key was created for does not matter here.
    const name = this.files.names().find((fileName) => NAME.exec(fileName)?.[2] === id);
    const wrapped = name && this.files.read(name);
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

  /** Overwrites and deletes the private key and its pinned hash. Does nothing if they do not exist. */
  destroy(id: string): void {
    const copies = this.files.names().filter((name) => name.includes(`.${id}.key`)); // a crash can leave a draft
    for (const name of [...copies, pinOf(id)]) this.files.destroy(name);
  }

  list(): StoredKey[] {
    return listKeys(this.files);
  }

  /** Moves the keys of another folder here, each after its pinned hash. It can be repeated after a crash. */
  takeOver(folder: KeyFolder): void {
    for (const { id, fileName } of listKeys(folder)) {
      for (const name of [pinOf(id), fileName]) {
        const content = folder.read(name);
        if (content) this.files.create(name, content);
      }
      for (const name of [fileName, pinOf(id)]) folder.destroy(name);
    }
  }

  /** Stores the hash of the only papers that the key may open. Returns false if another hash was stored before. */
  pin(id: string, hash: Buffer): boolean {
    this.files.create(pinOf(id), hash);
    return this.files.read(pinOf(id))?.equals(hash) ?? false;
  }

  isPinned(id: string): boolean {
    return this.files.read(pinOf(id)) !== null;
  }

  /** Derives a 32-byte secret for a purpose and an id. It cannot be computed from the database alone. */
  derive(purpose: string, id: string): Buffer {
    return createHmac("sha256", this.secret).update(purpose).update("\0").update(id).digest();
  }

  /**
   * Derives a 32-byte secret from the private key, so that nobody can compute it after the key was destroyed. Returns
   * null if the key is missing or damaged.
   */
  deriveFromKey(id: string, purpose: string): Buffer | null {
    const key = this.read(id);
    return key && createHmac("sha256", rawPrivateKey(key)).update(purpose).digest();
  }

  private wrappingKey(): Buffer {
    return Buffer.from(hkdfSync("sha256", this.secret, Buffer.alloc(0), "rotunda wrap v1", 32));
  }
}

const pinOf = (id: string): string => `${id}.count`;
