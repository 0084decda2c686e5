import { afterAll, beforeEach, describe, expect, it } from "@jest/globals";
import { type KeyObject, randomBytes } from "node:crypto";
import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { destroyDurably, publishDurably } from "../../src/platform/sealing/durable-files.js";
import { KeyFolder, memoryFolderOf } from "../../src/platform/sealing/key-files.js";
import { makeMaster, openKeyStore } from "../../src/platform/sealing/key-store.js";
import { open, seal, SEALED_BYTES } from "../../src/platform/sealing/sealed-box.js";
import { settingsProblems } from "../../src/platform/database/settings-check.js";
import fc from "../support/fast-check.js";

const directories: string[] = [];
let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "rotunda-keys-"));
  directories.push(directory);
});
afterAll(() => {
  for (const one of directories) rmSync(one, { recursive: true });
});

/** Opens a single paper. */
async function openOne(key: KeyObject, secret: Buffer, context: Buffer, paper: Buffer): Promise<Buffer | null> {
  return (await open(key, secret, context, [paper]))[0]!;
}

const bytes = (size: number) => fc.uint8Array({ minLength: size, maxLength: size }).map((one) => Buffer.from(one));

describe("a sealed box", () => {
  const store = () => openKeyStore(directory, true)!;

  it("opens only with its key, secret and context, and all papers are different but have the same size", async () => {
    const keys = store();
    const publicKey = keys.createKeyPair("x", "a");
    const otherKey = keys.createKeyPair("x", "b") && keys.read("b")!;
    const key = keys.read("a")!;
    await fc.assert(
      fc.asyncProperty(bytes(16), bytes(16), bytes(32), async (content, context, secret) => {
        const [paper, again] = [
          await seal(publicKey, secret, context, content),
          await seal(publicKey, secret, context, content),
        ];
        expect([paper.length, again.length]).toEqual([SEALED_BYTES, SEALED_BYTES]);
        expect(paper.equals(again)).toBe(false);
        expect(await openOne(key, secret, context, paper)).toEqual(content);
        expect(await openOne(otherKey, secret, context, paper)).toBeNull();
        expect(await openOne(key, Buffer.concat([secret, Buffer.from([1])]), context, paper)).toBeNull();
        expect(await openOne(key, secret, Buffer.concat([context, Buffer.from([1])]), paper)).toBeNull();
      }),
      { numRuns: 30 },
    );
  });

  it("does not open if any byte was changed or if it is not a sealed paper", async () => {
    const keys = store();
    const publicKey = keys.createKeyPair("x", "a");
    const key = keys.read("a")!;
    const [secret, context, content] = [randomBytes(32), randomBytes(16), randomBytes(16)];
    const paper = await seal(publicKey, secret, context, content);
    for (let place = 0; place < paper.length; place += 1) {
      const changed = Buffer.from(paper);
      changed[place]! ^= 1 << (place % 8);
      // X25519 ignores the highest bit of a key, but the encryption also depends on this bit.
      expect([place, await openOne(key, secret, context, changed)]).toEqual([place, null]);
    }
    for (const other of [Buffer.alloc(0), Buffer.alloc(SEALED_BYTES), randomBytes(SEALED_BYTES), paper.subarray(1)])
      expect(await openOne(key, secret, context, other)).toBeNull();
    await expect(seal(publicKey, secret, context, Buffer.alloc(3))).rejects.toThrow(/16 bytes/);
  });
});

