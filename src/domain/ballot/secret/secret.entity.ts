import { Check, Column, Entity, ForeignKey, PrimaryColumn } from "typeorm";
import { Ballot } from "../ballot.entity.js";
import type { SealFault } from "../ballot.enums.js";

/** The public key of a secret ballot. The private key is never in the database. */
@Entity("ballot_seal")
@Check("ballot_seal_fault", "fault IN ('KEY_MISSING', 'PAPERS_DIFFER', 'PAPER_DAMAGED')")
export class BallotSeal {
  @ForeignKey(() => Ballot)
  @PrimaryColumn({ type: "uuid" })
  ballotId!: string;

  /** The key directory whose sealing key encrypts the private key. */
  @Column({ type: "uuid" })
  directoryId!: string;

  /** X25519, 32 bytes. */
  @Column({ type: "bytea" })
  publicKey!: Buffer;

  /** Why the ballot cannot be counted; null if no fault is known. KEY_MISSING may hold for only one server. */
  @Column({ type: "text", nullable: true })
  fault!: SealFault | null;
}

/** A sealed vote. There must be no other column: a delegation, a time or a number could reveal who cast it. */
@Entity("sealed_paper")
@Check("sealed_paper_size", "octet_length(sealed) = 64")
export class SealedPaper {
  @ForeignKey(() => BallotSeal)
  @PrimaryColumn({ type: "uuid" })
  ballotId!: string;

  @PrimaryColumn({ type: "bytea" })
  sealed!: Buffer;
}
