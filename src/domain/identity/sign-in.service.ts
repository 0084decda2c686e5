import type { EntityManager } from "typeorm";
import { forEachKey, queryPrepared } from "../../platform/database/prepared-statements.js";
import type { Transaction } from "../../event-log/transactions.js";
import { readApiToken, type SentApiToken } from "../../platform/auth/api-tokens.js";
import { AddressLimit } from "../../platform/auth/address-limit.js";
import type { Keys } from "../../platform/auth/keys.js";
import { type AccessTokens, hasExpired, type TokenClaims } from "../../platform/auth/tokens.js";
import type { Database, Reader } from "../../platform/database/database.js";
import { BatchQueue } from "../../platform/kernel/batch-queue.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { accessCodeForms, newRefreshToken } from "./access-codes.rules.js";
import { authenticateApiToken, findValidApiTokens } from "./api-token-viewers.js";
import { AccessCodeRejected, RefreshTokenRejected, TooManyAttempts } from "./identity.errors.js";
import type { SignInInput } from "./identity.inputs.js";
import { isMailToken, redeemMailToken } from "./mail-links.js";
import { isOneTimeCode, redeemOneTimeCode } from "./one-time-codes.js";
import {
  type AccountRow,
  ACTIVE_SESSION,
  CHECKED_AT,
  type CheckedSession,
  endReasonOf,
  type NewCode,
  type OpenedSession,
  isValidCode,
  openSessions,
  renewSession,
  SESSION,
  type TokenRequest,
  toViewer,
} from "./open-sessions.js";
import { findStarterCodes } from "./starter-secrets.js";
import type { Viewer } from "./viewer.policy.js";

/** New tokens for an access code or a refresh token. Neither token is stored in plain text. */
export interface SignedIn {
  readonly accessToken: string;
  readonly accessTokenExpiresAt: Date;
  readonly refreshToken: string;
  readonly viewer: Viewer;
}

type EndReason = "SIGNED_OUT" | "CODE_REVOKED" | "NEW_DEVICE";

/** The maximum number of sign-ins in one transaction, and of sessions in one query. */
const MAX_BATCH = 200;
const FAILURES_PER_MINUTE = 20;

export class SignInService {
  /** It never blocks a correct access code: one person must not lock out 320 others who share the address. */
  private readonly failures: AddressLimit;
  private readonly signIns: BatchQueue<TokenRequest, OpenedSession | null>;
  private readonly endedListeners: ((sessionIds: readonly string[]) => void)[] = [];
  /** Reads the sessions of all requests that arrive while the previous query runs with one query. Caches nothing. */
  private readonly sessions: BatchQueue<string, CheckedSession | null>;
  /** The same for each API token, so that a program with many requests uses only one connection to the database here. */
  private readonly apiTokens: BatchQueue<SentApiToken, Viewer | null>;

  /** Access tokens whose first use is recorded, as the objects that `AccessTokens.verifyIssuer` returns. */
  private readonly received = new WeakSet<TokenClaims>();

  constructor(
    private readonly database: Database,
    private readonly keys: Keys,
    private readonly tokens: AccessTokens,
  ) {
    this.failures = new AddressLimit(database, keys, "client-address", FAILURES_PER_MINUTE);
    this.sessions = new BatchQueue(
      async (_key, ids) => {
        const sessions = await this.checkSessions(ids);
        return sessions.map((value) => ({ value }));
      },
      { maximumBatchSize: MAX_BATCH },
    );
    this.apiTokens = new BatchQueue(
      async (_hash, sent) => {
        const viewers = await database.transaction((tx) => authenticateApiToken(tx, sent), "lockless");
        return viewers.map((value) => ({ value }));
      },
      { maximumBatchSize: MAX_BATCH },
    );
    this.signIns = new BatchQueue(
      async (_key, requests) => {
        const opened = await database.transaction((tx) => openSessions(tx, requests, "skip"), "lockless");
        return opened.map((value) => ({ value }));
      },
      { maximumBatchSize: MAX_BATCH },
    );
  }

