import { beforeAll, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";

const server = useServer();
let africa: OpenRoundTable;
let zambia: Client;
beforeAll(async () => {
  africa = await openRoundTable(await buildConference(server, { africanDelegations: 1 }));
  zambia = africa.heads.get("head-zm")!;
});

const ask = (text: string, replacedTexts?: string[]) =>
  zambia.send(
    "query ($text: String!, $replacedTexts: [String!]) { wordingNotes(text: $text, replacedTexts: $replacedTexts) { kind typed } }",
    { text, replacedTexts },
  );
const WORDING = "Requests the secre-\ntariat to report on decision-\nmaking and on co-\noperation.";

it("names exactly the hyphens that an amendment loses", async () => {
  const { id: recommendationId } = await proposeText(zambia, africa.agendaItemId);
  const input = { recommendationId, expectedVersion: 1, kind: "ADD", text: WORDING };
  expect((await zambia.mutate("proposeAmendment", input, "amendment { text }")).amendment.text).toBe(
    "Requests the secretariat to report on decision-making and on cooperation.",
  );
  expect((await ask(WORDING)).data.wordingNotes).toEqual([
    { kind: "HYPHEN_REMOVED", typed: "secre-tariat" },
    { kind: "HYPHEN_REMOVED", typed: "co-operation" },
  ]);
});

it("follows the spelling and the line breaks of the replaced paragraph", async () => {
  expect((await ask(WORDING, ["Welcomes co-operation."])).data.wordingNotes).toMatchObject([{ typed: "secre-tariat" }]);
  expect((await ask(WORDING, ["Two\nlines"])).data.wordingNotes).toEqual([]);
});

it("has no note for an empty text, and names an argument that is too long", async () => {
  expect((await ask(" ")).data.wordingNotes).toEqual([]);
  expect((await ask("a", ["a".repeat(300_001)])).errors).toMatchObject([
    { message: expect.stringContaining("replacedTexts") },
  ]);
});
