import { type EntityManager, In } from "typeorm";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { DelegateAddedEvent } from "../accreditation/accreditation.events.js";
import { requireRoomForDelegates } from "../accreditation/delegate-quota.js";
import { roundTablesOf } from "../accreditation/delegation-rosters.js";
import { requireVacancy } from "../accreditation/delegate.service.js";
import { accessCodeExpiry } from "../conference-import/file/import-warnings.rules.js";
import { Delegate, DelegateFunction } from "../conference/delegations/delegate.entity.js";
import type { Delegation } from "../conference/delegations/delegation.entity.js";
import { insertPeople } from "../conference/write-participations.js";
import { REASONS } from "../error-reason.enums.js";
import { lockOwnAccount } from "../identity/open-sessions.js";
import { type HashedCode, insertHashedCodes } from "../identity/write-access-codes.js";
import { refuseInput, refuseState } from "../refusals.js";
import { isOver } from "../round-table/access.js";
import { RoundTable, RoundTableKind } from "../round-table/round-table.entity.js";
import { checkInDelegates } from "../round-table/set-presence.js";
import { addDelegations } from "../structure/add-delegations.js";
import { checkInAtRegions } from "../structure/check-in-at-regions.js";
import { findOwn, requireConferenceNotClosed, type StructureChange } from "../structure/structure-change.js";
import { JoinRequest } from "./join-request.entity.js";
import { JoinObstacle } from "./joining.enums.js";
import { JoinRequestAdmittedEvent } from "./joining.events.js";
import type { AdmitJoinRequestsInput } from "./joining.inputs.js";
import { delegationsByCountry, obstaclesOf, regionFor, regionsForNewCountries } from "./joining.loaders.js";
import { JOINING_LIMITS } from "./joining.rules.js";
import { lockRequests } from "./lock-requests.js";

/**
 * Admits those of the requests that nothing keeps waiting, and returns them with those that were admitted before. Refuses
 * if there are none, so that one request that was changed meanwhile does not keep 40 others waiting.
 */
export async function admit(change: StructureChange, input: AdmitJoinRequestsInput): Promise<JoinRequest[]> {
  const { tx, conference } = change;
  if (input.function && input.joinRequestIds.length > 1)
    refuseInput("VALUES_CONFLICT", "function", "With a function, send only one request.");
  const requests = await lockRequests(tx, conference.id, input);
  const roundTable = input.checkInAt == null ? null : await findOwn(change, RoundTable, input.checkInAt);
  const obstacles = (await findIn(tx, obstaclesOf, conference.id))!;
  const obstacleOf = ({ countryCode }: JoinRequest): JoinObstacle | null => {
    const obstacle = obstacles.get(countryCode) ?? null;
    return input.function && obstacle && REASON_OF[obstacle] === "FUNCTION_NEEDED" ? null : obstacle;
  };
  const chosen = requests.filter((request) => request.isAdmitted || !obstacleOf(request));
  if (chosen.length === 0) {
    const reason = requests[0] ? REASON_OF[obstacleOf(requests[0])!] : "JOIN_REQUEST_GONE";
    refuseState(reason, "WAITING", REASONS[reason], requests);
  }
  const waiting = chosen.filter(({ isAdmitted }) => !isAdmitted);
  if (waiting.length === 0) return chosen;
  requireConferenceNotClosed(change);
  const delegates = await addDelegates(change, waiting, input.function ?? DelegateFunction.HEAD);
  if (roundTable) await checkIn(change, roundTable, delegates);
  return tx.find(JoinRequest, { where: { id: In(chosen.map(({ id }) => id)) }, order: { askedAt: "ASC", id: "ASC" } });
}

/** Whoever arrives in the plenary while the regions meet is checked in at their region too. */
async function checkIn(change: StructureChange, roundTable: RoundTable, delegates: readonly Delegate[]): Promise<void> {
  if (isOver(roundTable)) return;
  const delegateIds = delegates.map(({ id }) => id);
  await checkInDelegates(change.tx, roundTable.id, delegateIds);
  if (roundTable.kind !== RoundTableKind.PLENARY || roundTable.splitItemId === null) return;
  const meeting = change.roundTables.filter((other) => other.splitItemId !== null && !isOver(other));
  await checkInAtRegions(change.tx, meeting, delegateIds);
}

