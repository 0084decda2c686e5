import { describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { consultationFile, importConsultation, KNOWN_ANSWERS } from "../support/consultation-world.js";
import { downloadRows } from "../support/files.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";

const TALLY = "count isExact regions { count region { code } }";
const RESULTS = `answerCount questions { answerCount options { ${TALLY} } } themes { theme { title } mentions { ${TALLY} } }`;
const GROUPS =
  "totals { questionNumber option bureauCount region { code } } themes { title groups { bureauCount region { code } } }";

describe("the figures of a consultation", () => {
  const server = useServer();
  const read = async (client: Client, id: string, fields: string): Promise<any> => {
    const { data, errors } = await client.send(`{ node(id: "${id}") { ... on Consultation { ${fields} } } }`);
    expect(errors).toBeUndefined();
    return data.node;
  };
  const inWords = ({ count, isExact, regions }: any): string =>
    [
      `${isExact ? "" : "≥"}${count}`,
      ...regions.map((part: any) => `${part.region?.code ?? "others"} ${part.count}`).sort(),
    ].join(", ");
  /** The number of answers, the second question and the themes. */
  const summary = async (client: Client, id: string, field = "results"): Promise<unknown> => {
    const { results } = await read(client, id, `${field} { ${RESULTS} }`);
    return (
      results && [
        results.answerCount,
        ...results.questions[1].options.map(inWords),
        ...results.themes.map(({ theme, mentions }: any) => `${theme.title}: ${inWords(mentions)}`),
      ]
    );
  };
  const TOTALS = [32, "15", "17", "Training: 15", "Databases: 6"];
  const REGIONS = [null, "≥12, AFRICA 12", "≥0", "Training: ≥12, AFRICA 12", "Databases: ≥6, others 6"];

  it("are computed again at the publication, whatever was stored with the themes", async () => {
    const { consultationId, as } = await importConsultation(server, KNOWN_ANSWERS);
    const revealing = JSON.stringify([{ regionId: null, bureauCount: 5 }]);
    await server.sql("UPDATE theme SET groups = $2 WHERE consultation_id = $1", [consultationId, revealing]);
    await expectSuccess(
      (await as("secretariat")).mutate("publishThemes", { consultationId, expectedVersion: 1, figures: "REGIONS" }),
    );
    expect(await summary(await as("head-fr"), consultationId)).toEqual(REGIONS);
  });

  it.each([
    [undefined, TOTALS, "REGIONS"],
    ["REGIONS", REGIONS, "TOTALS"],
  ])(
    "are published once as %s, and the secretariat keeps its exact view and file",
    async (figures, expected, other) => {
      const { conferenceId, consultationId, as } = await importConsultation(server, KNOWN_ANSWERS);
      const [secretariat, chair, head] = [await as("secretariat"), await as("facilitator-africa"), await as("head-fr")];
      const everything = async (): Promise<unknown> => [
        await read(secretariat, consultationId, `results { ${RESULTS} } ${GROUPS} answers { parts { text } }`),
        await downloadRows(secretariat, "internal-consultation", consultationId),
      ];
      const before = await everything();
      expect(await summary(secretariat, consultationId)).toEqual([
        32,
        "15, AFRICA 12, EUROPE 3",
        "17, AFRICA 8, AMERICAS 3, EUROPE 6",
        "Training: 15, AFRICA 12, EUROPE 3",
        "Databases: 6, AFRICA 3, AMERICAS 3",
        "A rare wish: 1, AMERICAS 1",
      ]);
      expect(await summary(secretariat, consultationId, `results(publishedAs: ${figures ?? "TOTALS"})`)).toEqual(
        expected,
      );
      const { token } = await secretariat.mutate("createApiToken", { conferenceId, name: "Results board" }, "token");
      const program = server.client(token);
      const early = `publishedFigures results(publishedAs: TOTALS) { answerCount } ${GROUPS} answers { id }`;
      const nothing = { publishedFigures: null, results: null, totals: [], themes: [], answers: [] };
      for (const reader of [chair, program]) expect(await read(reader, consultationId, early)).toEqual(nothing);
      expect(await downloadRows(secretariat, "consultation", consultationId)).toEqual([]);

      const input = { consultationId, expectedVersion: 1, figures };
      await expectSuccess(secretariat.mutate("publishThemes", input));
      await expectSuccess(secretariat.mutate("publishThemes", input));
      expect(await secretariat.mutate("publishThemes", { ...input, figures: other })).toMatchObject({
        reason: "CONSULTATION_STATE",
      });
      expect(await everything()).toEqual(before);
      for (const reader of [chair, head, program])
        for (const field of ["results", `results(publishedAs: ${other})`])
          expect(await summary(reader, consultationId, field)).toEqual(expected);
      const published = await downloadRows(chair, "internal-consultation", consultationId);
      expect(published.map(({ record }: any) => record)).toEqual(expect.arrayContaining(["TOTAL", "THEME"]));
      for (const reader of [secretariat, head, program])
        expect(await downloadRows(reader, "consultation", consultationId)).toEqual(published);
      expect(await read(head, consultationId, "publishedFigures")).toEqual({ publishedFigures: figures ?? "TOTALS" });
      const events = await server.sql("SELECT body::text AS event FROM live_event WHERE strpos(body::text, $1) > 0", [
        consultationId,
      ]);
      expect(events).toEqual([{ event: expect.stringContaining(figures ?? "TOTALS") }]);
    },
  );

  it("are in the files with their number of answers, and with the names of regions only in the secretariat's internal one", async () => {
    const keys = { state: "PUBLISHED", publishedFigures: "TOTALS" };
    const { consultationId, as } = await importConsultation(server, KNOWN_ANSWERS, keys);
    const rowsFor = async (kind: string): Promise<string[]> =>
      (await downloadRows(await as("secretariat"), kind, consultationId))
        .filter(
          (row: any) =>
            row.record !== "ANSWER" &&
            (row.text === "Training" || row.text === "Yearly" || (row.question_number === "2" && !row.option)),
        )
        .map((row: any) => [row.record, row.region_name, row.bureau_count, row.is_exact].filter(Boolean).join(" "));
    expect(await rowsFor("consultation")).toEqual([
      "TOTAL 15",
      "THEME 15",
      "ANSWER_COUNT 32 true",
      "OPTION_COUNT 15 true",
      "THEME_COUNT 15 true",
    ]);
    expect(await rowsFor("internal-consultation")).toEqual(
      expect.arrayContaining(["TOTAL Africa 12", "OPTION_COUNT 15 true", "REGION_OPTION_COUNT Europe 3 true"]),
    );
  });

  it.each([
    [true, ["≥12", "≥0"]],
    [undefined, ["12", "20"]],
  ])(
    "reach no chair early, and are coarse only if chairs knew their region (%s)",
    async (hasRegionalPreview, shown) => {
      const alike = Object.fromEntries(
        ["FR", "DE", "ES"].map((country) => [country, { ...KNOWN_ANSWERS[country]!, choice: 2 }]),
      );
      const answers = { ...KNOWN_ANSWERS, ...alike };
      const { consultationId, as } = await importConsultation(server, answers, { hasRegionalPreview });
      const chair = await as("facilitator-africa");
      expect(await summary(chair, consultationId)).toBeNull();
      await expectSuccess(
        (await as("secretariat")).mutate("publishThemes", { consultationId, expectedVersion: 1, figures: "TOTALS" }),
      );
      expect(await summary(chair, consultationId)).toEqual([32, ...shown, "Training: 15", "Databases: 6"]);
    },
  );

  it("cannot be named in the file of a consultation that is not published", async () => {
    const file = JSON.stringify(consultationFile({}, { publishedFigures: "TOTALS" }, "EARLY"));
    const refused = await (
      await server.administrator()
    ).send(
      "mutation($file: String!) { importConference(input: { file: $file }) { ... on ConferenceFileRejected { problems { message } } } }",
      { file },
    );
    expect(refused.data.importConference.problems).toEqual([
      { message: expect.stringContaining("Only a consultation that is PUBLISHED has published figures.") },
    ]);
  });
});
