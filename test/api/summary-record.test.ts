import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";

const RECORD = `query($id: ID!, $locale: Locale!) { roundTable(id: $id) { summaryRecord(locale: $locale) {
  sections { title noteVersion note { locale text } sentences { text source { __typename id } } } } } }`;

describe("the summary record", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let rapporteur: Client;
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 3 });
    roundTable = await openRoundTable(conference, "africa", ["head-zm", "head-ke"]);
    rapporteur = await conference.as("rapporteur-africa");
  });

  const read = async (locale = "EN"): Promise<any[]> =>
    (await rapporteur.send(RECORD, { id: roundTable.id, locale })).data.roundTable.summaryRecord.sections;
  const save = (input: object, client = rapporteur): Promise<any> =>
    mutateTwice(client, "saveSummaryNote", {
      roundTableId: roundTable.id,
      locale: "EN",
      text: "Prose",
      expectedVersion: 0,
      ...input,
    });

  it("tells what happened with the source of each sentence, and a decision only once it is declared", async () => {
    const { chair, heads, agendaItemId } = roundTable;
    const zambia = heads.get("head-zm")!;
    await chair.mutate("openSpeakersList", { agendaItemId });
    const request = { agendaItemId, kind: "STATEMENT" };
    const { intervention } = await zambia.mutate("requestFloor", request, "intervention { id }");
    await expectSuccess(heads.get("head-ke")!.mutate("requestFloor", request)); // never speaks
    await expectSuccess(chair.mutate("callSpeaker", { agendaItemId }));
    for (const name of ["startSpeaking", "endSpeech"])
      await expectSuccess(chair.mutate(name, { interventionId: intervention.id }));
    const ballotId = await openBallot(roundTable);
    await zambia.execute("CastVote", { ballotId, choice: "FOR" });
    await expectSuccess(chair.mutate("closeBallot", { ballotId }));
    expect(JSON.stringify(await read())).not.toContain("Adopted");
    await expectSuccess(chair.mutate("declareDecision", { ballotId }));
    await expectSuccess(zambia.mutate("checkOut", { roundTableId: roundTable.id }));

    const [opening, item] = await read();
    const symbol = `${conference.series}/1/AFR/R.1`;
    expect(item.title).toBe("Item 1: Africa: databases at borders");
    expect([...opening.sentences, ...item.sentences].map(({ text, source }) => [source.__typename, text])).toEqual([
      ["RoundTable", expect.stringMatching(/^The round table was opened on \d+ \w+ \d{4} at \d\d:\d\d\.$/)],
      ["Appointment", "Facilitator africa was appointed facilitator."],
      ["Appointment", "Rapporteur africa was appointed rapporteur."],
      ["RoundTable", "2 of 3 member delegations attended."],
      ["Recommendation", `The round table had before it ${symbol}, “Africa access”. Proposer: Zambia.`],
      ["Intervention", "Zambia made a statement."],
      ["Ballot", `Decision on ${symbol} (Recorded vote). Adopted: 1 for, 0 against, 0 abstaining.`],
      ["AgendaItem", "The item is under discussion."],
    ]);
    expect((await read("AR"))[1].sentences[1].text).toBe("أدلى وفد زامبيا ببيان.");
  });

  it("claims neither attendance nor a debate that was not recorded", async () => {
    const id = conference.roundTableIds.get("americas");
    const reader = await conference.as("rapporteur-americas");
    const recordWith = async (state: string): Promise<string> => {
      await server.sql("UPDATE recommendation SET state = $2 WHERE round_table_id = $1", [id, state]);
      return JSON.stringify((await reader.send(RECORD, { id, locale: "EN" })).data);
    };
    expect(await recordWith("ADOPTED")).toMatch(
      /A sitting was scheduled for 9 April 2019.*No attendance of members was recorded.*was adopted\. No ballot/,
    );
    expect(await recordWith("WITHDRAWN")).toMatch(/was drafted.*was withdrawn/);
  });

  it("keeps one of two notes that are saved together, accepts a retry, and never uses a version twice", async () => {
    const [{ sentences }] = await read();
    const results = await Promise.all([save({ text: "One" }), save({ text: "Two" })]);
    expect(results.map((result) => result.code).sort()).toEqual(["STALE_VERSION", undefined]);
    const text = results[0].code ? "Two" : "One";
    await expectSuccess(save({ text }));
    expect((await read())[0]).toMatchObject({ sentences, note: { text }, noteVersion: 1 });
    expect((await read("FR"))[0]).toMatchObject({ note: { locale: "EN", text }, noteVersion: 0 });
    await expectSuccess(save({ text: "", expectedVersion: 1 }, await conference.as("secretariat")));
    expect((await read())[0]).toMatchObject({ note: null, noteVersion: 2 });
  });

  it("rejects notes of other people, on items of other round tables, and with too much text", async () => {
    for (const client of [roundTable.chair, ...roundTable.heads.values()])
      expect(await save({}, client)).toMatchObject({ code: "NOT_ENTITLED" });
    const other = await conference.as("rapporteur-americas");
    const foreignItem = {
      roundTableId: conference.roundTableIds.get("americas"),
      agendaItemId: roundTable.agendaItemId,
    };
    for (const input of [{}, foreignItem]) expect(await save(input, other)).toMatchObject({ code: "NOT_FOUND" });
    expect(await save({ text: "x".repeat(10_001) })).toMatchObject({ code: "INVALID_INPUT" });
  });
});
