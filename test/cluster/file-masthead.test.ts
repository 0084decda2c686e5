// Covers: domain/documents/
import { execFileSync } from "node:child_process";
import { beforeAll, expect, it } from "@jest/globals";
import JSZip from "jszip";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { picture, uploadEmblem } from "../support/emblems.js";
import { docxParagraphs, pdfWords } from "../support/file-contents.js";
import { download } from "../support/files.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { propose } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";

/** Typst and Word would fail if they read this as markup. */
const NAME = "Rivers #panic() </w:t>";

const server = useServer({});
let secretariat: Client;
let conferenceId: string;
let record: string;
/** The paths of all kinds of files without their language, by their symbols. */
let files: Record<string, string>;
beforeAll(async () => {
  const conference = await buildConference(server, { africanDelegations: 1 });
  const plenary = await openRoundTable(conference, "plenary", ["head-ca", "head-us"]);
  [conferenceId, secretariat] = [conference.id, await conference.as("secretariat")];
  const text = Array.from({ length: 40 }, (_, index) => `Asks for report ${index};`).join("\n\n");
  const recommendationId = await propose(plenary, "head-ca", { title: "Reports", text });
  for (const locale of ["AR", "FR", "ES"])
    await secretariat.mutate("fileTranslation", {
      recommendationId,
      expectedVersion: 1,
      locale,
      text,
      isConformed: true,
    });
  const ballotId = await openBallot({ ...plenary, recommendationId });
  await plenary.heads.get("head-ca")!.mutate("castVote", { ballotId, choice: "FOR" });
  for (const step of ["closeBallot", "declareDecision"]) await expectSuccess(plenary.chair.mutate(step, { ballotId }));
  const draft = { conferenceId, preamble: [], expectedVersion: 0, recommendationIds: [recommendationId] };
  await expectSuccess(secretariat.mutate("arrangeConclusions", draft));
  await expectSuccess(
    secretariat.mutate("setOrganisationName", { conferenceId, names: [{ locale: "EN", text: NAME }] }),
  );
  expect(await uploadEmblem(secretariat, conferenceId, await picture(90, 60).jpeg().toBuffer())).toBe("204");
  const start = `${conference.series}/1`;
  record = `summary-record/${plenary.id}`;
  files = {
    [`${start}/PL/SR`]: record,
    [`${start}/PL/INF`]: `attendance/${plenary.id}`,
    [`${start}/PL/PRI`]: `priorities/${plenary.id}`,
    [`${start}/PL/R.1`]: `negotiating-text/${plenary.recommendationId}`,
    [`${start}/PL/R.2/VOTE`]: `ballot-result/${ballotId}`,
    [`${start}/CONCL`]: `internal-conclusions/${conferenceId}`,
  };
});

async function file(path: string): Promise<Uint8Array> {
  const response = await download(secretariat, `/files/${path}`);
  expect([path, response.status]).toEqual([path, 200]);
  return new Uint8Array(await response.arrayBuffer());
}

const pagesOf = (input: Uint8Array): string[] =>
  execFileSync("pdftotext", ["-", "-"], { input, encoding: "utf8" }).split("\f").slice(0, -1);
const hasPicture = (pdf: Uint8Array): boolean => /\/Subtype ?\/Image/.test(Buffer.from(pdf).toString("latin1"));

it.each(["ar", "en", "fr", "es"])(
  "every PDF file in %s has the name and the emblem, and on each page its symbol and number",
  async (language) => {
    for (const [symbol, path] of Object.entries(files)) {
      const pdf = await file(`${path}/${language}.pdf`);
      const pages = pagesOf(pdf);
      expect(pages[0]).toContain("#panic()");
      expect([path, hasPicture(pdf)]).toEqual([path, true]);
      for (const [index, page] of pages.entries()) {
        expect(page).toContain(symbol);
        expect(page).toContain(`${index + 1}/${pages.length}`);
      }
    }
  },
);

it.each(["ar", "en", "fr", "es"])("every DOCX file in %s has them too", async (language) => {
  for (const [symbol, path] of Object.entries(files)) {
    const docx = await file(`${path}/${language}.docx`);
    const top = (await docxParagraphs(docx)).slice(0, 2).map((text) => text.replace(/\p{Cf}/gu, ""));
    expect(top).toEqual([NAME, symbol]);
    const zip = await JSZip.loadAsync(docx);
    const parts = (name: RegExp): Promise<string[]> => Promise.all(zip.file(name).map((one) => one.async("string")));
    expect(zip.file(/^word\/media\/.*png$/)).toHaveLength(1);
    expect(await parts(/^word\/header/)).toEqual([expect.stringContaining(symbol)]);
    expect(await parts(/^word\/footer/)).toEqual(Array(2).fill(expect.stringMatching(/>PAGE<.*>NUMPAGES</)));
    expect((await parts(/^word\/document/))[0]!.includes("<w:bidiVisual/>")).toBe(language === "ar");
  }
});

it("the summary record has the adopted wording and no ids", async () => {
  const pages = pagesOf(await file(`${record}/en.pdf`));
  expect(pages.length).toBeGreaterThan(1);
  for (const text of [pages.join(), (await docxParagraphs(await file(`${record}/en.docx`))).join()]) {
    expect(text).toMatch(/Text as adopted.*Reports.*Asks for report 39;/s);
    expect(text).not.toMatch(/[\da-f]{8}-[\da-f]{4}-/);
  }
});

it.each(["ar", "fr"])("published conclusions in %s have both hashes at the foot of each page", async (language) => {
  await secretariat.mutate("publishConclusions", { conferenceId });
  const pdf = await file(`conclusions/${conferenceId}/${language}.pdf`);
  const hashes = pdfWords(pdf).filter(({ text }) => /[\da-f]{64}/.test(text));
  expect(hashes.map(({ top }) => top > 770)).toEqual(Array(2 * pagesOf(pdf).length).fill(true));
});

it("a file is still written if the stored emblem is damaged, and names the series if no organisation is set", async () => {
  const { id, as, roundTableIds } = await buildConference(server, { series: "OTHER", africanDelegations: 1 });
  await server.sql("INSERT INTO emblem (conference_id, width, height, png) VALUES ($1, 9, 9, 'no picture')", [id]);
  const response = await download(await as("secretariat"), `/files/attendance/${roundTableIds.get("plenary")}/en.pdf`);
  const pdf = new Uint8Array(await response.arrayBuffer());
  expect([response.status, hasPicture(pdf)]).toEqual([200, false]);
  expect(pagesOf(pdf)[0]).toContain("Test series");
});
