import { Field, ID, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Locale } from "../../../platform/graphql/locale.js";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { Participation } from "../../conference/participation.entity.js";
import { Amendment } from "../amendments/amendment.entity.js";
import { ParagraphKind } from "../paragraphs/paragraph.enums.js";
import { Recommendation } from "../recommendation.entity.js";
import { ProposalLapseCause, ProposalState } from "./proposal.enums.js";

/** The lock of its recommendation protects it. */
@ObjectType({
  implements: Node,
  description:
    "A change that a delegation has written in another language than that of the text. It is no amendment until a person at the translation desk has worded it, so it has no positions and no ballot, and it holds nothing up.",
})
@guard(inherited)
@shareable
@Entity("proposal")
@Index("proposal_waiting", ["roundTableId"], { where: "state = 'WAITING'" })
@Check("proposal_worded", "(state = 'WORDED') = (amendment_id IS NOT NULL)")
export class Proposal {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid" })
  recommendationId!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Field(() => ID, {
    nullable: true,
    description: "The paragraph that it replaces, or for the title the id of the text; null if it adds a paragraph.",
  })
  @Column({ type: "uuid", nullable: true })
  paragraphId!: string | null;

  @Field(() => ID, {
    nullable: true,
    description:
      "The paragraph after which it adds one; null if it adds none, or the first of its kind. If that paragraph is deleted, the one before takes its place.",
  })
  @Column({ type: "uuid", nullable: true })
  afterParagraphId!: string | null;

  @Field(() => ParagraphKind, { nullable: true, description: "The kind of the new paragraph; null if it adds none." })
  @Column({ type: "text", nullable: true })
  paragraphKind!: ParagraphKind | null;

  @Field(() => Locale, { description: "The language of `text`." })
  @Column({ type: "text" })
  locale!: Locale;

  @Field(() => String, { description: "The whole paragraph or title, in the delegation's own words." })
  @Column({ type: "text" })
  text!: string;

  /** The translation that the delegate has changed; null if there was none. */
  @Column({ type: "text", nullable: true })
  startText!: string | null;

  /** What `startText` translates, or without it the paragraph at the time of the proposal. Null for a new paragraph. */
  @Column({ type: "text", nullable: true })
  startOriginal!: string | null;

  @Field(() => ProposalState, { description: "The current state." })
  @Column({ type: "text" })
  state!: ProposalState;

  @Field(() => ProposalLapseCause, { nullable: true, description: "Why it has lapsed; null unless it is LAPSED." })
  @Column({ type: "text", nullable: true })
  lapseCause!: ProposalLapseCause | null;

  @Field(() => String, { nullable: true, description: "Why the staff have declined it; null if they have not said." })
  @Column({ type: "text", nullable: true })
  reason!: string | null;

  @Index()
  @ForeignKey(() => Amendment)
  @Column({ type: "uuid", nullable: true })
  amendmentId!: string | null;

  @Index()
  @ForeignKey(() => Delegation)
  @Column({ type: "uuid" })
  proposedById!: string;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  submittedById!: string;

  @Field(() => Date, { description: "When it was proposed." })
  @Column({ type: "timestamptz", default: () => "now()" })
  proposedAt!: Date;
}
