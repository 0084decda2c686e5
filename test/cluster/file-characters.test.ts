// Covers: domain/documents/
import { beforeAll, describe, expect, it } from "@jest/globals";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import fc from "../support/fast-check.js";
import { docxParagraphs, pdfWords } from "../support/file-contents.js";
import { download, downloadRows } from "../support/files.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { adopt, propose } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { readSeed } from "../support/seed.js";
import { useServer } from "../support/server.js";
import { structured } from "../support/structured-text.js";
import { renderDocx } from "../../src/domain/documents/formats/render-docx.js";
import { renderCsv } from "../../src/domain/documents/formats/render-csv.js";
import { renderPdf } from "../../src/domain/documents/formats/render-pdf.js";
import type { Block } from "../../src/domain/documents/document.js";

const SEED = readSeed({ variable: "RANDOM_SEED" });
/** A4 with margins of 22 mm, in points. The last letter of a broken run can stand in the margin. */
const [LEFT, RIGHT, LETTER] = [62, 534, 11];

const server = useServer({});
let conferenceId: string;
let plenary: OpenRoundTable;
let secretariat: Client;
const endorsed: string[] = [];
beforeAll(async () => {
  const conference = await buildConference(server, { africanDelegations: 1 });
  plenary = await openRoundTable(conference, "plenary", ["head-ca", "head-us"]);
  [conferenceId, secretariat] = [conference.id, await conference.as("secretariat")];
});

/** Makes a text the only conclusion. Its translations repeat the original. */
async function conclude(input: object): Promise<void> {
  const recommendationId = await propose(plenary, "head-ca", { title: "Title", ...input });
  const query = "query ($id: ID!) { recommendation(id: $id) { currentVersion { paragraphs { paragraphId text } } } }";
  const { paragraphs } = (await secretariat.send(query, { id: recommendationId })).data.recommendation.currentVersion;
  for (const locale of ["AR", "FR", "ES"]) {
    const translation = { recommendationId, expectedVersion: 1, locale, paragraphs, isConformed: true };
    await expectSuccess(secretariat.mutate("fileTranslation", translation));
  }
  await adopt(plenary, recommendationId);
  const draft = { conferenceId, preamble: [], expectedVersion: endorsed.length, recommendationIds: [recommendationId] };
  await expectSuccess(secretariat.mutate("arrangeConclusions", draft));
  endorsed.push(recommendationId);
}

async function file(name: string): Promise<Uint8Array> {
  const response = await download(secretariat, `/files/internal-conclusions/${conferenceId}/${name}`);
  expect(response.status).toBe(200);
  return new Uint8Array(await response.arrayBuffer());
}

describe("the conclusions as files", () => {
  it("have the labels of their language, and indent each level", async () => {
    await conclude({
      paragraphs: structured("Aware,", "# Steps", "Asks:", "- first", "-- inner", "@ Plan", "~ Prose", "Again"),
    });
    const lines = async (name: string) => (await docxParagraphs(await file(name))).join("|");
    expect(await lines("en.docx")).toContain(
      "Aware,|I.\tSteps|1.\tAsks:|(a)\tfirst|(i)\tinner|Annex\nPlan|Prose|1.\tAgain",
    );
    expect(await lines("fr.docx")).toContain("a)\tfirst|i)\tinner|Annexe\nPlan");
    const words = pdfWords(await file("en.pdf"));
    const [aware, asks, first, inner] = ["Aware,", "Asks:", "first", "inner"].map((text) =>
      Math.round(words.find((one) => one.text === text)!.left),
    );
    expect([asks! - aware!, first! - asks!, inner! - first!]).toEqual([28, 28, 28]);
    const rows = await downloadRows(secretariat, "internal-conclusions", conferenceId, "ar");
    expect(rows[3]).toMatchObject({ paragraph: "1 (a)", level: "SUBPARAGRAPH", label: "(أ)", text: "first" });
  });

  it(`lose no visible character of a pasted text, and keep it on the page (seed ${SEED})`, async () => {
    for (const paragraphs of await fc.sample(pastedText(), { seed: SEED, numRuns: 5 })) {
      const text = paragraphs.join("\n\n");
      await conclude({ text });
      const wanted = text.replaceAll("\uf0b7", "•");
      for (const language of ["en", "ar"]) {
        const rows: { text: string }[] = await downloadRows(
          secretariat,
          "internal-conclusions",
          conferenceId,
          language,
        );
        expect(lost(wanted, rows.map((row) => row.text).join(""))).toEqual([]);
        expect(lost(wanted, (await docxParagraphs(await file(`${language}.docx`))).join(""))).toEqual([]);
        const words = pdfWords(await file(`${language}.pdf`));
        expect(lost(wanted, words.map((word) => word.text).join(""))).toEqual([]);
        expect(words.filter(({ left, right }) => left < LEFT - LETTER || right > RIGHT + LETTER)).toEqual([]);
      }
    }
  }, 120_000);
});

