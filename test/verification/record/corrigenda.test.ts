// Covers: migrations/ verification/ domain/conclusions/ domain/corrigenda/ domain/documents/ features/corrigenda/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { proposeCorrigendum } from "../../support/corrigenda.js";
import { docxParagraphs } from "../../support/file-contents.js";
import { download, downloadRows } from "../../support/files.js";
import { useServer } from "../../support/server.js";
import { waitForCompleteTrail } from "../../support/verified-trail.js";
import { holdMeeting, type Meeting } from "./meeting.js";
import { Owner } from "./owner.js";

const server = useServer({ DEMO: "off" });
let owner: Owner;
let meeting: Meeting;

// The meeting has issued a corrigendum to the French. Another one, to the English, is only proposed.
beforeAll(async () => {
  meeting = await holdMeeting(server);
  const { conference, secretariat, textId } = meeting;
  await proposeCorrigendum(secretariat, textId);
  await waitForCompleteTrail(server, conference.id);
  owner = new Owner(server, conference.id);
  await owner.connect();
});
afterAll(() => owner?.end());

const issue = (condition: string): string => `
  INSERT INTO corrigendum_outcome SELECT id, recommendation_id, 'ISSUED', 2, false, proposed_by_id FROM corrigendum WHERE ${condition}`;
const ADD = `INSERT INTO corrigendum SELECT gen_random_uuid(), recommendation_id, version_id, locale, 'Forged', changes, NULL,
  proposed_by_id, proposed_as, now(), hash FROM corrigendum WHERE locale = 'EN'`;
const CHANGE = `UPDATE corrigendum SET changes = jsonb_set(changes, '{0,after}', '"Autre,"') WHERE locale = 'FR'`;

it.each([
  ["nothing", "SELECT 1", /^$/],
  ["an added corrigendum", `${ADD}; ${issue("reason = 'Forged'")}`, /corrigendum: the table has 1 rows that no entry/],
  ["a proposal that nobody has confirmed", issue("locale = 'EN'"), /corrigendum_outcome: the table has 1 rows/],
  ["changed words", CHANGE, /recorded corrigendum \S+ with changes_hash/],
  ["a changed reason", "UPDATE corrigendum SET reason = 'Other'", /with reason a different text/],
  ["a removed confirmation", "DELETE FROM corrigendum_outcome", /corrigendum_outcome \S+, which is not in the table/],
  [
    "a removed corrigendum",
    "DELETE FROM corrigendum_outcome; DELETE FROM corrigendum",
    /recorded corrigendum \S+, which is not/,
  ],
])("audit verify reports %s", async (_, sql, expected) => {
  await owner.sql("BEGIN");
  try {
    await owner.sql(sql);
    expect((await owner.verify()).findings.join("\n")).toMatch(expected);
  } finally {
    await owner.sql("ROLLBACK");
  }
});

it.each([CHANGE, "DELETE FROM corrigendum_outcome"])("a trigger refuses %s", async (sql) => {
  await expect(server.sql(sql)).rejects.toThrow(/append-only/);
});

const inText = (change: string) => (): string =>
  `${change} AND version_id IN (SELECT id FROM recommendation_version WHERE recommendation_id = '${meeting.textId}')`;

it.each([
  ["nothing", "recommendation", () => "SELECT 1", []],
  ["a corrigendum", "corrigendum", () => CHANGE, ["record", "report", "corrigendum"]],
  [
    "the original",
    "paragraph_text",
    inText("UPDATE paragraph_text SET text = 'Forged.' WHERE locale = 'EN'"),
    ["record", "report"],
  ],
  [
    "a translation",
    "paragraph_text",
    inText("UPDATE paragraph_text SET text = 'Faux.' WHERE locale = 'FR'"),
    ["record", "report"],
  ],
  [
    "a title",
    "recommendation",
    () => `UPDATE recommendation SET title = 'Forged' WHERE id = '${meeting.textId}'`,
    ["record", "report"],
  ],
  [
    "a count",
    "decision",
    () => `UPDATE decision SET votes_against = 0 WHERE ballot_id = '${meeting.ballotId}'`,
    ["record", "report"],
  ],
])("the files warn after a change of %s", async (_, table, sql, expected) => {
  const { secretariat, conference } = meeting;
  const plenaryId = conference.roundTableIds.get("plenary")!;
  const textOf = async (kind: string, id: string): Promise<string> => {
    const response = await download(secretariat, `/files/${kind}/${id}/en.docx`);
    return (await docxParagraphs(new Uint8Array(await response.arrayBuffer()))).join("\n");
  };
  await owner.whileChanged(
    [table],
    () => owner.sql(sql()),
    async () => {
      const [firstRow]: any[] = await downloadRows(secretariat, "summary-record", plenaryId);
      const warnings = {
        record: (await textOf("summary-record", plenaryId)).includes("in this record was changed in the database"),
        report: (await textOf("report", plenaryId)).includes("in this record was changed in the database"),
        corrigendum: (await textOf("conclusions", conference.id)).includes("Corr.1 was changed in the database"),
      };
      expect(Object.entries(warnings).flatMap(([name, isShown]) => (isShown ? name : []))).toEqual(expected);
      expect(firstRow.record).toBe(warnings.record ? "WARNING" : "SENTENCE");
    },
  );
});
