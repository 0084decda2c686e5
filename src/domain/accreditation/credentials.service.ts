import { type EntityManager, In, IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId, requireText } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Conference, ConferenceState } from "../conference/conference.entity.js";
import { mayManage } from "../conference/conference.policy.js";
import { CredentialDecision, CredentialsRuling } from "../conference/delegations/credential-decision.entity.js";
import { Delegate, DelegateFunction } from "../conference/delegations/delegate.entity.js";
import { CREDENTIAL_DECISION_ROWS, VOTING_RIGHT_ROWS } from "../conference/delegations/delegation.audit.js";
import { Credentials, Delegation, DelegationKind } from "../conference/delegations/delegation.entity.js";
import { VotingRightRecord } from "../conference/delegations/voting-right-record.entity.js";
import { refuseInput, refuseState, refuseViewer, requireRoom } from "../refusals.js";
import { requireSeen } from "../require-seen.js";
import { HeadMissing } from "./accreditation.errors.js";
import { ErrorReason } from "../error-reason.enums.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { QUOTAS } from "../quotas.rules.js";
import { quorumStatusesOf } from "../round-table/quorum-status.js";
import {
  CredentialsDecidedEvent,
  VotingRightsRestoredEvent,
  VotingRightsSuspendedEvent,
} from "./accreditation.events.js";
import type { AcceptCredentialsInput } from "./accept-credentials.inputs.js";
import type { DecideCredentialsInput } from "./accreditation.inputs.js";
import { mayAcceptCredentials, mayDecideCredentials } from "./accreditation.policy.js";
import { rulingsAfter } from "./credentials.rules.js";
import {
  type DelegationAccess,
  lockDelegation,
  lockDelegations,
  type Permission,
  publishQuorumChangesSince,
} from "./delegation-access.js";

const DECIDE_CREDENTIALS: Permission = {
  may: mayDecideCredentials,
  reason: ErrorReason.DELEGATION_OFFICE,
  message: "Only credentials officers can decide on credentials.",
};
const ACCEPT_CREDENTIALS: Permission = {
  may: mayAcceptCredentials,
  reason: ErrorReason.DELEGATION_OFFICE,
  message: "Only the secretariat and credentials officers can accept credentials.",
};
const CHANGE_VOTING_RIGHTS: Permission = {
  may: mayManage,
  reason: ErrorReason.SECRETARIAT_ONLY,
  message: "Only the secretariat can suspend and restore voting rights.",
};

/** As many as a conference can have. */
const MAX_DELEGATIONS = 400;

/** Decides which delegations may vote: credentials and voting rights. Changes do not affect ballots that are already open. */
export class CredentialsService {
  constructor(private readonly transactions: Transactions) {}

  /** Records a decision of a credentials officer. The same decision again changes nothing. */
  async decide(viewer: Viewer, input: DecideCredentialsInput): Promise<Delegation> {
    const id = requireId(input.delegationId);
    const reason = requireText("reason", input.reason, 1_000);
    const { decision } = input;
    return this.transactions.run(viewer, async (tx) => {
      const access = await lockDelegation(tx, viewer, id, DECIDE_CREDENTIALS);
      const { delegation, roundTableIds } = access;
      requireNotOwn(access);
      const before = delegation.credentials;
      if (before === Credentials[decision]) return delegation;
      await requireExamined(tx, delegation);
      const first = await tx.findOneBy(CredentialDecision, { delegationId: id, number: 1 });
      requireSeen({
        field: "expectedCredentials",
        sent: input.expectedCredentials,
        ifOmitted: first?.before ?? before,
        current: before,
        refusal: { reason: "CREDENTIALS_CHANGED", state: before },
        objects: [delegation],
      });
      requireNext(delegation, decision);
      if (decision === CredentialsRuling.ACCEPTED) await requireHeads(tx, [delegation]);
      const quorumBefore = await quorumStatusesOf(tx, roundTableIds);
      await recordDecisions(tx, [access], decision, reason);
      await publishQuorumChangesSince(tx, quorumBefore);
      return { ...delegation, credentials: Credentials[decision] };
    });
  }

