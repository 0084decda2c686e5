import type { Transactions } from "../../../event-log/transactions.js";
import type { KeyStore } from "../../../platform/sealing/key-store.js";
import { SealFault } from "../ballot.enums.js";
import { recordSealFault } from "./seal-faults.js";

/**
 * Finds the open ballots whose keys this server lacks. Other servers may still have them, so the stored fault KEY_MISSING only
 * informs the clients: each server decides by its own keys. A server stores the fault once, and one with the key removes it.
 */
export class MissingKeysService {
  /** The ballots for which this server has stored the fault. */
  private readonly reported = new Set<string>();

  constructor(
    private readonly transactions: Transactions,
    private readonly store: KeyStore | null,
    private readonly log: (message: string) => void,
  ) {}

  /** Stores the fault for open ballots without a key, and removes it from those with one. */
  async check(): Promise<void> {
    const { store } = this;
    if (!store) return;
    const open: { id: string; fault: SealFault | null }[] = await this.transactions.read((tx) =>
      tx.query(
        "SELECT b.id, s.fault FROM ballot b JOIN ballot_seal s ON s.ballot_id = b.id WHERE b.closed_at IS NULL AND s.directory_id = $1",
        [store.directoryId],
      ),
    );
    for (const { id, fault } of open) {
      if (store.read(id) === null) {
        await this.report(id);
        continue;
      }
      this.reported.delete(id);
      if (fault === SealFault.KEY_MISSING) await this.transactions.run(null, (tx) => recordSealFault(tx, id, null));
    }
  }

  /** Stores and logs that this server lacks the key of a ballot, unless it has done so before. */
  async report(ballotId: string): Promise<void> {
    if (this.reported.has(ballotId)) return;
    const isOpen = await this.transactions.run(null, async (tx) => {
      await recordSealFault(tx, ballotId, SealFault.KEY_MISSING);
      // The key is also gone if the ballot has just ended.
      const open: unknown[] = await tx.query("SELECT FROM ballot WHERE id = $1 AND closed_at IS NULL", [ballotId]);
      return open.length > 0;
    });
    if (!isOpen || this.reported.has(ballotId)) return;
    this.reported.add(ballotId);
    this.log(
      `the key of the open secret ballot ${ballotId} is missing: this server can neither accept its votes nor count it`,
    );
  }

  /** Returns whether this server has reported a key as missing, and still lacks it. */
  includes(ballotId: string): boolean {
    return this.reported.has(ballotId) && !this.store?.read(ballotId);
  }
}
