import { Field, ID, Int, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import type { Locale, Translations } from "../../../platform/graphql/locale.js";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRows } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Participation } from "../../conference/participation.entity.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import type { ParagraphKind } from "../paragraphs/paragraph.enums.js";
import { Recommendation } from "../recommendation.entity.js";
import type { CitedTargets } from "../references/references.rules.js";
import { AmendmentKind, AmendmentState } from "./amendment.enums.js";
import type { StoredChange } from "./change.rules.js";
import type { Edit } from "./word-edits.rules.js";

@ObjectType({
  implements: Node,
  description:
    "A change to paragraphs or the title of a recommendation, or to the text of another amendment, that a delegation proposes.",
})
@guard(inherited)
@shareable
@Entity("amendment")
@Unique(["id", "recommendationId"])
@Unique(["recommendationId", "number"])
@ForeignKey(() => Recommendation, ["recommendationId", "roundTableId"], ["id", "roundTableId"])
@ForeignKey(() => Amendment, ["parentId", "recommendationId"], ["id", "recommendationId"])
@Index("amendment_one_put_to_vote", ["recommendationId"], { unique: true, where: "state = 'PUT_TO_VOTE'" })
@Check("amendment_number", "number > 0")
@Check("amendment_kind", "kind IN ('ADD', 'DELETE', 'REPLACE', 'MOVE')")
@Check("amendment_paragraph_kind", "paragraph_kind IN ('PREAMBULAR', 'OPERATIVE')")
@Check(
  "amendment_state",
  "state IN ('PROPOSED', 'IN_ORDER', 'OUT_OF_ORDER', 'ACCEPTED_BY_SPONSORS', 'PUT_TO_VOTE', 'ADOPTED', 'REJECTED', 'WITHDRAWN', 'LAPSED')",
)
@Check("amendment_text_length", "length(text) BETWEEN 1 AND 300000")
@Check(
  "amendment_shape",
  `CASE WHEN parent_id IS NOT NULL
    THEN kind = 'REPLACE' AND paragraph_id IS NULL AND place IS NULL AND paragraph_kind IS NULL AND text IS NOT NULL
    ELSE (kind = 'ADD') = (paragraph_id IS NULL) AND (kind = 'ADD') = (paragraph_kind IS NOT NULL)
      AND (kind IN ('ADD', 'MOVE')) = (place IS NOT NULL) AND (kind IN ('ADD', 'REPLACE')) = (text IS NOT NULL) END`,
)
@Check("amendment_settled", "(settled_at IS NULL) = (state IN ('PROPOSED', 'IN_ORDER', 'PUT_TO_VOTE'))")
export class Amendment {
  @Field(() => ID, {
    description: "Identifier. A paragraph that this amendment adds has the same value as `paragraphId`.",
  })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  recommendationId!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  /** Starts at 1 for each recommendation. */
  @Column({ type: "integer" })
  number!: number;

  @Field(() => Int, {
    description:
      "The number of the version to which the amendment applies. This is the current version until `settledAt` is set, and then stays the same.",
  })
  @Column({ type: "integer" })
  baseVersion!: number;

  @Field(() => AmendmentKind, {
    description: "The kind of change. If there are several `changes`, that of the first one that has a text.",
  })
  @Column({ type: "text" })
  kind!: AmendmentKind;

  /** The paragraph that it deletes, replaces or moves; null for ADD and for amendments to amendments. */
  @Column({ type: "uuid", nullable: true })
  paragraphId!: string | null;

  /**
   * For ADD and MOVE: the preceding paragraph at the time of the proposal. `place` decides where the paragraph goes.
   */
  @Column({ type: "uuid", nullable: true })
  afterParagraphId!: string | null;

  /** For ADD and MOVE: the sort key of the paragraph (place.rules.ts). It stays valid when other paragraphs change. */
  @Column({ type: "integer", array: true, nullable: true })
  place!: number[] | null;

  @Column({ type: "text", nullable: true })
  paragraphKind!: ParagraphKind | null;

  /** The text as proposed. Blank lines separate the texts of several changes. */
  @Column({ type: "text", nullable: true })
  text!: string | null;

