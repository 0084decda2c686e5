import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import type { Locale } from "../../../platform/graphql/locale.js";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { Participation } from "../../conference/participation.entity.js";
import { AnswerPart } from "../../../extensions/consultation/bureau-answer.entity.js";
import { Breakout } from "../breakout.entity.js";
import { IdeaTopic } from "../topics/idea-topic.entity.js";

export enum IdeaKind {
  CHALLENGE = "CHALLENGE",
  GOOD_PRACTICE = "GOOD_PRACTICE",
  REQUEST = "REQUEST",
}
registerEnumType(IdeaKind, {
  name: "IdeaKind",
  description: "What an idea tells the round table.",
  valuesConfig: {
    CHALLENGE: { description: "Something that troubles the bureau." },
    GOOD_PRACTICE: { description: "Something that works well and that others could adopt." },
    REQUEST: { description: "Something that the organisation should do." },
  },
});

@ObjectType({ implements: Node, description: "A short contribution of a delegation to a breakout." })
@guard(inherited)
@shareable
@Entity("idea")
@Index(["breakoutId", "id"])
@Index(["breakoutId", "delegationId"])
@Index(["topicId", "id"])
@ForeignKey(() => Breakout, ["breakoutId", "roundTableId"], ["id", "roundTableId"])
@ForeignKey(() => IdeaTopic, ["topicId", "breakoutId"], ["id", "breakoutId"])
export class Idea {
  @Field(() => ID, { description: "Identifier. Sorting by it gives the order in which ideas were posted." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "uuid" })
  breakoutId!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @Column({ type: "uuid" })
  delegationId!: string;

  @Column({ type: "boolean" })
  isEnteredByStaff!: boolean;

  @Index()
  @ForeignKey(() => AnswerPart)
  @Column({ type: "uuid", nullable: true })
  answerPartId!: string | null;

  @Column({ type: "uuid", nullable: true })
  topicId!: string | null;

  /** An idea gets another delegation as a new row. Each such row names the first one, so that all can be erased together. */
  @Index()
  @ForeignKey(() => Idea)
  @Column({ type: "uuid", nullable: true })
  originalId!: string | null;

  /** Set if the desk has corrected the language of the newest wording, whose row never changes. */
  @Column({ type: "text", nullable: true })
  correctedLocale!: Locale | null;

  @Field(() => Date, { description: "When the idea was posted." })
  @Column({ type: "timestamptz", default: () => "now()" })
  postedAt!: Date;

  @Column({ type: "timestamptz", nullable: true })
  withdrawnAt!: Date | null;
}

/** What an idea says. An edit adds a row, so that the audit trail stays true. The row with the highest number counts. */
@Entity("idea_wording")
@Unique(["ideaId", "number"])
@Check("idea_wording_kind", "kind IN ('CHALLENGE', 'GOOD_PRACTICE', 'REQUEST')")
@Check("idea_wording_body_length", "length(body) BETWEEN 1 AND 500")
export class IdeaWording {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Idea)
  @Column({ type: "uuid" })
  ideaId!: string;

  @Column({ type: "integer" })
  number!: number;

  @Column({ type: "text" })
  kind!: IdeaKind;

  @Column({ type: "text" })
  body!: string;

  @Column({ type: "text" })
  locale!: Locale;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  authorId!: string;

  @Column({ type: "timestamptz", default: () => "now()" })
  writtenAt!: Date;
}

/** A delegation says of an idea: "We have this too." */
@Entity("idea_support")
export class IdeaSupport {
  @ForeignKey(() => Idea)
  @PrimaryColumn({ type: "uuid" })
  ideaId!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;
}
