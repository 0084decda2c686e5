import { createHash, createHmac } from "node:crypto";
import type { EntityManager } from "typeorm";
import { storedIdentity } from "../../../event-log/database-identity.js";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { secrecyProblems } from "../../../platform/database/settings-check.js";
import { storedFingerprints } from "../../../platform/auth/key-binding.js";
import type { Encryption } from "../../../platform/http/network.js";
import { Refusal, refuse } from "../../../platform/kernel/refusal.js";
import { keyPlacesInUse } from "../../../platform/sealing/key-places.js";
import type { KeyStore } from "../../../platform/sealing/key-store.js";
import { open, seal } from "../../../platform/sealing/sealed-box.js";
import type { Ballot } from "../ballot.entity.js";
import { BallotSealFaulty } from "../ballot.errors.js";
import { SealFault, VoteChoice } from "../ballot.enums.js";
import type { Tally } from "../majority.rules.js";
import { RuleSet } from "../../conference/rule-sets/rule-set.entity.js";
import { lockKey, ownerOf } from "./ballot-keys.js";
import { countDifferingVoters, mayDisclose, MAX_DISCLOSED } from "./disclosure.rules.js";
import { eligibleIds, lockDisclosure, voterIds, votersOfDisclosedBallots } from "./earlier-ballots.js";
import { MissingKeysService } from "./missing-keys.service.js";
import { BallotSeal } from "./secret.entity.js";
import { SecretBallotObstacle } from "./secret.enums.js";
import { recordSealFault } from "./seal-faults.js";

// Clients of the API get these messages. They name commands without `commandLine()`, which can contain a path.
const NO_KEY =
  "This server cannot seal votes. Its sealing key is missing, damaged or readable by other users, or it cannot write to BALLOT_KEY_DIR. The operator can find the cause with the command `doctor`.";
const REPLACED_KEY =
  "This server still uses keys that were replaced with the command `admin adopt-keys`, so the other servers could not count its votes. The operator must restart it with the new KEY_DIR.";
const KEYS_NOT_SHARED =
  "The servers of this database do not share the keys of ballots, so some could not accept votes. The operator must give all of them the same BALLOT_KEY_DIR, and restart them.";

/** All choices, in the order in which the API returns the options. */
export const CHOICES = [VoteChoice.FOR, VoteChoice.AGAINST, VoteChoice.ABSTAIN];

/** The result of counting a secret ballot. If `isDisclosed` is false, the tally must not be stored. */
export interface SecretCount {
  readonly tally: Tally;
  readonly papers: number;
  /** Hexadecimal SHA-256 of all sealed papers in ascending order, so that it does not reveal the order of casting. */
  readonly papersHash: string;
  /** Whether the counts may be published. Otherwise only the outcome is. */
  readonly isDisclosed: boolean;
}

/** Seals the votes of secret ballots, and opens and counts them at the close. */
export class SealingService {
  readonly missingKeys: MissingKeysService;
  /** If true, others on the network could read votes on their way, or pose as this server. */
  readonly lacksCertificate: boolean;

  constructor(
    private readonly transactions: Transactions,
    private readonly store: KeyStore | null,
    private readonly log: (message: string, error?: unknown) => void,
    /** If true, secret ballots are not available while the settings of the database risk losing committed votes. */
    private readonly isDurable = true,
    encryption: Encryption = "proxy",
  ) {
    this.lacksCertificate = encryption === "none" || encryption === "self-signed";
    this.missingKeys = new MissingKeysService(transactions, store, log);
  }

  async findObstacle(): Promise<SecretBallotObstacle | null> {
    if (this.lacksCertificate) return SecretBallotObstacle.NO_CERTIFICATE;
    return (await this.transactions.read((tx) => this.findProblem(tx))) ? SecretBallotObstacle.SERVER_SETTINGS : null;
  }

  /** Returns a sentence that says why this server cannot open secret ballots; null if it can. */
  async findProblem(tx: EntityManager): Promise<string | null> {
    if (!this.store?.isWritable()) return NO_KEY;
    if ((await storedFingerprints(tx)).sealingKey !== this.store.directoryId) return REPLACED_KEY;
    const placeId = this.store.placeId();
    if ((await keyPlacesInUse(tx)).some((inUse) => inUse !== placeId)) return KEYS_NOT_SHARED;
    const [fault] = await secrecyProblems(tx, this.isDurable);
    return fault ? `The settings of the database could reveal or lose votes: ${fault}.` : null;
  }

