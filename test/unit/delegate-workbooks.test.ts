import { readFileSync } from "node:fs";
import { describe, expect, it } from "@jest/globals";
import { strToU8, zipSync } from "fflate";
import {
  type ListAnswers,
  readDelegateList,
} from "../../src/domain/accreditation/delegate-list/delegate-list.rules.js";
import { readSheets } from "../../src/domain/accreditation/delegate-list/workbook/read-sheets.js";
import { textCell, withHiddenSheet, withRows, workbookOf } from "../support/workbooks.js";

const DELEGATIONS = ["ZM", "KE", "US", "MA"].map((country) => ({ country, names: [] }));
const NONE: ListAnswers = {
  columns: new Map(),
  functions: new Map(),
  languages: new Map(),
  countries: new Map(),
  countryFromAbove: null,
};
const HEADINGS = ["Country", "Name", "Function"];
const ADA = [HEADINGS, ["Zambia", "Ada", "Adviser"]];
const BEN = [HEADINGS, ["Kenya", "Ben", "Delegate"]];

async function read(workbook: Buffer, answers: Partial<ListAnswers> = {}) {
  const reading = readDelegateList(await readSheets(workbook), DELEGATIONS, { ...NONE, ...answers });
  if ("kind" in reading) throw new Error(reading.message);
  const lines = reading.people?.people.map((one) =>
    [one.sheet ?? [], one.number, one.country ?? "?", one.name, one.function ?? "?"].flat().join(" "),
  );
  return { ...reading, lines };
}

