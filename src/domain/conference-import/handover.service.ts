import type { EntityManager } from "typeorm";
import type { Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { lockOwners } from "../conference/access/access-codes.service.js";
import { AccessCodesRevokedEvent } from "../conference/conference.events.js";
import { mayManage } from "../conference/conference.policy.js";
import { Participation } from "../conference/participation.entity.js";
import type { AccessCodeService } from "../identity/access-code.service.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseViewer } from "../refusals.js";
import type { RevokeEarlierAccessCodesInput } from "./administration.inputs.js";
import type { EarlierAccessCode } from "./administration.types.js";

/** Ends the access that somebody has kept who knew a replaced code of the secretariat, as an administrator does. */
export class HandoverService {
  constructor(
    private readonly transactions: Transactions,
    private readonly codes: AccessCodeService,
  ) {}

  /** Returns the number of revoked codes. */
  async revokeEarlierCodes(viewer: Viewer, input: RevokeEarlierAccessCodesInput): Promise<number> {
    const conferenceId = requireId(input.conferenceId);
    const ids = input.accessCodeIds?.map(requireId) ?? null;
    return this.transactions.run(viewer, async (tx) => {
      const own = await tx.findOneBy(Participation, { accountId: viewer.accountId, conferenceId });
      if (!own) return refuse(new NotFound());
      if (!mayManage(own)) refuseViewer("SECRETARIAT_ONLY", "Only the secretariat may revoke access codes.");
      let count = 0;
      // Until its account is locked, the holder of a code can issue further ones.
      for (;;) {
        const found = await earlierCodes(tx, viewer, ids);
        if (found.length === 0) return count;
        const owners = await lockOwners(tx, viewer, [...new Set(found.map((code) => code.participationId))]);
        count += await this.codes.revokeMany(
          tx,
          found.map(({ id }) => id),
        );
        for (const { accountId, isSecretariat } of owners) {
          if (isSecretariat) await this.codes.revokeProgramAccess(tx, [accountId]);
          tx.publish(AccessCodesRevokedEvent, conferenceId, { accountId });
        }
      }
    });
  }
}

/** Returns those of the viewer's `EARLIER_CODES` that have these ids, or all. */
export function earlierCodes(
  tx: EntityManager,
  viewer: Viewer,
  ids: readonly string[] | null,
): Promise<EarlierAccessCode[]> {
  return tx.query(
    `SELECT item.id, p.id AS "participationId", item.created_at AS "issuedAt", item.is_for_mail AS "isForMail",
            coalesce(item.email, item.subject) AS identity
     FROM ${EARLIER_CODES} AND ($3::uuid[] IS NULL OR item.id = ANY($3))`,
    [viewer.accountId, viewer.sessionId, ids],
  );
}

/**
 * SQL after FROM for the valid codes that the account $1 issued before its own codes were replaced, and those that their owners
 * issued while they had one. The administrator and the secretariat share the first code, so only the time tells them apart.
 * The code of the session $2 is never among them. A replacement leaves expired codes unrevoked, so these do not date it.
 * An expired code of a colleague counts, because the API tokens and webhooks that were made with it outlive it.
 */
export const EARLIER_CODES = `(
    WITH RECURSIVE other AS NOT MATERIALIZED (
      SELECT * FROM access_code WHERE id <> (SELECT access_code_id FROM sign_in_session WHERE id = $2)
    ), earlier AS (
      SELECT * FROM other WHERE created_by = $1
        AND created_at < (SELECT min(created_at) FROM access_code own WHERE account_id = $1 AND revoked_at IS NULL
          AND NOT EXISTS (SELECT FROM access_code WHERE account_id = $1 AND revoked_at > own.expires_at))
      UNION
      SELECT c.* FROM earlier e JOIN other c ON c.created_by = e.account_id
      WHERE c.created_at BETWEEN e.created_at AND least(e.revoked_at, e.expires_at)
        AND (e.account_id <> $1 OR EXISTS (
          SELECT FROM sign_in_session s WHERE s.access_code_id = e.id AND s.created_at < c.created_at))
    ) SELECT * FROM earlier
  ) item JOIN participation p ON p.account_id = item.account_id
  WHERE item.revoked_at IS NULL AND (item.expires_at > now() OR p.is_secretariat AND p.account_id <> $1)`;
