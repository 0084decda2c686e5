import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import { loadAttendanceRecord } from "./attendance-record.loaders.js";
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

@Resolver(() => RecordedSeat)
export class RecordedSeatResolver {
  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation." })
  async delegation(@Root() { delegationId }: RecordedSeat, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, delegationId))!;
  }
}
