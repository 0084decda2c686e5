import { IsNull } from "typeorm";
import { CredentialsOfficerDismissedEvent } from "../accreditation/accreditation.events.js";
import { AccessCodesRevokedEvent } from "../conference/conference.events.js";
import type { Participation } from "../conference/participation.entity.js";
import { changeParticipation } from "../conference/write-participations.js";
import { lockAccounts } from "../identity/lock-accounts.js";
import { lockRoundTable } from "../round-table/access.js";
import { Appointment } from "../round-table/appointment.entity.js";
import { endAppointment } from "../round-table/appointment.service.js";
import { dismissTranslator } from "../translation-desk/translators.js";
import type { StructureChange } from "./structure-change.js";

/** Ends the appointments of a person, and the functions of a translator and a credentials officer. Returns whether there was one. */
export async function endFunctions(change: StructureChange, person: Participation): Promise<boolean> {
  const { tx, viewer, conference, roundTables, consequences, codes } = change;
  const appointments = await tx.findBy(Appointment, { participationId: person.id, endedAt: IsNull() });
  for (const appointment of appointments)
    await endAppointment(tx, codes, await lockRoundTable(tx, viewer, appointment.roundTableId, "write"), appointment);
  consequences.endedAppointmentCount += appointments.length;
  const wasTranslator = await dismissTranslator(tx, conference.id, { participationId: person.id });
  if (!person.isCredentialsOfficer) return appointments.length > 0 || wasTranslator;
  await changeParticipation(tx, person.id, { isCredentialsOfficer: false });
  const topicIds = [conference.id, ...roundTables.map(({ id }) => id)];
  tx.publish(CredentialsOfficerDismissedEvent, topicIds, { participationId: person.id });
  return true;
}

/** Revokes the access codes of these people, and with them their sign-ins, identity links, links in mails and calendars. */
export async function endAccess(
  { tx, conference, consequences, codes }: StructureChange,
  people: readonly Participation[],
): Promise<void> {
  const accountIds = people.map(({ accountId }) => accountId);
  await lockAccounts(tx, accountIds);
  for (const accountId of accountIds) {
    if ((await codes.revokeAll(tx, accountId)) === 0) continue;
    consequences.signedOutPersonCount += 1;
    tx.publish(AccessCodesRevokedEvent, conference.id, { accountId });
  }
}
