// Covers: migrations/ domain/split/observer-seats.ts domain/round-table/chair/
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it } from "@jest/globals";
import { migrate } from "../../src/platform/database/migrate.js";
import { dataSourceOptions } from "../../src/server/data-source.js";
import { startApp } from "../support/app.js";
import { agendaItemIds, openBreakout } from "../support/breakout.js";
import { presentAt, split } from "../support/split.js";
import { buildStructure, change, outcomeOf, read, seatsAt } from "../support/structure.js";
import { verifiedTrail, waitForCompleteTrail } from "../support/verified-trail.js";

let app;
beforeEach(async () => void (app = await startApp()));
afterEach(() => app.close());

const SEATS = ["EndSeatsOfSplits", "seat.admits", "seat.is_from_split"] as const;

async function migrateAgain(name, ...columns) {
  for (const column of columns) await app.sql(`ALTER TABLE ${column.replace(".", " DROP ")}`);
  await app.sql("DELETE FROM migration WHERE starts_with(name, $1)", [name]);
  expect(await migrate(dataSourceOptions(app.config.databaseUrl))).toEqual([expect.stringContaining(name)]);
}

/** As after the time for which events are kept. */
async function leaveOnlyTrail(conferenceId) {
  await waitForCompleteTrail(app, conferenceId);
  await app.sql("UPDATE live_topic SET low_seq = last_seq + 1; DELETE FROM live_event");
}

it.each([
  ["their events", async () => {}],
  ["only the audit trail", leaveOnlyTrail],
])("a seat that a split gave beside a region's own items ends, and other seats stay, with %s", async (_, age) => {
  const structure = await buildStructure(app, { organisation: "Institute" });
  const { conference, conferenceId, secretariat, tables, regions, idOf } = structure;
  await change(secretariat, "changeDelegation", { delegationId: idOf("org"), regionId: regions.africa });
  await change(secretariat, "changeSeats", { roundTableId: tables.africa, unseatDelegationIds: [idOf("org")] });
  const delegations = [{ organisation: "Added", regionId: regions.africa }, { organisation: "Moved" }];
  const added = await change(secretariat, "addDelegations", { conferenceId, delegations }, "delegations { id }");
  await change(secretariat, "changeDelegation", { delegationId: added.delegations[1].id, regionId: regions.africa });
  await change(secretariat, "changeSeats", { roundTableId: tables.americas, seatDelegationIds: [idOf("org")] });
  const seats = () => Promise.all([tables.africa, tables.americas].map((id) => seatsAt(secretariat, id)));
  const onPurpose = await seats();

  const observer = await conference.as("head-org");
  await change(observer, "checkIn", { roundTableId: tables.plenary });
  await change(secretariat, "openRoundTable", { roundTableId: tables.plenary });
  const { agendaItem } = await change(
    secretariat,
    "addAgendaItem",
    { roundTableId: tables.plenary, title: "Split" },
    "agendaItem { id }",
  );
  // The split takes Africa's own items for copies, and so gives the seat as release 0.6.0 does.
  const [ownIds, plenaryIds] = await Promise.all(
    [tables.africa, tables.plenary].map((id) => agendaItemIds(secretariat, id)),
  );
  const setOrigins = (ids) =>
    app.sql(
      "UPDATE agenda_item SET plenary_item_id = ($2::uuid[])[array_position($1, id)] WHERE id = ANY($1::uuid[])",
      [ownIds, ids],
    );
  await setOrigins(plenaryIds);
  const { AFRICA: africa } = await split(secretariat, agendaItem.id);
  await migrateAgain(...SEATS);
  expect(await presentAt(observer, africa)).toBe("org");
  const marked = await app.sql("SELECT round_table_id, delegation_id FROM seat WHERE is_from_split");
  expect(marked).toEqual([{ round_table_id: tables.africa, delegation_id: idOf("org") }]);
  await setOrigins([]);

  const closeTrail = (isClosed) =>
    app.sql("UPDATE live_topic SET is_trail_closed = $2 WHERE topic_id = $1", [conferenceId, isClosed]);
  await waitForCompleteTrail(app, conferenceId);
  await closeTrail(true);
  await migrateAgain(...SEATS);
  expect(await read(observer, "roundTable", tables.africa, "id")).toBeNull();
  expect(await read(observer, "roundTable", tables.americas, "id")).not.toBeNull();
  await closeTrail(false);
  expect((await verifiedTrail(app, conferenceId)).findings).toEqual([]);

  await age(conferenceId);
  await migrateAgain(...SEATS);
  expect(await seats()).toEqual(onPurpose);
  expect(await read(observer, "roundTable", tables.africa, "id")).toBeNull();
  await change(secretariat, "changeSeats", { roundTableId: tables.africa, seatDelegationIds: [idOf("org")] });
  await migrateAgain(...SEATS);
  expect(await presentAt(observer, africa)).toBe("");
  expect((await verifiedTrail(app, conferenceId)).findings).toEqual([]);
});

