import { In, IsNull } from "typeorm";
import { CredentialsOfficerDismissedEvent } from "../accreditation/accreditation.events.js";
import { AccessCodesRevokedEvent } from "../conference/conference.events.js";
import type { Participation } from "../conference/participation.entity.js";
import { changeParticipations } from "../conference/write-participations.js";
import { lockAccounts } from "../identity/lock-accounts.js";
import { lockRoundTable } from "../round-table/access.js";
import { Appointment } from "../round-table/chair/appointment.entity.js";
import { endAppointment } from "../round-table/chair/appointment.service.js";
import { dismissTranslators } from "../translation-desk/translators.js";
import type { StructureChange } from "./structure-change.js";

/** Ends the appointments of people, and their functions as translators and credentials officers. Returns whether there was one. */
export async function endFunctions(change: StructureChange, people: readonly Participation[]): Promise<boolean> {
  const { tx, viewer, conference, roundTables, consequences, codes } = change;
  const participationId = In(people.map(({ id }) => id));
  const appointments = await tx.findBy(Appointment, { participationId, endedAt: IsNull() });
  for (const appointment of appointments)
    await endAppointment(tx, codes, await lockRoundTable(tx, viewer, appointment.roundTableId, "write"), appointment);
  consequences.endedAppointmentCount += appointments.length;
  const wasTranslator = await dismissTranslators(tx, conference.id, { participationId });
  const officerIds = people.flatMap(({ id, isCredentialsOfficer }) => (isCredentialsOfficer ? id : []));
  if (officerIds.length === 0) return appointments.length > 0 || wasTranslator;
  await changeParticipations(tx, officerIds, { isCredentialsOfficer: false });
  const topicIds = [conference.id, ...roundTables.map(({ id }) => id)];
  for (const id of officerIds) tx.publish(CredentialsOfficerDismissedEvent, topicIds, { participationId: id });
  return true;
}

/** Revokes the access codes of these people, and with them their sign-ins, identity links, links in mails and calendars. */
export async function revokeAccess(
  { tx, conference, consequences, codes }: StructureChange,
  people: readonly Participation[],
): Promise<void> {
  const accountIds = people.map(({ accountId }) => accountId);
  await lockAccounts(tx, accountIds);
  const signedOut = new Set((await codes.revokeAll(tx, accountIds)).map(({ accountId }) => accountId));
  consequences.signedOutPersonCount += signedOut.size;
  for (const accountId of accountIds)
    if (signedOut.has(accountId)) tx.publish(AccessCodesRevokedEvent, conference.id, { accountId });
}
