import { beforeAll, expect, it } from "@jest/globals";
import { useServer } from "../support/server.js";
import { buildStructure, change } from "../support/structure.js";
import { findingsAfter, waitForCompleteTrail } from "../support/verified-trail.js";

const server = useServer();
let scene: Awaited<ReturnType<typeof buildStructure>>;
let removedRow: string;

beforeAll(async () => {
  scene = await buildStructure(server, { organisation: "Europol" });
  const { conference, conferenceId, secretariat, regions, tables, idOf } = scene;
  await change(await conference.as("head-ke"), "checkIn", { roundTableId: tables.africa });
  for (const regionId of [regions.americas, regions.africa, regions.americas])
    await change(secretariat, "changeDelegation", { delegationId: idOf("ke"), regionId });
  await change(secretariat, "withdrawDelegation", { delegationId: idOf("ng") });
  const input = { conferenceId, delegations: [{ organisation: "UNODC" }] };
  const [{ id }] = (await change(secretariat, "addDelegations", input, "delegations { id }")).delegations;
  [{ removedRow }] = await server.sql(`SELECT to_jsonb(d)::text AS "removedRow" FROM delegation d WHERE id = $1`, [id]);
  await change(secretariat, "withdrawDelegation", { delegationId: id });
  await waitForCompleteTrail(server, conferenceId);
});

it("the verifier notices a seat, a delegation, a region or rules that SQL has added, changed or brought back", async () => {
  const { conferenceId, regions, tables, idOf } = scene;
  const cases: [string, RegExp][] = [
    ["SELECT", /^$/],
    [
      `INSERT INTO seat (id, round_table_id, table_kind, delegation_id, delegation_kind, conference_id)
       VALUES (gen_random_uuid(), '${tables.africa}', 'REGIONAL', '${idOf("org")}', 'OBSERVER', '${conferenceId}')`,
      new RegExp(`round_table ${tables.africa}: the seats`),
    ],
    [`DELETE FROM seat WHERE round_table_id = '${tables.plenary}' AND delegation_id = '${idOf("zm")}'`, /the seats/],
    [
      `UPDATE seat SET ended_at = ended_at + interval '1 hour' WHERE delegation_id = '${idOf("ke")}' AND ended_at IS NOT NULL`,
      /the seats/,
    ],
    [
      `INSERT INTO delegation (id, conference_id, organisation, kind, position, credentials)
       VALUES (gen_random_uuid(), '${conferenceId}', 'Added', 'OBSERVER', 99, 'ACCEPTED')`,
      /delegation .* no entry recorded them/,
    ],
    [
      `INSERT INTO delegation SELECT * FROM jsonb_populate_record(NULL::delegation, '${removedRow}')`,
      /delegation .* not as the entries/,
    ],
    [`UPDATE delegation SET region_id = '${regions.africa}' WHERE id = '${idOf("ke")}'`, /the membership, region/],
    [`UPDATE delegation SET withdrawn_at = NULL WHERE id = '${idOf("ng")}'`, /the membership, region/],
    [
      `UPDATE delegation SET country_names = country_names || '{"en":"Niger"}' WHERE id = '${idOf("ng")}'`,
      /the country and names/,
    ],
    [`UPDATE region SET names = '{"en":"Asia"}' WHERE id = '${regions.africa}'`, /conference .* regions/],
    [`UPDATE conference SET requires_credentials = false WHERE id = '${conferenceId}'`, /conference .* rules/],
    [
      `UPDATE series SET code = left(code, 5) || 'X' WHERE code = '${scene.conference.series}'`,
      /conference .* the code/,
    ],
    [`UPDATE conference SET working_languages = '{EN}' WHERE id = '${conferenceId}'`, /conference .* languages/],
  ];
  for (const [statement, finding] of cases)
    expect([statement, await findingsAfter(server, conferenceId, statement)]).toEqual([
      statement,
      expect.stringMatching(finding),
    ]);
});

it("the entries have no title and no name of a country, an organisation or a person", async () => {
  const { conferenceId, secretariat, idOf, tables } = await buildStructure(server);
  const word = "Quokka";
  await change(secretariat, "changeConference", { conferenceId, title: word, city: word });
  await change(secretariat, "createRegion", { conferenceId, name: word });
  await change(secretariat, "addDelegations", { conferenceId, delegations: [{ organisation: word }] });
  await change(secretariat, "changeDelegation", { delegationId: idOf("zm"), names: [{ locale: "EN", text: word }] });
  await change(secretariat, "changeRoundTable", { roundTableId: tables.africa, title: word });
  await change(secretariat, "addStaff", { conferenceId, name: word, isSecretariat: true });
  await waitForCompleteTrail(server, conferenceId);
  const entries = await server.sql("SELECT kind, content FROM trail_entry WHERE scope_id = $1", [conferenceId]);
  expect(entries.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining([
      "CONFERENCE_CHANGED",
      "REGION_CREATED",
      "DELEGATIONS_ADDED",
      "DELEGATION_CHANGED",
      "ROUND_TABLE_CHANGED",
      "STAFF_ADDED",
    ]),
  );
  expect(entries.filter(({ content }) => /quokka/i.test(content))).toEqual([]);
});
