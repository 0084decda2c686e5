import { describe, expect, it } from "@jest/globals";
import { COUNTRY_CODES, countryName } from "../../src/domain/conference/countries/country-names.rules.js";
import { findCountries } from "../../src/domain/conference/countries/find-countries.rules.js";

const LANGUAGES = ["en", "fr", "es", "ar"];

describe("names of countries", () => {
  it.each([
    ["TR", "Türkiye", "Türkiye", "Türkiye", "تركيا"],
    ["SZ", "Eswatini", "Eswatini", "Eswatini", "إسواتيني"],
    ["MK", "North Macedonia", "Macédoine du Nord", "Macedonia del Norte", "مقدونيا الشمالية"],
    ["CZ", "Czechia", "Tchéquie", "Chequia", "تشيكيا"],
    ["CV", "Cabo Verde", "Cabo Verde", "Cabo Verde", "كابو فيردي"],
    ["VN", "Viet Nam", "Viet Nam", "Viet Nam", "فييت نام"],
    ["MD", "Republic of Moldova", "République de Moldova", "República de Moldova", "جمهورية مولدوفا"],
    ["PS", "State of Palestine", "État de Palestine", "Estado de Palestina", "دولة فلسطين"],
    ["VA", "Holy See", "Saint-Siège", "Santa Sede", "الكرسي الرسولي"],
    ["CI", "Côte d'Ivoire", "Côte d'Ivoire", "Côte d'Ivoire", "كوت ديفوار"],
    ["KR", "Republic of Korea", "République de Corée", "República de Corea", "جمهورية كوريا"],
    ["CN", "China", "Chine", "China", "الصين"],
  ])("are the short names that the United Nations use: %s", (code, ...names) => {
    expect(LANGUAGES.map((tag) => countryName(code, tag))).toEqual(names);
  });

  it("exist for every country in every language", () => {
    expect(COUNTRY_CODES).toHaveLength(250);
    for (const code of COUNTRY_CODES)
      for (const tag of LANGUAGES) expect(countryName(code, tag)).toMatch(/^\p{L}[\p{L}\p{M}\p{P} ]+$/u);
  });
});

describe("findCountries", () => {
  it("recognises the codes and the short names of every country", () => {
    for (const code of COUNTRY_CODES)
      for (const text of [code, code.toLowerCase(), ...LANGUAGES.map((tag) => countryName(code, tag))])
        expect([text, findCountries(text)]).toEqual([text, [code]]);
  });

  it.each([
    ["CIV", "CI"],
    ["  the gambia ", "GM"],
    ["CÔTE D’IVOIRE", "CI"],
    ["Cote d'Ivoire", "CI"],
    ["Ivory Coast", "CI"],
    ["Turkey", "TR"],
    ["TÜRKİYE", "TR"],
    ["تُركيـــا", "TR"],
    ["المانيا", "DE"],
    ["Korea, Republic of", "KR"],
    ["Iran, Islamic Republic of", "IR"],
    ["République française", "FR"],
    ["Reino de los Países Bajos", "NL"],
    ["المملكة المغربية", "MA"],
    ["U.S.A.", "US"],
    ["UK", "GB"],
    ["Vietnam", "VN"],
    ["Rusia", "RU"],
    ["St. Lucia", "LC"],
    ["Trinidad & Tobago", "TT"],
    ["Congo", "CG"],
    ["Democratic Republic of the Congo", "CD"],
    ["DE", "DE"],
    ["la", "LA"],
  ])("recognises “%s”", (text, code) => {
    expect(findCountries(text)).toEqual([code]);
  });

  it.each([
    ["Korea", ["KP", "KR"]],
    ["Islas Vírgenes", ["VG", "VI"]],
    ["Saint-Martin", ["MF", "SX"]],
  ])("returns every country that “%s” can mean", (text, codes) => {
    expect(findCountries(text)).toEqual(codes);
  });

  it.each(["", "  ", "the", "Atlantis", "ZZ", "constructor", "European Union", "Guin"])(
    "returns no country for “%s”",
    (text) => {
      expect(findCountries(text)).toEqual([]);
    },
  );
});