  /** Creates the keys of a ballot. The private key is stored when this resolves. Returns warnings for the chair. */
  async createSeal(tx: EntityManager, ballot: Ballot): Promise<string[]> {
    await lockKey(tx, ballot.id);
    const publicKey = this.store!.createKeyPair(ownerOf(await storedIdentity(tx)), ballot.id);
    const directoryId = this.store!.directoryId;
    await tx.insert(BallotSeal, { ballotId: ballot.id, directoryId, publicKey, fault: null });
    return this.warnings(tx, ballot);
  }

  /** Returns why this server cannot accept votes in a ballot; null if it can, provided that it has `optionIds()`. */
  faultOf({ ballotId, directoryId, fault }: BallotSeal): SealFault | null {
    if (isFaultOfPapers(fault)) return fault;
    if (directoryId !== this.store?.directoryId) return SealFault.SEALED_ELSEWHERE;
    return this.store.isPinned(ballotId) ? SealFault.COUNT_BEGUN : null;
  }

  /** Returns the fault that this server shows for an open ballot. It does not show that another server lacks the key. */
  shownFault(ballotSeal: BallotSeal): SealFault | null {
    const { ballotId, fault } = ballotSeal;
    if (fault === null) return this.missingKeys.includes(ballotId) ? SealFault.KEY_MISSING : null;
    return isFaultOfPapers(fault) || !this.hasKey(ballotSeal) ? fault : null;
  }

  /**
   * Returns the option ids of a ballot in the order of `CHOICES`; null if this server does not have its key. The ids are
   * derived from the key and not stored. So a change of the database cannot give an option another meaning, and after the
   * close nobody can find out which choice an id meant.
   */
  optionIds({ ballotId, directoryId }: Pick<BallotSeal, "ballotId" | "directoryId">): string[] | null {
    if (directoryId !== this.store?.directoryId) return null;
    const secret = this.store.deriveFromKey(ballotId, "options");
    return secret && CHOICES.map((choice) => uuidOf(createHmac("sha256", secret).update(choice).digest()));
  }

  /** Seals a vote. All sealed papers have the same length. */
  sealPaper({ ballotId, publicKey }: BallotSeal, optionId: string): Promise<Buffer> {
    return seal(publicKey, this.paperSecret(ballotId), bytesOf(ballotId), bytesOf(optionId));
  }

  /** Returns the keyed hash of an idempotency key. Without the key directory, nobody can find the key by trying. */
  markKey(ballotId: string, participationId: string, key: string): Buffer {
    if (!this.store) return refuse(new BallotSealFaulty(SealFault.SEALED_ELSEWHERE));
    return this.store.derive("mark", `${ballotId}\0${participationId}\0${key}`);
  }

  /** Opens and counts all papers. Throws `BallotSealFaulty` if the key is missing or the papers were changed. */
  async countPapers(tx: EntityManager, ballot: Ballot): Promise<SecretCount> {
    const ballotSeal = await tx.findOneByOrFail(BallotSeal, { ballotId: ballot.id });
    const rows: { sealed: Buffer }[] = await tx.query(
      "SELECT sealed FROM sealed_paper WHERE ballot_id = $1 ORDER BY sealed",
      [ballot.id],
    );
    const voters = await voterIds(tx, ballot.id);
    if (rows.length !== voters.size) refuse(new BallotSealFaulty(SealFault.PAPERS_DIFFER));
    const hash = createHash("sha256");
    for (const { sealed } of rows) hash.update(sealed);
    const papersHash = hash.digest();
    const tally = await this.openPapers(ballotSeal, rows, papersHash);
    const { rules } = await tx.findOneByOrFail(RuleSet, { id: ballot.ruleSetId });
    await lockDisclosure(tx, ballot);
    const earlier = await votersOfDisclosedBallots(tx, ballot, voters);
    const differing = earlier.map((others) => countDifferingVoters(voters, others));
    const isDisclosed = mayDisclose(rules.disclosure, tally, differing);
    return { tally, papers: rows.length, papersHash: papersHash.toString("hex"), isDisclosed };
  }

  /**
   * Returns whether this server knows that it cannot count the ballot. This includes ballots whose key is in another key
   * directory, because that directory may be lost.
   */
  async isFaulty(tx: EntityManager, ballotId: string): Promise<boolean> {
    const ballotSeal = await tx.findOneBy(BallotSeal, { ballotId });
    if (!ballotSeal) return false;
    return isFaultOfPapers(ballotSeal.fault) || !this.hasKey(ballotSeal);
  }

