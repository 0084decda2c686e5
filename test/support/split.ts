import { createTopic, openRanking, readNode } from "./breakout.js";
import type { Client } from "./client.js";
import { eventually } from "./eventually.js";
import { startRoundTable } from "./joining.js";
import type { TestServer } from "./server.js";
import { change, read } from "./structure.js";

/** A region's copy of an item that was split. */
export interface RegionalItem {
  readonly agendaItemId: string;
  readonly roundTableId: string;
  readonly breakoutId: string;
}

/** Splits an item. Returns its copies by the codes of their regions. */
export async function split(
  secretariat: Client,
  agendaItemId: string,
  more: object = {},
): Promise<Record<string, RegionalItem>> {
  const fields = "agendaItem { regionalItems { id breakout { id } roundTable { id region { code } } } }";
  const { agendaItem } = await change(secretariat, "splitByRegion", { agendaItemId, ...more }, fields);
  return Object.fromEntries(
    agendaItem.regionalItems.map(({ id, breakout, roundTable }: any) => [
      roundTable.region.code,
      { agendaItemId: id, roundTableId: roundTable.id, breakoutId: breakout.id },
    ]),
  );
}

export const bringBack = (secretariat: Client, agendaItemId: string): Promise<unknown> =>
  change(secretariat, "returnToPlenary", { agendaItemId });

/** Starts a quick meeting and opens it, with a head of each country checked in. `heads` has them by country code. */
export async function openMeeting(server: Parameters<typeof startRoundTable>[0], countries: string, input?: object) {
  const meeting = await startRoundTable(server, input);
  const codes = countries.split(" ");
  const heads = Object.fromEntries((await meeting.join(...codes)).map((head, index) => [codes[index]!, head]));
  await change(meeting.chair, "openRoundTable", { roundTableId: meeting.roundTableId });
  return { ...meeting, heads };
}

/** Returns the codes of the countries that are present, sorted and separated by spaces. An organisation is `org`. */
export async function presentAt(client: Client, { roundTableId }: { roundTableId: string }): Promise<string> {
  const { seats } = await read(
    client,
    "roundTable",
    roundTableId,
    "seats { isPresent delegation { country { code } } }",
  );
  const present = seats.filter(({ isPresent }: any) => isPresent);
  return present
    .map(({ delegation }: any) => delegation.country?.code ?? "org")
    .sort()
    .join(" ");
}

export async function stateOf(client: Client, { roundTableId }: { roundTableId: string }): Promise<string> {
  return (await read(client, "roundTable", roundTableId, "state")).state;
}

/** Returns the id of the round table where a person belongs now. */
export async function placeOf(client: Client, conferenceId: string): Promise<string | undefined> {
  return (await read(client, "conference", conferenceId, "myRoundTable { id }")).myRoundTable?.id;
}

/** Creates topics and asks for priorities. The head names the first topic, and the ranking stays open. */
export async function rank(chair: Client, head: Client, { breakoutId }: RegionalItem, titles: readonly string[]) {
  const topicIds: string[] = [];
  for (const title of titles) topicIds.push(await createTopic(chair, breakoutId, title));
  const rankingId = await openRanking(chair, breakoutId);
  await change(head, "namePriorities", { rankingId, topicIds: topicIds.slice(0, 1) });
  return { rankingId, topicIds };
}

/** Returns the rows of an item's table: the title, then the count of each region. */
export async function rowsOf(client: Client, agendaItemId: string): Promise<unknown[][]> {
  const fields = "priorityTable { rows { title cells { count } } }";
  const { rows } = (await readNode(client, agendaItemId, "AgendaItem", fields)).priorityTable;
  return rows.map(({ title, cells }: any) => [title, ...cells.map((cell: any) => cell?.count ?? null)]);
}

export async function proposeText(head: Client, { agendaItemId }: RegionalItem, title: string): Promise<string> {
  const text = { agendaItemId, title, text: "Urges members to check cars at ports." };
  return (await change(head, "proposeRecommendation", text, "recommendation { id }")).recommendation.id;
}

/** Opens a ballot, in which the heads vote for the text. Returns its id. */
export async function voteFor(chair: Client, heads: readonly Client[], recommendationId: string): Promise<string> {
  const ballotId = (await change(chair, "openBallot", { recommendationId }, "ballot { id }")).ballot.id;
  for (const head of heads) await change(head, "castVote", { ballotId, choice: "FOR" });
  return ballotId;
}

export async function declare(chair: Client, ballotId: string): Promise<void> {
  for (const step of ["closeBallot", "declareDecision"]) await change(chair, step, { ballotId });
}

/** Moves the check-ins so far at a round table into the past. */
export async function backdateCheckIns(
  server: Pick<TestServer, "sql">,
  roundTableId: string,
  days = 90,
): Promise<void> {
  await server.sql(`DO $$ BEGIN
    SET LOCAL session_replication_role = replica;
    UPDATE presence_record SET at = at - interval '${days} days'
    WHERE seat_id IN (SELECT id FROM seat WHERE round_table_id = '${roundTableId}'); END $$`);
}

/** Returns the codes of the countries that the attendance has, sorted and separated by spaces. */
export async function attendedAt(client: Client, { roundTableId }: { roundTableId: string }): Promise<string> {
  const fields = "attendanceRecord { seats { firstCheckedInAt delegation { country { code } } } }";
  const { seats } = (await read(client, "roundTable", roundTableId, fields)).attendanceRecord;
  const codes = seats.flatMap((seat: any) => (seat.firstCheckedInAt ? seat.delegation.country.code : []));
  return [...new Set(codes)].sort().join(" ");
}

export const PLAN = { ideaMinutes: 15, priorityMinutes: 5, textMinutes: 20 };

/** Lets the time of the present step run out in these regions. Returns at once; the server follows within a second. */
export async function endTimeOf(server: Pick<TestServer, "sql">, ...regions: { breakoutId: string }[]): Promise<void> {
  await server.sql(
    "UPDATE breakout SET timer_ends_at = clock_timestamp() WHERE id = ANY($1) AND timer_ends_at IS NOT NULL",
    [regions.map(({ breakoutId }) => breakoutId)],
  );
}

export function waitForStep(
  client: Client,
  { breakoutId }: { breakoutId: string },
  step: string | null,
): Promise<void> {
  const isThere = async () => (await read(client, "breakout", breakoutId, "plannedStep")).plannedStep === step;
  return eventually(isThere, 30_000, `the step ${step}`);
}
