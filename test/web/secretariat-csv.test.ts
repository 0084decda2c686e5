// Covers: domain/accreditation/ pages/secretariat/
import { describe, expect, it } from "@jest/globals";
import {
  encodingOf,
  isWorkbook,
  likelyEncoding,
} from "../../clients/web/src/pages/secretariat/enrolment/text-encoding.js";
import { writeCsv } from "../../clients/web/src/pages/secretariat/enrolment/write-csv.js";

const utf16 = (text: string): Buffer => Buffer.from(text, "utf16le");

describe("lists of delegates in CSV", () => {
  it.each([
    ["utf-8", Buffer.from("Pays,Nom\nCI,Aya"), "Pays,Nom\nCI,Aya"],
    ["utf-8", Buffer.from("\ufeffالدولة,الاسم"), "الدولة,الاسم"],
    ["utf-16le", utf16("\ufeffPaís\tNombre"), "País\tNombre"],
    ["utf-16be", utf16("\ufeffPaís\tNombre").swap16(), "País\tNombre"],
    ["utf-16le", utf16("الدولة,الاسم\nمصر,منى"), "الدولة,الاسم\nمصر,منى"],
    ["utf-8", Buffer.from("Country,Name,Function\nZM,Ada\0,Adviser"), "Country,Name,Function\nZM,Ada\0,Adviser"],
  ])("are read as %s", (encoding, bytes, text) => {
    expect(encodingOf(bytes)).toBe(encoding);
    expect(new TextDecoder(encoding).decode(bytes)).toBe(text);
  });

  it("have an older encoding that somebody must confirm, if they are not UTF-8", () => {
    const western = Buffer.from("Pays;Nom\nCôte d'Ivoire;José Núñez", "latin1");
    expect([encodingOf(western), likelyEncoding(western)]).toEqual([null, "windows-1252"]);
    const arabic = Buffer.from([0xc7, 0xe1, 0xcf, 0xe6, 0xe1, 0xc9, 0x3b, 0xe3, 0xd5, 0xd1]); // الدولة;مصر
    expect([encodingOf(arabic), likelyEncoding(arabic)]).toEqual([null, "windows-1256"]);
  });

  it("are not workbooks", () => {
    expect(isWorkbook(Buffer.from("PK\u0003\u0004rest"))).toBe(true);
    expect(isWorkbook(Buffer.from([0xd0, 0xcf, 0x11, 0xe0, 0xa1]))).toBe(true);
    expect(isWorkbook(Buffer.from("PK,ZM"))).toBe(false);
  });

  it("are written so that a spreadsheet runs no formula", () => {
    const rows = [
      ["a", 'say "no"'],
      ["one\ntwo", "=1+1"],
    ];
    expect(writeCsv(rows)).toBe(`\ufeff"a","say ""no"""\r\n"one\ntwo","'=1+1"\r\n`);
  });
});
