// Covers: migrations/ docs/trust/audit.md verification/ domain/conclusions/ domain/corrigenda/ domain/documents/
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { eventually } from "../../support/eventually.js";
import { docxFooter, docxParagraphs } from "../../support/file-contents.js";
import { download, downloadRows } from "../../support/files.js";
import { itForAll } from "../../support/for-all.js";
import { LOG_STATEMENTS } from "../../support/log-statements.mjs";
import { volume } from "../../support/quick.mjs";
import { useServer } from "../../support/server.js";
import { ACCESS_TABLES, COLUMNS, CONTAINERS, namesIn, PRESENTATION } from "./columns.js";
import { holdMeeting, type Meeting } from "./meeting.js";
import { Owner } from "./owner.js";

const server = useServer({ DEMO: "off", NODE_OPTIONS: LOG_STATEMENTS });
const TABLES = Object.keys(COLUMNS);
let meeting: Meeting;
let owner: Owner;

beforeAll(async () => {
  meeting = await holdMeeting(server);
  owner = new Owner(server, meeting.conference.id);
  await owner.connect();
});
afterAll(() => owner?.end());

it("reports nothing if nothing is changed", async () => {
  expect(await owner.outcomeOf("series", ["SELECT 1"])).toBe("unnoticed");
});

it("knows every table that the files read", async () => {
  const from = server.logged.length;
  await readFiles();
  const all = await owner.sql("SELECT tablename FROM pg_tables WHERE schemaname = current_schema()");
  const tablesRead = () => all.map(({ tablename }) => tablename).filter((name) => tablesInSnapshots(from).has(name));
  await eventually(() => TABLES.every((name) => tablesRead().includes(name)), 5_000, "the log").catch(() => undefined);
  expect(tablesRead().sort()).toEqual([...TABLES, ...ACCESS_TABLES].sort());
});

itForAll("knows every column of each table", TABLES, String, async (table) => {
  const rows = await owner.sql("SELECT column_name FROM information_schema.columns WHERE table_name = $1", [table]);
  const { proved, unread } = COLUMNS[table]!;
  const known = [...namesIn(proved), ...namesIn(unread), ...(PRESENTATION[table] ?? [])];
  expect(known.sort()).toEqual(rows.map((row) => row.column_name).sort());
});

describe("without triggers and checks", () => {
  itForAll(
    "each change of a table is reported",
    TABLES.filter((table) => COLUMNS[table]!.proved),
    String,
    async (table) => {
      const rows = await owner.rowsOf(table);
      const changes: Record<string, (row: string) => Promise<string[]> | string[]> = {
        "a removed row": (row) => [`DELETE FROM ${table} WHERE ${row}`],
        ...(!CONTAINERS.includes(table) && { "an added row": (row) => owner.copiesOf(table, row) }),
      };
      for (const column of namesIn(COLUMNS[table]!.proved))
        changes[column] = (row) => owner.updatesOf(table, column, row);
      const outcomes = { refused: [], reported: [], unnoticed: [] } as Record<string, string[]>;
      for (const [name, change] of Object.entries(changes)) {
        const byRow = [];
        for (const row of rows.toReversed()) byRow.push(await change(row));
        // A quick run changes only the newest row that can be changed.
        for (const alternatives of volume({ full: byRow, quick: [byRow.flat()] }))
          outcomes[await owner.outcomeOf(table, alternatives)]!.push(name);
      }
      expect(outcomes["unnoticed"]).toEqual([]);
      expect([...new Set(outcomes["reported"])]).toEqual(Object.keys(changes));
    },
    600_000,
  );

  it("the other columns change no file", async () => {
    const files = await readFiles();
    const change = async () => {
      for (const table of TABLES)
        for (const column of namesIn(COLUMNS[table]!.unread))
          for (const row of await owner.rowsOf(table))
            await owner.runFirstAccepted(await owner.updatesOf(table, column, row));
    };
    await owner.whileChanged(TABLES, change, async () => expect(await readFiles()).toEqual(files));
  });
});

/** Returns the conclusions and all result sheets, as pages in French and as rows in English. */
async function readFiles(): Promise<unknown[]> {
  const ballots = await owner.sql("SELECT 'ballot-result' AS kind, id FROM ballot ORDER BY id");
  const files = [];
  for (const { kind, id } of [{ kind: "conclusions", id: meeting.conference.id }, ...ballots]) {
    const response = await download(meeting.secretariat, `/files/${kind}/${id}/fr.docx`);
    expect(response.status).toBe(200);
    const file = new Uint8Array(await response.arrayBuffer());
    files.push(await docxParagraphs(file), await docxFooter(file));
    files.push(await downloadRows(meeting.secretariat, kind, id));
  }
  // The result sheet of the web app also shows what was voted on.
  const subject = "recommendation { currentVersion { title languages { title } } } amendment { pieces { op text } }";
  for (const { id } of ballots) {
    const { data, errors } = await meeting.secretariat.send(`{ ballot(id: "${id}") { ${subject} } }`);
    expect(errors).toBeUndefined();
    files.push(data);
  }
  return files;
}

/** A file is read in a snapshot, and the jobs in the background use none. */
function tablesInSnapshots(from: number): Set<string> {
  const [open, tables] = [new Set<number>(), new Set<string>()];
  for (const line of server.logged.slice(from).filter((one) => one.startsWith('{"statement"'))) {
    const { statement, connection } = JSON.parse(line);
    if (statement.includes("REPEATABLE READ")) open.add(connection);
    else if (/^(COMMIT|ROLLBACK)$/.test(statement)) open.delete(connection);
    else if (open.has(connection))
      for (const [, name] of statement.matchAll(/(?:FROM|JOIN)\s+"?(\w+)/g)) tables.add(name);
  }
  return tables;
}
