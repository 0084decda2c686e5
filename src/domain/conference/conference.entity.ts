import { Field, ID, Int, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Day } from "../../platform/graphql/scalars.js";
import { Locale, type Translations } from "../../platform/graphql/locale.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { RuleSet } from "./rule-sets/rule-set.entity.js";
import { Series } from "./series.entity.js";

export enum ConferenceState {
  PLANNED = "PLANNED",
  IN_SESSION = "IN_SESSION",
  CLOSED = "CLOSED",
}
registerEnumType(ConferenceState, {
  name: "ConferenceState",
  description: "The state of a conference.",
  valuesConfig: {
    PLANNED: { description: "Announced. Its round tables cannot be opened yet." },
    IN_SESSION: { description: "In progress. Its round tables can be opened." },
    CLOSED: { description: "Over. Its conclusions are published to all participants." },
  },
});

@ObjectType({ implements: Node, description: "One edition of a series of conferences." })
@guard(inherited)
@shareable
@Entity("conference")
@Unique(["seriesId", "number"])
@Check("conference_dates", "ends_on >= starts_on")
@Check("conference_number", "number > 0")
@Check("conference_state", "state IN ('PLANNED', 'IN_SESSION', 'CLOSED')")
export class Conference {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Series)
  @Column({ type: "uuid" })
  seriesId!: string;

  @Field(() => String, { description: "The title that the series has at this edition." })
  @Column({ type: "text" })
  seriesTitle!: string;

  @Field(() => Int, { description: "Number of the edition within its series, for example 15." })
  @Column({ type: "integer" })
  number!: number;

  @Column({ type: "text" })
  title!: string;

  @Column({ type: "jsonb", default: () => "'{}'" })
  titleTranslations!: Translations;

  /** The title that the hash of the published conclusions covers; null until the title changes after their publication. */
  @Column({ type: "text", nullable: true })
  conclusionsTitle!: string | null;

  /** The translations of that title at the publication; null until the title or one of them changes after it. */
  @Column({ type: "jsonb", nullable: true })
  conclusionsTitles!: Translations | null;

  @Field(() => String, { nullable: true, description: "Theme of the edition; null if it has none." })
  @Column({ type: "text", nullable: true })
  theme!: string | null;

  /** The name of the organisation that holds it, for the masthead of its files. */
  @Column({ type: "jsonb", default: () => "'{}'" })
  organisationNames!: Translations;

  @Field(() => String, { description: "City where the conference takes place; empty if none was given." })
  @Column({ type: "text" })
  city!: string;

  @Field(() => Day, { description: "First day, in the time zone of the conference." })
  @Column({ type: "date" })
  startsOn!: string;

  @Field(() => Day, { description: "Last day, in the time zone of the conference." })
  @Column({ type: "date" })
  endsOn!: string;

  @Column({ type: "timestamptz", nullable: true })
  datesChangedAt!: Date | null;

  @Field(() => String, { description: "IANA time zone, for example Europe/Paris." })
  @Column({ type: "text" })
  timeZone!: string;

  @Field(() => [Locale], { description: "Languages in which the texts of the conference are distributed." })
  @Column({ type: "text", array: true })
  workingLanguages!: Locale[];

  @Field(() => ConferenceState, { description: "The state of the conference." })
  @Column({ type: "text" })
  state!: ConferenceState;

  @Field(() => Boolean, {
    description: "False if the conference does without credentials. Those of all its delegations are then ACCEPTED.",
  })
  @Column({ type: "boolean", default: true })
  requiresCredentials!: boolean;

  @Index()
  @ForeignKey(() => RuleSet)
  @Column({ type: "uuid" })
  ruleSetId!: string;

  @Field(() => Int, {
    name: "attendingOfficialCount",
    nullable: true,
    description:
      "Number of officials who attended, as reported by the organiser. It is not computed from the participants; null if not reported.",
  })
  @Column({ type: "integer", nullable: true })
  officialsAttended!: number | null;

  @Field(() => Int, {
    name: "attendingCountryCount",
    nullable: true,
    description:
      "Number of countries that attended, as reported by the organiser. It is not computed from the delegations; null if not reported.",
  })
  @Column({ type: "integer", nullable: true })
  countriesAttended!: number | null;

  /** Grows with each change of the programme, which is possible only while this row is locked. */
  @Column({ type: "integer", default: 1 })
  programmeVersion!: number;

  /** A server that other machines can reach refuses to start with demo data. */
  @Field(() => Boolean, { description: "Whether this is demo data, whose access codes are public." })
  @Column({ type: "boolean", default: false })
  isDemo!: boolean;

  /** False if an earlier release has created the conference, until the first change of its structure. */
  @Column({ type: "boolean", default: false })
  isStructureAudited!: boolean;

  /** `conference.id` of the file from which it was imported. That conference may be deleted, or on another server. */
  @Column({ type: "uuid", nullable: true })
  sourceId!: string | null;
}
