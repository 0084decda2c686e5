import { type EntityManager, IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireId, requireOneOf, requireText } from "../../platform/graphql/input.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { keepAccessEnded } from "../conference/access/people-without-function.js";
import { mayManage } from "../conference/conference.policy.js";
import { Participation } from "../conference/participation.entity.js";
import { insertPerson } from "../conference/write-participations.js";
import { Delegate, DelegateFunction } from "../conference/delegations/delegate.entity.js";
import type { AccessCodeService } from "../identity/access-code.service.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseState, refuseViewer, requireRoom } from "../refusals.js";
import { requirePerson } from "../round-table/hall-screens/hall-screen.service.js";
import { DelegateAddedEvent, DelegateFunctionChangedEvent, HeadHandedOverEvent } from "./accreditation.events.js";
import type { AddDelegateInput } from "./accreditation.inputs.js";
import { mayChangePeople } from "./accreditation.policy.js";
import { MOST_DELEGATES } from "./enrolment.rules.js";
import { type DelegationAccess, lockDelegation, type Permission } from "./delegation-access.js";
import { ErrorReason } from "../error-reason.enums.js";
import { QUOTAS } from "../quotas.rules.js";
import { requireRoomForDelegates } from "./delegate-quota.js";

/**
 * Allows every member of the delegation, and `add` checks the right again after the idempotency key. A retry by a person who
 * was the head at the first attempt can then still return the first result.
 */
const ADD_DELEGATES: Permission = {
  may: (actor, own) => own !== null || mayChangePeople(actor, own),
  reason: ErrorReason.DELEGATION_OFFICE,
  message: "Only the head of the delegation or the secretariat can add delegates.",
};
const CHANGE_FUNCTIONS: Permission = {
  may: mayManage,
  reason: ErrorReason.SECRETARIAT_ONLY,
  message: "Only the secretariat can change functions.",
};
/** Also allows every member, so that a retry by the previous head succeeds without changing anything. */
const HAND_OVER_HEAD: Permission = {
  may: (actor, own) => own !== null || mayChangePeople(actor, own),
  reason: ErrorReason.DELEGATION_OFFICE,
  message: "Only the head of the delegation or the secretariat can choose another head.",
};

/** Adds delegates and changes their functions. `AppointmentService.withdrawDelegate` removes them. */
export class DelegateService {
  constructor(
    private readonly transactions: Transactions,
    private readonly codes: AccessCodeService,
  ) {}

  /** Adds a participant of the conference, or a new person by name, who can sign in after the secretariat issues a code. */
  async add(viewer: Viewer, input: AddDelegateInput): Promise<Delegate> {
    const delegationId = requireId(input.delegationId);
    const person = readPerson(input);
    return this.transactions.run(viewer, async (tx) => {
      const access = await lockDelegation(tx, viewer, delegationId, ADD_DELEGATES);
      if (!mayChangePeople(access.actor, access.own))
        refuseViewer(ADD_DELEGATES.reason, ADD_DELEGATES.message, [access.delegation]);
      requireOneOf(person);
      await requireVacancy(tx, delegationId, input.function);
      const message = "A delegation can have {quota} delegates in all, with those who have left.";
      requireRoom("QUOTA_REACHED", await tx.countBy(Delegate, { delegationId }), QUOTAS.delegatesEverAdded, message);
      await requireRoomForDelegates(tx, access.delegation.conferenceId, 1);
      const { id: participationId, accountId, conferenceId } = await participationFor(tx, access, person);
      if (!mayManage(access.actor) && input.participationId) await keepAccessEnded(tx, this.codes, [participationId]);
      const id = uuidv7();
      await tx.insert(Delegate, { id, delegationId, participationId, conferenceId, function: input.function });
      // The person may already be subscribed to a round table, for example as an observer, and now has another role there.
      const topicIds = [conferenceId, ...access.roundTableIds];
      tx.publish(DelegateAddedEvent, topicIds, { delegationId, delegateId: id }, { rechecks: [accountId] });
      return tx.findOneByOrFail(Delegate, { id });
    });
  }