  /** Accepts pending credentials of several delegations, with a decision and an event for each. Repeating it changes nothing. */
  async acceptMany(viewer: Viewer, input: AcceptCredentialsInput): Promise<Delegation[]> {
    if (input.delegationIds.length > MAX_DELEGATIONS)
      refuseInput("VALUE_OUT_OF_RANGE", "delegationIds", `Name at most ${MAX_DELEGATIONS} delegations.`);
    const ids = input.delegationIds.map(requireId);
    requireDistinct("delegationIds", ids, "Name each delegation only once.");
    const reason = requireText("reason", input.reason, 1_000);
    if (ids.length === 0) refuse(new NotFound());
    return this.transactions.run(viewer, async (tx) => {
      const all = await lockDelegations(tx, viewer, ids, ACCEPT_CREDENTIALS);
      const open = all.filter(({ delegation }) => delegation.credentials !== Credentials.ACCEPTED);
      const delegations = open.map(({ delegation }) => delegation);
      for (const access of open) requireNotOwn(access);
      for (const delegation of delegations) requirePending(delegation);
      await requireHeads(tx, delegations);
      const quorumBefore = await quorumStatusesOf(tx, [...new Set(open.flatMap((one) => one.roundTableIds))]);
      if (open.length > 0) await recordDecisions(tx, open, CredentialsRuling.ACCEPTED, reason);
      await publishQuorumChangesSince(tx, quorumBefore);
      return all.map(({ delegation }) => ({ ...delegation, credentials: Credentials.ACCEPTED }));
    });
  }

  /** Excludes a delegation from later ballots. It may still speak, and stays in the base of the quorum. Repeating it changes nothing. */
  suspendVoting(viewer: Viewer, delegationId: string, reason: string): Promise<Delegation> {
    return this.setVoting(viewer, delegationId, reason, true);
  }

  /** Ends a suspension, so that the delegation can vote in ballots that open later. Repeating it changes nothing. */
  restoreVoting(viewer: Viewer, delegationId: string, reason: string): Promise<Delegation> {
    return this.setVoting(viewer, delegationId, reason, false);
  }

  private async setVoting(
    viewer: Viewer,
    delegationId: string,
    text: string,
    votingSuspended: boolean,
  ): Promise<Delegation> {
    const id = requireId(delegationId);
    const reason = requireText("reason", text, 1_000);
    return this.transactions.run(viewer, async (tx) => {
      const { delegation, actor, roundTableIds } = await lockDelegation(tx, viewer, id, CHANGE_VOTING_RIGHTS);
      if (delegation.kind !== DelegationKind.MEMBER)
        refuseState("OBSERVERS_CANNOT_VOTE", delegation.kind, "Observers have no voting rights.", [delegation]);
      if (delegation.votingSuspended === votingSuspended) return delegation;
      const closed = await tx.findOneBy(Conference, { id: delegation.conferenceId, state: ConferenceState.CLOSED });
      if (closed) refuseState("CONFERENCE_STATE", closed, "The conference is CLOSED, so voting rights cannot change.");
      const count = await tx.countBy(VotingRightRecord, { delegationId: id });
      const message = "The voting rights of a delegation can change {quota} times.";
      requireRoom("QUOTA_REACHED", count, QUOTAS.votingRightRecords, message);
      const quorumBefore = await quorumStatusesOf(tx, roundTableIds);
      await tx.update(Delegation, { id }, { votingSuspended });
      const recordId = uuidv7();
      await tx.query(
        `INSERT INTO voting_right_record (id, delegation_id, conference_id, number, reason, decided_by_id)
         SELECT $1, $2, $3, coalesce(max(number), 0) + 1, $4, $5 FROM voting_right_record WHERE delegation_id = $2`,
        [recordId, id, delegation.conferenceId, reason, actor.id],
      );
      await tx.audit(VOTING_RIGHT_ROWS, { id: recordId });
      const kind = votingSuspended ? VotingRightsSuspendedEvent : VotingRightsRestoredEvent;
      tx.publish(kind, [delegation.conferenceId, ...roundTableIds], { delegationId: id });
      await publishQuorumChangesSince(tx, quorumBefore);
      return { ...delegation, votingSuspended };
    });
  }
}

