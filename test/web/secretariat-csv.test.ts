// Covers: domain/accreditation/ pages/secretariat/
import { describe, expect, it } from "@jest/globals";
import { openList } from "../../clients/web/src/pages/secretariat/enrolment/list-file.js";
import { writeCsv } from "../../clients/web/src/pages/secretariat/enrolment/write-csv.js";

const utf16 = (text: string): Buffer => Buffer.from(text, "utf16le");

describe("lists of delegates in CSV", () => {
  const open = (bytes: Buffer | string) => openList(new Blob([bytes]));

  it("are read as UTF-8, without a byte order mark", async () => {
    expect(await open("\ufeffالدولة,الاسم")).toEqual({ file: "الدولة,الاسم" });
  });

  it.each([
    ["Windows-1252", Buffer.from("Pays;Nom\nCôte d'Ivoire;José Núñez", "latin1")],
    ["UTF-16", utf16("\ufeffPaís\tNombre")],
    ["UTF-16 without a byte order mark", utf16("Country,Name")],
  ])("are refused in %s", async (_name, bytes) => {
    expect(await open(bytes)).toBe("list.notUtf8");
  });

  it("are not workbooks", async () => {
    expect(await open("PK\u0003\u0004rest")).toHaveProperty("workbook");
    expect(await open(Buffer.from([0xd0, 0xcf, 0x11, 0xe0, 0xa1]))).toHaveProperty("workbook");
    expect(await open("PK,ZM")).toEqual({ file: "PK,ZM" });
  });

  it("are written so that a spreadsheet runs no formula", () => {
    const rows = [
      ["a", 'say "no"'],
      ["one\ntwo", "=1+1"],
    ];
    expect(writeCsv(rows)).toBe(`\ufeff"a","say ""no"""\r\n"one\ntwo","'=1+1"\r\n`);
  });
});
