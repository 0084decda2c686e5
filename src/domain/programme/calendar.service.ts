import { randomBytes } from "node:crypto";
import type { EntityManager } from "typeorm";
import type { Transactions } from "../../event-log/transactions.js";
import type { Keys } from "../../platform/auth/keys.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Conference } from "../conference/conference.entity.js";
import { REPRESENTATIVES } from "../conference/delegations/delegation.policy.js";
import { Participation } from "../conference/participation.entity.js";
import { SignInSession } from "../identity/sign-in-session.entity.js";
import { VALID_CODE } from "../identity/open-sessions.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { admissionsOf } from "../round-table/admission.policy.js";
import { type CalendarEntry, calendarFile } from "./calendar-file.js";
import { CalendarFeed } from "./calendar-feed.entity.js";

/** Calendars at secret addresses, which calendar programs read without signing in. */
export class CalendarService {
  constructor(
    private readonly transactions: Transactions,
    private readonly keys: Keys,
  ) {}

  /**
   * Creates the viewer's calendar and returns the secret in its address. The address before stops working. It works only
   * as long as the access code of this sign-in, so that a lost badge can be revoked with everything made with it.
   */
  async create({ accountId, sessionId }: Viewer, conferenceId: string, locale: Locale): Promise<string> {
    const secret = randomBytes(24).toString("base64url");
    await this.transactions.run({ accountId }, async (tx) => {
      await requireParticipation(tx, accountId, conferenceId);
      const { accessCodeId } = await tx.findOneByOrFail(SignInSession, { id: sessionId });
      const secretHash = this.hash(secret);
      await tx.upsert(CalendarFeed, { accountId, accessCodeId, secretHash, locale }, ["accountId"]);
    });
    return secret;
  }

  /** Deletes the viewer's calendar. Its address stops working. */
  async delete(viewer: Viewer, conferenceId: string): Promise<void> {
    const { accountId } = viewer;
    await this.transactions.run(viewer, async (tx) => {
      await requireParticipation(tx, accountId, conferenceId);
      await tx.delete(CalendarFeed, { accountId });
    });
  }

  /** Returns the calendar as an iCalendar file; null if the secret is not valid. */
  async file(secret: string): Promise<string | null> {
    return this.transactions.read(async (tx) => {
      const [feed]: { account_id: string; locale: Locale }[] = await tx.query(
        `SELECT f.account_id, f.locale FROM calendar_feed f JOIN access_code c ON c.id = f.access_code_id
         JOIN account a ON a.id = c.account_id WHERE f.secret_hash = $1 AND ${VALID_CODE}`,
        [this.hash(secret)],
      );
      return feed ? fileFor(tx, feed.account_id, feed.locale) : null;
    });
  }

  private hash(secret: string): Buffer {
    return this.keys.hash("calendar-feed", secret);
  }
}

/** Throws `NotFound` unless the account takes part in the conference. */
async function requireParticipation(tx: EntityManager, accountId: string, conferenceId: string): Promise<void> {
  if (!(await tx.existsBy(Participation, { accountId, conferenceId: requireId(conferenceId) }))) refuse(new NotFound());
}

async function fileFor(tx: EntityManager, accountId: string, locale: Locale): Promise<string> {
  const conference = await tx
    .createQueryBuilder(Conference, "c")
    .where("id IN (SELECT conference_id FROM participation WHERE account_id = :accountId)", { accountId })
    .getOneOrFail();
  const rows: SittingRow[] = await tx.query(OWN_SITTINGS, [accountId, REPRESENTATIVES]);
  const entries = rows.flatMap((row) => entriesOf(row, locale));
  return calendarFile(textIn(locale, conference.title, conference.titleTranslations), entries);
}

interface SittingRow extends CalendarEntry {
  readonly isOnlyForBilaterals: boolean;
  readonly translations: Parameters<typeof textIn>[2];
  /** The table of a bilateral meeting; null for other sittings. */
  readonly table: number | null;
}

/** A calendar can be read by others, so it never says whom somebody meets. */
const BILATERAL_MEETING: Readonly<Record<Locale, string>> = {
  [Locale.AR]: "لقاء ثنائي، الطاولة",
  [Locale.EN]: "Bilateral meeting, table",
  [Locale.FR]: "Rencontre bilatérale, table",
  [Locale.ES]: "Reunión bilateral, mesa",
};

/** A bilateral meeting during a break is an entry beside that of the break. */
function entriesOf(row: SittingRow, locale: Locale): CalendarEntry[] {
  const { id, title, translations, table, isOnlyForBilaterals } = row;
  const sitting = isOnlyForBilaterals ? [] : [{ ...row, title: textIn(locale, title, translations) }];
  if (table === null) return sitting;
  const meetingId = isOnlyForBilaterals ? id : `${id}-bilateral`;
  return [...sitting, { ...row, id: meetingId, title: `${BILATERAL_MEETING[locale]} ${table}` }];
}

/**
 * The sittings where a person is expected: those without a round table, and those where the person has a seat or a function.
 * Heads and alternates also get the table of their delegation's bilateral meeting.
 */
const OWN_SITTINGS = `
  SELECT s.id, s.room, s.starts_at AS "startsAt", s.ends_at AS "endsAt", s.is_cancelled AS "isCancelled", s.changes,
         coalesce(s.title, t.title) AS title,
         CASE WHEN s.title IS NULL THEN t.title_translations ELSE s.title_translations END AS translations,
         b.table_number AS "table", s.bilateral_tables > 0 AND s.kind = 'MEETING' AS "isOnlyForBilaterals"
  FROM sitting s JOIN participation p ON p.conference_id = s.conference_id AND p.account_id = $1
  LEFT JOIN round_table t ON t.id = s.round_table_id
  LEFT JOIN delegate d ON d.participation_id = p.id AND d.withdrawn_at IS NULL AND d.function = ANY($2) AND NOT p.is_secretariat
  LEFT JOIN bilateral_attendee b ON b.sitting_id = s.id AND b.delegation_id = d.delegation_id
  WHERE s.starts_at IS NOT NULL AND (t.id IS NULL OR t.id IN (
    SELECT a.round_table_id FROM (${admissionsOf("p.account_id = $1")}) a
    WHERE a.seat_id IS NOT NULL OR cardinality(a.roles) > 0))
  ORDER BY s.starts_at, s.id`;
