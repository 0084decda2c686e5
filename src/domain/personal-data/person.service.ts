import { IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { correctNames } from "../accreditation/correct-names.js";
import { EXTERNAL_ID_LENGTH } from "../accreditation/external-ids.rules.js";
import { Conference } from "../conference/conference.entity.js";
import type { ConferenceChangeHook } from "../conference/conference.service.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { holdStructure, requireSecretariat } from "../conference/lock-conference.js";
import { Participation } from "../conference/participation.entity.js";
import { requireNotAnonymised } from "../conference/require-not-anonymised.js";
import { changeParticipations } from "../conference/write-participations.js";
import type { AccessCodeService } from "../identity/access-code.service.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { holdContacts, lockContacts } from "../conference/contacts/lock-contacts.js";
import { refuseInput, refuseViewer } from "../refusals.js";
import { acquireRoundTableLock } from "../round-table/access.js";
import { Appointment } from "../round-table/chair/appointment.entity.js";
import { endAppointment } from "../round-table/chair/appointment.service.js";
import { HallScreen } from "../round-table/hall-screens/hall-screen.entity.js";
import { revokeHallScreens } from "../round-table/hall-screens/hall-screen.service.js";
import { RoundTable, RoundTableState } from "../round-table/round-table.entity.js";
import { Seat } from "../round-table/seats/seat.entity.js";
import { withdrawDelegates } from "../round-table/attendance/withdraw-delegates.js";
import { Translator } from "../translation-desk/desk.entity.js";
import { dismissTranslators } from "../translation-desk/translators.js";
import { forgetPeople } from "./forget-people.js";
import { eraseName, type NameErasure } from "./names/erase-name.js";
import { keptMentions } from "./names/kept-mentions.js";
import { Name } from "./names/name.rules.js";
import { PersonalDataRecord, PersonalDataRecordKind } from "./personal-data.entity.js";
import type { AnonymisePersonInput, EraseNameInput } from "./personal-data.inputs.js";
import { copiesOfPerson } from "./practice-copies.js";
import { PracticeCopy } from "./practice-copy.entity.js";
import { ACTION, lockAsSecretariat, type Recorder } from "./record-step.js";

/** Lets the secretariat correct the names and external ids of participants, anonymise them, and erase typed names. All are safe to repeat. */
export class PersonService {
  constructor(
    private readonly transactions: Transactions,
    private readonly codes: AccessCodeService,
    private readonly onConferenceChange: ConferenceChangeHook,
  ) {}

  correctName(viewer: Viewer, participationId: string, name: string): Promise<Participation> {
    const id = requireId(participationId);
    const displayName = requireText("name", name, 200);
    return this.transactions.run(viewer, async (tx) => {
      const { actor, person } = await lockPerson(tx, viewer, id);
      await requireNotAnonymised(tx, [id]);
      if (person.displayName === displayName) return person;

      await correctNames(tx, actor, new Map([[id, displayName]]));
      return tx.findOneByOrFail(Participation, { id });
    });
  }

  /** Null removes the id. */
  setExternalId(viewer: Viewer, participationId: string, given: string | null | undefined): Promise<Participation> {
    const id = requireId(participationId);
    const externalId = given == null ? null : requireText("externalId", given, EXTERNAL_ID_LENGTH);
    return this.transactions.run(viewer, async (tx) => {
      const { person } = await lockPerson(tx, viewer, id);
      if (given === undefined) refuseInput("VALUE_MISSING", "externalId", "Send the id, or null to remove it.");
      if (externalId !== null) {
        await requireNotAnonymised(tx, [id]);
        const holder = await tx.findOneBy(Participation, { conferenceId: person.conferenceId, externalId });
        if (holder && holder.id !== id)
          refuseInput("EXTERNAL_ID_IN_USE", "externalId", `This is the id of ${holder.displayName}.`, [holder]);
      }
      await changeParticipations(tx, [id], { externalId });
      return tx.findOneByOrFail(Participation, { id });
    });
  }

  /**
   * The rows of the person stay, without a name, so that the votes and the attendance of the delegation stay provable. The typed
   * fields and each practice copy have transactions of their own. They come first: after a crash, a repeat still knows the name.
   */
  async anonymise(viewer: Viewer, input: AnonymisePersonInput): Promise<Participation> {
    const id = requireId(input.participationId);
    const { conferenceId, displayName, copies } = await this.transactions.run(viewer, async (tx) => {
      const { person } = await lockOtherPerson(tx, viewer, id);
      return { ...person, copies: await copiesOfPerson(tx, person) };
    });
    const personIds = [id, ...copies.map((copy) => copy.id)];
    await this.eraseTyped(viewer, { ...input, conferenceId, name: displayName }, personIds);
    for (const copy of copies) await this.anonymiseCopy(copy);
    return this.transactions.run(viewer, async (tx) => {
      const { actor, person } = await lockOtherPerson(tx, viewer, id);
      await this.anonymiseLocked(tx, actor, person);
      return tx.findOneByOrFail(Participation, { id });
    });
  }

  async eraseName(viewer: Viewer, input: EraseNameInput): Promise<Conference> {
    const name = requireText("name", input.name, 200);
    const id = await this.transactions.read((tx) => requireSecretariat(tx, viewer, input.conferenceId, ACTION));
    await this.eraseTyped(viewer, { ...input, conferenceId: id, name }, []);
    return this.transactions.read((tx) => tx.findOneByOrFail(Conference, { id }));
  }

  private async eraseTyped(viewer: Viewer, input: EraseNameInput, personIds: readonly string[]): Promise<void> {
    const [originalId, keptIds] = [input.conferenceId, input.keptMentionIds ?? []];
    const sought = { name: new Name(input.name), personIds };
    const { isKept, isKeptInCopy } = keptMentions(keptIds);
    const erase = (actor: { accountId: string | null }, erasure: NameErasure): Promise<void> =>
      this.transactions.run(actor, (tx) => eraseName(tx, erasure, this.onConferenceChange));
    await erase(viewer, {
      ...sought,
      isKept,
      keptIds,
      conferenceId: originalId,
      findRecorder: (tx) => lockAsSecretariat(tx, viewer),
    });
    for (const { conferenceId } of await this.transactions.read((tx) => tx.findBy(PracticeCopy, { originalId }))) {
      const findRecorder = (): Promise<Recorder> => Promise.resolve({ id: null, conferenceId });
      await erase({ accountId: null }, { ...sought, isKept: isKeptInCopy, keptIds: [], conferenceId, findRecorder });
    }
  }

  /** The viewer has no part in a practice copy, and none of its rows may refer to another conference. So it names the person. */
  private anonymiseCopy(person: Participation): Promise<void> {
    return this.transactions.run({ accountId: person.accountId }, async (tx) => {
      await holdStructure(tx, person.conferenceId);
      await tx.findOneOrFail(Conference, { where: { id: person.conferenceId }, lock: { mode: "for_no_key_update" } });
      await holdContacts(tx, person.conferenceId);
      await this.anonymiseLocked(tx, person, person);
    });
  }

  private async anonymiseLocked(tx: Transaction, actor: Participation, person: Participation): Promise<void> {
    const kind = PersonalDataRecordKind.PERSON_ANONYMISED;
    if (await tx.existsBy(PersonalDataRecord, { subjectId: person.id, kind })) return;
    await this.endFunctions(tx, actor, person);
    await forgetPeople(tx, this.codes, actor, [person]);
  }

  /** Otherwise a person who can no longer sign in could still count for the quorum, or preside. */
  private async endFunctions(
    tx: Transaction,
    actor: Participation,
    { id: participationId, conferenceId }: Participation,
  ): Promise<void> {
    const delegate = await tx.findOneBy(Delegate, { participationId, withdrawnAt: IsNull() });
    const seats = delegate ? await tx.findBy(Seat, { delegationId: delegate.delegationId }) : [];
    const appointments = await tx.findBy(Appointment, { participationId, endedAt: IsNull() });
    const desks = await tx.findBy(Translator, { participationId });
    for (const roundTableId of [...seats, ...appointments, ...desks].map((one) => one.roundTableId).sort())
      await acquireRoundTableLock(tx, roundTableId, "write");
    for (const { id, roundTableId } of appointments) {
      const roundTable = await tx.findOneByOrFail(RoundTable, { id: roundTableId });
      const access = { roundTable, admission: { participationId: actor.id } };
      // A closed round table keeps its list of officers.
      if (roundTable.state === RoundTableState.CLOSED)
        await revokeHallScreens(tx, this.codes, roundTable, participationId);
      else await endAppointment(tx, this.codes, access, await tx.findOneByOrFail(Appointment, { id }));
    }
    await dismissTranslators(tx, conferenceId, { participationId });
    if (delegate) await withdrawDelegates(tx, [delegate.id]);
  }
}

async function lockOtherPerson(tx: Transaction, viewer: Viewer, id: string): ReturnType<typeof lockPerson> {
  const { actor, person } = await lockPerson(tx, viewer, id);
  if (id === actor.id)
    refuseViewer("SECOND_PERSON_NEEDED", "Another member of the secretariat must anonymise you.", [person]);
  await lockContacts(tx, person.conferenceId); // before the round tables, as in an enrolment
  return { actor, person };
}

/** Throws `NotFound` for people of other conferences, programs and hall screens. */
async function lockPerson(
  tx: Transaction,
  viewer: Viewer,
  id: string,
): Promise<Record<"actor" | "person", Participation>> {
  const seen = await tx.findOneBy(Participation, { id, apiTokenId: IsNull() });
  const isKnown =
    seen && (await tx.existsBy(Participation, { accountId: viewer.accountId, conferenceId: seen.conferenceId }));
  if (!isKnown || (await tx.existsBy(HallScreen, { participationId: id }))) refuse(new NotFound());
  const actor = await lockAsSecretariat(tx, viewer);
  return { actor, person: await tx.findOneByOrFail(Participation, { id }) };
}
