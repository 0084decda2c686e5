import { type EntityManager, In, IsNull } from "typeorm";
import { requireId } from "../../platform/graphql/input.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { accessCodeExpiry, lockOwners } from "../conference/access/access-codes.service.js";
import { AccessCodesReissuedEvent } from "../conference/conference.events.js";
import { Delegate, DelegateFunction } from "../conference/delegations/delegate.entity.js";
import { insertPeople, insertPerson } from "../conference/write-participations.js";
import { REASONS } from "../error-reason.enums.js";
import { lockOwnAccount } from "../identity/open-sessions.js";
import { type HashedCode, insertHashedCodes } from "../identity/write-access-codes.js";
import { refuseInput, refuseState } from "../refusals.js";
import { RoundTable, RoundTableKind } from "../round-table/round-table.entity.js";
import { requireRoomForStaff } from "../structure/staff/change-staff.js";
import { findOwn, requireConferenceNotClosed, type StructureChange } from "../structure/structure-change.js";
import { assignTranslator } from "../translation-desk/translators.js";
import { JoinRequest } from "./join-request.entity.js";
import { JoinObstacle } from "./joining.enums.js";
import { NewDeviceAdmittedEvent, TranslatorAdmittedEvent } from "./joining.events.js";
import type { AdmitJoinRequestsInput } from "./joining.inputs.js";
import { delegationsByIdentity, obstacleFor, obstaclesOf, peopleForRequests, peopleKeyOf } from "./joining.loaders.js";
import { isTranslator, JOINING_LIMITS } from "./joining.rules.js";
import { lockRequests } from "./lock-requests.js";
import { checkIn, placePeople } from "./place-people.js";

/**
 * Admits those of the requests that nothing keeps waiting, and returns them with those that were admitted before. Refuses
 * if there are none, so that one request that was changed meanwhile does not keep 40 others waiting.
 */
export async function admit(change: StructureChange, input: AdmitJoinRequestsInput): Promise<JoinRequest[]> {
  const { tx, viewer, conference } = change;
  const hasChoice = requireChoice(input);
  const personId = input.participationId == null ? null : requireId(input.participationId);
  const requests = await lockRequests(tx, conference.id, input);
  const roundTable = input.checkInAt == null ? null : await findOwn(change, RoundTable, input.checkInAt);
  const chosen = await requireAdmissible(change, requests, hasChoice);
  const waiting = chosen.filter(({ isAdmitted }) => !isAdmitted);
  const [first] = waiting;
  if (!first && personId && chosen[0]!.participationId !== personId)
    refuseState("JOIN_REQUEST_GONE", "ADMITTED", "The request was admitted as another person.", chosen);
  if (!first) return chosen;
  requireConferenceNotClosed(change);
  if (!personId && isTranslator(first) !== Boolean(input.asTranslator))
    refuseInput("VALUES_CONFLICT", "asTranslator", "Send it for the request of a translator, and for no other.");
  await lockOwnAccount(tx, viewer);
  let delegates: Delegate[] = [];
  if (personId) delegates = await giveToPerson(change, first, personId);
  else if (input.asTranslator) await addTranslator(change, first, roundTable);
  else delegates = await addDelegates(change, waiting, input.function ?? DelegateFunction.HEAD);
  if (roundTable) await checkIn(change, roundTable, delegates);
  return tx.find(JoinRequest, { where: { id: In(chosen.map(({ id }) => id)) }, order: { askedAt: "ASC", id: "ASC" } });
}

/** Returns whether the secretariat has decided on one request alone. */
function requireChoice(input: AdmitJoinRequestsInput): boolean {
  const [field, other] = (["function", "participationId", "asTranslator"] as const).filter((name) => input[name]);
  if (other) refuseInput("VALUES_CONFLICT", other, `Send either ${field} or ${other}, not both.`);
  if (field && input.joinRequestIds.length > 1)
    refuseInput("VALUES_CONFLICT", field, `With ${field}, send only one request.`);
  return field !== undefined;
}

async function requireAdmissible(
  { tx, conference }: StructureChange,
  requests: readonly JoinRequest[],
  hasChoice: boolean,
): Promise<JoinRequest[]> {
  const obstacles = (await findIn(tx, obstaclesOf, conference.id))!;
  const delegations = (await findIn(tx, delegationsByIdentity, conference.id))!;
  const obstacleOf = (request: JoinRequest): JoinObstacle | null => {
    const obstacle = obstacleFor(request, obstacles, delegations);
    return hasChoice && obstacle && REASON_OF[obstacle] === "FUNCTION_NEEDED" ? null : obstacle;
  };
  const chosen = requests.filter((request) => request.isAdmitted || !obstacleOf(request));
  if (chosen.length > 0) return chosen;
  const obstacle = requests[0] && obstacleOf(requests[0]);
  const reason = obstacle ? REASON_OF[obstacle] : "JOIN_REQUEST_GONE";
  return refuseState(reason, "WAITING", obstacle === JoinObstacle.NO_COUNTRY ? ADMIT_ALONE : REASONS[reason], requests);
}

