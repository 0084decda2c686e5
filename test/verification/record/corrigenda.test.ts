// Covers: migrations/ verification/ domain/conclusions/ domain/corrigenda/ domain/documents/ features/corrigenda/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { proposeCorrigendum } from "../../support/corrigenda.js";
import { useServer } from "../../support/server.js";
import { waitForCompleteTrail } from "../../support/verified-trail.js";
import { holdMeeting } from "./meeting.js";
import { Owner } from "./owner.js";

const server = useServer({ DEMO: "off" });
let owner: Owner;

// The meeting has issued a corrigendum to the French. Another one, to the English, is only proposed.
beforeAll(async () => {
  const { conference, secretariat, textId } = await holdMeeting(server);
  await proposeCorrigendum(secretariat, textId);
  await waitForCompleteTrail(server, conference.id);
  owner = new Owner(server, conference.id);
  await owner.connect();
});
afterAll(() => owner?.end());

const issue = (condition: string): string => `
  INSERT INTO corrigendum_outcome SELECT id, recommendation_id, 'ISSUED', 2, false, proposed_by_id FROM corrigendum WHERE ${condition}`;
const ADD = `INSERT INTO corrigendum SELECT gen_random_uuid(), recommendation_id, version_id, locale, 'Forged', changes, NULL,
  proposed_by_id, proposed_as FROM corrigendum WHERE locale = 'EN'`;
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
