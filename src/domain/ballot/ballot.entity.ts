import { Field, ID, Int, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import type { Translations } from "../../platform/graphql/locale.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { Participation } from "../conference/participation.entity.js";
import { RuleSet } from "../conference/rule-sets/rule-set.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { RecommendationVersion } from "../recommendation/versions/recommendation-version.entity.js";
import { BallotMode, BallotState, Majority, TallyVisibility } from "./ballot.enums.js";
import type { MotionKind } from "./motions/motion.enums.js";

@ObjectType({
  implements: Node,
  description:
    "A question that a round table decides. A ballot accepts votes from openedAt until it closes. Only the clock of the database counts.",
})
@guard(inherited)
@shareable
@Entity("ballot")
@ForeignKey(() => Recommendation, ["recommendationId", "roundTableId"], ["id", "roundTableId"])
@ForeignKey(() => RecommendationVersion, ["recommendationId", "versionNumber"], ["recommendationId", "number"])
@ForeignKey(() => Amendment, ["amendmentId", "recommendationId"], ["id", "recommendationId"])
@Index("ballot_one_open", ["recommendationId"], { unique: true, where: "state IN ('OPEN', 'LOCKING')" })
@Check("ballot_closed_at", "(state IN ('OPEN', 'LOCKING')) = (closed_at IS NULL)")
@Check("ballot_mode", "mode IN ('CONSENSUS', 'RECORDED', 'ROLL_CALL', 'SECRET')")
@Check(
  "ballot_majority",
  "majority IN ('CONSENSUS', 'SIMPLE', 'TWO_THIRDS', 'ABSOLUTE_OF_MEMBERS', 'TWO_THIRDS_OF_MEMBERS', 'UNANIMITY', 'OTHER')",
)
@Check("ballot_majority_name", "(majority = 'OTHER') = (majority_name IS NOT NULL)")
@Check("ballot_round", "round >= 1 AND (round = 1) = (previous_round_id IS NULL)")
@Check("ballot_tally_visibility", "tally_visibility IN ('HIDDEN', 'TURNOUT', 'LIVE')")
@Check("ballot_state", "state IN ('OPEN', 'LOCKING', 'CLOSED', 'DECLARED', 'CANCELLED', 'ANNULLED')")
@Check("ballot_locking_at", "state <> 'LOCKING' OR (locking_at IS NOT NULL AND closes_at IS NOT NULL)")
@Check("ballot_subject", "(subject IS NULL) = (subject_hash IS NULL)")
@Index("ballot_superseded_once", ["supersedesId"], { unique: true })
@Index("ballot_motion_once", ["motionId"], { unique: true, where: "motion_id IS NOT NULL" })
@Check(
  "ballot_motion",
  `CASE motion_kind
    WHEN 'NO_ACTION' THEN motion_id IS NOT NULL AND amendment_id IS NULL AND motion_paragraph_ids IS NULL
    WHEN 'SEPARATE_VOTE' THEN motion_id IS NOT NULL AND amendment_id IS NULL AND motion_paragraph_ids IS NOT NULL
    ELSE num_nonnulls(motion_id, motion_kind, motion_paragraph_ids) = 0 END`,
)
@Check("ballot_mover", "moved_by_id IS NULL OR motion_id IS NOT NULL")
export class Ballot {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @Column({ type: "uuid" })
  roundTableId!: string;

  @Index()
  @Column({ type: "uuid" })
  recommendationId!: string;

  /** The amendment that is voted on; null if the ballot is on the whole text or on a motion. */
  @Index()
  @Column({ type: "uuid", nullable: true })
  amendmentId!: string | null;

  /** Set if the ballot is on a motion. Whatever lists ballots as decisions on a text must leave these rows out. */
  @Column({ type: "uuid", nullable: true })
  motionId!: string | null;

  @Column({ type: "text", nullable: true })
  motionKind!: MotionKind | null;

  /** The paragraphs of a separate vote with their sub-paragraphs, in the order of the text. */
  @Column({ type: "uuid", array: true, nullable: true })
  motionParagraphIds!: string[] | null;

  /** The delegation that moved the motion, if the chair named one. */
  @Index()
  @ForeignKey(() => Delegation)
  @Column({ type: "uuid", nullable: true })
  movedById!: string | null;

  @Column({ type: "integer" })
  versionNumber!: number;

  @Field(() => String, {
    description:
      "The hash of the version that is voted on. Compare it with the hash of the text that the delegate sees.",
  })
  @Column({ type: "text" })
  versionHash!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "Hexadecimal SHA-256 of everything that is voted on, in canonical JSON, as it was at the opening. For a whole text: {locale, text} of each conformed language, ordered by locale. For an amendment: {kind, paragraphId, paragraphKind, parentId, place, text}, with `changes` if it has several, splits a paragraph, sets levels or changes the title. For a motion: {motion, paragraphIds}. Null in old ballots.",
  })
  @Column({ type: "text", nullable: true })
  subjectHash!: string | null;

  /**
   * What is voted on, in canonical JSON, as it was at the opening; the recount needs it. For a whole text: [{locale,
   * sha256}], because the texts are stored in rows that never change. For an amendment: exactly what `subjectHash` is
   * the hash of. Loaded only on request, because it can be long.
   */
  @Column({ type: "text", nullable: true, select: false })
  subject?: string | null;

  /** The question in its original language. It is part of the proof. */
  @Column({ type: "text" })
  question!: string;

  @Column({ type: "jsonb", default: () => "'{}'" })
  questionTranslations!: Translations;

  @Field(() => BallotMode, { description: "How delegations vote." })
  @Column({ type: "text" })
  mode!: BallotMode;

  @Field(() => Majority, { description: "The majority that is needed for adoption." })
  @Column({ type: "text" })
  majority!: Majority;

  /** The name of a majority that the rule set defines; null for a standard majority. */
  @Column({ type: "text", nullable: true })
  majorityName!: string | null;

  @Field(() => TallyVisibility, { description: "What the round table can see of the tally while the ballot is open." })
  @Column({ type: "text" })
  tallyVisibility!: TallyVisibility;

  @Field(() => BallotState, { description: "The state of the ballot." })
  @Column({ type: "text" })
  state!: BallotState;

  @Index()
  @ForeignKey(() => RuleSet)
  @Column({ type: "uuid" })
  ruleSetId!: string;

  /** Number of members of the round table when the ballot was opened. */
  @Column({ type: "integer" })
  members!: number;

  /** The number of delegations from which the quorum is calculated; null in old ballots, where it equals `members`. */
  @Column({ type: "integer", nullable: true })
  quorumBase!: number | null;

  /** How many of these delegations were present when the ballot was opened. */
  @Column({ type: "integer" })
  presentAtOpen!: number;

  @Field(() => Date, { description: "When the ballot was opened." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  openedAt!: Date;

  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid" })
  openedById!: string;

  @Field(() => Date, {
    nullable: true,
    description: "When the ballot closes automatically; null if the chair closes it.",
  })
  @Column({ type: "timestamptz", nullable: true })
  closesAt!: Date | null;

  @Field(() => Date, {
    nullable: true,
    description: "When the last countdown to the close started, even if the chair stopped it; null if there was none.",
  })
  @Column({ type: "timestamptz", nullable: true })
  lockingAt!: Date | null;

  /** The scheduled close from before the countdown, which applies again if the countdown is stopped. */
  @Column({ type: "timestamptz", nullable: true })
  closesAtBeforeCountdown!: Date | null;

  /** Warnings that the chair received at the opening. A retry of the request receives them again. */
  @Column({ type: "text", array: true, default: () => "'{}'" })
  warnings!: string[];

  /** The annulled ballot on the same question that this one replaces. */
  @ForeignKey(() => Ballot)
  @Column({ type: "uuid", nullable: true })
  supersedesId!: string | null;

  @Field(() => Int, {
    description:
      "1 for the first ballot on a question. The rule set may allow another round after a tie or a missed majority.",
  })
  @Column({ type: "integer", default: 1 })
  round!: number;

  /** The ballot that did not adopt the same question in the round before. */
  @Index()
  @ForeignKey(() => Ballot)
  @Column({ type: "uuid", nullable: true })
  previousRoundId!: string | null;

  @Field(() => Date, {
    nullable: true,
    description: "When the ballot stopped accepting votes; null while it accepts them.",
  })
  @Column({ type: "timestamptz", nullable: true })
  closedAt!: Date | null;

  /** Null if the ballot closed automatically. */
  @Index()
  @ForeignKey(() => Participation)
  @Column({ type: "uuid", nullable: true })
  closedById!: string | null;

  @Field(() => Date, {
    nullable: true,
    description: "When the chair declared the decision; null if it is not declared.",
  })
  @Column({ type: "timestamptz", nullable: true })
  declaredAt!: Date | null;

  @Field(() => String, { nullable: true, description: "Why the ballot was cancelled; null if it was not cancelled." })
  @Column({ type: "text", nullable: true })
  cancelReason!: string | null;
}