it("marks the seats that came with a round table only if a split has created it", async () => {
  const { conferenceId, secretariat, tables, idOf } = await buildStructure(app, { organisation: "Institute" });
  const addRegion = async (name, country, observerId) => {
    const { region } = await change(secretariat, "createRegion", { conferenceId, name }, "region { id }");
    for (const delegationId of [idOf(country), observerId])
      await change(secretariat, "changeDelegation", { delegationId, regionId: region.id });
    return region.id;
  };
  const guest = { conferenceId, delegations: [{ organisation: "Guest" }] };
  const { delegations } = await change(secretariat, "addDelegations", guest, "delegations { id }");
  const regionId = await addRegion("East", "ke", delegations[0].id);
  await change(secretariat, "createRoundTable", { conferenceId, regionId, title: "East" });
  await sleep(1_100);
  await addRegion("South", "zm", idOf("org"));
  await change(secretariat, "openRoundTable", { roundTableId: tables.plenary });
  await split(secretariat, (await agendaItemIds(secretariat, tables.plenary))[0]);
  const marked = () => app.sql("SELECT delegation_id FROM seat WHERE is_from_split");
  expect(await marked()).toEqual([{ delegation_id: idOf("org") }]);
  await migrateAgain(...SEATS);
  expect(await marked()).toEqual([{ delegation_id: idOf("org") }]);
});

it.each(["withdrawDelegate", "an upgrade"])(
  "%s ends a withdrawn lead's offices, also in a drafting group",
  async (by) => {
    const { conference, secretariat, tables, idOf } = await buildStructure(app);
    await change(secretariat, "openRoundTable", { roundTableId: tables.plenary });
    const { AFRICA: africa } = await split(secretariat, (await agendaItemIds(secretariat, tables.plenary))[0]);
    const people = await Promise.all(["zm", "ke", "ng"].map((country) => conference.as(`head-${country}`)));
    const own = async (client) =>
      (await client.send("{ viewer { participations { id delegate { id } } } }")).data.viewer.participations[0];
    const [lead, rapporteur, later] = await Promise.all(people.map(own));
    const appoint = ({ id }, role) =>
      change(secretariat, "appoint", { roundTableId: tables.africa, participationId: id, role });
    await appoint(lead, "VICE_CHAIR");
    await appoint(rapporteur, "RAPPORTEUR");
    const text = { agendaItemId: africa.agendaItemId, title: "Ports", text: "Urges checks.", isChairsText: true };
    const { recommendation } = await change(secretariat, "proposeRecommendation", text, "recommendation { id }");
    await change(secretariat, "formDraftingGroup", {
      recommendationId: recommendation.id,
      delegationIds: [idOf("ke"), idOf("ng")],
    });
    for (const { delegate } of [lead, rapporteur, later])
      if (by === "withdrawDelegate") await change(secretariat, by, { delegateId: delegate.id });
      else await app.sql("UPDATE delegate SET withdrawn_at = clock_timestamp() WHERE id = $1", [delegate.id]);
    await appoint(later, "VICE_CHAIR");
    if (by === "an upgrade") await migrateAgain("EndLeadsOfWithdrawn");
    const offices = async ({ id }) =>
      (await app.sql("SELECT FROM appointment WHERE participation_id = $1 AND ended_at IS NULL", [id])).length;
    expect(await Promise.all([lead, rapporteur, later].map(offices))).toEqual([0, 2, 1]);
    expect((await people[0].send("{ viewer { id } }")).data).toBeUndefined();
  },
);

it.each([
  ["its events", async () => {}],
  ["only the audit trail", leaveOnlyTrail],
])("a breakout remembers that it has hidden names, with %s", async (_, age) => {
  const { conference, conferenceId, secretariat, tables } = await buildStructure(app, { furtherItems: 1 });
  const ids = [];
  for (const [index, itemId] of (await agendaItemIds(secretariat, tables.africa)).entries())
    ids.push(await openBreakout(secretariat, itemId, { hidesNames: index > 0 }));
  await change(secretariat, "changeBreakout", { breakoutId: ids[2], hidesNames: false });
  await age(conferenceId);
  await migrateAgain("RememberHiddenNames", "breakout.has_hidden_names");
  const head = await conference.as("head-zm");
  const post = (breakoutId) => outcomeOf(head, "postIdea", { breakoutId, kind: "REQUEST", body: "Fuel", locale: "EN" });
  expect(await Promise.all(ids.map(post))).toEqual(["OK", "OK", "NAMES_SETTING_CHANGED"]);
});
