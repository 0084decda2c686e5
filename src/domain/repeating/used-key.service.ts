import type { Keys } from "../../platform/auth/keys.js";
import type { Database } from "../../platform/database/database.js";
import { canonicalJson, type Json } from "../../platform/kernel/json.js";
import { KeyClaim } from "../identity/key-claim.js";
import { UsedKey } from "../identity/used-key.entity.js";

const DELETED_AT_ONCE = 5000;

const DELETE_EXPIRED = `
  DELETE FROM used_key
  WHERE key_hash = ANY(ARRAY(SELECT key_hash FROM used_key WHERE expires_at <= now() LIMIT $1 FOR UPDATE SKIP LOCKED))`;

/** Hashes, finds and deletes idempotency keys. `KeyClaim` stores them. */
export class UsedKeyService {
  constructor(
    private readonly database: Database,
    private readonly keys: Keys,
  ) {}

  claimFor(accountId: string, key: string, request: Json, resultOf: KeyClaim["resultOf"]): KeyClaim {
    const hashOf = (...parts: Json[]): string =>
      this.keys.hash("idempotency key", canonicalJson(parts)).toString("base64url");
    return new KeyClaim(hashOf(accountId, key), hashOf(accountId, key, request), resultOf);
  }

  find({ keyHash }: KeyClaim): Promise<UsedKey | null> {
    return this.database.read((tx) => tx.findOneBy(UsedKey, { keyHash }));
  }

  async deleteExpired(): Promise<void> {
    for (;;) {
      const [, count]: [unknown, number] = await this.database.transaction((tx) =>
        tx.query(DELETE_EXPIRED, [DELETED_AT_ONCE]),
      );
      if (count < DELETED_AT_ONCE) return;
    }
  }
}
