import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { RESOLUTIONS, typed, wrap } from "../unit/resolutions.example.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { bearer, errorCodes, post, RawSocket } from "../support/raw-requests.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";

const file = (name: string): string => readFileSync(new URL(`../inputs/${name}.txt`, import.meta.url), "utf8");
const TEXT = "recommendation { id currentVersion { text paragraphs { paragraphId kind label text } } }";
const READ = `query ($text: String!, $id: ID, $corrections: [ReadingCorrectionInput!]) {
  readText(text: $text, recommendationId: $id, corrections: $corrections) {
    paragraphs { kind label text } notes { kind line } problem { reason field character line column characterLimit paragraphLimit } } }`;
const shown = (paragraphs: any[]): string[] => paragraphs.map(({ kind, label, text }) => `${label ?? kind[0]} ${text}`);

describe("pasted texts", () => {
  const server = useServer();
  let conference: TestConference;
  let roundTable: OpenRoundTable;
  let head: Client;
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 2 });
    roundTable = await openRoundTable(conference);
    head = roundTable.heads.get("head-zm")!;
  });
  const propose = (input: object): Promise<any> =>
    head.mutate(
      "proposeRecommendation",
      { agendaItemId: roundTable.agendaItemId, title: "A", ...input },
      `${TEXT} notes { message }`,
    );
  const read = async (variables: object, client = head): Promise<any> =>
    (await client.send(READ, { ...variables })).data.readText;

  it.each([
    [
      "word-single-breaks",
      ["P The Meeting,", "P Recalling its work,", "1. Urges members to act;", "2. Decides to meet."],
    ],
    [
      "word-typed-numbers",
      ["P The Meeting,", "1. Urges members:", "(a) to act;", "(b) to report;", "2. Decides to meet."],
    ],
    [
      "preamble-footnote",
      ["P The Meeting,", "P Recalling its resolution 70/1,[1]", "P Noting the report,", "1. Urges members to act."],
    ],
    ["table-with-tabs", ["1. Approves these contributions:\nZambia\t12\t500\nKenya\t7\t250\n•\tin time"]],
    ["word-line-break", ["1. Urges members\nto act."]],
    [
      "resolution-60-paragraphs",
      file("resolution-60-paragraphs")
        .split("\r\n\r\n")
        .map((text, index) => `${index + 1}. ${text.trim()}`),
    ],
  ])("stores %s as readText shows it", async (name, expected) => {
    expect(shown((await propose({ text: file(name) })).recommendation.currentVersion.paragraphs)).toEqual(expected);
    expect(shown((await read({ text: file(name) })).paragraphs)).toEqual(expected);
  });

  it("does not read a long text many times in one operation", async () => {
    const fields = ["a", "b", "c"].map((alias) => `${alias}: readText(text: $text) { __typename }`).join(" ");
    const { errors } = await head.send(`query ($text: String!) { ${fields} }`, { text: "word ".repeat(50_000) });
    expect(errors).toMatchObject([{ path: ["c"], extensions: { code: "LIMIT_EXCEEDED" } }]);
  });

  it("sees no change in a soft hyphen", async () => {
    const before = "Urges members to inform the secretariat of all measures within six months;";
    const { id, currentVersion } = (await propose({ text: before })).recommendation;
    const { paragraphId } = currentVersion.paragraphs[0];
    const input = { recommendationId: id, expectedVersion: 1, kind: "REPLACE", paragraphId };
    const changed = async (text: string): Promise<string[]> => {
      const { amendment } = await head.mutate(
        "proposeAmendment",
        { ...input, text },
        "amendment { pieces { op text } }",
      );
      return amendment.pieces.flatMap(({ op, text }: any) => (op === "EQUAL" ? [] : [text]));
    };
    expect(await changed(file("amendment-soft-hyphen"))).toEqual(["six", "three"]);
    expect(await changed(before.replace("secretariat", "bureau"))).toEqual(["secretariat", "bureau"]);
    const { amendments } = await recommendationOf(head, id, "amendments { ifAdopted { effect } }");
    expect(amendments).toEqual(Array(2).fill({ ifAdopted: [{ effect: "REBASED" }] }));
  });

  it("says which numbers change, and follows corrections", async () => {
    const input = { text: "It rains.\n5. Urges care.", corrections: [{ line: 1, kind: "PREAMBULAR" }] };
    const { recommendation, notes } = await propose(input);
    expect(shown(recommendation.currentVersion.paragraphs)).toEqual(["P It rains.", "1. Urges care."]);
    expect(notes).toEqual([{ message: "Line 2: “5.” becomes “1.”. Check the references to it." }]);
    const paragraphs = [{ kind: "OPERATIVE", text: "1. Urges care." }];
    expect(shown((await propose({ paragraphs })).recommendation.currentVersion.paragraphs)).toEqual(["1. Urges care."]);
  });

  it("translates and revises a text without losing its structure", async () => {
    const { id, currentVersion } = (await propose({ text: RESOLUTIONS.EN.map((row) => typed(row)).join("\n") }))
      .recommendation;
    const secretariat = await conference.as("secretariat");
    const translation = { recommendationId: id, expectedVersion: 1, locale: "FR", title: "A", isConformed: false };
    const text = RESOLUTIONS.FR.flatMap((row) => wrap(typed(row), 70)).join("\n");
    await secretariat.mutate("fileTranslation", { ...translation, text });
    const paragraphs = [{ paragraphId: currentVersion.paragraphs[4].paragraphId, text: typed(RESOLUTIONS.FR[4]!) }];
    expect((await secretariat.mutate("fileTranslation", { ...translation, paragraphs })).code).toBeUndefined();
    const french = await recommendationOf(head, id, "currentVersion { paragraphs(locale: FR) { kind label text } }");
    expect(french.currentVersion.paragraphs.map(({ kind, label, text }: any) => [kind[0], label, text])).toEqual(
      RESOLUTIONS.FR,
    );

    const revised = currentVersion.text.replace("once a week", "once a day");
    const expected = currentVersion.paragraphs.map((one: any) => ({
      ...one,
      text: one.text.replace("once a week", "once a day"),
    }));
    expect(shown((await read({ text: revised, id })).paragraphs)).toEqual(shown(expected));
    expect(await read({ text: revised, id }, await server.administrator())).toBeNull();
    const { recommendation } = await head.mutate(
      "reviseRecommendation",
      { recommendationId: id, expectedVersion: 1, text: revised },
      TEXT,
    );
    expect(recommendation.currentVersion.paragraphs).toEqual(expected);
  });

  it.each([
    ["\n\nOne\r\nt🇿o\u0007", { character: "U+0007", line: 4, column: 4 }],
    ["a\u202eb", { character: "U+202E", line: 1, column: 2 }],
    ["x".repeat(300_001), { characterLimit: 300_000 }],
    ["x\n\n".repeat(1_001), { reason: "VALUE_TOO_LONG", paragraphLimit: 1_000 }],
    ["x\n".repeat(20_001), { reason: "VALUE_TOO_LONG" }],
    ["\u200f\u00ad", { reason: "VALUE_MISSING" }],
  ])("names the cause of a refusal: %#", async (text, problem) => {
    expect((await read({ text })).problem).toMatchObject({ field: "text", ...problem });
  });

  it("takes 300,000 characters of Arabic in 1,000 paragraphs, escaped over HTTP and over a WebSocket", async () => {
    const text = Array(1_000)
      .fill(`يحث ${"ب".repeat(293)}؛`)
      .join("\n\n")
      .padEnd(300_000, "؛");
    const query = `mutation ($input: ProposeRecommendationInput!) { proposeRecommendation(input: $input) { ... on ProposeRecommendationSuccess { ${TEXT} } } }`;
    const body = JSON.stringify({
      query,
      variables: { input: { agendaItemId: roundTable.agendaItemId, title: "A", locale: "AR", text } },
    });
    const escaped = body.replace(/[^ -~]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, "0")}`);
    const { data } = JSON.parse((await post(server, escaped, bearer(head.token))).text);
    expect(data.proposeRecommendation.recommendation.currentVersion.text === text).toBe(true);
    const socket = await RawSocket.open(server, { token: head.token });
    expect((await socket.execute("1", { query: READ, variables: { text } })).data.readText.paragraphs).toHaveLength(
      1_000,
    );
    const subscription = `subscription { roundTableEvents(roundTableId: "${roundTable.id}") { seq } }`;
    expect(errorCodes(await socket.execute("2", { query: subscription, variables: { text } }))).toEqual([
      "LIMIT_EXCEEDED",
    ]);
    await socket.close();
  });

  it("answers a large request also if it is too large, or if its session has ended", async () => {
    const body = (bytes: number): string => JSON.stringify({ query: "{ __typename }" }).padEnd(bytes);
    const tooLarge = await post(server, body(5_000_000), bearer(head.token));
    expect([tooLarge.status, tooLarge.text]).toEqual([413, expect.stringContaining('"limit":2097152')]);
    for (let count = 0; count < 10; count += 1)
      expect((await post(server, body(70_000), bearer(head.token))).status).toBe(200);
    const gone = await conference.as("head-ke");
    const { token } = gone;
    await gone.send("mutation { signOut { __typename } }");
    expect((await post(server, body(70_000), bearer(token))).status).toBe(401);
  });
});