  /** Changes the function of a delegate other than the head. Setting the same function changes nothing. */
  async changeFunction(viewer: Viewer, delegateId: string, to: DelegateFunction): Promise<Delegate> {
    const id = requireId(delegateId);
    return this.withLockedDelegate(
      viewer,
      id,
      CHANGE_FUNCTIONS,
      async (tx, { delegation, roundTableIds }, delegate) => {
        const before = delegate.function;
        if (before === to) return;
        if (before === DelegateFunction.HEAD)
          refuseState(
            "DELEGATE_IS_HEAD",
            before,
            "This delegate is the head of the delegation. Use handOverHead instead.",
            [delegate],
          );
        const head = to === DelegateFunction.HEAD && (await headOf(tx, delegation.id));
        if (head)
          refuseState("DELEGATION_HAS_HEAD", before, "The delegation already has a head. Use handOverHead instead.", [
            head,
          ]);
        await tx.update(Delegate, { id }, { function: to });
        const payload = { delegationId: delegation.id, delegateId: id, before, function: to };
        tx.publish(DelegateFunctionChangedEvent, [delegation.conferenceId, ...roundTableIds], payload);
      },
    );
  }

  /** Makes this delegate the head, and the previous head an alternate. Repeating it changes nothing. */
  async handOverHead(viewer: Viewer, toDelegateId: string): Promise<Delegate> {
    const id = requireId(toDelegateId);
    return this.withLockedDelegate(
      viewer,
      id,
      HAND_OVER_HEAD,
      async (tx, { actor, own, delegation, roundTableIds }, delegate) => {
        if (delegate.function === DelegateFunction.HEAD) return;
        if (!mayChangePeople(actor, own)) refuseViewer(HAND_OVER_HEAD.reason, HAND_OVER_HEAD.message, [delegation]);
        const head = await headOf(tx, delegation.id);
        if (head) await tx.update(Delegate, { id: head.id }, { function: DelegateFunction.ALTERNATE });
        await tx.update(Delegate, { id }, { function: DelegateFunction.HEAD });
        const payload = { delegationId: delegation.id, delegateId: id, previousId: head?.id ?? null };
        tx.publish(HeadHandedOverEvent, [delegation.conferenceId, ...roundTableIds], payload);
      },
    );
  }

  private async withLockedDelegate(
    viewer: Viewer,
    id: string,
    permission: Permission,
    work: (tx: Transaction, access: DelegationAccess, delegate: Delegate) => Promise<void>,
  ): Promise<Delegate> {
    return this.transactions.run(viewer, async (tx) => {
      const seen = await tx.findOneBy(Delegate, { id });
      if (!seen) return refuse(new NotFound());
      const access = await lockDelegation(tx, viewer, seen.delegationId, permission);
      const delegate = await tx.findOneByOrFail(Delegate, { id });
      if (delegate.withdrawnAt) return refuse(new NotFound());
      await work(tx, access, delegate);
      return tx.findOneByOrFail(Delegate, { id });
    });
  }
}

type Person = { readonly participationId: string | null; readonly name: string | null };

function readPerson({ participationId, name }: AddDelegateInput): Person {
  return {
    name: name == null ? null : requireText("name", name, 200),
    participationId: participationId == null ? null : requireId(participationId),
  };
}

/** Throws `InvalidState` if the delegation is full, or would have two heads. */
export async function requireVacancy(tx: EntityManager, delegationId: string, to: DelegateFunction): Promise<void> {
  const head = to === DelegateFunction.HEAD && (await headOf(tx, delegationId));
  if (head)
    refuseState(
      "DELEGATION_HAS_HEAD",
      to,
      "The delegation already has a head. Add the person with another function, then use handOverHead.",
      [head],
    );
  const count = await tx.countBy(Delegate, { delegationId, withdrawnAt: IsNull() });
  if (count >= MOST_DELEGATES)
    refuseState("DELEGATION_FULL", to, `The delegation has ${count} delegates. This is the maximum.`, [
      { id: delegationId },
    ]);
}

function headOf(tx: EntityManager, delegationId: string): Promise<Delegate | null> {
  return tx.findOneBy(Delegate, { delegationId, function: DelegateFunction.HEAD, withdrawnAt: IsNull() });
}

async function participationFor(
  tx: EntityManager,
  { delegation }: DelegationAccess,
  { participationId, name }: Person,
): Promise<Pick<Participation, "id" | "accountId" | "conferenceId">> {
  const { conferenceId } = delegation;
  if (participationId === null) return insertPerson(tx, conferenceId, name!);
  // The row is locked so that two delegations cannot add the same person at the same time.
  const where = { id: participationId, conferenceId };
  const person = await tx.findOne(Participation, { where, lock: { mode: "pessimistic_write" } });
  if (!person) return refuse(new NotFound());
  await requirePerson(tx, participationId);
  const existing = await tx.findOneBy(Delegate, { participationId, withdrawnAt: IsNull() });
  if (existing)
    refuseState(
      "PERSON_HAS_DELEGATION",
      existing.function,
      "This person is already in a delegation. Withdraw the person there first.",
      [existing],
    );
  return person;
}
