import { describe, expect, it } from "@jest/globals";
import JSZip from "jszip";
import type { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { buildConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { documentsForEverything } from "../support/documents-for-everything.js";
import { download } from "../support/files.js";
import { openRoundTable } from "../support/open-round-table.js";
import { webOperations } from "../support/operations.js";
import { adopt } from "../support/plenary.js";
import { publishedSchema, rootFields } from "../support/published-schema.js";
import { useServer } from "../support/server.js";
import { step } from "../support/step.js";
import { tablesWith } from "../support/stored-words.js";
import { change, read } from "../support/structure.js";
import { buildConferenceWithName, fileWithName, NAME, TRACE, TYPED_FIELDS } from "../support/typed-name.js";
import { findingsAfter, verifiedTrail, waitForCompleteTrail } from "../support/verified-trail.js";

// It searches all tables.
const server = useServer({});
const names = (text: string) => text.trim().split(/\s+/);

/** Sends an operation of the web app. */
async function asPage(client: Client, name: string, variables: object) {
  const { data, errors } = await client.send(webOperations.get(name)!, variables);
  expect(errors).toBeUndefined();
  return data;
}

const mentionsOf = async (client: Client, id: string, name: string) =>
  (await asPage(client, "PersonalDataMentions", { id, name })).conference.nameMentions;

/** The columns that are not in `TYPED_FIELDS`, by their reason. A table alone stands for all its other columns. */
const NOT_SEARCHED = {
  "anonymising erases it, or it ends within hours": names(`
    access_code account contact join_request mail.reply one_time_code participation poll_answer`),
  "eraseText erases it": names(`
    amendment amendment_text audience_question.text comment comment_edit editorial_correction idea_wording paragraph_text
    proposal recommendation.outdated_titles recommendation_version`),
  "only its delegation reads it": names("answer_part.draft private_draft private_draft_version"),
  "a copy of the record": names("live_event presence_record.note trail_entry webhook_delivery"),
  "no prose": names(`
    api_token.scopes ballot.majority_name ballot.motion_kind ballot.subject ballot.warnings breakout.plan
    conference.time_zone conference.working_languages consultation.figures decision.explanation decision.majority
    deleted_conference drafting_group.amendment_origins failed_attempt former_venue.time_zone joining key_directory
    live_incarnation mail.failure mail_queue migration personal_data_record practice_copy ranking.result
    recommendation.symbol recommendation_paragraph.level rule_set.code seat sign_in_session sitting.interpretation
    theme.groups trail_head translation.part translation_claim translation_consent translation_job.part
    translation_request used_key vote_record webhook`),
};

describe("the typed fields", () => {
  it("are all text columns, but for those with a reason", async () => {
    const columns = await server.sql(`
      SELECT c.relname AS "table", a.attname AS name FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid
      WHERE c.relkind = 'r' AND c.relnamespace = current_schema()::regnamespace AND a.attnum > 0
        AND a.atttypid = ANY('{text,varchar,text[],json,jsonb}'::regtype[]) AND a.attname !~ '(locales?|hash|^kind|^state)$'
        AND NOT EXISTS (SELECT FROM pg_constraint WHERE conrelid = c.oid AND conkey = ARRAY[a.attnum]
                          AND pg_get_constraintdef(oid) ~ '= ANY|~')`);
    const typed = TYPED_FIELDS.flatMap(({ table, columns: own }) => names(own).map((name) => `${table}.${name}`));
    const known = new Set([...typed, ...Object.values(NOT_SEARCHED).flat()]);
    expect(columns.length).toBeGreaterThan(150);
    expect(columns.filter(({ table, name }) => !known.has(table) && !known.has(`${table}.${name}`))).toEqual([]);
  });

  it("of a conference file all have the name in this test", async () => {
    const schema = await (await fetch(new URL("/conference-file.schema.json", server.url))).json();
    const without = (part, values, path): string[] => {
      if (part.$ref) return without(schema.$defs[part.$ref.split("/").at(-1)], values, path);
      const { properties, items, anyOf = part.oneOf ?? [], maxLength } = part;
      if (part.type === "string")
        return maxLength >= 100 && !values.some((value) => TRACE.test(JSON.stringify(value) ?? "")) ? [path] : [];
      if (properties?.ar) return without(properties.ar, values, path);
      const inner = (key) => values.flatMap((value) => value?.[key] ?? []);
      return [
        ...(items ? without(items, values, path) : anyOf.flatMap((one) => without(one, values, path))),
        ...Object.entries(properties ?? {}).flatMap(([key, one]) => without(one, inner(key), `${path}/${key}`)),
      ];
    };
    // The name of another person, and the symbols of conclusions.
    expect(without(schema, [fileWithName("FIELDS")], "")).toEqual([
      "/staff/name",
      "/roundTables/agenda/earlierConclusions",
    ]);
  });
});

/** Returns what a person can read, by its place: all fields near the conference, the search and all files. */
async function readable(client: Client, id: string, documents: string[]): Promise<Map<string, string>> {
  const places = new Map<string, string>();
  for (const [index, document] of documents.entries())
    places.set(`fields ${index}`, JSON.stringify(await client.send(document, { id })));
  const search = await asPage(client, "SearchResults", { conferenceId: id, text: "Quarrington", locale: "EN" });
  places.set("search", JSON.stringify(search));
  const { path: calendar } = await change(client, "createCalendar", { conferenceId: id, locale: "FR" }, "path");
  const listed = [...places.values()].join().match(/\/(files|slides)\/[^"]+/g) ?? [];
  const files = listed.filter((path) => !path.endsWith(".pdf")).map((path) => path.replace(/\/en\./, "/ar."));
  for (const path of new Set([
    ...listed.filter((one) => !one.endsWith(".pdf")),
    ...files,
    calendar,
    "/personal-data.json",
  ])) {
    const file = Buffer.from(await (await download(client, path)).arrayBuffer());
    const parts = path.endsWith(".docx") ? (await JSZip.loadAsync(file)).file(/xml$/) : [];
    places.set(
      path,
      parts.length > 0 ? (await Promise.all(parts.map((one) => one.async("string")))).join() : String(file),
    );
  }
  return places;
}

const withName = (places: Map<string, string>) =>
  [...places].flatMap(([place, text]) => (TRACE.test(text) ? place : []));

it("a person who is erased as the page leads is in no field, search or file, and the audit trail verifies", async () => {
  const { conferenceId: id, secretariat, zambia, participationId } = await buildConferenceWithName(server, "NAME");
  const documents = await documentsForEverything(
    secretariat,
    rootFields().find(({ name }) => name === "conference")!,
    3,
  );
  documents.push(`query ($id: ID!) { conference(id: $id) { roundTables { agendaItems {
    presentation { abstract(locale: AR) speakers { name office } slides { path } } } } } }`);

  await step("the name is everywhere", async () => {
    const { nameMentions } = (await asPage(secretariat, "PersonalDataMentions", { id, participationId })).conference;
    const kinds = publishedSchema
      .getType("NameMentionKind")
      .getValues()
      .map(({ name }) => name);
    const shown = new Set(nameMentions.map(({ kind }) => kind));
    expect(kinds.filter((kind) => !shown.has(kind))).toEqual(["FOLLOW_UP", "RECORD"]);
    const places = withName(await readable(secretariat, id, documents)).join(" ");
    for (const place of ["fields", "search", "/slides/", "/calendar/", "/programme/", "/summary-record/", ".csv"])
      expect(places).toContain(place);
  });

  await step("the page erases the texts that it lists, and anonymises", async () => {
    const { conference } = await asPage(secretariat, "PersonalDataTexts", { id, locale: "EN", text: NAME });
    expect(conference.erasableTexts.map(({ kind }) => kind).sort()).toEqual(["AMENDMENT", "DRAFT"]);
    for (const { textId } of conference.erasableTexts)
      await asPage(secretariat, "PersonalDataEraseText", { input: { textId } });
    const { anonymisePerson } = await asPage(secretariat, "PersonalDataAnonymise", { input: { participationId } });
    expect(anonymisePerson.participation.displayName).toBe("[anonymised]");
  });

  await step("the name is gone", async () => {
    for (const client of [secretariat, zambia]) expect(withName(await readable(client, id, documents))).toEqual([]);
    // No field returns the words of these events, or an earlier version of the rules that no ballot has used.
    expect(await tablesWith(server, "bulon", "quarrington", "زبولون")).toEqual(["live_event", "rule_set"]);
    expect(await server.sql("SELECT FROM slides")).toEqual([]);
  });

  await step("the other words stay, and the set-up still opens", async () => {
    const { setUpFile } = await read(secretariat, "conference", id, "setUpFile");
    const { conference, roundTables } = JSON.parse(setUpFile);
    expect(conference.title).toMatch(/^With (Dr )?\[erased\](’s)? \d+$/);
    expect(roundTables[1].agenda[0].presentation.speakers).toEqual([{ name: "[erased]" }]);
    expect(conference.titles.fr).toMatch(/^With .*\[erased\]/);
    await change(await server.administrator(), "importConference", { file: setUpFile, asPracticeCopy: true });
  });

  await waitForCompleteTrail(server, id);
  expect(await runCommand(server, "audit", ["verify"])).toMatchObject({ code: 0, err: "" });
}, 180_000);

/** Returns a conference whose title and one round table have a name. */
async function conferenceNaming(name: string) {
  const conference = await buildConference(server, { africanDelegations: 2 });
  const [conferenceId, secretariat] = [conference.id, await conference.as("secretariat")];
  await change(secretariat, "changeConference", { conferenceId, title: `For ${name}`, workingLanguages: ["EN"] });
  const roundTableId = conference.roundTableIds.get("americas")!;
  await change(secretariat, "changeRoundTable", { roundTableId, title: `With ${name}` });
  const titles = async (client = secretariat, id = conferenceId) => {
    const { title, roundTables } = await read(client, "conference", id, "title roundTables { title }");
    return [title, roundTables[1].title];
  };
  return { conference, conferenceId, secretariat, roundTableId, titles };
}

describe("erasing a name", () => {
  it("leaves what the secretariat keeps, and the name of a country", async () => {
    const { conference, conferenceId, secretariat, titles } = await conferenceNaming("Kenya");
    const participationId = await participationOf(await conference.as("head-zm"));
    await change(secretariat, "correctName", { participationId, name: "Kenya" });
    const mentions = await mentionsOf(secretariat, conferenceId, "Kenya");
    expect(mentions).toMatchObject([
      { kind: "CONFERENCE", excerpt: "For Kenya" },
      { kind: "ROUND_TABLE", excerpt: "With Kenya" },
    ]);
    const mistyped = { participationId, keptMentionIds: [mentions[0].mentionId.slice(0, -1)] };
    expect(await secretariat.mutate("anonymisePerson", mistyped)).toMatchObject({ code: "INVALID_INPUT" });
    for (const _ of ["first", "repeat"])
      await change(secretariat, "anonymisePerson", { participationId, keptMentionIds: [mentions[0].mentionId] });
    expect(await titles()).toEqual(["For Kenya", "With [erased]"]);
  });

  it("reaches the practice copies and no other conference, and is only for the secretariat", async () => {
    const { conference, conferenceId, secretariat, titles } = await conferenceNaming("Ada Guest");
    const other = await conferenceNaming("Ada Guest");
    const { setUpFile: file } = await read(secretariat, "conference", conferenceId, "setUpFile");
    const fields = "conference { id } access { accessCode }";
    const copy = await change(await server.administrator(), "importConference", { file, asPracticeCopy: true }, fields);
    const input = { conferenceId, name: "ada guest" };
    const chair = await conference.as("facilitator-plenary");
    expect(await mentionsOf(chair, conferenceId, "Ada Guest")).toBeNull();
    expect(await chair.mutate("eraseName", input)).toMatchObject({ code: "NOT_ENTITLED" });
    expect(await other.secretariat.mutate("eraseName", input)).toMatchObject({ code: "NOT_FOUND" });
    expect(await secretariat.mutate("eraseName", { ...input, name: " " })).toMatchObject({ code: "INVALID_INPUT" });

    const [ofCopy, copyId] = [await server.signIn(copy.access[0].accessCode), copy.conference.id];
    const keptMentionIds = (await mentionsOf(secretariat, conferenceId, "Ada Guest")).map(({ mentionId }) => mentionId);
    await change(secretariat, "eraseName", { ...input, keptMentionIds });
    expect((await titles(ofCopy, copyId))[1]).toBe("With Ada Guest");

    for (const _ of ["first", "repeat"]) await asPage(secretariat, "PersonalDataEraseName", { input });
    expect(await titles()).toEqual(["For [erased]", "With [erased]"]);
    expect((await titles(ofCopy, copyId)).join()).not.toContain("Guest");
    expect(await other.titles()).toEqual(["For Ada Guest", "With Ada Guest"]);
    const records = "personalDataRecords { nodes { kind recordedBy { displayName } } }";
    expect([
      await read(secretariat, "conference", conferenceId, records),
      await read(ofCopy, "conference", copyId, records),
    ]).toEqual([
      { personalDataRecords: { nodes: [{ kind: "NAME_ERASED", recordedBy: { displayName: "Secretariat" } }] } },
      { personalDataRecords: { nodes: [{ kind: "NAME_ERASED", recordedBy: null }] } },
    ]);
    expect((await verifiedTrail(server, copyId)).findings).toEqual([]);
  });

  it("refuses a form that was opened before, and would bring the name back", async () => {
    const { conference, conferenceId, secretariat } = await conferenceNaming("nobody");
    const { agendaItemId } = await openRoundTable(conference);
    const input = { agendaItemId, form: "PANEL", speakers: [{ name: "Ben Guest" }] };
    await change(secretariat, "setPresentation", { ...input, expectedVersion: 0 });
    await change(secretariat, "eraseName", { conferenceId, name: "Ben Guest" });
    expect(await secretariat.mutate("setPresentation", { ...input, expectedVersion: 1 })).toMatchObject({
      code: "STALE_VERSION",
    });
  });

  it("works after the audit trail is closed, shows what the record keeps, and excuses no other change", async () => {
    const { conference, conferenceId, secretariat, roundTableId, titles } = await conferenceNaming("Cleo Guest");
    await change(secretariat, "changeConference", { conferenceId, city: "Home of Cleo Guest" });
    const plenary = await openRoundTable(conference, "plenary", [...conference.africanHeads, "head-ca"]);
    await adopt(plenary);
    const arrangement = { conferenceId, recommendationIds: [plenary.recommendationId], preamble: [] };
    await change(secretariat, "arrangeConclusions", { ...arrangement, expectedVersion: 0 });
    await change(secretariat, "publishConclusions", { conferenceId });
    const action = { conclusionId: plenary.recommendationId, text: "Invite Cleo Guest", agency: "Police" };
    await change(plenary.heads.get("head-zm")!, "planAction", action);
    await change(secretariat, "changeConference", { conferenceId, city: "Lyon" });
    const { number } = await read(secretariat, "conference", conferenceId, "number");
    const closing = await runCommand(server, "admin", [
      "close-trail",
      "--conference",
      `${conference.series}/${number}`,
    ]);
    expect(closing).toMatchObject({ code: 0 });

    const record = { kind: "RECORD", excerpt: "For Cleo Guest" };
    expect(await mentionsOf(secretariat, conferenceId, "Cleo Guest")).toContainEqual(expect.objectContaining(record));
    await change(secretariat, "eraseName", { conferenceId, name: "Cleo Guest" });
    expect(await titles()).toEqual(["For [erased]", "With [erased]"]);
    expect(await mentionsOf(secretariat, conferenceId, "Cleo Guest")).toMatchObject([record]);
    expect(await findingsAfter(server, conferenceId, "SELECT")).toBe("");
    const forgeries = [
      `UPDATE round_table SET title = 'Against [erased]' WHERE id = '${roundTableId}'`,
      `UPDATE former_venue SET city = 'Paris' WHERE conference_id = '${conferenceId}' AND city = '[erased]'`,
    ];
    for (const forgery of forgeries) expect(await findingsAfter(server, conferenceId, forgery)).not.toBe("");
  });
});
