import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireId } from "../../../platform/graphql/input.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import {
  AccessCodeIssuedEvent,
  AccessCodesReissuedEvent,
  AccessCodesRevokedEvent,
} from "../../conference/conference.events.js";
import { Participation } from "../../conference/participation.entity.js";
import { requireNotAnonymised } from "../../conference/require-not-anonymised.js";
import { insertProgram } from "../../conference/write-participations.js";
import type { AccessCodeService, IssuedCode } from "../../identity/access-code.service.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseState } from "../../refusals.js";
import { Appointment, AppointmentRole } from "../chair/appointment.entity.js";
import { lockRoundTable, requireChair, requireNotOver } from "../access.js";
import { HallScreen } from "./hall-screen.entity.js";
import type { RoundTable } from "../round-table.entity.js";
import { AdmissionGrantedEvent } from "../round-table.events.js";

/** Display name of the screens' account and participation. */
const NAME = "Hall screen";
/** Enough for a day's sitting. A code that was left in the hall no longer works the next morning. */
const CODE_HOURS = 16;

/** A new access code for a hall screen. Only a hash of the code is stored, so it cannot be read again. */
export interface OpenedHallScreen {
  readonly roundTable: RoundTable;
  readonly issued: IssuedCode;
}

/** Hall screens: all screens of a round table share one participation as an observer. Each screen gets its own access code. */
export class HallScreenService {
  constructor(
    private readonly transactions: Transactions,
    private readonly codes: AccessCodeService,
  ) {}

  /** Creates another access code for hall screens. `replace` revokes all earlier ones. */
  async open(viewer: Viewer, input: { roundTableId: string; replace: boolean }): Promise<OpenedHallScreen> {
    const id = requireId(input.roundTableId);
    return this.transactions.run(viewer, async (tx) => {
      // With the write lock, two callers that open the first screen at once create only one participation.
      const { roundTable, admission } = await lockRoundTable(tx, viewer, id, "write");
      requireChair(admission, "Opening a hall screen");
      requireNotOver(roundTable);
      const screen = await screenOf(tx, roundTable);
      const { accountId } = screen;
      await tx.query("SELECT FROM account WHERE id = $1 FOR UPDATE", [accountId]);
      await requireOnlyObserver(tx, screen);
      await appointAsObserver(tx, roundTable, screen);
      const replaced = input.replace ? await this.codes.activeCodes(tx, [accountId]) : [];
      for (const code of replaced) await this.codes.revoke(tx, code.id);
      const expiresAt = new Date(Date.now() + CODE_HOURS * 3_600_000);
      const issued = await this.codes.issue(tx, accountId, expiresAt, viewer.accountId);
      const kind = replaced.length > 0 ? AccessCodesReissuedEvent : AccessCodeIssuedEvent;
      tx.publish(kind, roundTable.conferenceId, { accountId });
      return { roundTable, issued };
    });
  }
}

/** Throws `InvalidState` for hall screens, `NotFound` for programs and `NotEntitled` for anonymised people. They must not get functions that are for people. */
export async function requirePerson(tx: EntityManager, participationId: string): Promise<void> {
  if ((await tx.findOneBy(Participation, { id: participationId }))?.apiTokenId) refuse(new NotFound());
  await requireNotAnonymised(tx, [participationId]);
  const screen = await tx.findOneBy(HallScreen, { participationId });
  if (screen)
    refuseState(
      "IS_HALL_SCREEN",
      "HALL_SCREEN",
      "This participation belongs to a hall screen, not to a person. Choose a person.",
      [{ id: participationId }],
    );
}

// Active codes for the screens of round table $1 that participation $2 created. Codes created by the secretariat stay valid.
const CODES_OF_FORMER_CHAIR = `
  SELECT c.id, c.account_id FROM hall_screen h
  JOIN participation s ON s.id = h.participation_id
  JOIN participation g ON g.id = $2 AND NOT g.is_secretariat
  JOIN access_code c ON c.account_id = s.account_id AND c.created_by = g.account_id
  WHERE h.round_table_id = $1 AND c.revoked_at IS NULL AND c.expires_at > now()
  ORDER BY c.id`;

/**
 * Revokes the hall screen codes that a former facilitator or vice-chair created, so that this person cannot use them to keep
 * access.
 */
export async function revokeHallScreens(
  tx: Transaction,
  codes: AccessCodeService,
  roundTable: RoundTable,
  participationId: string,
): Promise<void> {
  const codeRows: { id: string; account_id: string }[] = await tx.query(CODES_OF_FORMER_CHAIR, [
    roundTable.id,
    participationId,
  ]);
  for (const { id } of codeRows) await codes.revoke(tx, id);
  if (codeRows[0]) tx.publish(AccessCodesRevokedEvent, roundTable.conferenceId, { accountId: codeRows[0].account_id });
}

async function screenOf(tx: EntityManager, { id, conferenceId }: RoundTable): Promise<Participation> {
  const known = await tx.findOneBy(HallScreen, { roundTableId: id });
  if (known) return tx.findOneByOrFail(Participation, { id: known.participationId });
  const { id: participationId } = await insertProgram(tx, conferenceId, NAME);
  await tx.insert(HallScreen, { roundTableId: id, participationId, conferenceId });
  return tx.findOneByOrFail(Participation, { id: participationId });
}

/**
 * Throws `InvalidState` if the screens' account has any right besides observing this round table, for example because it was
 * changed directly in the database. Otherwise a chair could hand out rights that the chair does not have.
 */
async function requireOnlyObserver(tx: EntityManager, screen: Participation): Promise<void> {
  const [found]: { more: boolean }[] = await tx.query(
    `SELECT p.is_secretariat OR p.is_credentials_officer
            OR EXISTS (SELECT FROM delegate d WHERE d.participation_id = p.id AND d.withdrawn_at IS NULL)
            OR EXISTS (SELECT FROM appointment f JOIN hall_screen h ON h.participation_id = p.id
                       WHERE f.participation_id = p.id AND f.ended_at IS NULL
                         AND (f.role <> 'OBSERVER' OR f.round_table_id <> h.round_table_id)) AS more
     FROM participation p WHERE p.id = $1`,
    [screen.id],
  );
  if (found?.more)
    refuseState(
      "IS_HALL_SCREEN",
      "HALL_SCREEN",
      "The account of this hall screen has other functions. Ask the secretariat to end them.",
      [screen],
    );
}

/** Appoints the screens' participation as an observer, unless it is one already. */
async function appointAsObserver(tx: Transaction, roundTable: RoundTable, screen: Participation): Promise<void> {
  const existing: unknown[] = await tx.query(
    "SELECT FROM appointment WHERE round_table_id = $1 AND participation_id = $2 AND ended_at IS NULL",
    [roundTable.id, screen.id],
  );
  if (existing.length > 0) return;
  await tx.insert(Appointment, {
    id: uuidv7(),
    roundTableId: roundTable.id,
    participationId: screen.id,
    conferenceId: roundTable.conferenceId,
    role: AppointmentRole.OBSERVER,
    endedAt: null,
  });
  const payload = { participationId: screen.id };
  tx.publish(AdmissionGrantedEvent, roundTable.id, payload, { rechecks: [screen.accountId] });
}
