// Covers: migrations/ extensions/webhooks/queue-deliveries.ts
import { afterEach, beforeEach, expect, it } from "@jest/globals";
import { DataSource } from "typeorm";
import { queueDeliveries } from "../../src/extensions/webhooks/queue-deliveries.js";
import { migrate } from "../../src/platform/database/migrate.js";
import { dataSourceOptions } from "../../src/server/data-source.js";
import { query } from "../support/chaos-database.js";
import { emptyDatabase } from "../support/database.mjs";
import { dumpOf } from "../support/releases.js";

// These tests give the data of 0.6.0 the rows that an older node beside it could write.
let database;
beforeEach(async () => {
  database = await emptyDatabase();
  await query(database.url, dumpOf("0.6.0"));
});
afterEach(() => database.drop());

const sql = (text) => query<any>(database.url, text);
const upgrade = () => migrate(dataSourceOptions(database.url));

async function queue() {
  const source = await new DataSource(dataSourceOptions(database.url, { pool: 1 })).initialize();
  const [{ id }] = await sql("SELECT id FROM webhook");
  await source.transaction((tx) => queueDeliveries(tx, id)).finally(() => source.destroy());
}

const CHANGES = "event_type IN ('COMMENT_POSTED', 'CONFERENCE_CHANGED')";

it.each([
  ["has read everything", "SELECT"],
  ["has read nothing", "UPDATE webhook SET positions = '{}', change_positions = '{}'; DELETE FROM webhook_delivery"],
  ["has read no changes", `UPDATE webhook SET change_positions = '{}'; DELETE FROM webhook_delivery WHERE ${CHANGES}`],
])("a webhook that %s gets each delivery once", async (_, rewind) => {
  const deliveries = () => sql("SELECT event_type, payload FROM webhook_delivery ORDER BY payload");
  const expected = await deliveries();
  expect(expected).toHaveLength(4);
  await sql(rewind);
  await upgrade();
  await queue();
  expect(await deliveries()).toEqual(expected);
});

it("a webhook that has chosen no changes gets none", async () => {
  await sql("UPDATE webhook SET change_types = '{}', change_positions = '{}'; DELETE FROM webhook_delivery");
  await upgrade();
  await queue();
  expect(await sql("SELECT FROM webhook_delivery")).toEqual([]);
  expect(await sql("SELECT event_types FROM webhook")).toEqual([{ event_types: ["ROUND_TABLE_OPENED"] }]);
});

it("missing titles of series and hashes of corrigenda are filled in, but a wrong hash stays", async () => {
  const stored = () => sql("SELECT series_title FROM conference UNION ALL SELECT hash FROM corrigendum ORDER BY 1");
  await sql(`SET session_replication_role = replica;
    INSERT INTO corrigendum SELECT gen_random_uuid(), recommendation_id, version_id, locale, 'Forged', changes, NULL,
      proposed_by_id, proposed_as, now(), 'wrong' FROM corrigendum LIMIT 1`);
  const expected = await stored();
  await sql(`SET session_replication_role = replica;
    UPDATE conference SET series_title = NULL; UPDATE corrigendum SET hash = NULL WHERE hash <> 'wrong'`);
  await upgrade();
  expect(await stored()).toEqual(expected);
});

it("only an answer that is still reopened keeps its draft", async () => {
  const [reopened, submittedAgain, withdrawn] = (await sql("SELECT id FROM bureau_answer ORDER BY id")).map(
    ({ id }) => id,
  );
  await sql(`
    UPDATE answer_part SET draft = '{"text": "", "choices": [2]}';
    UPDATE bureau_answer SET reopened_at = submitted_at + interval '1 second' WHERE id = '${reopened}';
    UPDATE bureau_answer SET reopened_at = submitted_at - interval '1 second' WHERE id = '${submittedAgain}';
    UPDATE bureau_answer SET reopened_at = submitted_at, submitted_at = NULL WHERE id = '${withdrawn}'`);
  await upgrade();
  const plain = { isReopened: false, choices: [1], draft: null };
  expect(
    await sql(`SELECT reopened_at IS NOT NULL AS "isReopened", choices, draft
      FROM bureau_answer a JOIN answer_part ON answer_id = a.id ORDER BY a.id`),
  ).toEqual([{ isReopened: true, choices: [1], draft: { text: "", choices: [2] } }, plain, plain, plain]);
});
