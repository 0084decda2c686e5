import { readFileSync } from "node:fs";
import { join } from "node:path";
import type pg from "pg";
import { readConferenceFile } from "../src/domain/conference-import/file/conference-file.rules.js";
import { ConferenceLoader } from "../src/domain/conference-import/conference-loader.service.js";
import { HOOKS } from "../src/server/hooks.js";
import type { Infrastructure } from "../src/server/infrastructure.js";
import { packageRoot } from "../src/platform/package-root.js";

/** An open round table with a recommendation that can be voted on. */
export interface VotingRoundTable {
  readonly roundTableId: string;
  readonly recommendationId: string;
  /** The account of the facilitator. */
  readonly chairId: string;
  readonly voters: readonly Voter[];
}

export interface Voter {
  readonly accountId: string;
  /** The access code for signing in over HTTP. */
  readonly code: string;
  readonly delegationId: string;
  readonly delegateId: string;
  readonly participationId: string;
}

const DEMO = join(packageRoot(), "data", "demo", "hncb-15.json");
/** The numbers of two conferences, because a conference file may have only 60 round tables. */
const CONFERENCES = [1_001, 1_002];
const GROUPS_PER_CONFERENCE = 32;

interface DemoFile {
  readonly delegations: readonly { readonly ref: string; readonly country: string }[];
}

/** Opens the plenary of the demo, at which all delegations have a seat. */
export async function openPlenary(client: pg.Client): Promise<VotingRoundTable[]> {
  return openRoundTables(
    client,
    "t.kind = 'PLENARY' AND t.conference_id = (SELECT id FROM conference WHERE number = 15)",
  );
}

/**
 * Imports up to two more conferences and opens their `groups` drafting groups, at most 64. Each group has `seats` delegations, and each
 * delegation belongs to several groups.
 */
export async function createDraftingGroups(
  infrastructure: Infrastructure,
  client: pg.Client,
  { groups, seats }: { readonly groups: number; readonly seats: number },
): Promise<VotingRoundTable[]> {
  const { transactions, codes } = infrastructure;
  const demo = JSON.parse(readFileSync(DEMO, "utf8")) as DemoFile;
  const files = CONFERENCES.slice(0, Math.ceil(groups / GROUPS_PER_CONFERENCE)).map((number, index) => {
    const first = index * GROUPS_PER_CONFERENCE;
    const count = Math.min(GROUPS_PER_CONFERENCE, groups - first);
    const result = readConferenceFile(JSON.stringify(conferenceOf(demo, number, first, count, seats)));
    if (!result.ok) throw new Error(JSON.stringify(result.problems.slice(0, 3)));
    return result.file;
  });
  const expiresAt = new Date("2100-01-01T00:00:00Z");
  await new ConferenceLoader(transactions, codes, HOOKS).loadTogether(async ({ load }) => {
    for (const file of files)
      await load(file, {
        expiresAt,
        demoCode: ({ delegation }) =>
          delegation?.country ? headCode(file.conference.number, delegation.country) : null,
      });
  });
  return openRoundTables(client, "t.kind = 'DRAFTING_GROUP'");
}

/** Returns a conference file with the delegations of the demo, drafting groups and Rotunda's default rules. */
function conferenceOf(demo: DemoFile, number: number, firstGroup: number, groups: number, seats: number): object {
  const { ruleSet: _rules, ...rest } = demo as DemoFile & { ruleSet: unknown; conference: object };
  const delegations = demo.delegations.map((one) => ({
    ...one,
    delegates: [{ ref: `${one.ref}-head`, name: `Head, ${one.country}`, function: "HEAD" }],
  }));
  const roundTables = Array.from({ length: groups }, (_, index) => {
    const refs = Array.from(
      { length: seats },
      (_, seat) => demo.delegations[((firstGroup + index) * seats + seat) % demo.delegations.length]!.ref,
    );
    const recommendations = [{ title: "A draft", texts: { en: "The Group,\n\n1. Recommends." }, proposedBy: refs[0] }];
    return {
      ref: `group-${index}`,
      code: `G${letters(index)}`,
      kind: "DRAFTING_GROUP",
      title: `Group ${index}`,
      seats: refs,
      agenda: [{ title: "The draft", kind: "DECISION", recommendations }],
    };
  });
  const roles = roundTables.map(({ ref }) => ({ role: "FACILITATOR", roundTable: ref }));
  const conference = { ...rest.conference, number };
  const staff = [{ ref: `chair-${number}`, name: "Chair of all groups", roles }];
  return { ...rest, conference, delegations, staff, roundTables, sittings: [] };
}

