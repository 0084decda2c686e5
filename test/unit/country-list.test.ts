import { describe, expect, it } from "@jest/globals";
import { COUNTRY_CODES, countryName, LANGUAGES } from "../../src/domain/conference/countries/country-names.rules.js";
import { readCountryList } from "../../src/domain/conference-import/read-country-list.rules.js";

/** Returns the code of each clear name, and each other one with a question mark and what it can mean. */
const read = (text: string): string =>
  readCountryList(text)!
    .map(({ text: name, countryCodes, isClear }) => (isClear ? countryCodes[0] : `${name}?${countryCodes.join("/")}`))
    .join(" ");

describe("a pasted list of countries", () => {
  it.each([
    ["Austria\r\n\r\nAllemagne\rHungría\nمصر\n", "AT DE HU EG"],
    ["at, DE; hun | U.S.A.\tFR", "AT DE HU US FR"],
    ["AT DE AND FR", "AT DE AD FR"],
    ["1. Austria\n2) Kenya\n(3) Peru\n4\tChad\n5 - Mali\nb) Togo\niv. Fiji\n٨. مصر", "AT KE PE TD ML TG FJ EG"],
    ["1. Austria 2. Kenya, 3. Peru", "AT KE PE"],
    ["- Austria\n• Kenya\n* Peru\n\uf0b7\tChad\n\u200fMali\u00a0", "AT KE PE TD ML"],
    ["France, Spain, and Italy.", "FR ES IT"],
    ["Trinidad and Tobago and Bosnia and Herzegovina", "TT BA"],
    ["la France et le Maroc; España e Italia", "FR MA ES IT"],
    ["مصر، تونس والبوسنة والهرسك", "EG TN BA"],
    ["Korea, Republic of, Japan, Congo, Democratic Republic of the, Iran (Islamic Republic of)", "KR JP CD IR"],
    ["Guinea, Guinea-Bissau, Niger, Nigeria, Sudan, South Sudan", "GN GW NE NG SD SS"],
    ['"Austria","Kenya"\nPeru (PE)\nTD - Chad', "AT KE PE TD"],
  ])("reads %j", (text, expected) => expect(read(text)).toBe(expected));

  it.each([
    ["Korea, Congo", "Korea?KP/KR Congo?CD/CG"],
    ["No.\tCountry\n1\tNorway", "No.?NO Country? NO"],
    ["Austira, Atlantis, Kenya", "Austira? Atlantis? KE"],
    ["Switzerland (observer)", "Switzerland (observer)?CH"],
    ["Austria (AU)", "Austria (AU)?AT/AU"],
    ["Food and Agriculture Organization, Peru", "Food and Agriculture Organization? PE"],
    ["مصر، الصين، منطقة ماكاو الإدارية الخاصة", "EG الصين?CN MO"],
    ["AT XX", "AT XX?"],
  ])("asks instead of guessing or dropping a name: %j", (text, expected) => expect(read(text)).toBe(expected));

  it("is refused with more than 2,000 names, also if they are codes between spaces", () => {
    expect(readCountryList("AT DE\n".repeat(1_000))).toHaveLength(2_000);
    expect(readCountryList("AT DE\n".repeat(1_001))).toBeNull();
  });

  it.each(LANGUAGES)("finds every official name in %s, in lines and between commas", (language) => {
    for (const [separator, ambiguous] of [
      ["\n", ["CG"]],
      [", ", ["CG", "MO"]],
    ] as [string, string[]][]) {
      const codes = COUNTRY_CODES.filter((code) => !ambiguous.includes(code));
      expect(read(codes.map((code) => countryName(code, language)).join(separator)).split(" ")).toEqual(codes);
    }
  });
});