describe("the key store", () => {
  const withFolder = (keyDir: string, create: boolean) => openKeyStore(keyDir, create, join(keyDir, "ballots"));

  it("stores each key encrypted in a file that only the owner can read, until it is destroyed", () => {
    const keys = withFolder(directory, true)!;
    keys.createKeyPair("x", "a");
    const path = join(directory, "ballots", "x.a.key");
    expect(statSync(path).mode & 0o777).toBe(0o600);
    const plain = keys.read("a")!.export({ type: "pkcs8", format: "der" }) as Buffer;
    expect(readFileSync(path).includes(plain.subarray(-32))).toBe(false);
    expect(keys.list().map(({ id }) => id)).toEqual(["a"]);
    keys.destroy("a");
    keys.destroy("a");
    expect([keys.read("a"), keys.list()]).toEqual([null, []]);
  });

  it("gives the same keys for the same directory, and others for another directory", () => {
    const [one, same] = [withFolder(directory, true)!, withFolder(directory, false)!];
    one.createKeyPair("x", "a");
    expect(same.read("a")).not.toBeNull();
    expect([same.directoryId, same.placeId()]).toEqual([one.directoryId, one.placeId()]);
    expect(same.derive("paper", "x")).toEqual(one.derive("paper", "x"));
    expect(one.derive("paper", "x")).not.toEqual(one.derive("mark", "x"));
    expect(same.deriveFromKey("a", "options")).toEqual(one.deriveFromKey("a", "options"));
    expect(one.deriveFromKey("b", "options")).toBeNull();
    const elsewhere = withFolder(join(directory, "other"), true)!;
    expect(elsewhere.directoryId).not.toBe(one.directoryId);
    writeFileSync(join(directory, "other", "ballots", "x.a.key"), readFileSync(join(directory, "ballots", "x.a.key")));
    expect(elsewhere.read("a")).toBeNull();
  });

  it("pins a key to one value until the key is destroyed", () => {
    const [one, same] = [withFolder(directory, true)!, withFolder(directory, false)!];
    one.createKeyPair("x", "a");
    expect(same.isPinned("a")).toBe(false);
    const [first, second] = [randomBytes(32), randomBytes(32)];
    expect([one.pin("a", first), same.pin("a", first), same.pin("a", second)]).toEqual([true, true, false]);
    expect(one.isPinned("a")).toBe(true);
    one.destroy("a");
    expect(readdirSync(join(directory, "ballots"))).toEqual(["place-id"]);
  });

  it("keeps keys and pins in the process if it has no folder", () => {
    const [keys, restarted] = [openKeyStore(directory, true)!, openKeyStore(directory, true)!];
    keys.createKeyPair("x", "a");
    expect([keys.pin("a", Buffer.from("one")), keys.pin("a", Buffer.from("two"))]).toEqual([true, false]);
    expect([keys.read("a") !== null, restarted.read("a")]).toEqual([true, null]);
    expect(restarted.placeId()).not.toBe(keys.placeId());
    expect(readdirSync(directory)).toEqual(["sealing-key"]);
    keys.destroy("a");
    expect([keys.list(), keys.isPinned("a")]).toEqual([[], false]);
  });

  it("takes the keys of another folder with their pins, and leaves none there", () => {
    const [before, after] = [withFolder(directory, true)!, openKeyStore(directory, false)!];
    for (const id of ["a", "b"]) before.createKeyPair("x", id);
    before.pin("b", Buffer.from("one"));
    const secrets = (store: typeof after) =>
      ["a", "b"].map((id) => store.deriveFromKey(id, "options")!.toString("hex"));
    const expected = secrets(before);
    after.takeOver(new KeyFolder(join(directory, "ballots")));
    expect(secrets(after)).toEqual(expected);
    expect([after.isPinned("a"), after.pin("b", Buffer.from("two"))]).toEqual([false, false]);
    expect(readdirSync(join(directory, "ballots"))).toEqual(["place-id"]);
  });

  (process.platform === "linux" ? it : it.skip)("has a folder in memory, unless its name leads elsewhere", () => {
    const folder = memoryFolderOf(directory)!;
    expect(folder).toMatch(/^\/dev\/shm\/rotunda-/);
    expect(memoryFolderOf(`${directory}-copy`)).not.toBe(folder);
    symlinkSync(directory, folder);
    try {
      expect(memoryFolderOf(directory)).toBeNull();
    } finally {
      unlinkSync(folder);
    }
  });

  it("does not read damaged keys or keys of other ballots", () => {
    const keys = withFolder(directory, true)!;
    keys.createKeyPair("x", "a");
    const path = join(directory, "ballots", "x.a.key");
    const valid = readFileSync(path);
    writeFileSync(join(directory, "ballots", "x.b.key"), valid);
    expect(keys.read("b")).toBeNull();
    for (const invalid of [valid.subarray(1), Buffer.alloc(0), Buffer.alloc(valid.length)]) {
      writeFileSync(path, invalid);
      expect(keys.read("a")).toBeNull();
    }
  });

  it("is unavailable if its own key is missing, damaged or readable by other users", () => {
    expect(withFolder(directory, false)).toBeNull();
    makeMaster(directory);
    makeMaster(directory);
    expect(withFolder(directory, false)).not.toBeNull();
    chmodSync(join(directory, "sealing-key"), 0o644);
    expect(withFolder(directory, true)).toBeNull();
    chmodSync(join(directory, "sealing-key"), 0o600);
    writeFileSync(join(directory, "sealing-key"), "short");
    expect(withFolder(directory, true)).toBeNull();
    const blocked = join(directory, "blocked");
    makeMaster(blocked);
    writeFileSync(join(blocked, "ballots"), "a file where the folder should be");
    expect(withFolder(blocked, true)).toBeNull();
  });

  it("writes files completely or not at all, and never replaces them", () => {
    const path = join(directory, "file");
    publishDurably(path, Buffer.from("one"));
    publishDurably(path, Buffer.from("three"));
    expect(readFileSync(path, "utf8")).toBe("one");
    expect(readdirSync(directory)).toEqual(["file"]);
    destroyDurably(path);
    destroyDurably(path);
    expect(existsSync(path)).toBe(false);
  });
});