const letters = (index: number): string => String.fromCharCode(65 + Math.floor(index / 26), 65 + (index % 26));

/** Returns the access code of a head of delegation. The codes of the 15th conference are those of the demo. */
function headCode(conference: number, country: string): string {
  const prefix = CONFERENCES.includes(conference) ? `bench-${conference}` : "demo-delegate";
  return `${prefix}-${country.toLowerCase()}`;
}

/**
 * Opens round tables, starts their first agenda item with a recommendation, and checks in all delegations. This uses SQL,
 * because hundreds of mutations would take long and are not measured.
 */
async function openRoundTables(client: pg.Client, condition: string): Promise<VotingRoundTable[]> {
  const ids = `SELECT t.id FROM round_table t WHERE ${condition}`;
  await client.query(`UPDATE round_table SET state = 'OPEN' WHERE id IN (${ids})`);
  await client.query(
    `UPDATE agenda_item SET state = 'UNDER_DISCUSSION' WHERE id IN (
       SELECT DISTINCT ON (r.round_table_id) i.id FROM recommendation r JOIN agenda_item i ON i.id = r.agenda_item_id
       WHERE r.round_table_id IN (${ids}) ORDER BY r.round_table_id, i.position)`,
  );
  await client.query(
    `INSERT INTO presence_record (id, seat_id, delegation_id, delegate_id, number, recorded_by)
     SELECT gen_random_uuid(), s.id, s.delegation_id, e.id, 1, p.account_id FROM seat s
     JOIN delegate e ON e.delegation_id = s.delegation_id AND e.function = 'HEAD' JOIN participation p ON p.id = e.participation_id
     WHERE s.round_table_id IN (${ids})`,
  );
  const { rows } = await client.query<Row>(
    `SELECT t.id AS round_table_id, r.id AS recommendation_id, f.account_id AS chair_id, p.account_id, p.id AS participation_id,
            s.delegation_id, e.id AS delegate_id, d.country_code AS country, c.number AS conference
     FROM round_table t JOIN conference c ON c.id = t.conference_id
     JOIN LATERAL (SELECT r.id FROM recommendation r JOIN agenda_item i ON i.id = r.agenda_item_id
       WHERE r.round_table_id = t.id AND i.state = 'UNDER_DISCUSSION' ORDER BY r.number LIMIT 1) r ON true
     JOIN appointment a ON a.round_table_id = t.id AND a.role = 'FACILITATOR' AND a.ended_at IS NULL
     JOIN participation f ON f.id = a.participation_id
     JOIN seat s ON s.round_table_id = t.id JOIN delegation d ON d.id = s.delegation_id
     JOIN delegate e ON e.delegation_id = d.id AND e.function = 'HEAD' JOIN participation p ON p.id = e.participation_id
     WHERE ${condition} ORDER BY t.id, s.id`,
  );
  await client.query("VACUUM ANALYZE");
  return groupByRoundTable(rows);
}

interface Row {
  round_table_id: string;
  recommendation_id: string;
  chair_id: string;
  account_id: string;
  participation_id: string;
  delegation_id: string;
  delegate_id: string;
  country: string;
  conference: number;
}

function groupByRoundTable(rows: readonly Row[]): VotingRoundTable[] {
  const roundTables = new Map<string, VotingRoundTable & { readonly voters: Voter[] }>();
  for (const row of rows) {
    const { round_table_id: roundTableId, recommendation_id: recommendationId, chair_id: chairId } = row;
    const roundTable = roundTables.get(roundTableId) ?? { roundTableId, recommendationId, chairId, voters: [] };
    roundTables.set(roundTableId, roundTable);
    roundTable.voters.push({
      accountId: row.account_id,
      code: headCode(row.conference, row.country),
      delegationId: row.delegation_id,
      delegateId: row.delegate_id,
      participationId: row.participation_id,
    });
  }
  return [...roundTables.values()];
}
