import { type EntityManager, In, IsNull } from "typeorm";
import type { Transactions } from "../../event-log/transactions.js";
import { InvalidState, NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Conference, ConferenceState } from "../../domain/conference/conference.entity.js";
import { Delegate } from "../../domain/conference/delegations/delegate.entity.js";
import { Delegation, TAKING_PART } from "../../domain/conference/delegations/delegation.entity.js";
import { REPRESENTATIVES } from "../../domain/conference/delegations/delegation.policy.js";
import { Participation } from "../../domain/conference/participation.entity.js";
import { ErrorReason } from "../../domain/error-reason.enums.js";
import type { Viewer } from "../../domain/identity/viewer.policy.js";
import { notifyAboutBilateralRequest } from "../../domain/notices/notify.js";
import { refuseInput, refuseState, refuseViewer } from "../../domain/refusals.js";
import {
  BilateralAttendee,
  BilateralPriority,
  BilateralRequest,
  BilateralRequestState,
} from "./bilateral-request.entity.js";

const { PENDING, ACCEPTED, DECLINED } = BilateralRequestState;

/** How many delegations a delegation can ask, including those that have declined. */
export const MAXIMUM_REQUESTS = 20;
/** How many of these requests can have the priority MUST. */
export const MAXIMUM_MUSTS = 5;

/**
 * What two delegations do to meet each other. It publishes no events and uses no idempotency keys, because both would store who
 * wants to meet whom in further places. Repeating a step changes nothing.
 */
export class BilateralRequestService {
  constructor(private readonly transactions: Transactions) {}

  /** Asks another delegation for a meeting, or accepts its request if it has already asked. */
  ask(viewer: Viewer, delegationId: string, priority: BilateralPriority): Promise<Conference> {
    return this.withPair(viewer, delegationId, async (tx, pair) => {
      const { ownId, otherId, request } = pair;
      if (request?.requesterId === otherId) return setState(tx, request, ACCEPTED);
      if (request?.state === DECLINED) refuse(requestState(request));
      await requireWithinLimits(tx, pair, priority);
      if (request) return void (await tx.update(BilateralRequest, { id: request.id }, { priority }));
      const id = uuidv7();
      await tx.insert(BilateralRequest, {
        ...toColumns(ownId, otherId),
        id,
        conferenceId: pair.conference.id,
        requesterId: ownId,
        priority,
        state: PENDING,
      });
      await notifyAboutBilateralRequest(tx, id, otherId);
    });
  }

  /** Accepts or declines the request of another delegation. The answer can change later. */
  answer(viewer: Viewer, delegationId: string, isAccepted: boolean): Promise<Conference> {
    return this.withPair(viewer, delegationId, async (tx, { otherId, request }) => {
      if (request?.requesterId !== otherId) return refuse(new NotFound());
      await setState(tx, request, isAccepted ? ACCEPTED : DECLINED);
    });
  }

  /** Withdraws an own request, with the meeting if it was arranged. */
  withdraw(viewer: Viewer, delegationId: string): Promise<Conference> {
    return this.withPair(viewer, delegationId, async (tx, { ownId, request }) => {
      if (request?.requesterId !== ownId) return;
      // Otherwise the delegation could ask again and again.
      if (request.state === DECLINED) refuse(requestState(request));
      await tx.delete(BilateralRequest, { id: request.id });
    });
  }

  /** Runs `work` while the request of the viewer's and another delegation is locked. */
  private withPair(
    viewer: Viewer,
    delegationId: string,
    work: (tx: EntityManager, pair: Pair) => Promise<void>,
  ): Promise<Conference> {
    const otherId = requireId(delegationId);
    return this.transactions.run(viewer, async (tx) => {
      const pair = await lockPair(tx, viewer, otherId);
      await work(tx, pair);
      return pair.conference;
    });
  }
}

/** Two delegations, and their request if there is one. */
interface Pair {
  readonly conference: Conference;
  /** The delegation of the viewer. */
  readonly ownId: string;
  readonly otherId: string;
  readonly request: BilateralRequest | null;
}

