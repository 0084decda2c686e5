import { type EntityManager, In } from "typeorm";
import type { EventClass } from "../../../event-log/declared-event.js";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireDistinct, requireId } from "../../../platform/graphql/input.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import type { AccessCodeService, IssuedCode } from "../../identity/access-code.service.js";
import { lockOwnAccount } from "../../identity/open-sessions.js";
import { markAsBadges } from "../../identity/write-access-codes.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseInput, refuseViewer } from "../../refusals.js";
import { Conference } from "../conference.entity.js";
import {
  AccessCodeIssuedEvent,
  AccessCodesReissuedEvent,
  AccessCodesRevokedEvent,
  type AccountPayload,
} from "../conference.events.js";
import type { IssueAccessCodesInput } from "../conference.inputs.js";
import { mayManage } from "../conference.policy.js";
import { holdStructure } from "../lock-conference.js";
import { Participation } from "../participation.entity.js";
import { requireNotAnonymised } from "../require-not-anonymised.js";
import { peopleWithoutFunction } from "./people-without-function.js";

const DAY = 86_400_000;
const DEFAULT_DAYS = 14;
const MAXIMUM_DAYS = 366;

/** Maximum number of codes that one mutation issues. */
const MAXIMUM_CODES = 200;

/** A new code and its owner. */
export interface BadgeCode extends IssuedCode {
  readonly participation: Participation;
}

/** The secretariat of a conference issues, replaces and revokes the access codes of its participants. */
export class ConferenceAccessCodeService {
  constructor(
    private readonly transactions: Transactions,
    private readonly codes: AccessCodeService,
  ) {}

  /** Issues an additional code. The participant's existing codes remain valid. */
  async issue(viewer: Viewer, participationId: string, expiresAt?: Date | null): Promise<IssuedCode> {
    return this.forOwner(
      viewer,
      participationId,
      AccessCodeIssuedEvent,
      async (tx, { id, accountId, conferenceId }) => {
        await requireFunctions(tx, "participationId", [id]);
        return this.codes.issue(tx, accountId, await expiryOfCodes(tx, conferenceId, expiresAt), viewer.accountId);
      },
    );
  }

  /**
   * Replaces all codes of a participant with a new one, for example after a badge was lost, and ends their sign-ins.
   */
  async reissue(viewer: Viewer, participationId: string, expiresAt?: Date | null): Promise<IssuedCode> {
    return this.forOwner(
      viewer,
      participationId,
      AccessCodesReissuedEvent,
      async (tx, { id, accountId, conferenceId }) => {
        await requireFunctions(tx, "participationId", [id]);
        return this.codes.replace(tx, accountId, await expiryOfCodes(tx, conferenceId, expiresAt), viewer);
      },
    );
  }

  /**
   * Issues a code to each of several participants in one transaction. With `replace` the new codes replace the
   * existing ones, as in `reissue`.
   */
  async issueMany(viewer: Viewer, request: IssueAccessCodesInput): Promise<BadgeCode[]> {
    const ids = request.participationIds.map(requireId);
    if (ids.length === 0) refuse(new NotFound());
    const field = "participationIds";
    requireDistinct(field, ids, "Name each person only once.");
    if (ids.length > MAXIMUM_CODES) refuseInput("VALUE_OUT_OF_RANGE", field, `Name at most ${MAXIMUM_CODES} people.`);
    const kind = request.replace ? AccessCodesReissuedEvent : AccessCodeIssuedEvent;
    return this.transactions.run(viewer, async (tx) => {
      const issued: BadgeCode[] = [];
      const owners = await lockOwners(tx, viewer, ids);
      await requireFunctions(tx, field, ids);
      const expiresAt = await expiryOfCodes(tx, owners[0]!.conferenceId, request.expiresAt);
      // The viewer's own code comes first, or the others would count as issued before it was replaced.
      const rank = ({ accountId }: Participation): number => (accountId === viewer.accountId ? 0 : 1);
      for (const participation of owners.toSorted((one, other) => rank(one) - rank(other))) {
        const { accountId, conferenceId } = participation;
        const code = request.replace
          ? await this.codes.replace(tx, accountId, expiresAt, viewer)
          : await this.codes.issue(tx, accountId, expiresAt, viewer.accountId);
        issued[owners.indexOf(participation)] = { participation, ...code };
        tx.publish(kind, conferenceId, { accountId });
      }
      const codeIds = issued.map(({ id }) => id);
      if (request.isForBadges) await markAsBadges(tx, codeIds);
      return issued;
    });
  }

