import { storedIdentity } from "../../../event-log/database-identity.js";
import type { Transactions } from "../../../event-log/transactions.js";
import type { KeyStore, StoredKey } from "../../../platform/sealing/key-store.js";
import { foreignKeyNotice, isOwnKey, lockKey } from "./ballot-keys.js";

/** A key that is older than this and has no ballot belongs to an opening that failed. No opening takes that long. */
const ORPHAN_MS = 600_000;

/** Cleans up after crashes: destroys keys that are no longer needed, and reports those that another database may need. */
export class KeyCleanupService {
  /** The file names of the keys that were reported. */
  private readonly reported = new Set<string>();

  constructor(
    private readonly transactions: Transactions,
    private readonly store: KeyStore | null,
    private readonly log: (message: string, error?: unknown) => void,
  ) {}

  /** Destroys the keys of ballots that are over or were never opened. */
  async cleanUp(): Promise<void> {
    const keys = this.store?.list() ?? [];
    if (keys.length === 0) return;
    const identity = await this.transactions.read(storedIdentity);
    const overByBallot = await this.readOver(keys.map(({ id }) => id));
    for (const key of keys) {
      const isOver = overByBallot.get(key.id);
      if (isOver) this.tryDestroy(key);
      if (isOver === undefined) await (isOwnKey(key, identity) ? this.destroyOrphan(key) : this.reportForeign(key));
    }
  }

  private async destroyOrphan(key: StoredKey): Promise<void> {
    if (Date.now() - key.madeAt <= ORPHAN_MS || (await this.hasBallot(key))) return;
    if (this.tryDestroy(key)) this.log(`the key of ballot ${key.id} was destroyed: the database has no such ballot`);
  }

  private async reportForeign(key: StoredKey): Promise<void> {
    if (this.reported.has(key.fileName) || (await this.hasBallot(key))) return;
    this.reported.add(key.fileName);
    this.log(foreignKeyNotice(key));
  }

  /** Waits for the opening of the ballot. A new key looks old if the clock has jumped or the file server has another time. */
  private hasBallot({ id }: StoredKey): Promise<boolean> {
    return this.transactions.run(null, async (tx) => {
      await lockKey(tx, id);
      const ballots: unknown[] = await tx.query("SELECT FROM ballot WHERE id::text = $1", [id]);
      return ballots.length > 0;
    });
  }

  /** Returns false if the key cannot be removed, so that the others are still destroyed. */
  private tryDestroy({ id }: StoredKey): boolean {
    try {
      this.store!.destroy(id);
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
}