/**
 * Locks two delegations. Throws `NotFound` if the other one is not at a conference of the viewer, and `NotEntitled` unless the
 * viewer is head or alternate and not also of the secretariat. Both are checked before the request is read, so the errors do not reveal whether there is one.
 */
async function lockPair(tx: EntityManager, { accountId }: Viewer, otherId: string): Promise<Pair> {
  const other = await tx.findOneBy(Delegation, { id: otherId, ...TAKING_PART });
  const participation = other && (await tx.findOneBy(Participation, { accountId, conferenceId: other.conferenceId }));
  if (!participation) return refuse(new NotFound());
  const isRepresentative = { withdrawnAt: IsNull(), function: In(REPRESENTATIVES) };
  const own =
    !participation.isSecretariat &&
    (await tx.findOneBy(Delegate, { participationId: participation.id, ...isRepresentative }));
  if (!own) {
    const message = "Only heads of delegation and alternates can arrange bilateral meetings.";
    return refuseViewer("DELEGATION_OFFICE", message);
  }
  const { delegationId: ownId, conferenceId } = own;
  if (ownId === otherId) refuseInput("VALUE_INVALID", "delegationId", "A delegation cannot meet itself.");
  // A shared lock: requests can change at the same time, but not while an arrangement or the programme is being saved.
  const lock = { mode: "pessimistic_read" } as const;
  const conference = await tx.findOneOrFail(Conference, { where: { id: conferenceId }, lock });
  if (conference.state === ConferenceState.CLOSED)
    refuseState("CONFERENCE_STATE", conference.state, "The conference is CLOSED.");
  await tx.query("SELECT FROM delegation WHERE id = ANY($1) ORDER BY id FOR NO KEY UPDATE", [[ownId, otherId]]);
  // One of them may have left during the wait.
  if ((await tx.countBy(Delegation, { id: In([ownId, otherId]), ...TAKING_PART })) < 2) refuse(new NotFound());
  const request = await tx.findOneBy(BilateralRequest, toColumns(ownId, otherId));
  return { conference, ownId, otherId, request };
}

/** Returns the ids of two delegations in the order in which a request stores them. */
function toColumns(one: string, other: string): Pick<BilateralRequest, "firstDelegationId" | "secondDelegationId"> {
  return one < other
    ? { firstDelegationId: one, secondDelegationId: other }
    : { firstDelegationId: other, secondDelegationId: one };
}

/** Saves the answer to a request. A declined request loses its time and table. */
async function setState(tx: EntityManager, { id }: BilateralRequest, state: BilateralRequestState): Promise<void> {
  await tx.update(BilateralRequest, { id }, { state });
  if (state === DECLINED) await tx.delete(BilateralAttendee, { requestId: id });
}

function requestState({ state }: BilateralRequest): InvalidState {
  const message = "The other delegation has declined. It can still accept, but you cannot ask again or withdraw.";
  return new InvalidState(ErrorReason.BILATERAL_REQUEST_STATE, state, message);
}

/** Throws `InvalidState` if the delegation has asked too many others. */
async function requireWithinLimits(
  tx: EntityManager,
  { ownId, request }: Pair,
  priority: BilateralPriority,
): Promise<void> {
  const others = (await tx.findBy(BilateralRequest, { requesterId: ownId })).filter(({ id }) => id !== request?.id);
  if (others.length >= MAXIMUM_REQUESTS)
    refuseState(
      "TOO_MANY_BILATERAL_REQUESTS",
      "FULL",
      `Your delegation has asked ${MAXIMUM_REQUESTS} others, which is the limit. Withdraw a request to ask another one.`,
    );
  const isMust = (one: Pick<BilateralRequest, "priority">): boolean => one.priority === BilateralPriority.MUST;
  if (isMust({ priority }) && others.filter(isMust).length >= MAXIMUM_MUSTS)
    refuseState(
      "TOO_MANY_BILATERAL_MUSTS",
      "FULL",
      `Your delegation has ${MAXIMUM_MUSTS} requests with the priority MUST, which is the limit. Ask with the priority WISH.`,
    );
}
