import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { CallAttendanceInput, HandOverChairInput, TakeChairInput } from "./chair.inputs.js";
import type { ChairService } from "./chair.service.js";
import { AttendanceCall } from "../attendance/attendance-call.entity.js";
import type { AttendanceCallService } from "../attendance/attendance-call.service.js";
import { RoundTable } from "../round-table.entity.js";

const TakeChair = mutationResult(
  "takeChair",
  "The viewer has the chair.",
  { roundTable: [RoundTable, "The round table."] },
  [InvalidState],
);

const HandOverChair = mutationResult(
  "handOverChair",
  "The chair was handed over.",
  { roundTable: [RoundTable, "The round table."] },
  [InvalidState],
);

const CallAttendance = mutationResult(
  "callAttendance",
  "The attendance call and the presence of the delegations were recorded.",
  { attendanceCall: [AttendanceCall, "The attendance call."] },
  [InvalidInput, InvalidState],
);

/** Taking and handing over the chair, and attendance calls. */
@Resolver()
export class ChairMutations {
  constructor(
    private readonly chairs: ChairService,
    private readonly attendanceCalls: AttendanceCallService,
  ) {}

  @mutation(
    TakeChair,
    "Gives the chair to the viewer, who presides from now on. Only the facilitator or a vice-chair may do this, and only while no ballot is open.",
  )
  async takeChair(@input(TakeChairInput) { roundTableId }: TakeChairInput, @currentViewer viewer: Viewer) {
    return TakeChair.success({ roundTable: await this.chairs.take(viewer, roundTableId) });
  }

  @mutation(
    HandOverChair,
    "Gives the chair to the facilitator or a vice-chair. Use it also to undo takeChair. Only the facilitator, a vice-chair or the secretariat may do this, and only while no ballot is open.",
  )
  async handOverChair(
    @input(HandOverChairInput) { roundTableId, appointmentId }: HandOverChairInput,
    @currentViewer viewer: Viewer,
  ) {
    return HandOverChair.success({ roundTable: await this.chairs.handOver(viewer, roundTableId, appointmentId) });
  }

  @mutation(
    CallAttendance,
    "Records an attendance call: the chair called delegations by name. If a delegation is present but none of its delegates is checked in, its highest-ranking delegate is checked in. If it is absent, all its delegates are checked out. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async callAttendance(@input(CallAttendanceInput) input: CallAttendanceInput, @currentViewer viewer: Viewer) {
    return CallAttendance.success({ attendanceCall: await this.attendanceCalls.call(viewer, input) });
  }
}
