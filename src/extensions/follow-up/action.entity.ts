import { Field, ID, Int, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn } from "typeorm";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { smallRows } from "../../platform/graphql/row-budget.js";
import { Day } from "../../platform/graphql/scalars.js";
import { Recommendation } from "../../domain/recommendation/recommendation.entity.js";

/** The states that a country can report. PLANNED is missing because it is only the initial state. */
export enum ReportedStatus {
  IN_PROGRESS = "IN_PROGRESS",
  DONE = "DONE",
  DROPPED = "DROPPED",
}
const REPORTED = {
  IN_PROGRESS: { description: "The country is working on it." },
  DONE: { description: "The action is completed." },
  DROPPED: { description: "The country no longer plans the action." },
};
registerEnumType(ReportedStatus, {
  name: "ReportedStatus",
  description: "The status of an action in a progress report.",
  valuesConfig: REPORTED,
});

export enum ActionStatus {
  PLANNED = "PLANNED",
  IN_PROGRESS = "IN_PROGRESS",
  DONE = "DONE",
  DROPPED = "DROPPED",
}
registerEnumType(ActionStatus, {
  name: "ActionStatus",
  description: "The status of an action.",
  valuesConfig: { PLANNED: { description: "There is no progress report yet." }, ...REPORTED },
});

export enum ReportAudience {
  SECRETARIAT = "SECRETARIAT",
  REGION = "REGION",
  ALL = "ALL",
}
registerEnumType(ReportAudience, {
  name: "ReportAudience",
  description: "Who can read a progress report, besides the delegation of the own country.",
  valuesConfig: {
    SECRETARIAT: { description: "Only the secretariat." },
    REGION: { description: "Also the delegations of the region that the country has when it reports." },
    ALL: { description: "All delegations, also observers." },
  },
});

/**
 * An action belongs to a country and not to a delegation, because the people change between two conferences of a series. Actions
 * and reports publish no events and are not part of the audit trail: reports may be confidential.
 */
@ObjectType({ implements: Node, description: "What a country does at home to implement a conclusion." })
@guard(inherited)
@Entity("action")
@Index(["recommendationId", "countryCode"])
@Check("action_country_code_form", "country_code ~ '^[A-Z]{2}$'")
@Check("action_version", "version > 0")
@Check("action_status", "status IN ('PLANNED', 'IN_PROGRESS', 'DONE', 'DROPPED')")
@Check("action_audience", "audience IN ('SECRETARIAT', 'REGION', 'ALL')")
export class Action {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  /** The conclusion. */
  @ForeignKey(() => Recommendation)
  @Column({ type: "uuid" })
  recommendationId!: string;

  @Column({ type: "text" })
  countryCode!: string;

  @Field(() => String, { description: "What the country does." })
  @Column({ type: "text" })
  text!: string;

  @Field(() => String, { nullable: true, description: "The national agency that does it; null if none is named." })
  @Column({ type: "text", nullable: true })
  agency!: string | null;

  @Field(() => Day, { nullable: true, description: "When it should be done; null if no day is set." })
  @Column({ type: "date", nullable: true })
  dueOn!: string | null;

  @Field(() => Int, {
    description:
      "Grows with each change of the text, the agency or the day. Send it as `expectedVersion`. Progress reports do not change it.",
  })
  @Column({ type: "integer", default: 1 })
  version!: number;

  /** That of the newest report. */
  @Field(() => ActionStatus, { description: "The status in the newest progress report; PLANNED if there is none." })
  @Column({ type: "text", default: ActionStatus.PLANNED })
  status!: ActionStatus;

  /** That of the newest report. It decides who can read the action. */
  @Column({ type: "text", default: ReportAudience.SECRETARIAT })
  audience!: ReportAudience;

  /** That of the newest report. */
  @Column({ type: "uuid", nullable: true })
  regionId!: string | null;
}

/** Reports are only added. */
@ObjectType({ description: "What a country reported about an action." })
@guard(inherited)
@smallRows
@Entity("progress_report")
@Check("progress_report_status", "status IN ('IN_PROGRESS', 'DONE', 'DROPPED')")
@Check("progress_report_audience", "audience IN ('SECRETARIAT', 'REGION', 'ALL')")
export class ProgressReport {
  @ForeignKey(() => Action)
  @PrimaryColumn({ type: "uuid" })
  actionId!: string;

  /** From 1 for each action. The API does not show it: a gap would reveal a report that the viewer may not read. */
  @PrimaryColumn({ type: "integer" })
  number!: number;

  @Field(() => ReportedStatus, { description: "The status of the action." })
  @Column({ type: "text" })
  status!: ReportedStatus;

  @Field(() => String, { nullable: true, description: "The report in words; null if only the status was reported." })
  @Column({ type: "text", nullable: true })
  text!: string | null;

  @Field(() => ReportAudience, { description: "Who can read the report." })
  @Column({ type: "text" })
  audience!: ReportAudience;

  /** The region that the country had then, which may be gone. Null if it had none, and in reports of earlier releases. */
  @Column({ type: "uuid", nullable: true })
  regionId!: string | null;

  @Field(() => Date, { description: "When it was reported." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  reportedAt!: Date;
}
