import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { IsNull, Not } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import type { Database } from "../../../platform/database/database.js";
import {
  type ConferenceFile,
  readConferenceFile,
} from "../../../domain/conference-import/file/conference-file.rules.js";
import type { ConferenceLoader } from "../../../domain/conference-import/conference-loader.service.js";
import { Appointment, AppointmentRole } from "../../../domain/round-table/chair/appointment.entity.js";
import { RoundTable, RoundTableState } from "../../../domain/round-table/round-table.entity.js";
import { DEMO_CODES_EXPIRE_AT } from "./demo-data.js";
import {
  type DemoLanguage,
  firstEdition,
  LIVE_DEMO_SERIES,
  type LiveDemoSources,
  type LiveDemoTexts,
  presentEdition,
} from "./live-demo-files.rules.js";

/** An edition of the invented conference in which the demo's live meeting takes place. */
export interface LiveDemoConference {
  readonly conferenceId: string;
  readonly plenaryId: string;
  /** The people by their refs: `secretariat`, `facilitator-africa`, `head-zm`. */
  readonly people: Readonly<Record<string, DemoPerson>>;
  readonly parts: LiveDemoTexts["parts"];
}

interface DemoPerson {
  readonly accountId: string;
  readonly participationId: string;
  readonly accessCode: string;
}

/**
 * Adds the next edition, dated around today. `root` is the folder that contains `data/`. The access codes are public, like all
 * of the demo.
 */
export async function loadLiveDemo(
  loader: ConferenceLoader,
  root: string,
  language: DemoLanguage,
): Promise<LiveDemoConference> {
  const texts = JSON.parse(await readFile(join(root, "data/demo/live-meeting.json"), "utf8")) as LiveDemoTexts;
  const sources: LiveDemoSources = { texts, language, now: new Date() };
  return loader.loadTogether(async ({ tx, load }) => {
    const last = await lastNumber(tx);
    const expiresAt = DEMO_CODES_EXPIRE_AT;
    if (last === null) await load(checked(firstEdition(sources)), { expiresAt, demoCode: () => null });
    const number = (last ?? 1) + 1;
    const { conferenceId, access } = await load(checked(presentEdition(sources, number)), {
      expiresAt,
      demoCode: ({ ref }) => `demo-live-${number}-${ref}`,
    });
    const accountIds = await pairs(tx, "SELECT id AS key, account_id AS value FROM participation", conferenceId);
    const people = access.map(({ ref, participationId, code }): [string, DemoPerson] => [
      ref!,
      { accountId: accountIds[participationId]!, participationId, accessCode: code },
    ]);
    const roundTableIds = await pairs(tx, "SELECT kind AS key, id AS value FROM round_table", conferenceId);
    return {
      conferenceId,
      plenaryId: roundTableIds["PLENARY"]!,
      people: Object.fromEntries(people),
      parts: texts.parts,
    };
  });
}

/** Returns whether the regions of the conference are meeting. */
export function isSplit(database: Database, { plenaryId }: LiveDemoConference): Promise<boolean> {
  return database.read((tx) => tx.existsBy(RoundTable, { id: plenaryId, splitItemId: Not(IsNull()) }));
}

export function hasEnded(database: Database, { plenaryId }: LiveDemoConference): Promise<boolean> {
  return database.read((tx) => tx.existsBy(RoundTable, { id: plenaryId, state: RoundTableState.CLOSED }));
}

export function hasFacilitator(database: Database, roundTableId: string): Promise<boolean> {
  return database.read((tx) => tx.existsBy(Appointment, { roundTableId, role: AppointmentRole.FACILITATOR }));
}

/** Returns whether an access code of the conference was revoked or has expired, so that an entrance may be closed. */
export async function hasLostCodes(database: Database, conferenceId: string): Promise<boolean> {
  const rows: unknown[] = await database.read((tx) =>
    tx.query(
      `SELECT FROM access_code c JOIN participation p USING (account_id)
       WHERE p.conference_id = $1 AND NOT c.is_for_mail AND (c.revoked_at IS NOT NULL OR c.expires_at <= clock_timestamp()) LIMIT 1`,
      [conferenceId],
    ),
  );
  return rows.length > 0;
}

async function lastNumber(tx: Transaction): Promise<number | null> {
  const [row]: { last: number | null }[] = await tx.query(
    "SELECT max(c.number) AS last FROM conference c JOIN series s ON s.id = c.series_id WHERE s.code = $1",
    [LIVE_DEMO_SERIES],
  );
  return row!.last;
}

async function pairs(tx: Transaction, select: string, conferenceId: string): Promise<Record<string, string>> {
  const rows: { key: string; value: string }[] = await tx.query(`${select} WHERE conference_id = $1`, [conferenceId]);
  return Object.fromEntries(rows.map(({ key, value }) => [key, value]));
}

function checked(file: object): ConferenceFile {
  const reading = readConferenceFile(JSON.stringify(file));
  if (reading.ok) return reading.file;
  const problems = reading.problems.map(({ pointer, sentence }) => `${pointer}: ${sentence.en}`);
  throw new Error(`The conference of the live demo is not valid.\n${problems.join("\n")}`);
}