describe("a text that was stored without being cleaned", () => {
  const text = "Approves:\nZambia\t12\t500\nMali\t7\t250\n\uf0b7\tin time\u2028end";
  const masthead = { conferenceId: "", organisation: "", conference: "", symbol: "", details: [], emblem: null };
  const pagesOf = (...blocks: Block[]) => ({ language: "en", title: "Title", masthead, blocks });

  it("has aligned columns, line breaks and bullets", async () => {
    const pages = pagesOf({ kind: "paragraph", text });
    const words = new Map(pdfWords(renderPdf(pages)).map((word) => [word.text, word]));
    expect(words.get("12")!.left).toBeGreaterThan(words.get("Zambia")!.right + 10);
    expect(words.get("7")!.left).toBeCloseTo(words.get("12")!.left);
    expect(words.get("in")!.left).toBeGreaterThan(words.get("•")!.right + 10);
    expect(words.get("end")!.top).toBeGreaterThan(words.get("time")!.top);
    expect(await docxParagraphs(await renderDocx(pages))).toContain(
      text.replace("\uf0b7", "•").replace("\u2028", "\n"),
    );
    expect(renderCsv({ columns: ["text"], rows: [{ text }] }).toString()).toContain("•\tin time");
  });

  it("shows the codes of characters that no font has", () => {
    const words = pdfWords(renderPdf(pagesOf({ kind: "paragraph", text: "é \u{50000} \ue000 ع" })));
    expect(words.map((word) => word.text).slice(0, 4)).toEqual(["é", "[U+50000]", "[U+E000]", "ع"]);
  });

  it("divides no figure of a wide table, and no word between double spaces", () => {
    const figures = Array.from({ length: 30 }, (_, index) => String(1_250_000 + index * 1_111));
    const words = Array.from({ length: 30 }, () => "authorities");
    const signed = ["€", "-"].map((sign) => figures.map((figure) => sign + figure));
    const texts = [...[figures, ...signed].map((row) => row.join("\t")), words.join("  ")];
    const printed = pdfWords(renderPdf(pagesOf(...texts.map((one) => ({ kind: "paragraph", text: one }) as const))));
    expect(printed.map((word) => word.text).slice(0, 120)).toEqual([...figures, ...signed.flat(), ...words]);
  });

  it("keeps long runs in titles and in the cells of tables", () => {
    const table = { kind: "table", widths: [10, 90], rows: [["W".repeat(30), "!".repeat(300)]] } as const;
    const words = pdfWords(renderPdf(pagesOf({ kind: "title", text: "M".repeat(50) }, table)));
    expect(lost("M".repeat(50) + table.rows[0].join(""), words.map((word) => word.text).join(""))).toEqual([]);
    expect(words.filter(({ text: one, right }) => right > (one.includes("W") ? LEFT + 47 : RIGHT + LETTER))).toEqual(
      [],
    );
  });
});

/** Paragraphs that start with a word, so that nothing in them is read as a typed number. */
function pastedText(): fc.Arbitrary<string[]> {
  const words =
    "committee|réunion|año|Ọ̀yọ́|中\u0301|اللجنة|توصي|Ελλάδα|Київ|12,500|«oui»|<b>&|#x$*_|\\|€5|½|中文|\u{1fae0}|\u{50000}|\ue000";
  const word = fc.constantFrom(...words.split("|"));
  const repeated = fc.constantFrom(..."xW._=)(—م9€", "( ", "! ", "a\u00a0", "a\t");
  const run = fc.tuple(repeated, fc.integer({ min: 20, max: 400 })).map(([one, count]) => one.repeat(count));
  const gap = fc.constantFrom(" ", " ", " ", "\t", "\t\t", "\u00a0", "\nand ", "\vor ", "\n\uf0b7\t", "\u00ad");
  const piece = fc.tuple(gap, fc.oneof({ arbitrary: word, weight: 6 }, { arbitrary: run, weight: 1 }));
  const paragraph = fc
    .tuple(fc.constantFrom("Urges", "تحث"), fc.array(piece, { maxLength: 30, size: "max" }))
    .map((parts) => `${parts.flat(2).join("")};`);
  return fc.array(paragraph, { minLength: 8, maxLength: 12 });
}

/** Returns the visible characters of which a file has fewer than the text. The order is lost in PDF files, and codes count. */
function lost(text: string, shown: string): string[] {
  const counts = new Map<string, number>();
  const count = (value: string, by: number): void => {
    for (const [one] of value.matchAll(/[^\s\p{Cf}]/gu)) counts.set(one, (counts.get(one) ?? 0) + by);
  };
  count(text, 1);
  count(shown, -1);
  // A missing character counts as shown if the characters of its code are left over. A line break can divide the code.
  const showsCodes = (character: string, times: number): boolean => {
    const code = `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, "0")}`;
    count(code, times);
    return [...code].every((one) => counts.get(one)! <= 0);
  };
  const missing = [...counts].filter(([, left]) => left > 0);
  return missing.filter(([one, left]) => !showsCodes(one, left)).map(([one, left]) => `${left} × ${one}`);
}