const ADMIT_ALONE = "Admit the request alone: an organisation's with a function, a translator's with asTranslator.";

const REASON_OF = {
  [JoinObstacle.COUNTRY_HAS_PEOPLE]: "FUNCTION_NEEDED",
  [JoinObstacle.SEVERAL_REQUESTS]: "FUNCTION_NEEDED",
  [JoinObstacle.NO_COUNTRY]: "FUNCTION_NEEDED",
  [JoinObstacle.BALLOT]: "NEW_COUNTRY_WAITS",
  [JoinObstacle.NO_DELEGATION]: "COUNTRY_NOT_LISTED",
} as const;

/** Makes a delegate of each request. Each is for another delegation. */
async function addDelegates(
  change: StructureChange,
  requests: readonly JoinRequest[],
  to: DelegateFunction,
): Promise<Delegate[]> {
  const { tx, conference } = change;
  const people = requests.map(({ name }) => ({ id: uuidv7(), accountId: uuidv7(), displayName: name! }));
  await insertPeople(
    tx,
    conference.id,
    people.map((row) => ({ path: [], row })),
  );
  const newcomers = requests.map(({ countryCode, organisation }, index) => ({
    ...people[index]!,
    countryCode,
    organisation,
  }));
  const delegates = await placePeople(change, newcomers, to);
  await markAdmitted(tx, requests, people);
  await insertHashedCodes(
    tx,
    requests.map((request, index) => codeOf(change, request, people[index]!.accountId)),
  );
  return delegates;
}

/** Returns the person's place in a delegation, if any. It stays, so the delegation's votes do too. */
async function giveToPerson(
  change: StructureChange,
  request: JoinRequest,
  participationId: string,
): Promise<Delegate[]> {
  const { tx, viewer, conference, codes } = change;
  const person = (await lockOwners(tx, viewer, [participationId]))[0]!;
  const key = peopleKeyOf(request, (await findIn(tx, delegationsByIdentity, conference.id))!);
  if (!key || !(await findIn(tx, peopleForRequests, key))!.includes(participationId))
    refuseInput("NOT_SAME_PERSON", "participationId", REASONS.NOT_SAME_PERSON, [person]);
  const { accountId } = person;
  // The admission of the old device can no longer be undone.
  await tx.delete(JoinRequest, { participationId });
  await markAdmitted(tx, [request], [person], true);
  await codes.moveToDevice(tx, codeOf(change, request, accountId));
  tx.publish(AccessCodesReissuedEvent, conference.id, { accountId });
  tx.publish(NewDeviceAdmittedEvent, conference.id, { accountId });
  return tx.findBy(Delegate, { participationId, withdrawnAt: IsNull() });
}

async function addTranslator(change: StructureChange, request: JoinRequest, at: RoundTable | null): Promise<void> {
  const { tx, conference, roundTables } = change;
  const roundTable =
    at ??
    roundTables.find(({ kind }) => kind === RoundTableKind.PLENARY) ??
    refuseInput("VALUE_MISSING", "checkInAt", "The conference has no plenary. Name the round table of the translator.");
  await requireRoomForStaff(change);
  const person = await insertPerson(tx, conference.id, request.name!);
  const regions: { id: string }[] = await tx.query(
    `SELECT DISTINCT c.round_table_id AS id FROM agenda_item i JOIN agenda_item c ON c.plenary_item_id = i.id
     WHERE i.round_table_id = $1 ORDER BY 1`,
    [roundTable.id],
  );
  tx.publish(TranslatorAdmittedEvent, conference.id, { accountId: person.accountId });
  for (const { id } of [roundTable, ...regions])
    await assignTranslator(tx, conference.id, { roundTableId: id, participationId: person.id });
  await markAdmitted(tx, [request], [person]);
  await insertHashedCodes(tx, [codeOf(change, request, person.accountId)]);
}

/** The secret of a request becomes the person's access code. */
function codeOf({ viewer, conference }: StructureChange, { secretHash }: JoinRequest, accountId: string): HashedCode {
  const expiresAt = accessCodeExpiry({ conference }, Date.now());
  return { accountId, codeHash: secretHash, expiresAt, createdBy: viewer.accountId };
}

/** `people` has one for each request. */
async function markAdmitted(
  tx: EntityManager,
  requests: readonly JoinRequest[],
  people: readonly { readonly id: string }[],
  isNewDevice = false,
): Promise<void> {
  await tx.query(
    `UPDATE join_request r SET is_admitted = true, name = NULL, participation_id = n.participation_id, is_new_device = $3,
       expires_at = now() + make_interval(mins => $4), has_added_delegation = NOT $3 AND EXISTS (
         SELECT FROM delegate d JOIN join_admission j ON j.delegate_id = d.id
         WHERE d.participation_id = n.participation_id AND j.has_added_delegation)
     FROM unnest($1::uuid[], $2::uuid[]) AS n(id, participation_id) WHERE r.id = n.id`,
    [requests.map(({ id }) => id), people.map(({ id }) => id), isNewDevice, JOINING_LIMITS.undoMinutes],
  );
}