describe("database settings for secret ballots", () => {
  const DEFAULTS: Record<string, string> = {
    log_statement: "none",
    log_parameter_max_length: "-1",
    log_parameter_max_length_on_error: "0",
    log_min_duration_statement: "-1",
    log_min_duration_sample: "-1",
    log_transaction_sample_rate: "0",
    track_commit_timestamp: "off",
    shared_preload_libraries: "pg_stat_statements",
    session_preload_libraries: "",
    local_preload_libraries: "",
    "settings of auto_explain or pgaudit": "no",
    fsync: "on",
    synchronous_commit: "on",
    full_page_writes: "on",
  };
  const problems = (over: Record<string, string>, isDurable = true): string[] =>
    settingsProblems(new Map(Object.entries({ ...DEFAULTS, ...over })), isDurable);

  it("are safe by default", () => expect(problems({})).toEqual([]));

  it.each([
    ["log_statement", "all"],
    ["log_statement", "mod"],
    ["log_min_duration_statement", "0"],
    ["log_min_duration_sample", "100"],
    ["log_transaction_sample_rate", "0.1"],
    ["log_parameter_max_length_on_error", "-1"],
    ["track_commit_timestamp", "on"],
    ["shared_preload_libraries", "auto_explain"],
    ["session_preload_libraries", "x, auto_explain"],
    ["local_preload_libraries", "pgaudit"],
    ["settings of auto_explain or pgaudit", "yes"],
    ["fsync", "off"],
    ["synchronous_commit", "off"],
    ["full_page_writes", "off"],
  ])("are rejected with %s = %s, and the message names the setting", (name, value) => {
    const found = problems({ [name]: value });
    expect(found).toHaveLength(1);
    expect(found[0]).toContain(/librar|auto/.test(name) ? "preloaded libraries" : name);
  });

  it("may log statements without parameters", () => {
    expect(problems({ log_statement: "all", log_min_duration_statement: "0", log_parameter_max_length: "0" })).toEqual(
      [],
    );
  });

  it("are treated as unsafe if they are unknown", () => {
    expect(settingsProblems(new Map(), true).length).toBeGreaterThan(4);
    expect(problems({ fsync: "off" }, false)).toEqual([]);
  });
});
