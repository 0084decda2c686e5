import { Field, ID, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Account } from "./account.entity.js";
import { ApiTokenScope } from "./api-token.enums.js";

/**
 * A token has an account and a participation of its own in each conference that it opens (`Participation.apiTokenId`). So
 * all policies treat a program like a member of the secretariat, and the audit trail names it.
 */
@ObjectType({
  description:
    "A token for a program. It reads all round tables, but no answers to consultations, hidden authors or private drafts. It changes only what its scopes allow. The token itself is shown only when it is created.",
})
@guard(inherited)
@Entity("api_token")
@Unique(["tokenHash"])
export class ApiToken {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Field(() => String, { description: "Name of the program. Its comments and changes appear under this name." })
  @Column({ type: "text" })
  name!: string;

  @Column({ type: "bytea" })
  tokenHash!: Buffer;

  @Field(() => [ApiTokenScope], { description: "What the program may change. Empty for a read-only token." })
  @Column({ type: "text", array: true })
  scopes!: ApiTokenScope[];

  @Field(() => Boolean, {
    description:
      "Whether it opens all conferences, also future ones. Only a command on the server creates and revokes such tokens.",
  })
  @Column({ type: "boolean" })
  isForAllConferences!: boolean;

  @Field(() => Date, { description: "When it was created." })
  @Column({ type: "timestamptz", default: () => "now()" })
  createdAt!: Date;

  /** The account that created the token; null if a command on the server did. */
  @Index()
  @ForeignKey(() => Account)
  @Column({ type: "uuid", nullable: true })
  creatorId!: string | null;

  @Field(() => Date, { description: "When it stops working." })
  @Column({ type: "timestamptz" })
  expiresAt!: Date;

  @Field(() => Date, { nullable: true, description: "When it was revoked; null if it was not." })
  @Column({ type: "timestamptz", nullable: true })
  revokedAt!: Date | null;

  @Field(() => Date, {
    nullable: true,
    description: "When a program last sent it, accurate to one minute; null if it was never used.",
  })
  @Column({ type: "timestamptz", nullable: true })
  lastUsedAt!: Date | null;
}
