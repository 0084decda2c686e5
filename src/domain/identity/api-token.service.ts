import { isTrailClosed } from "../../audit-trail/is-trail-closed.js";
import type { EventClass } from "../../event-log/declared-event.js";
import type { Transaction } from "../../event-log/transactions.js";
import { newApiToken } from "../../platform/auth/api-tokens.js";
import type { Keys } from "../../platform/auth/keys.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { Conference } from "../conference/conference.entity.js";
import { Participation } from "../conference/participation.entity.js";
import { VALID_API_TOKEN } from "./api-token-viewers.js";
import { ApiToken } from "./api-token.entity.js";
import { type ApiTokenPayload, ApiTokenRevokedEvent } from "./api-token.events.js";
import type { SignInService } from "./sign-in.service.js";

export interface NewApiToken extends Pick<ApiToken, "name" | "scopes" | "expiresAt"> {
  /** Null for all conferences. */
  readonly conferenceId: string | null;
}

/** `token` cannot be read later, because only its hash is stored. */
export interface CreatedApiToken {
  readonly apiToken: ApiToken;
  readonly token: string;
}

/** Without this lock, a new token for all conferences could miss a conference that is being imported. */
export const ALL_CONFERENCES = "hashtextextended('API tokens for all conferences', 0)";

/** Creates and revokes API tokens, and records this in the audit trail. Does not check permissions: callers must do this. */
export class ApiTokenService {
  constructor(
    private readonly keys: Keys,
    private readonly signIns: SignInService,
    /** Gives a token its participation, whose table belongs to a later module. */
    private readonly addToConference: (tx: Transaction, apiToken: ApiToken, conferenceId: string) => Promise<void>,
  ) {}

  async create(tx: Transaction, { conferenceId, ...values }: NewApiToken): Promise<CreatedApiToken> {
    const id = uuidv7();
    const { token, hash: tokenHash } = newApiToken(this.keys, id);
    const isForAllConferences = conferenceId === null;
    if (isForAllConferences) await tx.query(`SELECT pg_advisory_xact_lock(${ALL_CONFERENCES})`);
    await tx.insert(ApiToken, { ...values, id, tokenHash, isForAllConferences, creatorId: tx.actorId });
    const apiToken = await tx.findOneByOrFail(ApiToken, { id });
    for (const conference of await tx.findBy(Conference, isForAllConferences ? {} : { id: conferenceId }))
      await this.addToConference(tx, apiToken, conference.id);
    return { apiToken, token };
  }

  /** Revokes tokens by their ids or by the accounts that have created them, and closes their WebSockets. Safe to repeat. */
  async revoke(tx: Transaction, column: "id" | "creator_id", ids: readonly string[]): Promise<void> {
    const [rows]: [{ id: string }[], number] = await tx.query(
      `UPDATE api_token t SET revoked_at = clock_timestamp() WHERE ${column} = ANY($1) AND ${VALID_API_TOKEN} RETURNING id`,
      [ids],
    );
    for (const { id } of rows) {
      const apiToken = await tx.findOneByOrFail(ApiToken, { id });
      for (const participation of await tx.findBy(Participation, { apiTokenId: id }))
        await publishTokenEvent(tx, ApiTokenRevokedEvent, apiToken, participation);
      tx.afterCommit(() => this.signIns.announceEnd([id]));
    }
  }
}

export async function publishTokenEvent(
  tx: Transaction,
  kind: EventClass<ApiTokenPayload>,
  { id: apiTokenId, scopes, isForAllConferences, expiresAt }: ApiToken,
  { accountId, conferenceId }: Pick<Participation, "accountId" | "conferenceId">,
): Promise<void> {
  const payload = { apiTokenId, accountId, scopes, isForAllConferences, expiresAt: expiresAt.toISOString() };
  if (!(await isTrailClosed(tx, conferenceId))) tx.publish(kind, conferenceId, payload);
}
