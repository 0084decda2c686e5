import { Check, Column, Entity, ForeignKey, PrimaryColumn } from "typeorm";
import { Account } from "./account.entity.js";

/** A used idempotency key, with its mutation, a hash of the input, and the id of the result. */
@Entity("client_mutation")
@Check("client_mutation_key_length", "length(key) BETWEEN 1 AND 100")
export class ClientMutation {
  @ForeignKey(() => Account)
  @PrimaryColumn({ type: "uuid" })
  accountId!: string;

  @PrimaryColumn({ type: "text" })
  key!: string;

  /** Name of the mutation. */
  @Column({ type: "text" })
  deed!: string;

  /**
   * SHA-256 of the cleaned input as canonical JSON. Never used for secret votes: with only three choices, the hash would
   * reveal the vote.
   */
  @Column({ type: "bytea" })
  inputHash!: Buffer;

  /** The same for the input as the client sent it. Null in the keys of releases up to 0.3.0. */
  @Column({ type: "bytea", nullable: true })
  sentHash!: Buffer | null;

  @Column({ type: "uuid" })
  resultId!: string;

  @Column({ type: "timestamptz", default: () => "now()" })
  createdAt!: Date;
}