  /**
   * Signs in with an access code. All invalid codes lead to the same response after the same work, so that it reveals
   * nothing. `newCodes`: the access codes that the person got since the last sign-in with this one. At the first sign-in these
   * are all codes of the person, or none if there is only this one.
   */
  async signIn(
    accessCode: string,
    source: string,
    { idempotencyKey = null, startedConferenceId }: Omit<SignInInput, "accessCode"> = {},
  ): Promise<SignedIn & { readonly newCodes: readonly NewCode[] }> {
    const refreshToken = newRefreshToken();
    const refreshTokenHash = this.refreshTokenHash(refreshToken);
    let opened: OpenedSession | null = null;
    if (startedConferenceId != null) {
      const codes = await this.database.read((tx) => findStarterCodes(tx, this.keys, accessCode));
      const code = codes.find(({ conferenceId }) => conferenceId === startedConferenceId.toLowerCase());
      if (code) opened = await this.openSession({ secretHash: code.codeHash, refreshTokenHash });
    } else if (isOneTimeCode(accessCode))
      opened = await this.database.transaction((tx) => redeemOneTimeCode(tx, this.keys, accessCode, refreshTokenHash));
    else if (isMailToken(accessCode))
      opened = await this.database.transaction((tx) =>
        redeemMailToken(tx, this.keys, accessCode, idempotencyKey, refreshTokenHash),
      );
    else
      for (const form of accessCodeForms(accessCode))
        opened ??= await this.openSession({ secretHash: this.keys.hash("access-code", form), refreshTokenHash });
    if (!opened) {
      const wait = await this.failures.count(source);
      return refuse(wait > 0 ? new TooManyAttempts(wait) : new AccessCodeRejected());
    }
    return { ...(await this.issue(opened, refreshToken, null)), newCodes: opened.newCodes };
  }

  /** Returns null if the code is invalid. */
  private async openSession(request: TokenRequest): Promise<OpenedSession | null> {
    const opened = await this.signIns.run("", request);
    if (opened || !(await this.database.read((tx) => isValidCode(tx, request.secretHash)))) return opened;
    // Somebody is issuing another code for this person. Only this sign-in waits for that.
    const [late = null] = await this.database.transaction((tx) => openSessions(tx, [request], "wait"));
    return late;
  }

  /**
   * Exchanges a refresh token for new tokens. A client that receives no response can repeat this at any time, because
   * the old token works until a new one is used. After that it is rejected, and the session continues: otherwise anybody
   * with an old token could sign the person out.
   */
  async refresh(oldToken: string): Promise<SignedIn> {
    const refreshToken = newRefreshToken();
    const request = {
      secretHash: this.refreshTokenHash(oldToken),
      refreshTokenHash: this.refreshTokenHash(refreshToken),
    };
    const renewed = await this.database.transaction(
      async (tx) =>
        (await renewSession(tx, request)) ??
        refuse(new RefreshTokenRejected(await endReasonOf(tx, request.secretHash))),
      "lockless",
    );
    return this.issue(renewed, refreshToken, renewed.exchangedTokenId);
  }

  /** Ends the current session of the viewer. */
  async signOut(viewer: Viewer): Promise<void> {
    const ids = await this.database.transaction((tx) => endSessions(tx, "SIGNED_OUT", "id = $1", viewer.sessionId));
    this.announceEnd(ids);
  }

  /** Ends all sessions of access codes, in the transaction that revokes the codes. */
  async endSessionsOfCodes(
    tx: Transaction,
    accessCodeIds: readonly string[],
    reason: EndReason = "CODE_REVOKED",
  ): Promise<void> {
    const ids = await endSessions(tx, reason, "access_code_id = ANY($1)", accessCodeIds);
    tx.afterCommit(() => this.announceEnd(ids));
  }

  /**
   * Returns the account that an access token was issued for; null if the token is not of this server. The token may have
   * expired and its session may have ended, so this proves nothing. It decides only with whom a client waits. For an
   * API token, it returns the id of the token.
   */
  async accountOf(token: string): Promise<string | null> {
    return readApiToken(this.keys, token)?.id ?? (await this.tokens.verifyIssuer(token))?.accountId ?? null;
  }