  /** Revokes all codes of a participant and ends the sign-ins made with them. Returns the number of revoked codes. */
  async revokeAll(viewer: Viewer, participationId: string): Promise<number> {
    return this.forOwner(viewer, participationId, AccessCodesRevokedEvent, (tx, { accountId }) =>
      this.codes.revokeAll(tx, [accountId]).then((codes) => codes.length),
    );
  }

  private async forOwner<T>(
    viewer: Viewer,
    participationId: string,
    kind: EventClass<AccountPayload>,
    work: (tx: Transaction, owner: Participation) => Promise<T>,
  ): Promise<T> {
    const id = requireId(participationId);
    return this.transactions.run(viewer, async (tx) => {
      const [owner] = await lockOwners(tx, viewer, [id]);
      const value = await work(tx, owner!);
      tx.publish(kind, owner!.conferenceId, { accountId: owner!.accountId });
      return value;
    });
  }
}

/**
 * Locks the accounts of these participants until the end of the transaction, and returns the participants in the order of
 * `ids`. Rejects the request unless the viewer belongs to the secretariat of their conference. Administrators of the server
 * take part in no conference, so they can never issue codes.
 */
export async function lockOwners(tx: EntityManager, viewer: Viewer, ids: readonly string[]): Promise<Participation[]> {
  const actor = await tx.findOneBy(Participation, { accountId: viewer.accountId });
  if (!actor) return refuse(new NotFound());
  const owners = await tx.findBy(Participation, { id: In([...ids]), conferenceId: actor.conferenceId });
  if (owners.length < ids.length || owners.some(({ apiTokenId }) => apiTokenId)) refuse(new NotFound());
  if (!mayManage(actor))
    refuseViewer(
      "SECRETARIAT_ONLY",
      "Only the secretariat of the conference may issue and revoke access codes and identity links.",
    );
  await holdStructure(tx, actor.conferenceId);
  // In ascending order, so that two requests for the same people cannot deadlock.
  const accountIds = owners.map(({ accountId }) => accountId);
  await tx.query("SELECT FROM account WHERE id = ANY($1) ORDER BY id FOR UPDATE", [accountIds]);
  await lockOwnAccount(tx, viewer);
  await requireNotAnonymised(tx, ids);
  const byId = new Map(owners.map((owner) => [owner.id, owner]));
  return ids.map((id) => byId.get(id)!);
}

/** The code of a person without a function would not work. */
async function requireFunctions(tx: EntityManager, field: string, ids: readonly string[]): Promise<void> {
  const people = await peopleWithoutFunction(tx, ids);
  if (!people[0]) return;
  const message = `${people[0].displayName} has no function left, and so no access. Add the person to a delegation or the staff first.`;
  refuseInput("VALUE_UNKNOWN", field, message, people);
}

async function expiryOfCodes(tx: EntityManager, conferenceId: string, requested?: Date | null): Promise<Date> {
  if (requested) return expiryOrDefault(requested);
  const conference = await tx.findOneByOrFail(Conference, { id: conferenceId });
  const now = Date.now();
  return new Date(Math.min(accessCodeExpiry({ conference }, now).getTime(), now + MAXIMUM_DAYS * DAY));
}

/** Returns when access codes expire: 14 days after the last day of the conference, or after `now` if that is later. */
export function accessCodeExpiry(
  { conference }: { readonly conference: { readonly endsOn: string } },
  now: number,
): Date {
  const end = Date.parse(`${conference.endsOn}T24:00:00Z`);
  return new Date(Math.max(end, now) + DEFAULT_DAYS * DAY);
}

/** Throws `InvalidInput` if the time has passed or is too far away. */
export function expiryOrDefault(requested: Date | null | undefined, defaultDays = DEFAULT_DAYS): Date {
  const now = Date.now();
  if (!requested) return new Date(now + defaultDays * DAY);
  if (requested.getTime() <= now || requested.getTime() > now + MAXIMUM_DAYS * DAY) {
    return refuseInput(
      "VALUE_OUT_OF_RANGE",
      "expiresAt",
      `expiresAt must be in the future, at most ${MAXIMUM_DAYS} days from now.`,
    );
  }
  return requested;
}
