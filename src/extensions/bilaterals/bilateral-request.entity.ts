import { registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { Delegation } from "../../domain/conference/delegations/delegation.entity.js";
import { Sitting } from "../../domain/programme/sitting.entity.js";

export enum BilateralPriority {
  MUST = "MUST",
  WISH = "WISH",
}
registerEnumType(BilateralPriority, {
  name: "BilateralPriority",
  description: "How important a bilateral meeting is to the delegation that has asked for it.",
  valuesConfig: {
    MUST: { description: "It comes before all wishes when the meetings are arranged." },
    WISH: { description: "It is arranged if there are a time and a table left." },
  },
});

export enum BilateralRequestState {
  PENDING = "PENDING",
  ACCEPTED = "ACCEPTED",
  DECLINED = "DECLINED",
}
registerEnumType(BilateralRequestState, {
  name: "BilateralRequestState",
  description: "What became of a request for a bilateral meeting.",
  valuesConfig: {
    PENDING: { description: "The other delegation has not answered yet." },
    ACCEPTED: { description: "Both delegations want to meet. The secretariat arranges the time and the table." },
    DECLINED: { description: "The delegation that was asked has declined. It can still accept." },
  },
});

/**
 * A request for a meeting of two delegations. Only their heads and alternates may learn that it exists, so no event and no
 * entry of the audit trail contains it, and it has no subject and no message.
 */
@Entity("bilateral_request")
@Unique(["firstDelegationId", "secondDelegationId"])
@ForeignKey(() => Delegation, ["firstDelegationId", "conferenceId"], ["id", "conferenceId"])
@ForeignKey(() => Delegation, ["secondDelegationId", "conferenceId"], ["id", "conferenceId"])
@Check("bilateral_request_pair", "first_delegation_id < second_delegation_id")
@Check("bilateral_request_requester", "requester_id IN (first_delegation_id, second_delegation_id)")
@Check("bilateral_request_priority", "priority IN ('MUST', 'WISH')")
@Check("bilateral_request_state", "state IN ('PENDING', 'ACCEPTED', 'DECLINED')")
export class BilateralRequest {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @Column({ type: "uuid" })
  conferenceId!: string;

  /** The delegation with the smaller id, so that a pair has only one request, no matter which one has asked. */
  @Column({ type: "uuid" })
  firstDelegationId!: string;

  @Index()
  @Column({ type: "uuid" })
  secondDelegationId!: string;

  /** The delegation that has asked. */
  @Column({ type: "uuid" })
  requesterId!: string;

  @Column({ type: "text" })
  priority!: BilateralPriority;

  @Column({ type: "text" })
  state!: BilateralRequestState;
}

/**
 * Where and when a delegation has a bilateral meeting. A meeting has two rows, one for each delegation, so that the database
 * can guarantee that nobody has two meetings in one sitting, and that a table has only one.
 */
@Entity("bilateral_attendee")
@Unique(["sittingId", "delegationId"])
@Unique(["sittingId", "tableNumber", "isFirst"])
@Check("bilateral_attendee_table_number", "table_number > 0")
export class BilateralAttendee {
  @ForeignKey(() => BilateralRequest, { onDelete: "CASCADE" })
  @PrimaryColumn({ type: "uuid" })
  requestId!: string;

  /** Whether this is the first delegation of the request. */
  @PrimaryColumn({ type: "boolean" })
  isFirst!: boolean;

  @Index()
  @ForeignKey(() => Delegation)
  @Column({ type: "uuid" })
  delegationId!: string;

  @ForeignKey(() => Sitting)
  @Column({ type: "uuid" })
  sittingId!: string;

  @Column({ type: "integer" })
  tableNumber!: number;
}