  /** Returns the viewer of an access token or API token; null if the token is invalid or its session has ended. */
  async authenticate(token: string): Promise<Viewer | null> {
    const apiToken = readApiToken(this.keys, token);
    if (apiToken) return this.apiTokens.run(apiToken.hash.toString("hex"), apiToken);
    const claims = await this.tokens.verifyIssuer(token);
    if (!claims) return null;
    const session = await this.sessions.run("", claims.sessionId);
    if (session?.viewer.accountId !== claims.accountId || hasExpired(claims, session.now)) return null;
    this.recordReceipt(claims);
    return session.viewer;
  }

  /** Returns those of the given sessions that have ended, including those that another node ended. */
  async endedSessions(sessionIds: readonly string[], snapshot?: Reader): Promise<string[]> {
    // The regular check of all sockets has its own query, so that no request waits for it.
    const [id, ...others] = sessionIds;
    const isAlone = id !== undefined && others.length === 0 && !snapshot;
    const sessions = isAlone ? [await this.sessions.run("", id)] : await this.checkSessions(sessionIds, snapshot);
    const missing = sessionIds.filter((_, index) => sessions[index] === null);
    if (missing.length === 0) return [];
    const apiTokenIds = await (snapshot ?? this.database).read((tx) => findValidApiTokens(tx, missing));
    return missing.filter((one) => !apiTokenIds.has(one));
  }

  /** Calls the listener after a commit with the ids of the sessions that this node has ended. */
  onSessionsEnded(listener: (sessionIds: readonly string[]) => void): void {
    this.endedListeners.push(listener);
  }

  /**
   * A client that uses an access token has also received the refresh token that came with it, so the previous one is
   * replaced. The request does not wait for this. If it fails, the next request tries again.
   */
  private recordReceipt(claims: TokenClaims): void {
    const { exchangedTokenId } = claims;
    if (exchangedTokenId === null || this.received.has(claims)) return;
    this.received.add(claims);
    this.database.transaction((tx) => markReplaced(tx, exchangedTokenId)).catch(() => this.received.delete(claims));
  }

  /** Returns null for sessions that have ended. */
  private async checkSessions(sessionIds: readonly string[], snapshot?: Reader): Promise<(CheckedSession | null)[]> {
    const select = (tx: EntityManager): Promise<(AccountRow & { id: string; account_id: string; now: Date })[]> =>
      queryPrepared(
        tx,
        "check_sessions",
        forEachKey(
          ["id"],
          `SELECT s.id, s.account_id, a.display_name, a.is_admin, ${CHECKED_AT} FROM ${SESSION} WHERE s.id = k.id AND ${ACTIVE_SESSION}`,
        ),
        [sessionIds],
      );
    const rows = await (snapshot ? snapshot.read(select) : this.database.readUrgently(select));
    const sessions = new Map(
      rows.map((row) => [row.id, { viewer: toViewer(row.account_id, row.id, row), now: row.now }]),
    );
    return sessionIds.map((id) => sessions.get(id) ?? null);
  }

  /** Calls the listeners of `onSessionsEnded`. */
  announceEnd(sessionIds: readonly string[]): void {
    for (const listener of this.endedListeners) listener(sessionIds);
  }

  private refreshTokenHash(refreshToken: string): Buffer {
    return this.keys.hash("refresh-token", refreshToken);
  }

  private async issue(
    { viewer, now }: CheckedSession,
    refreshToken: string,
    exchangedTokenId: string | null,
  ): Promise<SignedIn> {
    const { token, expiresAt } = await this.tokens.issue(viewer.accountId, viewer.sessionId, exchangedTokenId, now);
    return { accessToken: token, accessTokenExpiresAt: expiresAt, refreshToken, viewer };
  }
}

/** Ends the sessions for which the condition `where` is true, and returns their ids. */
async function endSessions(
  tx: EntityManager,
  reason: EndReason,
  where: string,
  value: string | readonly string[],
): Promise<string[]> {
  const [rows]: [{ id: string }[], number] = await tx.query(
    `UPDATE sign_in_session SET ended_at = clock_timestamp(), end_reason = $2 WHERE ${where} AND ended_at IS NULL RETURNING id`,
    [value, reason],
  );
  return rows.map((row) => row.id);
}

async function markReplaced(tx: EntityManager, refreshTokenId: string): Promise<void> {
  await tx.query("UPDATE refresh_token SET replaced_at = clock_timestamp() WHERE id = $1 AND replaced_at IS NULL", [
    refreshTokenId,
  ]);
}