function requireNotOwn({ delegation, own }: DelegationAccess): void {
  if (!own) return;
  const message = "You cannot decide on the credentials of your own delegation. Ask another credentials officer.";
  refuseViewer("OWN_CREDENTIALS", message, [delegation]);
}

async function requireExamined(tx: EntityManager, delegation: Delegation): Promise<void> {
  if (await tx.existsBy(Conference, { id: delegation.conferenceId, requiresCredentials: true })) return;
  const message = "This conference does without credentials. The secretariat can suspend voting rights instead.";
  refuseState("CREDENTIALS_STATE", delegation.credentials, message, [delegation]);
}

function requirePending(delegation: Delegation): void {
  const { credentials } = delegation;
  if (credentials === Credentials.PENDING) return;
  const message = `The credentials are ${credentials}, no longer PENDING. Check them, then use decideCredentials.`;
  refuseState("CREDENTIALS_CHANGED", credentials, message, [delegation]);
}

function requireNext(delegation: Delegation, decision: CredentialsRuling): void {
  const { credentials: before } = delegation;
  const next = rulingsAfter(before);
  if (next.includes(decision)) return;
  const allowed = next.length > 0 ? `They can only become ${next.join(" or ")}.` : "This decision is final.";
  refuseState("CREDENTIALS_STATE", before, `The credentials are ${before}. ${allowed}`, [delegation]);
}

async function requireHeads(tx: EntityManager, delegations: readonly Delegation[]): Promise<void> {
  const delegationId = In(delegations.map(({ id }) => id));
  const heads = await tx.findBy(Delegate, { delegationId, function: DelegateFunction.HEAD, withdrawnAt: IsNull() });
  const headed = new Set(heads.map((head) => head.delegationId));
  const others = delegations.filter(({ id }) => !headed.has(id));
  if (others.length > 0) refuse(new HeadMissing(), others);
}

/** The number of statements does not grow with the delegations, because their round tables are locked meanwhile. */
async function recordDecisions(
  tx: Transaction,
  accesses: readonly DelegationAccess[],
  decision: CredentialsRuling,
  reason: string,
): Promise<void> {
  const ids = accesses.map(({ delegation }) => delegation.id);
  const earlier: { id: string; count: number }[] = await tx.query(
    "SELECT delegation_id AS id, count(*)::int AS count FROM credential_decision WHERE delegation_id = ANY($1) GROUP BY 1",
    [ids],
  );
  const message = "There can be {quota} decisions on the credentials of a delegation, and then only their rejection.";
  if (decision !== CredentialsRuling.REJECTED)
    for (const { count } of earlier) requireRoom("QUOTA_REACHED", count, QUOTAS.credentialDecisions, message);
  const counts = new Map(earlier.map(({ id, count }) => [id, count]));
  const rows = accesses.map(({ delegation, actor }) => ({
    id: uuidv7(),
    delegationId: delegation.id,
    conferenceId: delegation.conferenceId,
    number: (counts.get(delegation.id) ?? 0) + 1,
    before: delegation.credentials,
    decision,
    reason,
    decidedById: actor.id,
  }));
  await tx.update(Delegation, { id: In(ids) }, { credentials: Credentials[decision] });
  await tx.insert(CredentialDecision, rows);
  await tx.audit(CREDENTIAL_DECISION_ROWS, { id: rows.map(({ id }) => id) });
  for (const { delegation, roundTableIds } of accesses) {
    const payload = { delegationId: delegation.id, before: delegation.credentials, decision };
    tx.publish(CredentialsDecidedEvent, [delegation.conferenceId, ...roundTableIds], payload);
  }
}