const REASON_OF = {
  [JoinObstacle.COUNTRY_HAS_PEOPLE]: "FUNCTION_NEEDED",
  [JoinObstacle.SEVERAL_REQUESTS]: "FUNCTION_NEEDED",
  [JoinObstacle.BALLOT]: "NEW_COUNTRY_WAITS",
  [JoinObstacle.NO_DELEGATION]: "COUNTRY_NOT_LISTED",
} as const;

/** Makes a delegate of each request, whose secret becomes that person's access code. Each is for another country. */
async function addDelegates(
  change: StructureChange,
  requests: readonly JoinRequest[],
  to: DelegateFunction,
): Promise<Delegate[]> {
  const { tx, viewer, conference } = change;
  const conferenceId = conference.id;
  await lockOwnAccount(tx, viewer);
  await requireRoomForDelegates(tx, conferenceId, requests.length);
  const { delegations, addedIds } = await delegationsFor(change, requests);
  if (requests.length === 1) await requireVacancy(tx, delegations[0]!.id, to);
  const people = requests.map(({ name }) => ({ id: uuidv7(), accountId: uuidv7(), displayName: name! }));
  await insertPeople(
    tx,
    conferenceId,
    people.map((row) => ({ path: [], row })),
  );
  const roundTables = await roundTablesOf(
    tx,
    delegations.map(({ id }) => id),
  );
  const expiresAt = accessCodeExpiry({ conference }, Date.now());
  const delegates: Delegate[] = [];
  const codes: HashedCode[] = [];
  for (const [index, { secretHash }] of requests.entries()) {
    const [{ id: participationId, accountId }, { id: delegationId }] = [people[index]!, delegations[index]!];
    const delegate = { id: uuidv7(), delegationId, participationId, conferenceId, function: to, withdrawnAt: null };
    delegates.push(delegate);
    codes.push({ accountId, codeHash: secretHash, expiresAt, createdBy: viewer.accountId });
    tx.publish(JoinRequestAdmittedEvent, conferenceId, { accountId, delegationId });
    const topicIds = [conferenceId, ...(roundTables.get(delegationId) ?? [])];
    tx.publish(DelegateAddedEvent, topicIds, { delegationId, delegateId: delegate.id }, { rechecks: [accountId] });
  }
  await tx.insert(Delegate, delegates);
  await markAdmitted(tx, requests, delegates, addedIds);
  await insertHashedCodes(tx, codes);
  return delegates;
}

/** `delegates` has one for each request. `addedIds` are the delegations that came with them. */
async function markAdmitted(
  tx: EntityManager,
  requests: readonly JoinRequest[],
  delegates: readonly Delegate[],
  addedIds: ReadonlySet<string>,
): Promise<void> {
  await tx.query(
    `UPDATE join_request r SET is_admitted = true, name = NULL, participation_id = n.participation_id,
       has_added_delegation = n.has_added_delegation, expires_at = now() + make_interval(mins => $4)
     FROM unnest($1::uuid[], $2::uuid[], $3::boolean[]) AS n(id, participation_id, has_added_delegation) WHERE r.id = n.id`,
    [
      requests.map(({ id }) => id),
      delegates.map(({ participationId }) => participationId),
      delegates.map(({ delegationId }) => addedIds.has(delegationId)),
      JOINING_LIMITS.undoMinutes,
    ],
  );
}

/** Returns the delegation for each request, and adds those that are missing. */
async function delegationsFor(
  change: StructureChange,
  requests: readonly JoinRequest[],
): Promise<{ delegations: Delegation[]; addedIds: Set<string> }> {
  const conferenceId = change.conference.id;
  const known = (await findIn(change.tx, delegationsByCountry, conferenceId))!;
  const regions = (await findIn(change.tx, regionsForNewCountries, conferenceId))!;
  const missing = requests.flatMap(({ countryCode }) =>
    known.has(countryCode) ? [] : { countryCode, regionId: regionFor(countryCode, regions)?.id ?? null },
  );
  const added = missing.length
    ? await addDelegations(change, { conferenceId, delegations: missing, dryRun: false }, { needsRegion: false })
    : [];
  for (const delegation of added) known.set(delegation.countryCode!, delegation);
  return {
    delegations: requests.map(({ countryCode }) => known.get(countryCode)!),
    addedIds: new Set(added.map(({ id }) => id)),
  };
}
