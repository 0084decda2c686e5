import { storedIdentity } from "../../../event-log/database-identity.js";
import type { Transactions } from "../../../event-log/transactions.js";
import type { KeyStore, StoredKey } from "../../../platform/sealing/key-store.js";
import { SealFault } from "../ballot.enums.js";
import { lockKey, ownerOf } from "./sealing.service.js";
import { recordSealFault } from "./seal-faults.js";

/** A key that is older than this and has no ballot belongs to an opening that failed. No opening takes that long. */
const ORPHAN_MS = 600_000;

/** Cleans up after crashes: destroys keys that are no longer needed, and finds open ballots whose keys are missing. */
export class KeyCleanupService {
  constructor(
    private readonly transactions: Transactions,
    private readonly store: KeyStore | null,
    private readonly log: (message: string, error?: unknown) => void,
    private readonly now: () => number = Date.now,
  ) {}

  /** Destroys the keys of ballots that are over or were never opened, and returns their number. */
  async cleanUp(): Promise<number> {
    const { store } = this;
    if (!store) return 0;
    await this.recordMissingKeys(store);
    const keys = store.list();
    if (keys.length === 0) return 0;
    const identity = await this.transactions.read(storedIdentity);
    const overByBallot = await this.readOver(keys.map(({ id }) => id));
    let destroyed = 0;
    for (const key of keys) {
      const isUnused = overByBallot.get(key.id) ?? (await this.isOrphan(key, identity));
      if (isUnused && this.tryDestroy(store, key)) destroyed += 1;
    }
    return destroyed;
  }

  /**
   * Returns whether a key without a ballot belongs to an opening that was rolled back. Returns false if another
   * database may have created the key (this one can be a copy of it), or if the opening may still commit.
   */
  private async isOrphan({ id, owner, madeAt }: StoredKey, identity: string | null): Promise<boolean> {
    if (identity === null || owner !== ownerOf(identity) || this.now() - madeAt <= ORPHAN_MS) return false;
    // A new key looks old if the clock has jumped or the file server has another time. The lock waits for its opening.
    return this.transactions.run(null, async (tx) => {
      await lockKey(tx, id);
      const ballots: unknown[] = await tx.query("SELECT FROM ballot WHERE id::text = $1", [id]);
      return ballots.length === 0;
    });
  }

  /** Returns false if the key cannot be removed, so that the others are still destroyed. */
  private tryDestroy(store: KeyStore, { id }: StoredKey): boolean {
    try {
      store.destroy(id);
      return true;
    } catch (error) {
      this.log(`the key of ballot ${id} could not be destroyed`, error);
      return false;
    }
  }

  /** Returns, by ballot id, whether each existing ballot is over. */
  private async readOver(ballotIds: readonly string[]): Promise<Map<string, boolean>> {
    const rows: { id: string; over: boolean }[] = await this.transactions.read((tx) =>
      tx.query("SELECT id, closed_at IS NOT NULL AS over FROM ballot WHERE id::text = ANY($1)", [ballotIds]),
    );
    return new Map(rows.map(({ id, over }) => [id, over]));
  }

  /** Stores the fault KEY_MISSING for open ballots without a key, and removes it if the key is back. */
  private async recordMissingKeys(store: KeyStore): Promise<void> {
    const open: { id: string; fault: string | null }[] = await this.transactions.read((tx) =>
      tx.query(
        `SELECT b.id, s.fault FROM ballot b JOIN ballot_seal s ON s.ballot_id = b.id
         WHERE b.closed_at IS NULL AND s.directory_id = $1 AND coalesce(s.fault, 'KEY_MISSING') = 'KEY_MISSING'`,
        [store.directoryId],
      ),
    );
    for (const { id, fault } of open) {
      const hasKey = store.read(id) !== null;
      if (hasKey === (fault === null)) continue;
      const newFault = hasKey ? null : SealFault.KEY_MISSING;
      const isNew = await this.transactions.run(null, (tx) => recordSealFault(tx, id, newFault));
      if (isNew && !hasKey)
        this.log(
          `the key of the open secret ballot ${id} is missing: the ballot accepts no votes and cannot be counted`,
        );
    }
  }
}
