import { Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { participationById } from "../../conference/conference.loaders.js";
import { Participation } from "../../conference/participation.entity.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { QuorumState } from "../quorum.types.js";
import { AttendanceCall, AttendanceEntry } from "./attendance-call.entity.js";
import { attendanceCallsOf, entriesOf, mistakenCounts } from "../attendance-call.loaders.js";
import { RoundTable } from "../round-table.entity.js";
import { quorumStatusByRoundTable } from "../round-table.loaders.js";
import { viewerRoleIn } from "../admission.policy.js";
import { EarlyCheckIn } from "./early-check-in.types.js";
import { earlyCheckInsOf } from "./early-check-ins.js";

@Resolver(() => AttendanceCall)
export class AttendanceCallResolver {
  @shareable
  @FieldResolver(() => Participation, { description: "The person who recorded the attendance call." })
  async calledBy(@Root() attendanceCall: AttendanceCall, @Ctx() context: Context): Promise<Participation> {
    return (await context.load(participationById, attendanceCall.calledById))!;
  }

  @shareable
  @FieldResolver(() => [AttendanceEntry], {
    description: "The result for each delegation that was called, in the order of `Conference.delegations`.",
  })
  entries(@Root() attendanceCall: AttendanceCall, @Ctx() context: Context): Promise<AttendanceEntry[]> {
    return context.load(entriesOf, attendanceCall.id);
  }

  @shareable
  @FieldResolver(() => Int, {
    description:
      "Number of member delegations that were present after the attendance call, without those whose check-in was corrected later.",
  })
  async presentCount(@Root() { id, present }: AttendanceCall, @Ctx() context: Context): Promise<number> {
    return Math.max(0, present - (await context.load(mistakenCounts, id)));
  }
}

@Resolver(() => AttendanceEntry)
export class AttendanceEntryResolver {
  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation." })
  async delegation(@Root() entry: AttendanceEntry, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, entry.delegationId))!;
  }

  @shareable
  @FieldResolver(() => Boolean, { description: "Whether it has taken a check-in out of the attendance." })
  correctsAttendance(@Root() entry: AttendanceEntry): boolean {
    return entry.correctedIds.length > 0;
  }
}

@Resolver(() => EarlyCheckIn)
export class EarlyCheckInResolver {
  @FieldResolver(() => Delegation, { description: "The delegation." })
  async delegation(@Root() { delegationId }: EarlyCheckIn, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, delegationId))!;
  }
}

@Resolver(() => RoundTable)
export class RoundTableQuorumResolver {
  @shareable
  @FieldResolver(() => QuorumState, { description: "Whether enough delegations are present now to take decisions." })
  async quorum(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<QuorumState> {
    return new QuorumState((await context.load(quorumStatusByRoundTable, roundTable.id)).quorum);
  }

  @shareable
  @FieldResolver(() => [AttendanceCall], { description: "The last 20 attendance calls, newest first." })
  attendanceCalls(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<AttendanceCall[]> {
    return context.load(attendanceCallsOf, roundTable.id);
  }

  @FieldResolver(() => [EarlyCheckIn], {
    nullable: true,
    description:
      "The check-ins that the opening or the next `callAttendance` will clear, in the order of the delegations. Days are those of the conference's time zone. Empty once the round table has opened or met in a split; null except for staff.",
  })
  async earlyCheckIns(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<EarlyCheckIn[] | null> {
    return (await viewerRoleIn(context, id)) === "STAFF" ? context.load(earlyCheckInsOf, id) : null;
  }
}
