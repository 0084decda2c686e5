import { describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { recordOf } from "../support/drafting.js";
import { docxParagraphs } from "../support/file-contents.js";
import { download, downloadRows } from "../support/files.js";
import { openBallot, type OpenRoundTable, openRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { addHead, change as succeed, idsByCode, read } from "../support/structure.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();

/** A round table with six members, of which all but Uganda have checked in. */
async function arrange(name = "africa", options = {}) {
  const conference = await buildConference(server, options);
  const conferenceId = conference.id;
  const secretariat = await conference.as("secretariat");
  const roundTable = await openRoundTable(conference, name, conference.africanHeads.slice(0, 5));
  const idOf = await idsByCode(server, conferenceId);
  const change = (name: string, input: object): Promise<any> => succeed(secretariat, name, input);
  return {
    conference,
    conferenceId,
    secretariat,
    roundTable,
    idOf,
    change,
    add: (countryCode: string) =>
      change("addDelegations", { conferenceId, delegations: [{ countryCode, regionId: idOf("AFRICA") }] }),
    move: (code: string, region: string) =>
      change("changeDelegation", { delegationId: idOf(code), regionId: idOf(region) }),
    /** The sentences about seats, with "…" for each time. */
    sentences: async () =>
      (await recordOf(secretariat, roundTable.id))
        .filter((text) => /attended|seat|drafting group/.test(text))
        .map((text) => text.replace(/\d+ \w+ \d{4} at \d\d:\d\d/, "…")),
  };
}

async function decide(roundTable: OpenRoundTable): Promise<string> {
  const ballotId = await openBallot(roundTable);
  for (const head of roundTable.heads.values()) await succeed(head, "castVote", { ballotId, choice: "FOR" });
  await succeed(roundTable.chair, "closeBallot", { ballotId });
  await succeed(roundTable.chair, "declareDecision", { ballotId });
  return ballotId;
}

async function linesOf(client: Client, kind: string, id: string, language = "en"): Promise<string[]> {
  const response = await download(client, `/files/${kind}/${id}/${language}.docx`);
  return docxParagraphs(new Uint8Array(await response.arrayBuffer()));
}

describe("the attendance in the records", () => {
  it("counts the seats of the first ballot, and names later changes", async () => {
    const { conference, secretariat, roundTable, idOf, change, add, move, sentences } = await arrange();
    const ballotId = await decide(roundTable);
    const resultFiles = async (): Promise<unknown> => [
      await downloadRows(secretariat, "ballot-result", ballotId),
      await linesOf(secretariat, "ballot-result", ballotId),
    ];
    const result = await resultFiles();
    await add("AO");
    await move("KE", "AMERICAS");
    await change("withdrawDelegation", { delegationId: idOf("NG") });
    await move("KE", "AFRICA");
    await succeed(await conference.as("head-ke"), "checkIn", { roundTableId: roundTable.id });

    expect(await sentences()).toEqual([
      "5 of 6 member delegations attended.",
      "Angola received a seat on ….",
      "The seat of Kenya ended on ….",
      "The seat of Nigeria ended on ….",
      "Kenya received a seat on … and attended.",
    ]);
    const rows: any[] = await downloadRows(secretariat, "attendance", roundTable.id);
    expect(Object.keys(rows[0]).slice(6)).toEqual(["is_present", "is_counted", "seat_began_at", "seat_ended_at"]);
    const changed = rows.filter((row) => row.seat_began_at || row.seat_ended_at);
    expect(changed.map((row) => [row.country_code, row.is_counted, row.attended, row.is_present])).toEqual([
      ["AO", "false", "false", "false"],
      ["KE", "true", "true", "false"],
      ["KE", "false", "true", "true"],
      ["NG", "true", "true", "false"],
    ]);
    const lines = await linesOf(secretariat, "attendance", roundTable.id);
    expect(lines).toContain("5 of 6 member delegations attended.");
    expect(lines.slice(0, lines.indexOf("Changes of seats")).filter((line) => line === "Kenya")).toHaveLength(1);
    expect(lines.indexOf("Angola")).toBeGreaterThan(lines.indexOf("Changes of seats"));
    expect(await resultFiles()).toEqual(result);
  });

  it("counts and lists a member that attended only after the first ballot", async () => {
    const { secretariat, conferenceId, roundTable, add, sentences } = await arrange();
    await decide(roundTable);
    await add("AO");
    const head = await addHead(server, secretariat, (await idsByCode(server, conferenceId))("AO"));
    await succeed(head, "checkIn", { roundTableId: roundTable.id });

    const count = "Member delegations that attended: 6, including 5 of the 6 that had a seat at the first ballot.";
    expect(await sentences()).toEqual([count, "Angola received a seat on … and attended."]);
    const lines = await linesOf(secretariat, "attendance", roundTable.id);
    expect(lines).toContain(count);
    expect(lines.slice(lines.indexOf("Members"), lines.indexOf("Changes of seats"))).toContain("Angola");
    const fields = "attendanceRecord { memberCount attendedCount totalAttendedCount }";
    expect(await read(secretariat, "roundTable", roundTable.id, fields)).toEqual({
      attendanceRecord: { memberCount: 6, attendedCount: 5, totalAttendedCount: 6 },
    });
  });

  it("follows the seats until the close if there is no ballot, and then stays", async () => {
    const { conference, secretariat, roundTable, idOf, change, add, move, sentences } = await arrange();
    await add("AO");
    await move("KE", "AMERICAS");
    await move("KE", "AFRICA");
    await move("GH", "AMERICAS");
    await move("GH", "AFRICA");
    await succeed(await conference.as("head-gh"), "checkIn", { roundTableId: roundTable.id });
    await move("GH", "AMERICAS");
    const expected = [
      "Member delegations that attended: 5, including 4 of the 6 that kept their seat.",
      "The seat of Ghana ended on ….",
    ];
    expect(await sentences()).toEqual(expected);
    await change("closeRoundTable", { roundTableId: roundTable.id });
    const rows = await downloadRows(secretariat, "attendance", roundTable.id);
    expect(rows.filter((row: any) => ["KE", "GH"].includes(row.country_code))).toHaveLength(2);
    await add("BJ");
    for (const code of ["ZM", "UG"]) await change("withdrawDelegation", { delegationId: idOf(code) });
    expect(await sentences()).toEqual(expected);
    expect(await downloadRows(secretariat, "attendance", roundTable.id)).toEqual(rows);
  });

  it("stays at a round table that an earlier release has closed", async () => {
    const { roundTable, change, add, move, sentences } = await arrange();
    await change("closeRoundTable", { roundTableId: roundTable.id });
    await server.sql("UPDATE round_table SET closed_at = NULL WHERE id = $1", [roundTable.id]);
    await add("AO");
    await add("BJ");
    await move("UG", "AMERICAS");
    expect(await sentences()).toEqual(["5 of 6 member delegations attended."]);
  });
});

it("names the first members of a drafting group, and later ones separately", async () => {
  const { roundTable, idOf, change, sentences } = await arrange();
  const input = { recommendationId: roundTable.recommendationId, delegationIds: [idOf("ZM"), idOf("KE")] };
  await succeed(roundTable.chair, "formDraftingGroup", input);
  const [group] = await server.sql("SELECT round_table_id AS id FROM drafting_group WHERE origin_id = $1", [
    input.recommendationId,
  ]);
  await change("changeSeats", {
    roundTableId: group.id,
    seatDelegationIds: [idOf("GH")],
    unseatDelegationIds: [idOf("KE")],
  });
  expect((await sentences()).slice(1)).toEqual([
    expect.stringMatching(/referred to a drafting group: Kenya, Zambia\.$/),
    expect.stringMatching(/^On …, Ghana joined the drafting group on /),
  ]);
});

describe("the masthead", () => {
  it("has the title in the language of the file, and no line for a missing city", async () => {
    const { conferenceId, secretariat, roundTable, change } = await arrange();
    const before = await linesOf(secretariat, "attendance", roundTable.id, "fr");
    await change("changeConference", { conferenceId, city: "", titleTranslations: [{ locale: "FR", text: "Essai" }] });
    expect(await linesOf(secretariat, "attendance", roundTable.id, "fr")).toEqual(
      before.filter((line) => line !== "Lyon").map((line) => line.replace(/Test conference \d+/, "Essai")),
    );
  });

  it("keeps the city and the days of a result and of published conclusions, which still show corrected names", async () => {
    const { conferenceId, secretariat, roundTable, idOf, change } = await arrange("plenary");
    await change("changeConference", { conferenceId, workingLanguages: ["EN"], city: "Accra" });
    const ballotId = await decide(roundTable);
    const result = await linesOf(secretariat, "ballot-result", ballotId);
    expect(result).toContain("Accra");
    const recommendationIds = [roundTable.recommendationId];
    await change("arrangeConclusions", { conferenceId, expectedVersion: 0, preamble: [], recommendationIds });
    await change("changeConference", { conferenceId, city: "Kumasi" });
    expect(await linesOf(secretariat, "internal-conclusions", conferenceId)).toContain("Kumasi");
    await change("publishConclusions", { conferenceId });
    const conclusions = await linesOf(secretariat, "conclusions", conferenceId);

    await change("changeConference", { conferenceId, startsOn: "2019-04-01", timeZone: "Asia/Tokyo" });
    await change("changeConference", { conferenceId, city: "Tokyo" });
    await change("changeDelegation", { delegationId: idOf("KE"), names: [{ locale: "EN", text: "Kenya (Republic)" }] });
    expect(await linesOf(secretariat, "conclusions", conferenceId)).toEqual(conclusions);
    expect(await linesOf(secretariat, "ballot-result", ballotId)).toEqual(
      result.map((line) => line.replace("Kenya", "Kenya (Republic)")),
    );
    expect(await linesOf(secretariat, "attendance", roundTable.id)).toContain("Tokyo");
    expect((await verifiedTrail(server, conferenceId)).findings).toEqual([]);
  });

  it("keeps the title of published conclusions, also if the series is named after the conference", async () => {
    const { conferenceId, secretariat, roundTable, change } = await arrange("plenary", { series: "ONLY" });
    await change("changeConference", { conferenceId, title: "Test series", workingLanguages: ["EN"] });
    await decide(roundTable);
    await change("arrangeConclusions", {
      conferenceId,
      expectedVersion: 0,
      preamble: [],
      recommendationIds: [roundTable.recommendationId],
    });
    await change("publishConclusions", { conferenceId });
    const before = await linesOf(secretariat, "conclusions", conferenceId, "fr");
    expect(before.filter((line) => line.includes("Test series"))).toHaveLength(1);
    await change("changeConference", {
      conferenceId,
      title: "Corrected",
      titleTranslations: [{ locale: "FR", text: "Corrigé" }],
    });
    expect(await linesOf(secretariat, "conclusions", conferenceId, "fr")).toEqual(before);
    const { data } = await secretariat.send("{ conferences { nodes { conclusionsDocument { title isIntact } } } }");
    expect(data.conferences.nodes[0].conclusionsDocument).toEqual({ title: "Test series", isIntact: true });
    const record = (await linesOf(secretariat, "summary-record", roundTable.id, "fr")).join();
    expect(record).toContain("Corrigé");
    expect(record).not.toMatch(/Test series|Corrected/);
  });

  it("names the conference in the language of published conclusions, as at their publication", async () => {
    const { conferenceId, secretariat, roundTable, change } = await arrange("plenary", { series: "NAMED" });
    const rename = (text: string) =>
      change("changeConference", { conferenceId, title: "Meeting", titleTranslations: [{ locale: "FR", text }] });
    await change("changeConference", { conferenceId, workingLanguages: ["EN"] });
    await rename("Réunion");
    await decide(roundTable);
    const recommendationIds = [roundTable.recommendationId];
    await change("arrangeConclusions", { conferenceId, expectedVersion: 0, preamble: [], recommendationIds });
    await change("publishConclusions", { conferenceId });
    const before = await linesOf(secretariat, "conclusions", conferenceId, "fr");
    expect(before.join("\n")).toMatch(/Réunion[^]*Titre original de la conférence\s:\s*\W?Meeting/);
    await rename("Rencontre");
    expect(await linesOf(secretariat, "conclusions", conferenceId, "fr")).toEqual(before);
  });
});
