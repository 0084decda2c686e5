import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { AttendanceCall } from "../../round-table/attendance/attendance-call.entity.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import { loadAttendanceRecord, recordedCallsOf } from "./attendance-record.loaders.js";
import { AttendanceRecord, RecordedSeat } from "./attendance-record.types.js";

@Resolver(() => RoundTable)
export class RoundTableAttendanceResolver {
  @shareable
  @FieldResolver(() => AttendanceRecord, {
    description: "The attendance as the summary record and the attendance list have it. `seats` has the current seats.",
  })
  attendanceRecord(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<AttendanceRecord> {
    return loadAttendanceRecord(context, id);
  }
}

@Resolver(() => AttendanceRecord)
export class AttendanceRecordResolver {
  @shareable
  @FieldResolver(() => [AttendanceCall], {
    description:
      "The calls that the attendance list prints: the last 20 that name several delegations and correct nothing, oldest first.",
  })
  calls(@Root() { roundTableId }: AttendanceRecord, @Ctx() context: Context): Promise<AttendanceCall[]> {
    return context.load(recordedCallsOf, roundTableId);
  }
}

@Resolver(() => RecordedSeat)
export class RecordedSeatResolver {
  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation." })
  async delegation(@Root() { delegationId }: RecordedSeat, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, delegationId))!;
  }
}
