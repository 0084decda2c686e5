import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, IsNull, Not, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Conference } from "../conference.entity.js";
import { Region } from "../regions/region.entity.js";

export enum DelegationKind {
  MEMBER = "MEMBER",
  OBSERVER = "OBSERVER",
}
registerEnumType(DelegationKind, {
  name: "DelegationKind",
  description: "The kind of a delegation.",
  valuesConfig: {
    MEMBER: { description: "A member country. It may vote in the round tables in which it has a seat." },
    OBSERVER: { description: "An observer. It cannot vote." },
  },
});

export enum Credentials {
  PENDING = "PENDING",
  ACCEPTED = "ACCEPTED",
  PROVISIONAL = "PROVISIONAL",
  REJECTED = "REJECTED",
}
registerEnumType(Credentials, {
  name: "Credentials",
  description: "The state of a delegation's credentials.",
  valuesConfig: {
    PENDING: { description: "Not decided yet. The delegation cannot vote." },
    ACCEPTED: { description: "Accepted. The delegation can vote." },
    PROVISIONAL: { description: "Provisionally accepted. The delegation can vote." },
    REJECTED: { description: "Rejected. The delegation cannot vote." },
  },
});

/**
 * The position of the delegation that stands for the chair as the proposer of a chair's text. It is an observer without seats or
 * people. Whatever lists the delegations of a conference, or takes the id of one without a seat, must leave it out.
 */
export const CHAIR_POSITION = 0;

/** The condition with which TypeORM finds only the delegations that take part. */
export const TAKING_PART = { position: Not(CHAIR_POSITION), withdrawnAt: IsNull() };

@ObjectType({
  implements: Node,
  description:
    "The delegation of a country or an observer organisation at one conference. A vote belongs to the delegation, not to a person.",
})
@guard(inherited)
@shareable
@Entity("delegation")
@Unique(["conferenceId", "countryCode"])
@Unique(["conferenceId", "position"])
@Unique(["id", "conferenceId"])
@Unique(["id", "kind"])
@ForeignKey(() => Region, ["regionId", "conferenceId"], ["id", "conferenceId"])
@Check("delegation_country_code_form", "country_code ~ '^[A-Z]{2}$'")
@Check("delegation_country_names", "(country_code IS NULL) = (country_names IS NULL)")
@Check("delegation_represents_one", "(country_code IS NULL) <> (organisation IS NULL)")
@Check("delegation_member_is_country", "kind <> 'MEMBER' OR country_code IS NOT NULL")
@Check("delegation_kind", "kind IN ('MEMBER', 'OBSERVER')")
@Check("delegation_credentials", "credentials IN ('PENDING', 'ACCEPTED', 'PROVISIONAL', 'REJECTED')")
export class Delegation {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Conference)
  @Column({ type: "uuid" })
  conferenceId!: string;

  @Column({ type: "text", nullable: true })
  countryCode!: string | null;

  /** The names of the country at this conference by language tag: ar, en, fr, es. */
  @Column({ type: "jsonb", nullable: true })
  countryNames!: Record<string, string> | null;

  /** National Central Bureau of the country. */
  @Column({ type: "text", nullable: true })
  bureau!: string | null;

  @Field(() => String, {
    nullable: true,
    description: "Name of the observer organisation; null if the delegation represents a country.",
  })
  @Column({ type: "text", nullable: true })
  organisation!: string | null;

  @Field(() => DelegationKind, { description: "Whether the delegation represents a member or an observer." })
  @Column({ type: "text" })
  kind!: DelegationKind;

  /**
   * Position in all lists of delegations, from 1; see `sortDelegations()`. Queries sort by it, because PostgreSQL and
   * `Intl.Collator` sort names differently.
   */
  @Column({ type: "integer" })
  position!: number;

  @Index()
  @Column({ type: "uuid", nullable: true })
  regionId!: string | null;

  /** Its region when the conclusions were published; null unless it has moved or left since. The region may be gone. */
  @Column({ type: "uuid", nullable: true })
  conclusionsRegionId!: string | null;

  @Field(() => Credentials, {
    description: "The state of the credentials. Only delegations with accepted or provisional credentials can vote.",
  })
  @Column({ type: "text" })
  credentials!: Credentials;

  @Field(() => Boolean, {
    description:
      "Whether the voting rights of the delegation are suspended. It keeps its seat and may still speak, but does not count as present for the quorum of a ballot.",
  })
  @Column({ type: "boolean", default: false })
  votingSuspended!: boolean;

  @Field(() => Date, {
    nullable: true,
    description: "When the delegation left the conference; null while it takes part.",
  })
  @Column({ type: "timestamptz", nullable: true })
  withdrawnAt!: Date | null;
}
