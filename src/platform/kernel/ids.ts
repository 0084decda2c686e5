import { createHash, randomBytes, randomUUID } from "node:crypto";

const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i;

/**
 * Returns whether the text is a UUID of any version. PostgreSQL reports an error for anything else in a uuid column.
 */
export function isUuid(value: string): boolean {
  return UUID.test(value);
}

let lastMillisecond = 0;
let counter = 0;

/**
 * Returns a UUIDv7 (RFC 9562), which reveals the time of its creation. Generated here because PostgreSQL has no
 * function for it before version 18. The 12 bits after the time count within a millisecond, so ids of one process are
 * sorted.
 */
export function uuidv7(now: number = Date.now()): string {
  counter = now > lastMillisecond ? randomBytes(1).readUInt8() : counter + 1;
  lastMillisecond = Math.max(now, lastMillisecond);
  if (counter > 0xfff) {
    counter = 0;
    lastMillisecond += 1;
  }
  const bytes = randomBytes(16);
  bytes.writeUIntBE(lastMillisecond, 0, 6);
  bytes.writeUInt16BE(0x7000 | counter, 6);
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8);
  const hex = bytes.toString("hex");
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`;
}

/** Returns a random UUID, for rows whose order of creation must stay secret. */
export function uuidv4(): string {
  return randomUUID();
}

/**
 * Returns an id for an object that is stored without one. It is the same for equal parts, and nobody can read the parts
 * from it.
 */
export function derivedId(...parts: readonly (string | null)[]): string {
  return createHash("sha256").update(JSON.stringify(parts)).digest("base64url").slice(0, 22);
}

/** Returns a UUID of version 8 that is the same for equal parts. */
export function derivedUuid(...parts: readonly string[]): string {
  const hex = createHash("sha256").update(JSON.stringify(parts)).digest("hex");
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-8${hex.slice(12, 15)}-8${hex.slice(15, 18)}-${hex.slice(18, 30)}`;
}
