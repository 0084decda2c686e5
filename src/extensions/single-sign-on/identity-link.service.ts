import { type EntityManager, In } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { expiryOrDefault, lockOwners } from "../../domain/conference/access/access-codes.service.js";
import { holdOwnStructure } from "../../domain/conference/lock-conference.js";
import type { Participation } from "../../domain/conference/participation.entity.js";
import type { AccessCodeService } from "../../domain/identity/access-code.service.js";
import type { Viewer } from "../../domain/identity/viewer.policy.js";
import { insertIdentityLinks } from "../../domain/identity/write-access-codes.js";
import { refuseInput, refuseState } from "../../domain/refusals.js";
import { HallScreen } from "../../domain/round-table/hall-screens/hall-screen.entity.js";
import { requirePerson } from "../../domain/round-table/hall-screens/hall-screen.service.js";
import { IdentityLinkedEvent, IdentityUnlinkedEvent } from "./identity-link.events.js";
import { ACTIVE_LINK } from "./identity-link.loaders.js";
import type { LinkIdentitiesInput } from "./identity-link.inputs.js";
import { type IdentityName, namesLink, requireIdentityName } from "./identity-name.js";

const MAXIMUM_LINKS = 500;
const DEFAULT_DAYS = 365;

interface NewLink extends IdentityName {
  readonly accountId: string;
  readonly participationId: string;
  readonly issuer: string;
}

interface Link extends NewLink {
  readonly id: string;
}

/** The secretariat links participants to their identities at the provider. A participant has at most one link. */
export class IdentityLinkService {
  /** `issuer` is null while single sign-on is off. */
  constructor(
    private readonly transactions: Transactions,
    private readonly codes: AccessCodeService,
    private readonly issuer: string | null,
  ) {}

  /** Links all of these people or none. Returns how many links are new. */
  async link(viewer: Viewer, request: LinkIdentitiesInput): Promise<number> {
    const ids = request.links.map(({ participationId }) => requireId(participationId));
    if (ids.length === 0) refuse(new NotFound());
    requireDistinct("links", ids, "Name each person only once.");
    if (ids.length > MAXIMUM_LINKS) refuseInput("VALUE_OUT_OF_RANGE", "links", `Name at most ${MAXIMUM_LINKS} people.`);
    return this.transactions.run(viewer, async (tx) => {
      const owners = await lockLinks(tx, viewer, ids);
      const { conferenceId } = owners[0]!;
      const names = request.links.map(requireIdentityName);
      const expiresAt = expiryOrDefault(request.expiresAt, DEFAULT_DAYS);
      const issuer = this.requireIssuer();
      const screen = await tx.findOneBy(HallScreen, { participationId: In(ids) });
      if (screen) await requirePerson(tx, screen.participationId);

      const wanted = owners.map(({ id, accountId }, index) => ({
        ...names[index]!,
        issuer,
        accountId,
        participationId: id,
      }));
      const existing = await linksOf(tx, conferenceId);
      const added = wanted.filter(
        (one) => !existing.some((link) => link.accountId === one.accountId && isSame(one, link)),
      );
      const changed = new Set(added.map(({ accountId }) => accountId));
      const kept = existing.filter(({ accountId }) => !changed.has(accountId));
      requireUnused(added, kept);

      for (const link of existing) if (changed.has(link.accountId)) await this.revoke(tx, conferenceId, link);
      await insertIdentityLinks(tx, added, expiresAt, viewer.accountId);
      for (const { accountId } of added) tx.publish(IdentityLinkedEvent, conferenceId, { accountId });
      return added.length;
    });
  }

  /** Removes the link of a participant, if there is one, and ends the sign-ins made with it. */
  async unlink(viewer: Viewer, participationId: string): Promise<Participation> {
    const id = requireId(participationId);
    return this.transactions.run(viewer, async (tx) => {
      const owner = (await lockLinks(tx, viewer, [id]))[0]!;
      for (const link of await linksOf(tx, owner.conferenceId))
        if (link.accountId === owner.accountId) await this.revoke(tx, owner.conferenceId, link);
      return owner;
    });
  }

  private async revoke(tx: Transaction, conferenceId: string, link: Link): Promise<void> {
    await this.codes.revoke(tx, link.id);
    // If the wrong identity was linked, its owner could have created API tokens or webhooks.
    await this.codes.revokeProgramAccess(tx, [link.accountId]);
    tx.publish(IdentityUnlinkedEvent, conferenceId, { accountId: link.accountId });
  }

  private requireIssuer(): string {
    const message = "Single sign-on is not set up on this server. Ask its operator, or issue access codes.";
    return this.issuer ?? refuseState("SINGLE_SIGN_ON_OFF", "OFF", message);
  }
}

const isSame = (one: NewLink, link: NewLink): boolean => one.issuer === link.issuer && namesLink(one, link);

/**
 * Like `lockOwners`, and nobody else adds a link in this conference until the transaction ends. That lock precedes the accounts:
 * a new link refers to the viewer's account, which a waiting request could otherwise have locked.
 */
async function lockLinks(tx: EntityManager, viewer: Viewer, ids: readonly string[]): Promise<Participation[]> {
  await holdOwnStructure(tx, viewer);
  await tx.query(
    `SELECT pg_advisory_xact_lock(hashtextextended('identity links ' || conference_id, 0))
     FROM participation WHERE account_id = $1 AND is_secretariat`,
    [viewer.accountId],
  );
  return lockOwners(tx, viewer, ids);
}

async function linksOf(tx: EntityManager, conferenceId: string): Promise<Link[]> {
  return tx.query(
    `SELECT c.id, c.account_id AS "accountId", p.id AS "participationId", c.issuer, c.subject, c.email
     FROM access_code c JOIN participation p ON p.account_id = c.account_id WHERE p.conference_id = $1 AND ${ACTIVE_LINK}`,
    [conferenceId],
  );
}

/** Without this check, a mistake in a list would let one person vote for two delegations. */
function requireUnused(added: readonly NewLink[], kept: readonly Link[]): void {
  const all = [...kept, ...added];
  for (const one of added) {
    const other = all.find((link) => link !== one && isSame(one, link));
    if (!other) continue;
    const message = "Two people of the conference would have the same identity. Correct or unlink one of them.";
    refuseInput("IDENTITY_IN_USE", "links", message, [{ id: one.participationId }, { id: other.participationId }]);
  }
}
