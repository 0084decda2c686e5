import { createHash } from "node:crypto";
import type { EntityManager } from "typeorm";
import type { StoredKey } from "../../../platform/sealing/key-store.js";

/**
 * Returns the name of the database for key files. It is made from the identity of the database server, which a restored
 * dump or a promoted standby does not share; "unknown" if the identity cannot be read.
 */
export function ownerOf(identity: string | null): string {
  return identity === null ? "unknown" : createHash("sha256").update(identity).digest("hex").slice(0, 32);
}

/** Locks the key of a ballot until the commit. The transaction that opens the ballot holds this lock before the key exists. */
export async function lockKey(tx: EntityManager, ballotId: string): Promise<void> {
  await tx.query("SELECT pg_advisory_xact_lock(hashtextextended('ballot key ' || $1::text, 0))", [ballotId]);
}

/**
 * Returns whether this database has certainly created the key. Only then may a key without a ballot be destroyed: a promoted
 * standby cannot be told from a copy whose original still holds the ballot.
 */
export function isOwnKey({ owner }: StoredKey, identity: string | null): boolean {
  return identity !== null && owner === ownerOf(identity);
}

/** Returns what the operator must know about a key that has no ballot and is not this database's own. */
export function foreignKeyNotice({ fileName }: StoredKey): string {
  return `The key ${fileName} has no ballot in this database. A failover or a restore has lost the ballot, or another database uses the same BALLOT_KEY_DIR. With that database or its WAL, the key reveals every vote of the ballot. Unless the ballot is still open there, destroy the file with \`shred -u\`.`;
}
