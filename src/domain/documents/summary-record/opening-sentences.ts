import type { Context } from "../../../platform/graphql/context.js";
import { participationById } from "../../conference/conference.loaders.js";
import { DelegationKind } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { sittingsOf } from "../../programme/programme.loaders.js";
import type { AppointmentRole } from "../../round-table/appointment.entity.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import { firstCheckInOf, seatsOf } from "../../round-table/round-table.loaders.js";
import type { Wording } from "../wording.js";
import { chairChangesOf, officersOf } from "./summary-record.loaders.js";
import type { SummarySentence } from "./summary-record.types.js";

/** Returns the sentences about the sittings, the officers and the attendance of a round table. */
export async function openingSentences(
  context: Context,
  wording: Wording,
  roundTable: RoundTable,
): Promise<SummarySentence[]> {
  const nameOf = async (id: string): Promise<string> => (await context.load(participationById, id))!.displayName;
  const sentences: SummarySentence[] = [];
  for (const source of await context.load(sittingsOf, roundTable.id))
    if (source.startsAt && !source.isCancelled)
      sentences.push({ source, text: wording.text("record.sitting", { at: wording.time(source.startsAt) }) });
  const officers = await context.load(officersOf, roundTable.id);
  for (const source of officers) {
    const first = officers.find((one) => one.participationId === source.participationId && one.role === source.role);
    if (source !== first) continue; // appointed again
    const role = source.role as Exclude<AppointmentRole, AppointmentRole.OBSERVER>;
    const name = await nameOf(source.participationId);
    sentences.push({ source, text: wording.text(`record.${role}`, { name }) });
  }
  for (const { participationId, at } of await context.load(chairChangesOf, roundTable.id)) {
    const values = { name: await nameOf(participationId!), at: wording.time(at) };
    sentences.push({ source: roundTable, text: wording.text("record.chair", values) });
  }
  const attendance = await countAttendance(context, roundTable.id);
  return [
    ...sentences,
    {
      source: roundTable,
      text: wording.text(attendance.attended > 0 ? "attendance.count" : "attendance.none", attendance),
    },
  ];
}

async function countAttendance(context: Context, roundTableId: string): Promise<{ attended: number; members: number }> {
  const seats = await context.load(seatsOf, roundTableId);
  const delegations = await Promise.all(seats.map(({ delegationId }) => context.load(delegationById, delegationId)));
  const members = seats.filter((_, index) => delegations[index]!.kind === DelegationKind.MEMBER);
  const checkIns = await Promise.all(members.map(({ id }) => context.load(firstCheckInOf, id)));
  return { attended: checkIns.filter(Boolean).length, members: members.length };
}