  /**
   * Stores why a ballot could not be counted; call it after the attempt was rolled back. Returns false and does nothing
   * if the error is not a `BallotSealFaulty`.
   */
  async recordFault(ballotId: string, error: unknown): Promise<boolean> {
    const fault = error instanceof Refusal && error.reason instanceof BallotSealFaulty ? error.reason.fault : null;
    if (fault === null) return false;
    // The ballot itself is not faulty: a server that has the key directory can count it.
    if (fault === SealFault.SEALED_ELSEWHERE) return true;
    if (fault === SealFault.KEY_MISSING) await this.missingKeys.report(ballotId);
    else if (await this.transactions.run(null, (tx) => recordSealFault(tx, ballotId, fault)))
      this.log(`the secret ballot ${ballotId} cannot be counted: ${fault}`);
    return true;
  }

  /** Deletes the papers of a ballot that accepts no more votes, and destroys its key after the commit. */
  async emptyBox(tx: Transaction, { id }: Ballot): Promise<void> {
    await tx.query("DELETE FROM sealed_paper WHERE ballot_id = $1", [id]);
    // If the server crashes before this runs, KeyCleanupService destroys the key at the next start or within a minute.
    tx.afterCommit(() => this.destroy(id));
  }

  private hasKey({ ballotId, directoryId }: BallotSeal): boolean {
    return directoryId === this.store?.directoryId && this.store.read(ballotId) !== null;
  }

  private destroy(ballotId: string): void {
    try {
      this.store?.destroy(ballotId);
    } catch (error) {
      this.log(`the key of ballot ${ballotId} could not be destroyed yet`, error);
    }
  }

  /**
   * Opens and counts the papers. `pin()` allows only one set of papers for each key, even if the transaction is rolled
   * back. Otherwise, someone who can change the database could have several sets counted and learn single choices from
   * the differences.
   */
  private async openPapers(
    ballotSeal: BallotSeal,
    rows: readonly { sealed: Buffer }[],
    papersHash: Buffer,
  ): Promise<Tally> {
    const { ballotId, directoryId } = ballotSeal;
    if (directoryId !== this.store?.directoryId) return refuse(new BallotSealFaulty(SealFault.SEALED_ELSEWHERE));
    const [key, optionIds] = [this.store.read(ballotId), this.optionIds(ballotSeal)];
    if (!key || !optionIds) return refuse(new BallotSealFaulty(SealFault.KEY_MISSING));
    if (!this.store.pin(ballotId, papersHash)) refuse(new BallotSealFaulty(SealFault.PAPERS_DIFFER));
    const [secret, context] = [this.paperSecret(ballotId), bytesOf(ballotId)];
    const counts = [0, 0, 0];
    const papers = rows.map(({ sealed }) => sealed);
    for (const content of await open(key, secret, context, papers)) {
      const index = content ? optionIds.indexOf(uuidOf(content)) : -1;
      if (index < 0) refuse(new BallotSealFaulty(SealFault.PAPER_DAMAGED));
      counts[index]! += 1;
    }
    return { for: counts[0]!, against: counts[1]!, abstain: counts[2]! };
  }

  /** Warns the chair if the counts will probably be withheld. See `mayDisclose()` for the reasons. */
  private async warnings(tx: EntityManager, ballot: Ballot): Promise<string[]> {
    const { disclosure } = (await tx.findOneByOrFail(RuleSet, { id: ballot.ruleSetId })).rules;
    const eligible = await eligibleIds(tx, ballot.id);
    const earlier = (await votersOfDisclosedBallots(tx, ballot, eligible)).map((voters) =>
      countDifferingVoters(eligible, voters),
    );
    const few = `Only ${eligible.size} delegations may vote. Only the outcome will be published, and it may reveal choices.`;
    const near = `The list of eligible delegations differs by ${Math.min(...earlier)} from those who voted in an earlier secret ballot on the same question. If at most ${disclosure.repeats} differ at the close, only the outcome will be published.`;
    const often = `The counts of ${earlier.length} secret ballots on this question are already published. Only the outcome of this ballot will be published.`;
    return [
      ...(eligible.size < disclosure.papers ? [few] : []),
      ...(earlier.length >= MAX_DISCLOSED ? [often] : Math.min(...earlier) <= disclosure.repeats ? [near] : []),
    ];
  }

  private paperSecret(ballotId: string): Buffer {
    return this.store!.derive("paper", ballotId);
  }
}

/** Of the stored faults, only these hold for all servers. */
function isFaultOfPapers(fault: SealFault | null): boolean {
  return fault !== null && fault !== SealFault.KEY_MISSING;
}

function bytesOf(uuid: string): Buffer {
  return Buffer.from(uuid.replaceAll("-", ""), "hex");
}

/** Returns the first 16 bytes as a UUID. */
function uuidOf(bytes: Buffer): string {
  return bytes.toString("hex", 0, 16).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, "$1-$2-$3-$4-$5");
}
