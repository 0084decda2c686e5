import type { EntityManager } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import type { Keys } from "../../platform/auth/keys.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { newAccessCode, normalAccessCode } from "./access-codes.rules.js";
import type { SignInService } from "./sign-in.service.js";
import type { Viewer } from "./viewer.policy.js";
import { type HashedCode, insertHashedCodes } from "./write-access-codes.js";

/** A new access code. `code` cannot be read later, because only its hash is stored. */
export interface IssuedCode {
  readonly id: string;
  readonly accountId: string;
  readonly code: string;
  readonly expiresAt: Date;
}

type ActiveCode = Pick<IssuedCode, "id" | "accountId">;

/** Issues and revokes access codes. Does not check permissions: callers must do this. */
export class AccessCodeService {
  constructor(
    private readonly keys: Keys,
    private readonly signIns: SignInService,
    /** Ends the API tokens and webhooks that accounts have created. Somebody with a stolen code could have made them. */
    readonly revokeProgramAccess: (tx: Transaction, accountIds: readonly string[]) => Promise<void>,
  ) {}

  /**
   * Issues an access code. It is random; pass `code` only for demo data. The account must be new or locked, so that its
   * owner sees at the next sign-in that there is a new code.
   */
  async issue(
    tx: EntityManager,
    accountId: string,
    expiresAt: Date,
    createdBy: string | null,
    code: string = newAccessCode(),
  ): Promise<IssuedCode> {
    const id = uuidv7();
    await tx.query(
      "INSERT INTO access_code (id, account_id, code_hash, expires_at, created_by, created_at) VALUES ($1, $2, $3, $4, $5, clock_timestamp())",
      [id, accountId, this.keys.hash("access-code", normalAccessCode(code)), expiresAt, createdBy],
    );
    return { id, accountId, code, expiresAt };
  }

  /** Revokes a code and ends the sign-ins made with it. Returns false if it was already revoked. */
  async revoke(tx: Transaction, accessCodeId: string): Promise<boolean> {
    return (await this.revokeMany(tx, [accessCodeId])) > 0;
  }

  /** Like `revoke`, for any number of codes. Returns how many of them were not revoked before. */
  async revokeMany(tx: Transaction, accessCodeIds: readonly string[]): Promise<number> {
    const [, count]: [unknown, number] = await tx.query(
      "UPDATE access_code SET revoked_at = clock_timestamp() WHERE id = ANY($1) AND revoked_at IS NULL",
      [accessCodeIds],
    );
    if (count > 0) await this.signIns.endSessionsOfCodes(tx, accessCodeIds);
    return count;
  }

  /**
   * Replaces all codes of an account with a new one and ends the sign-ins made with them. The issuer's own sign-in
   * continues: otherwise people who replace their own code would be signed out before they have read the new one.
   */
  async replace(tx: Transaction, accountId: string, expiresAt: Date, issuer: Viewer): Promise<IssuedCode> {
    const replaced = await this.activeCodes(tx, [accountId]);
    const issued = await this.issue(tx, accountId, expiresAt, issuer.accountId);
    if (accountId === issuer.accountId)
      await tx.query("UPDATE sign_in_session SET access_code_id = $1 WHERE id = $2", [issued.id, issuer.sessionId]);
    for (const { id } of replaced) await this.revoke(tx, id);
    await this.revokeProgramAccess(tx, [accountId]);
    return issued;
  }

  /** Like `replace`, with a secret that another device of the person has. The ended sign-ins can learn why. */
  async moveToDevice(tx: Transaction, code: HashedCode): Promise<void> {
    const ids = (await this.activeCodes(tx, [code.accountId])).map(({ id }) => id);
    await this.signIns.endSessionsOfCodes(tx, ids, "NEW_DEVICE");
    await this.revokeAll(tx, [code.accountId]);
    await insertHashedCodes(tx, [code]);
  }

  /** Revokes all codes of these accounts, and returns those that were valid. */
  async revokeAll(tx: Transaction, accountIds: readonly string[]): Promise<ActiveCode[]> {
    const codes = await this.activeCodes(tx, accountIds);
    const ids = codes.map(({ id }) => id);
    if (ids.length > 0) await this.revokeMany(tx, ids);
    await this.revokeProgramAccess(tx, accountIds);
    return codes;
  }

  /** Returns the valid codes of accounts, also those behind their identity links and their mails. */
  activeCodes(tx: EntityManager, accountIds: readonly string[]): Promise<ActiveCode[]> {
    return tx.query(
      `SELECT id, account_id AS "accountId" FROM access_code
       WHERE account_id = ANY($1) AND revoked_at IS NULL AND expires_at > now() ORDER BY id`,
      [accountIds],
    );
  }
}
