import { Field, ID, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Participation } from "../conference/participation.entity.js";
import { Joining } from "./joining.entity.js";

/** An admitted request stays for as long as the admission can be undone. */
@ObjectType({
  implements: Node,
  description:
    "The request of a person to join a conference. Only the secretariat can see it. With another name or country it gets another id.",
})
@guard(inherited)
@Entity("join_request")
@Unique(["secretHash"])
@Unique(["conferenceId", "number"])
@Check("join_request_name", "(name IS NULL) = is_admitted AND (participation_id IS NOT NULL) = is_admitted")
export class JoinRequest {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Joining)
  @Column({ type: "uuid" })
  conferenceId!: string;

  /** The hash that the secret has as an access code. */
  @Column({ type: "bytea" })
  secretHash!: Buffer;

  @Field(() => String, {
    description: "Four digits that the person's device shows too. They only help to recognise the request.",
  })
  @Column({ type: "text" })
  number!: string;

  /** `NO_COUNTRY` for an organisation, and without one for a translator. */
  @Column({ type: "text" })
  countryCode!: string;

  @Field(() => String, {
    nullable: true,
    description: "The organisation that the person has typed instead of a country.",
  })
  @Column({ type: "text", nullable: true })
  organisation!: string | null;

  /** Null while it is admitted, so that a correction or an erasure of the person's name misses nothing. */
  @Column({ type: "text", nullable: true })
  name!: string | null;

  /** The person whom the admission has created, or to whom it has given a new device. */
  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  participationId!: string | null;

  @Field(() => Boolean, { description: "False while the person waits." })
  @Column({ type: "boolean", default: false })
  isAdmitted!: boolean;

  @Column({ type: "boolean", default: false })
  hasAddedDelegation!: boolean;

  @Column({ type: "boolean", default: false })
  isNewDevice!: boolean;

  @Field(() => Date, { description: "When the person asked." })
  @Column({ type: "timestamptz", default: () => "now()" })
  askedAt!: Date;

  @Column({ type: "timestamptz" })
  expiresAt!: Date;
}