describe("a workbook with a list of delegates", () => {
  it("can have a title, empty rows and columns, and merged countries", async () => {
    const workbook = await workbookOf({
      List: [
        [null, { value: "Participants", columnSpan: 4 }, null, null, null],
        [],
        [null, "No", ...HEADINGS],
        [null, 1, { value: "Zambia", rowSpan: 2 }, "Ada", "Head"],
        [null, 2, null, "José", "Adviser"],
        [],
        [null, 3, "Kenya", "Ben", "Delegate"],
      ],
    });
    const { lines, people } = await read(workbook);
    expect(lines).toEqual(["4 ZM Ada HEAD", "5 ZM José ADVISER", "7 KE Ben DELEGATE"]);
    expect(people!.linesWithoutCountry).toEqual([]);
  });

  it("is found behind a cover sheet, and a hidden sheet is read only on request", async () => {
    const workbook = withHiddenSheet(await workbookOf({ Cover: [["Annual meeting"]], Old: BEN, List: ADA }), "Old");
    expect(await read(workbook)).toMatchObject({
      lines: ["2 ZM Ada ADVISER"],
      sheets: [{ isRead: false }, { name: "Old", isHidden: true, isRead: false }, { isRead: true }],
    });
    expect((await read(workbook, { sheets: ["Old"] })).lines).toEqual(["2 KE Ben DELEGATE"]);
  });

  it("needs no cell references", async () => {
    expect((await read(readFileSync("test/inputs/list-without-cell-references.xlsx"))).lines).toHaveLength(4);
  });

  it("counts empty rows and cells without references, and reads CDATA", async () => {
    const cell = '<c t="inlineStr"><is><t>Ben <![CDATA[<c> & Co]]></t></is></c>';
    const [sheet] = await readSheets(withRows(await workbookOf({ List: ADA }), `<row/><row><c/>${cell}</row>`));
    expect(sheet!.rows.at(-1)).toEqual({ number: 4, cells: ["", "Ben <c> & Co", ""] });
  });

  it.each([
    ["GS3", `<row>${"<c/>".repeat(200)}`],
    ["A20001", `${"<row/>".repeat(19_998)}<row>`],
  ])("is refused with a value in %s that has no reference", async (address, before) => {
    const workbook = withRows(await workbookOf({ List: ADA }), `${before}<c><v>1</v></c></row>`);
    const refusal: unknown = await readSheets(workbook).catch((error: unknown) => error);
    expect(JSON.stringify(refusal)).toContain(`The cell ${address} of`);
  });

  it("asks which of several lists to read", async () => {
    const workbook = await workbookOf({ Confirmed: ADA, Cancelled: BEN });
    expect(await read(workbook)).toMatchObject({ people: null, sheets: [{ isRead: null }, { isRead: null }] });
    expect((await read(workbook, { sheets: ["Confirmed"] })).lines).toEqual(["2 ZM Ada ADVISER"]);
  });

  it("can have one sheet for each country, with different columns", async () => {
    const workbook = await workbookOf({
      Zambia: [["Delegation of Zambia"], ["Name", "Function"], ["Ada", "Head"]],
      USA: [
        ["Fonction", "Nom"],
        ["Conseiller", "Grace"],
      ],
      France: [
        ["Name", "Function"],
        ["Zoé", "Head"],
      ],
    });
    expect((await read(workbook)).lines).toEqual([
      "Zambia 3 ZM Ada HEAD",
      "USA 2 US Grace ADVISER",
      "France 2 ? Zoé HEAD",
    ]);
  });

  const NAMES = ["Name", "Function"];
  it.each([[["Untied States"]], [[null, "Untied States"]], [["United States", null, "ncb@x.org"]]])(
    "does not give the country of the sheet to the people below %j",
    async (line) => {
      const workbook = await workbookOf({ Kenya: [[...NAMES, "E-mail"], ["Ada", "Head"], line, ["John", "Delegate"]] });
      const functions = new Map([["", null]]);
      expect((await read(workbook, { functions })).lines).toEqual(["2 KE Ada HEAD", "4 ? John DELEGATE"]);
      const countries = new Map([[line.find(Boolean)!, "US"]]);
      expect((await read(workbook, { functions, countries })).lines).toEqual(["2 KE Ada HEAD", "4 US John DELEGATE"]);
    },
  );

  it.each([
    ["United States", ["Kenya / United States"]],
    ["Annual meeting – Delegation of the USA", ["Kenya / USA"]],
    ["Délégation de la Zambie", ["Kenya / Zambie"]],
    ["Delegation of Kenya", []],
    ["List of delegates, Lusaka, Zambia", []],
  ])("compares the title “%s” with the sheet “Kenya”", async (title, questions) => {
    const { people } = await read(await workbookOf({ Kenya: [[title], NAMES, ["John", "Head"]] }));
    expect(people!.unknownCountries.map(({ text }) => text)).toEqual(questions);
    expect(people!.people).toMatchObject([{ country: questions.length > 0 ? null : "KE" }]);
  });

  it("does not pass over a sheet with two different tables", async () => {
    const workbook = await workbookOf({ Zambia: ADA, Kenya: [...BEN, NAMES, ["Eve", "Head"]] });
    await expect(read(workbook)).rejects.toThrow("Sheet “Kenya”: Lines 1 and 3 have different headings.");
  });

  it("does not take the sheet “Mar” for Morocco", async () => {
    const { people } = await read(
      await workbookOf({
        Mar: [
          ["Name", "Function"],
          ["Ada", "Head"],
        ],
      }),
    );
    expect(people!.unknownCountries).toMatchObject([{ text: "Mar", names: ["Ada"] }]);
  });

  it("takes no country from another sheet, or for the error of a formula", async () => {
    const failed = `<row r="3"><c r="A3" t="e"><v>#N/A</v></c>${textCell("B3", "Eve")}${textCell("C3", "Head")}</row>`;
    const workbook = withRows(await workbookOf({ A: ADA, B: [HEADINGS, [null, "Urs", "Head"], BEN[1]!] }), failed);
    const { lines } = await read(workbook, { sheets: ["A", "B"], countryFromAbove: true });
    expect(lines).toEqual(["A 2 ZM Ada ADVISER", "A 3 ? Eve HEAD", "B 2  Urs HEAD", "B 3 KE Ben DELEGATE"]);
  });

  it("can have a format in its last cell, but no value", async () => {
    const workbook = await workbookOf({ List: ADA });
    const withCell = (cell: string): Buffer => withRows(workbook, `<row r="1048576">${cell}</row>`);
    expect((await read(withCell('<c r="XFD1048576" s="0"/>'))).lines).toEqual(["2 ZM Ada ADVISER"]);
    await expect(readSheets(withCell(textCell("XFD1048576", "x")))).rejects.toMatchObject({
      problem: { reason: "WORKBOOK_TOO_LARGE", detail: expect.stringContaining("XFD1048576 of the sheet “List”") },
    });
  });

  it("is too large by what really comes out, whatever size it declares", async () => {
    const zip = Buffer.from(zipSync({ "xl/workbook.xml": new Uint8Array(33 * 1024 * 1024) }, { level: 1 }));
    zip.writeUInt32LE(100, 22);
    zip.writeUInt32LE(100, zip.lastIndexOf("PK\x01\x02") + 24);
    await expect(readSheets(zip)).rejects.toMatchObject({ problem: { reason: "WORKBOOK_TOO_LARGE" } });
  });

  const compound = (stream: string): Buffer =>
    Buffer.concat([Buffer.from("d0cf11e0a1b11ae1", "hex"), Buffer.alloc(504), Buffer.from(stream, "utf16le")]);
  it.each([
    ["WORKBOOK_IS_XLS", compound("Workbook")],
    ["WORKBOOK_PROTECTED", compound("EncryptedPackage")],
    ["WORKBOOK_IS_ODS", Buffer.from(zipSync({ mimetype: strToU8("application/vnd.oasis.opendocument.spreadsheet") }))],
  ])("is refused with the cause %s", async (reason, file) => {
    await expect(readSheets(file)).rejects.toMatchObject({ problem: { reason } });
  });
});
