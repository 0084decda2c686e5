import { Field, Int, ObjectType } from "type-graphql";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import type { DelegationKind } from "../../conference/delegations/delegation.entity.js";

@ObjectType({
  description:
    "A seat as the records of a round table have it. A delegation that lost its seat and received another one has two.",
})
@guard(inherited)
@shareable
export class RecordedSeat {
  delegationId!: string;
  delegationKind!: DelegationKind;

  @Field(() => Boolean, {
    description: "False if the seat began after the moment at which the record counts, or ended before it.",
  })
  isCounted!: boolean;

  @Field(() => Date, {
    nullable: true,
    description: "When the seat began; null if that was before the moment of the count.",
  })
  beganAt!: Date | null;

  @Field(() => Date, {
    nullable: true,
    description: "When the seat ended; null if it lasts, or lasted until the close.",
  })
  endedAt!: Date | null;

  @Field(() => Date, {
    nullable: true,
    description:
      "The first check-in at this seat or, if it is counted, at any seat of the delegation at this round table; null if there was none.",
  })
  firstCheckedInAt!: Date | null;

  @Field(() => Boolean, { description: "Whether a delegate is checked in at this seat." })
  isPresent!: boolean;
}

@ObjectType({
  description:
    "Who attended a round table. It counts the seats at the opening of the first ballot, without a ballot those at the close, and until then the current ones. Changes after the close are left out, and so are corrected check-ins and a country that `changeCountry` has corrected before it took part.",
})
@guard(inherited)
@shareable
export class AttendanceRecord {
  roundTableId!: string;

  @Field(() => Int, { description: "The number of member delegations whose seats are counted." })
  memberCount!: number;

  @Field(() => Int, { description: "How many of them have checked in at least once." })
  attendedCount!: number;

  @Field(() => Int, {
    description:
      "The number of member delegations that have checked in at least once, also at a seat that is not counted.",
  })
  totalAttendedCount!: number;

  @Field(() => Int, {
    description:
      "The number of further delegations, without a check-in here, whose priorities count in a closed ranking of this round table or in a report to it. No figure of priorities exceeds the sum of this and `totalAttendedCount`.",
  })
  withoutCheckInCount!: number;

  @Field(() => Boolean, {
    description: "Whether the round table had a ballot, whose opening is the moment of the count.",
  })
  isCountedAtBallot!: boolean;

  @Field(() => [RecordedSeat], {
    description:
      "The counted seats, those that began later, and earlier ones with a check-in whose delegation had not returned by the count, in the order of the delegations.",
  })
  seats!: RecordedSeat[];
}
