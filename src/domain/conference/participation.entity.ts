import { Field, ID, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Account } from "../identity/account.entity.js";
import { Conference } from "./conference.entity.js";
import { ApiToken } from "../identity/api-token.entity.js";

@ObjectType({ implements: Node, description: "The participation of a person in one conference." })
@guard(inherited)
@shareable
@Entity("participation")
@Unique(["accountId", "conferenceId"])
@Unique(["apiTokenId", "conferenceId"])
@Unique(["id", "conferenceId"])
@Index("participation_external_id", ["conferenceId", "externalId"], { unique: true, where: "external_id IS NOT NULL" })
@ForeignKey(() => Account, ["accountId", "conferenceId"], ["id", "conferenceId"])
export class Participation {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  accountId!: string;

  @Index()
  @ForeignKey(() => Conference)
  @Column({ type: "uuid" })
  conferenceId!: string;

  @Field(() => String, { description: "Name of the person at this conference." })
  @Column({ type: "text" })
  displayName!: string;

  @Field(() => Boolean, { description: "Whether the person belongs to the secretariat of the conference." })
  @Column({ type: "boolean", default: false })
  isSecretariat!: boolean;

  @Field(() => Boolean, { description: "Whether the person decides on the credentials of delegations." })
  @Column({ type: "boolean", default: false })
  isCredentialsOfficer!: boolean;

  /** What another system calls the person. It changes only while the conference is locked. */
  @Column({ type: "text", nullable: true })
  externalId!: string | null;

  /** Set if this is not a person, but a program. It cannot get an access code or a function. */
  @ForeignKey(() => ApiToken)
  @Column({ type: "uuid", nullable: true })
  apiTokenId!: string | null;
}