  /**
   * The text as it reads now: with what was adopted since the proposal, and with the amendments to this one. If set, it
   * is used instead of `text`.
   */
  @Column({ type: "text", nullable: true })
  amendedText!: string | null;

  /**
   * For REPLACE: the phrases that it changes in `baseVersion` or in the amendment that it amends. Null if it was settled
   * before edits were stored.
   */
  @Column({ type: "jsonb", nullable: true })
  edits!: readonly Edit[] | null;

  /**
   * Its changes as they apply to `baseVersion`. Null if it makes one plain change, which the other columns describe. Read
   * both forms with `changesOf()`.
   */
  @Column({ type: "jsonb", nullable: true })
  changes!: readonly StoredChange[] | null;

  /** The paragraphs that the references in its text meant when it was proposed. */
  @Column({ type: "jsonb", nullable: true })
  cited!: CitedTargets | null;

  /** Set while it is ADOPTED, for an annulment of its ballot. Loaded only on request, because it can be long. */
  @Column({ type: "jsonb", nullable: true, select: false })
  beforeAdoption?: BeforeAdoption | null;

  /** The numbers of amendments that the chair ruled to be alternatives to this one. */
  @Column({ type: "integer", array: true, default: () => "'{}'" })
  alternatives!: number[];

  @Column({ type: "uuid", nullable: true })
  parentId!: string | null;

  @Field(() => AmendmentState, { description: "The current state." })
  @Column({ type: "text" })
  state!: AmendmentState;

  @Field(() => String, {
    nullable: true,
    description:
      "The reason for the ruling of the chair, or the reason why the amendment lapsed; null if there is none.",
  })
  @Column({ type: "text", nullable: true })
  reason!: string | null;

  @Index()
  @ForeignKey(() => Delegation)
  @Column({ type: "uuid" })
  proposedById!: string;

  /** The person who submitted it; null if it was imported with the conference file. */
  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  submittedById!: string | null;

  @Field(() => Boolean, {
    description:
      "Whether staff typed it for the delegation, which made it aloud or as a `proposal` in its own language.",
  })
  @Column({ type: "boolean", default: false })
  isEnteredByStaff!: boolean;

  @Field(() => Date, { description: "When the amendment was proposed." })
  @Column({ type: "timestamptz", default: () => "now()" })
  proposedAt!: Date;

  @Field(() => Date, {
    nullable: true,
    description:
      "When the amendment was accepted, adopted, rejected, withdrawn, ruled out of order or lapsed; null before.",
  })
  @Column({ type: "timestamptz", nullable: true })
  settledAt!: Date | null;
}

/** What an adoption overwrote: the amendments that it changed or ended, their translations, and those of the title. */
export interface BeforeAdoption {
  readonly amendments: readonly SavedAmendment[];
  readonly texts: (TranslatedChanges & { amendmentId: string; locale: Locale; filedById: string })[];
  readonly titleTranslations: Translations;
}

type SavedAmendment = Pick<Amendment, "id" | "state" | "reason" | "changes" | "amendedText" | "edits" | "place">;

export interface TranslatedChanges {
  readonly text: string;
  readonly edits: readonly Edit[] | null;
  readonly changes: readonly Pick<StoredChange, "id" | "text" | "edits">[] | null;
}

@ObjectType({
  description: "The acceptance of an amendment by one sponsor. It is deleted if the text of the amendment changes.",
})
@guard(inherited)
@smallRows
@shareable
@Entity("amendment_acceptance")
export class AmendmentAcceptance {
  @ForeignKey(() => Amendment)
  @PrimaryColumn({ type: "uuid" })
  amendmentId!: string;

  @Index()
  @ForeignKey(() => Delegation)
  @PrimaryColumn({ type: "uuid" })
  delegationId!: string;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  acceptedById!: string;

  @Field(() => Date, { description: "When the sponsor accepted the amendment." })
  @Column({ type: "timestamptz", default: () => "now()" })
  acceptedAt!: Date;
}

/** A delegation says that it did not propose what staff entered. It has a table because settled amendments never change. */
@Entity("disowned_amendment")
export class DisownedAmendment {
  @ForeignKey(() => Amendment)
  @PrimaryColumn({ type: "uuid" })
  amendmentId!: string;

  @Column({ type: "timestamptz", default: () => "now()" })
  disownedAt!: Date;
}
