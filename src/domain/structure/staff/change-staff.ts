import { IsNull } from "typeorm";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { Delegate } from "../../conference/delegations/delegate.entity.js";
import { changeParticipations, insertPeople } from "../../conference/write-participations.js";
import { Participation } from "../../conference/participation.entity.js";
import { requireNotAnonymised } from "../../conference/require-not-anonymised.js";
import { LENGTHS, MOST } from "../../conference/structure.rules.js";
import { Contact } from "../../conference/contacts/contact.entity.js";
import { storeContacts } from "../../conference/contacts/store-contacts.js";
import { QUOTAS } from "../../quotas.rules.js";
import { refuseInput, refuseViewer, requireRoom } from "../../refusals.js";
import { lockRoundTable } from "../../round-table/access.js";
import { appoint } from "../../round-table/chair/appointment.service.js";
import { isChairOf } from "../../round-table/chair/chair.service.js";
import { HallScreen } from "../../round-table/hall-screens/hall-screen.entity.js";
import { revokeHallScreens } from "../../round-table/hall-screens/hall-screen.service.js";
import { AdmissionEndedEvent, AdmissionGrantedEvent } from "../../round-table/round-table.events.js";
import { assignTranslator } from "../../translation-desk/translators.js";
import { revokeAccess, endFunctions } from "../end-access.js";
import { notifySecondPeople } from "./notify-second-people.js";
import { requireLength, requireLine } from "../require-values.js";
import type { AddStaffInput, ChangeStaffInput, RemoveStaffInput } from "./staff.inputs.js";
import { findOwn, publishToAll, type StructureChange } from "../structure-change.js";
import { StaffAddedEvent, StaffChangedEvent, StaffRemovedEvent } from "../structure.events.js";

/** Adds a person who belongs to no delegation. They can sign in after the secretariat has issued a code. */
export async function addStaff(change: StructureChange, input: AddStaffInput): Promise<Participation> {
  const { tx, viewer, conference, roundTables } = change;
  const { isSecretariat, isCredentialsOfficer, appointments } = input;
  const desks = input.translatedRoundTableIds ?? [];
  const displayName = requireLine("name", input.name, LENGTHS.name);
  if (!isSecretariat && !isCredentialsOfficer && appointments.length === 0 && desks.length === 0)
    refuseInput(
      "VALUE_MISSING",
      "appointments",
      "Send isSecretariat, isCredentialsOfficer, an appointment or translatedRoundTableIds.",
    );
  if (appointments.length > 0) requireLength("appointments", appointments, QUOTAS.appointmentsOfPerson);
  await requireRoomForStaff(change);
  const id = uuidv7();
  const row = { id, accountId: uuidv7(), displayName, isSecretariat, isCredentialsOfficer };
  await insertPeople(tx, conference.id, [{ path: [], row }]);
  const requireRoundTable = (field: string, given: string): string =>
    roundTables.find((one) => one.id === given.toLowerCase())?.id ??
    refuseInput("VALUE_UNKNOWN", field, "This is not a round table of the conference.");
  for (const [index, appointment] of appointments.entries()) {
    const roundTableId = requireRoundTable(`appointments.${index}.roundTableId`, appointment.roundTableId);
    await appoint(tx, await lockRoundTable(tx, viewer, roundTableId, "write"), id, appointment.role);
  }
  for (const roundTableId of new Set(
    desks.map((given, index) => requireRoundTable(`translatedRoundTableIds.${index}`, given)),
  ))
    await assignTranslator(tx, conference.id, { roundTableId, participationId: id });
  await notifySecondPeople(tx, conference.id);
  publishToAll(change, StaffAddedEvent, { participationId: id, isSecretariat });
  return tx.findOneByOrFail(Participation, { id });
}

export async function requireRoomForStaff({ tx, conference }: StructureChange): Promise<void> {
  const [{ count }]: [{ count: number }] = await tx.query(
    `SELECT count(*)::int AS count FROM participation p WHERE conference_id = $1 AND api_token_id IS NULL
       AND NOT EXISTS (SELECT FROM delegate WHERE participation_id = p.id)
       AND NOT EXISTS (SELECT FROM hall_screen WHERE participation_id = p.id)`,
    [conference.id],
  );
  requireRoom("QUOTA_REACHED", count, MOST.staff, "The staff can have {quota} people, with those who have left.");
}

export async function changeStaff(change: StructureChange, input: ChangeStaffInput): Promise<Participation> {
  const { isSecretariat } = input;
  const person = await findPerson(change, input.participationId);
  if (person.isSecretariat === isSecretariat) return person;
  if (isSecretariat) await requireNotAnonymised(change.tx, [person.id]);
  await setSecretariat(change, person, isSecretariat);
  await notifySecondPeople(change.tx, change.conference.id);
  publishToAll(change, StaffChangedEvent, { participationId: person.id, isSecretariat });
  return { ...person, isSecretariat };
}

/** Ends all functions of a person, and their access unless they belong to a delegation. Their name stays in the records. */
export async function removeStaff(change: StructureChange, input: RemoveStaffInput): Promise<Participation> {
  const { tx, consequences } = change;
  const person = await findPerson(change, input.participationId);
  if (person.isSecretariat) await setSecretariat(change, person, false);
  const hadFunction = (await endFunctions(change, [person])) || person.isSecretariat;
  if (!(await tx.existsBy(Delegate, { participationId: person.id, withdrawnAt: IsNull() }))) {
    await revokeAccess(change, [person]);
    if (await tx.existsBy(Contact, { participationId: person.id }))
      await storeContacts(tx, change.codes, person.conferenceId, [{ participationId: person.id, address: null }]);
  }
  if (hadFunction || consequences.signedOutPersonCount > 0)
    publishToAll(change, StaffRemovedEvent, { participationId: person.id });
  return tx.findOneByOrFail(Participation, { id: person.id });
}

/** Throws `NotFound` for programs and hall screens. */
async function findPerson(change: StructureChange, id: string): Promise<Participation> {
  const person = await findOwn(change, Participation, id, { apiTokenId: IsNull() });
  return (await change.tx.existsBy(HallScreen, { participationId: person.id })) ? refuse(new NotFound()) : person;
}

/** The secretariat is admitted everywhere. Somebody else must end it, so that it always keeps a member who can sign in. */
async function setSecretariat(change: StructureChange, person: Participation, isSecretariat: boolean): Promise<void> {
  const { tx, actor, roundTables, codes } = change;
  const { id: participationId, accountId } = person;
  if (participationId === actor.id)
    refuseViewer("SECOND_PERSON_NEEDED", "Another member of the secretariat must take you out of it.", [person]);
  await changeParticipations(tx, [participationId], { isSecretariat });
  const ids = roundTables.map(({ id }) => id);
  if (isSecretariat) return tx.publish(AdmissionGrantedEvent, ids, { participationId }, { rechecks: [accountId] });
  tx.publish(AdmissionEndedEvent, ids, { participationId }, { revokes: [accountId] });
  await codes.revokeProgramAccess(tx, [accountId]);
  for (const roundTable of roundTables)
    if (!(await isChairOf(tx, roundTable.id, participationId)))
      await revokeHallScreens(tx, codes, roundTable, participationId);
}
