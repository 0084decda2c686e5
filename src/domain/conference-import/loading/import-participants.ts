import type { EntityManager } from "typeorm";
import { insertInBatches, type SourcedRow } from "../../../platform/database/batch-insert.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { countryNames } from "../../conference/countries/country-names.rules.js";
import { insertDelegations } from "../../conference/delegations/insert-delegations.js";
import { insertPeople } from "../../conference/write-participations.js";
import { Delegate, DelegateFunction } from "../../conference/delegations/delegate.entity.js";
import { Credentials, DelegationKind } from "../../conference/delegations/delegation.entity.js";
import type { ConferenceFile } from "../file/conference-file.rules.js";
import type { ImportedConference } from "./import-conference.js";
import type { Path } from "../../conference/checks/problem.rules.js";
import { appointmentRole, CONFERENCE_ROLES, delegateRole } from "../role-names.rules.js";

type FileDelegation = ConferenceFile["delegations"][number];
type FileDelegate = FileDelegation["delegates"][number];
type Staff = ConferenceFile["staff"][number];

/** A delegate or member of staff in the file. */
export type Person = {
  /** Null for a delegate without a `ref` in the file. */
  readonly ref: string | null;
  readonly name: string;
  /** For example "Head of delegation, Zambia". */
  readonly role: string;
  readonly roles: Staff["roles"];
  /** Where the file describes the person. */
  readonly path: Path;
} & (
  | { readonly delegation: FileDelegation; readonly delegate: FileDelegate; readonly staff?: never }
  | { readonly staff: Staff; readonly delegation?: never; readonly delegate?: never }
);

export type Participant = Person & {
  readonly accountId: string;
  readonly participationId: string;
};

export interface ImportedParticipants {
  /** Delegates, then staff, in the order of the file. */
  readonly people: readonly Participant[];
  /** Delegation ids by ref. */
  readonly delegations: ReadonlyMap<string, string>;
}

/** Creates accounts and participations of all people, and the delegations with their delegates. */
export async function importParticipants(
  tx: EntityManager,
  imported: ImportedConference,
): Promise<ImportedParticipants> {
  const people = peopleOf(imported.file).map((person): Participant => ({
    ...person,
    accountId: uuidv7(),
    participationId: uuidv7(),
  }));
  const { conferenceId } = imported;
  const participationRows = people.map(({ path, participationId: id, accountId, name: displayName, roles }) => {
    const hasRole = (wanted: string): boolean => roles.some(({ role }) => role === wanted);
    const [isSecretariat, isCredentialsOfficer] = [hasRole("SECRETARIAT"), hasRole("CREDENTIALS_OFFICER")];
    return { path, row: { id, accountId, displayName, isSecretariat, isCredentialsOfficer } };
  });
  await insertPeople(tx, conferenceId, participationRows);
  const delegations = await importDelegations(tx, imported);
  await insertInBatches(tx, Delegate, delegateRows(people, delegations, conferenceId));
  return { people, delegations };
}

async function importDelegations(
  tx: EntityManager,
  { conferenceId, file, regions }: ImportedConference,
): Promise<Map<string, string>> {
  const ids = new Map(file.delegations.map(({ ref }) => [ref, uuidv7()]));
  const rows = file.delegations.map((one, index) => ({
    path: ["delegations", index],
    row: {
      id: ids.get(one.ref)!,
      countryCode: one.country ?? null,
      countryNames: one.country ? countryNames(one.country, one.names) : null,
      bureau: (one.country && one.bureau) ?? null,
      organisation: one.organisation ?? null,
      kind: DelegationKind[one.kind],
      regionId: one.region == null ? null : regions.get(one.region)!,
      credentials: file.conference.requiresCredentials ? Credentials[one.credentials] : Credentials.ACCEPTED,
    },
  }));
  await insertDelegations(tx, conferenceId, rows);
  return ids;
}

function delegateRows(
  people: readonly Participant[],
  delegations: ReadonlyMap<string, string>,
  conferenceId: string,
): SourcedRow<Partial<Delegate>>[] {
  return people.flatMap(({ path, participationId, delegation, delegate }) => {
    if (!delegation) return [];
    const [id, delegationId] = [uuidv7(), delegations.get(delegation.ref)!];
    return {
      path,
      row: { id, delegationId, participationId, conferenceId, function: DelegateFunction[delegate.function] },
    };
  });
}

function peopleOf(file: ConferenceFile): Person[] {
  const codesByRef = new Map(file.roundTables.map(({ ref, code }) => [ref, code]));
  const namesOf = (roles: Staff["roles"]): string[] =>
    roles.map((place) =>
      "roundTable" in place
        ? appointmentRole(place.role, codesByRef.get(place.roundTable)!)
        : CONFERENCE_ROLES[place.role],
    );
  const delegates = file.delegations.flatMap((delegation, at) => {
    const { country, names, organisation } = delegation;
    const represented = country ? countryNames(country, names)["en"]! : organisation!;
    return delegation.delegates.map((delegate, index): Person => {
      const { ref = null, name, roles = [] } = delegate;
      const path = ["delegations", at, "delegates", index];
      const role = [delegateRole(delegate.function, represented), ...namesOf(roles)].join("; ");
      return { ref, name, role, roles, path, delegation, delegate };
    });
  });
  const staff = file.staff.map((one, index): Person => {
    const { ref, name, roles } = one;
    return { ref, name, role: namesOf(roles).join("; "), roles, path: ["staff", index], staff: one };
  });
  return [...delegates, ...staff];
}
