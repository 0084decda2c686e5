import { type EntityManager, In } from "typeorm";
import { addDays, dayOf, sameTimeLater } from "../../conference/clock-times.rules.js";
import { Conference } from "../../conference/conference.entity.js";
import { RoundTable, RoundTableKind } from "../../round-table/round-table.entity.js";
import { delegationOf, firstKeysOf, readStructure, roundTableOf, type Structure } from "../writing/file-parts.js";
import { toLine } from "../writing/lines.rules.js";
import { nextAgendas } from "./next-agendas.js";
import { nextTitle } from "./next-edition.rules.js";

/** Maximum number of series. A server has one, or a few. */
const MAX_SERIES = 5;

/**
 * Returns a conference file for the next edition of each series, that with the latest conference first. It can be imported as it is.
 * It takes over what the last closed edition had, with only the first sitting of each round table. An administrator is admitted to no
 * round table, so nothing comes from a conference that has not ended. People, texts, abstracts, decisions on credentials, and panels and
 * drafting groups, which may be confidential, are left out.
 */
export async function lastEditions(tx: EntityManager): Promise<string[]> {
  const rows: { id: string; next: number }[] = await tx.query(
    `SELECT id, (SELECT max(number) + 1 FROM conference WHERE series_id = last.series_id) AS next
     FROM (SELECT DISTINCT ON (series_id) id, series_id, starts_on FROM conference WHERE state = 'CLOSED'
           ORDER BY series_id, number DESC) last
     ORDER BY starts_on DESC, id DESC LIMIT ${MAX_SERIES}`,
  );
  const files: string[] = [];
  for (const { id, next } of rows) files.push(JSON.stringify(await fileOf(tx, id, next)));
  return files;
}

async function fileOf(tx: EntityManager, conferenceId: string, number: number): Promise<object> {
  const conference = await tx.findOneByOrFail(Conference, { id: conferenceId });
  const kind = In([RoundTableKind.REGIONAL, RoundTableKind.PLENARY]);
  const roundTables = await tx.find(RoundTable, { where: { conferenceId, kind }, order: { position: "ASC" } });
  const structure = await readStructure(tx, conference, roundTables);
  const days = await daysToNext(tx, conference);
  const details = {
    number,
    title: nextTitle(conference.title, conference.number, number),
    startsOn: addDays(conference.startsOn, days),
    endsOn: addDays(conference.endsOn, days),
  };
  return {
    ...(await firstKeysOf(tx, structure, details)),
    delegations: structure.delegations.map((one) => ({ ...delegationOf(structure, one), delegates: [] })),
    // Without a secretariat, nobody could issue access codes.
    staff: [{ ref: "secretariat", name: "Secretariat", roles: [{ role: "SECRETARIAT" }] }],
    roundTables: await roundTablesOf(tx, structure, days),
  };
}

/** Returns by how many days the dates move: 52 weeks, or as many times 52 weeks as are needed to be in the future. */
async function daysToNext(tx: EntityManager, { startsOn }: Conference): Promise<number> {
  const [row]: { days: number }[] = await tx.query(
    "SELECT 364 * greatest(1, (now()::date - $1::date) / 364 + 1) AS days",
    [startsOn],
  );
  return row!.days;
}

async function roundTablesOf(tx: EntityManager, structure: Structure, days: number): Promise<object[]> {
  const { conference, roundTables } = structure;
  const sittings = await firstSittings(tx, conference, days);
  const agendas = await nextAgendas(tx, conference, roundTables);
  return roundTables.map((roundTable) => {
    const { room = null, startsAt = null } = sittings.get(roundTable.id) ?? {};
    return {
      ...roundTableOf(structure, roundTable),
      ...(room !== null && { room: toLine(room, 100) }),
      ...(startsAt !== null && { startsAt: startsAt.toISOString() }),
      agenda: agendas.get(roundTable.id) ?? [],
    };
  });
}

interface FirstSitting {
  readonly room: string | null;
  readonly startsAt: Date | null;
}

/**
 * Returns the first sitting of each round table. It begins at the same time of day in the time zone of the conference, also if the
 * clocks change in between. A time that is not on a day of the conference is left out.
 */
async function firstSittings(
  tx: EntityManager,
  { id: conferenceId, startsOn, endsOn, timeZone }: Conference,
  days: number,
): Promise<ReadonlyMap<string, FirstSitting>> {
  const rows: (FirstSitting & { id: string })[] = await tx.query(
    `SELECT DISTINCT ON (round_table_id) round_table_id AS id, room, starts_at AS "startsAt" FROM sitting
     WHERE conference_id = $1 AND round_table_id IS NOT NULL AND NOT is_cancelled ORDER BY round_table_id, starts_at`,
    [conferenceId],
  );
  const moved = (time: Date): Date | null => {
    const day = dayOf(time, timeZone);
    return day >= startsOn && day <= endsOn ? sameTimeLater(time, days, timeZone) : null;
  };
  return new Map(rows.map(({ id, room, startsAt }) => [id, { room, startsAt: startsAt && moved(startsAt) }]));
}
