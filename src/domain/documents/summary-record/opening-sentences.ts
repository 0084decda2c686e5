import type { Context } from "../../../platform/graphql/context.js";
import { participationById } from "../../conference/conference.loaders.js";
import type { Participation } from "../../conference/participation.entity.js";
import type { AppointmentRole } from "../../round-table/chair/appointment.entity.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import { loadAttendanceRecord } from "../attendance/attendance-record.loaders.js";
import { attendanceSentence } from "../attendance/attendance-sentence.js";
import { inAllLanguages, type MessageKey, type Wording } from "../wording.js";
import { meetingSentences } from "./meeting-sentences.js";
import { delegationName, type TimedSentence } from "./sentence-parts.js";
import { chairChangesOf, officersOf } from "./summary-record.loaders.js";
import type { SummarySentence } from "./summary-record.types.js";

/** Returns the sentences about the sittings, the officers and the attendance of a round table. */
export async function openingSentences(
  context: Context,
  wording: Wording,
  roundTable: RoundTable,
): Promise<SummarySentence[]> {
  const nameOf = async (id: string): Promise<string> => (await context.load(participationById, id))!.displayName;
  const sentences = await meetingSentences(context, wording, roundTable);
  const officers = await context.load(officersOf, roundTable.id);
  for (const source of officers) {
    const first = officers.find((one) => one.participationId === source.participationId && one.role === source.role);
    if (source !== first) continue; // appointed again
    const role = source.role as Exclude<AppointmentRole, AppointmentRole.OBSERVER>;
    const person = (await context.load(participationById, source.participationId))!;
    if (isUnnamed(person, "chair")) continue; // it would say that the chair chaired
    const key = isUnnamed(person, "secretariat") ? (`secretariat.${role}` as const) : (`record.${role}` as const);
    sentences.push({ source, text: wording.text(key, { name: person.displayName }) });
  }
  for (const { participationId, at } of await context.load(chairChangesOf, roundTable.id)) {
    const values = { name: await nameOf(participationId!), at: wording.time(at) };
    sentences.push({ source: roundTable, text: wording.text("record.chair", values) });
  }
  return [...sentences, ...(await attendanceSentences(context, wording, roundTable))];
}

/** Only its default name tells the first account of a meeting from a person. It has the language of the set-up. */
const isUnnamed = ({ isSecretariat, displayName }: Participation, defaultName: "secretariat" | "chair"): boolean =>
  isSecretariat && inAllLanguages(defaultName).includes(displayName);

/** Returns the count, and then the seats that began or ended after its moment. */
async function attendanceSentences(context: Context, wording: Wording, source: RoundTable): Promise<SummarySentence[]> {
  const { seats, ...counts } = await loadAttendanceRecord(context, source.id);
  const count = attendanceSentence(wording, counts);
  const changes: TimedSentence[] = [];
  for (const { delegationId, beganAt, endedAt, firstCheckedInAt } of seats) {
    if (!beganAt && !endedAt) continue;
    const name = await delegationName(context, wording, delegationId);
    const sentence = (key: MessageKey, at: Date): TimedSentence => ({
      source,
      at,
      text: wording.text(key, { name, at: wording.time(at) }),
    });
    if (beganAt) changes.push(sentence(firstCheckedInAt ? "record.seatTaken" : "record.seatBegan", beganAt));
    if (endedAt) changes.push(sentence("record.seatEnded", endedAt));
  }
  return [{ source, text: count }, ...changes.sort((a, b) => a.at.getTime() - b.at.getTime())];
}
