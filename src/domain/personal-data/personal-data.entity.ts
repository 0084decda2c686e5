import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Conference } from "../conference/conference.entity.js";
import { Participation } from "../conference/participation.entity.js";

export enum PersonalDataRecordKind {
  NAME_CORRECTED = "NAME_CORRECTED",
  PERSON_ANONYMISED = "PERSON_ANONYMISED",
  COMMENT_ERASED = "COMMENT_ERASED",
  QUESTION_ERASED = "QUESTION_ERASED",
  IDEA_ERASED = "IDEA_ERASED",
  DRAFT_ERASED = "DRAFT_ERASED",
  AMENDMENT_ERASED = "AMENDMENT_ERASED",
  NAME_ERASED = "NAME_ERASED",
}
registerEnumType(PersonalDataRecordKind, {
  name: "PersonalDataRecordKind",
  description: "What the secretariat has done with personal data.",
  valuesConfig: {
    NAME_CORRECTED: { description: "It has corrected the name of a participant." },
    PERSON_ANONYMISED: { description: "It has anonymised a participant." },
    COMMENT_ERASED: { description: "It has erased the text of a comment." },
    QUESTION_ERASED: { description: "It has erased the text of a question from the floor." },
    IDEA_ERASED: { description: "It has erased the text of an idea." },
    DRAFT_ERASED: { description: "It has erased a draft, with its amendments and comments." },
    AMENDMENT_ERASED: { description: "It has erased the words of an amendment, or of a proposal for one." },
    NAME_ERASED: { description: "It has erased a name where it was typed." },
  },
});

/**
 * Hashes before and after an erasure. By table: that of the rows from before the first entry of the audit trail. By kind and id,
 * with a space between them: that of content in which a name was erased.
 */
export type RenewedHashes = Record<string, { before: string; after: string }>;

/** The triggers and the verifier of the audit trail accept an erasure only if it has such a row. */
@ObjectType({ description: "A correction or an erasure. It contains nothing of what was removed." })
@guard(inherited)
@Entity("personal_data_record")
@Check(
  "personal_data_record_kind",
  "kind IN ('NAME_CORRECTED', 'PERSON_ANONYMISED', 'COMMENT_ERASED', 'QUESTION_ERASED', 'IDEA_ERASED', 'DRAFT_ERASED', 'AMENDMENT_ERASED', 'NAME_ERASED')",
)
export class PersonalDataRecord {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @ForeignKey(() => Conference)
  @Column({ type: "uuid" })
  conferenceId!: string;

  @Field(() => PersonalDataRecordKind, { description: "What was done." })
  @Column({ type: "text" })
  kind!: PersonalDataRecordKind;

  @Field(() => ID, {
    description:
      "The id of the participation, comment, question, idea, recommendation, amendment or proposal. For a name, that of the conference, or of a former venue or reported topic.",
  })
  @Index()
  @Column({ type: "uuid" })
  subjectId!: string;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  recordedById!: string | null;

  @Field(() => Date, { description: "When it was done." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  recordedAt!: Date;

  @Column({ type: "jsonb", default: () => "'{}'" })
  renewedHashes!: RenewedHashes;
}

/** All that remains of a deleted conference. */
@Entity("deleted_conference")
export class DeletedConference {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  /** Such as HNCB/15. */
  @Column({ type: "text" })
  symbol!: string;

  @Column({ type: "timestamptz", default: () => "now()" })
  deletedAt!: Date;

  /** The last signed head of its audit trail, as a JWS. */
  @Column({ type: "text" })
  lastHead!: string;
}
