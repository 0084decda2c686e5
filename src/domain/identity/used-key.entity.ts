import { Column, Entity, Index, PrimaryColumn } from "typeorm";

/** The fields of a success, with ids in place of objects. It never has words or secrets. */
export type StoredResult = Readonly<Record<string, string | readonly string[] | number | boolean | null>>;

/**
 * An idempotency key of a `KeyClaim`. The row names neither the person nor the mutation. To test a guess against its
 * hashes, one needs both the server's keys and the idempotency key, which only the client has.
 */
@Entity("used_key")
export class UsedKey {
  /** Of the account and the key. */
  @PrimaryColumn({ type: "text" })
  keyHash!: string;

  /** Of the account, the key, the mutation and its input. */
  @Column({ type: "text" })
  requestHash!: string;

  @Column({ type: "jsonb" })
  result!: StoredResult;

  /** A full hour, so that it cannot be matched with the time of a person's request. */
  @Index()
  @Column({ type: "timestamptz" })
  expiresAt!: Date;
}
