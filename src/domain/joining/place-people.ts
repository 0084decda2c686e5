/** The steps that all kinds of admission share. */
import { findIn } from "../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { DelegateAddedEvent } from "../accreditation/accreditation.events.js";
import { requireRoomForDelegates } from "../accreditation/delegate-quota.js";
import { requireVacancy } from "../accreditation/delegate.service.js";
import { roundTablesOf } from "../accreditation/delegation-rosters.js";
import { Delegate, type DelegateFunction } from "../conference/delegations/delegate.entity.js";
import { Credentials, type Delegation, DelegationKind } from "../conference/delegations/delegation.entity.js";
import type { Participation } from "../conference/participation.entity.js";
import { refuseState } from "../refusals.js";
import { isOver } from "../round-table/access.js";
import { type RoundTable, RoundTableKind } from "../round-table/round-table.entity.js";
import { checkInDelegates } from "../round-table/attendance/set-presence.js";
import { addDelegations, identityOf } from "../structure/delegations/add-delegations.js";
import { checkInAtRegions } from "../structure/delegations/check-in-at-regions.js";
import type { StructureChange } from "../structure/structure-change.js";
import { JoinAdmission } from "./join-admission.entity.js";
import { JoinRequestAdmittedEvent } from "./joining.events.js";
import { delegationFor, delegationsByIdentity, regionFor, regionsForNewCountries } from "./joining.loaders.js";
import type { Represented } from "./joining.rules.js";

type Newcomer = Pick<Participation, "id" | "accountId"> & Represented;

/** Makes a delegate of each person, and adds the delegations that are missing. Each is for another one. */
export async function placePeople(
  change: StructureChange,
  people: readonly Newcomer[],
  to: DelegateFunction,
  { hasAsked = true } = {},
): Promise<Delegate[]> {
  const { tx } = change;
  const conferenceId = change.conference.id;
  await requireRoomForDelegates(tx, conferenceId, people.length);
  const { delegations, addedIds } = await delegationsFor(change, people);
  if (people.length === 1) await requireVacancy(tx, delegations[0]!.id, to);
  const roundTables = await roundTablesOf(
    tx,
    delegations.map(({ id }) => id),
  );
  const delegates: Delegate[] = [];
  for (const [index, { id: participationId, accountId }] of people.entries()) {
    const delegationId = delegations[index]!.id;
    const delegate = { id: uuidv7(), delegationId, participationId, conferenceId, function: to, withdrawnAt: null };
    delegates.push(delegate);
    if (hasAsked) tx.publish(JoinRequestAdmittedEvent, conferenceId, { accountId, delegationId });
    const topicIds = [conferenceId, ...(roundTables.get(delegationId) ?? [])];
    tx.publish(DelegateAddedEvent, topicIds, { delegationId, delegateId: delegate.id }, { rechecks: [accountId] });
  }
  await tx.insert(Delegate, delegates);
  await tx.insert(
    JoinAdmission,
    delegates.map(({ id, delegationId }) => ({ delegateId: id, hasAddedDelegation: addedIds.has(delegationId) })),
  );
  return delegates;
}

/** Whoever arrives in the plenary while the regions meet is checked in at their region too. */
export async function checkIn(
  change: StructureChange,
  roundTable: RoundTable,
  delegates: readonly Delegate[],
): Promise<void> {
  if (isOver(roundTable)) return;
  const delegateIds = delegates.map(({ id }) => id);
  await checkInDelegates(change.tx, roundTable.id, delegateIds);
  if (roundTable.kind !== RoundTableKind.PLENARY || roundTable.splitItemId === null) return;
  const meeting = change.roundTables.filter((other) => other.splitItemId !== null && !isOver(other));
  await checkInAtRegions(change.tx, meeting, delegateIds);
}

async function delegationsFor(
  change: StructureChange,
  people: readonly Represented[],
): Promise<{ delegations: Delegation[]; addedIds: Set<string> }> {
  const conferenceId = change.conference.id;
  const known = (await findIn(change.tx, delegationsByIdentity, conferenceId))!;
  const regions = (await findIn(change.tx, regionsForNewCountries, conferenceId))!;
  const missing = people
    .filter((person) => !delegationFor(person, known))
    .map(({ countryCode, organisation }) =>
      organisation === null ? { countryCode, regionId: regionFor(countryCode, regions)?.id ?? null } : { organisation },
    );
  const added = missing.length
    ? await addDelegations(change, { conferenceId, delegations: missing, dryRun: false }, { needsRegion: false })
    : [];
  // A withdrawn country would come back with the credentials of other people.
  const isExamined = ({ kind, credentials }: Delegation): boolean =>
    kind === DelegationKind.MEMBER && credentials !== Credentials.PENDING;
  if (change.conference.requiresCredentials && added.some(isExamined))
    refuseState(
      "COUNTRY_NOT_LISTED",
      "WITHDRAWN",
      "The country was withdrawn after its credentials were examined. Add its delegation first.",
    );
  for (const delegation of added) known.set(identityOf(delegation), delegation);
  return {
    delegations: people.map((person) => delegationFor(person, known)!),
    addedIds: new Set(added.map(({ id }) => id)),
  };
}
