import { describe, expect, it } from "@jest/globals";
import { COUNTRY_CODES, countryNames } from "../../src/domain/conference/countries/country-names.rules.js";
import { findCountries, otherNamesOf } from "../../src/domain/conference/countries/find-countries.rules.js";
import { nameReader } from "../../src/domain/conference/countries/written-names.rules.js";
import { findMentions } from "../../src/domain/comments/mentions.rules.js";

const seats = (codes: string) => [
  ...codes.split(" ").map((id) => ({ id, countryCode: id, countryNames: countryNames(id), organisation: null })),
  { id: "AU", countryCode: null, countryNames: null, organisation: "African Union" },
];

function mentionsIn(body: string, codes = "KE GN GW NE NG CI TZ BO CG CD"): string[] {
  return findMentions(body, seats(codes)).map(
    ({ delegationId, start, end }) => `${delegationId} ${[...body].slice(start, end).join("")}`,
  );
}

describe("mentions", () => {
  it.each([
    ["😀 @Kenya's idea, (@kenya).", ["KE @Kenya", "KE @kenya"]],
    ["@Guinea-Bissau and @Guinea - both", ["GW @Guinea-Bissau", "GN @Guinea"]],
    ["@Nigeria/@Niger @Nigerian", ["NG @Nigeria", "NE @Niger"]],
    [
      "@Guinée @Cote d’Ivoire @République démocratique du Congo",
      ["GN @Guinée", "CI @Cote d’Ivoire", "CD @République démocratique du Congo"],
    ],
    ["@غينيا - بيساو و@كينيا، شكرا", ["GW @غينيا - بيساو", "KE @كينيا"]],
    ["@Tanzania @African Union @African", ["TZ @Tanzania", "AU @African Union"]],
    ["@Bolivia (Plurinational State of) agrees", ["BO @Bolivia (Plurinational State of)"]],
    ["@Guinea\nBissau", ["GN @Guinea"]],
    ["ncb@kenya.go.ke desk@Kenya ncb.@kenya.org @ Kenya @Zambia", []],
  ])("are found in %j", (body, expected) => {
    expect(mentionsIn(body)).toEqual(expected);
  });

  it.each([
    ["@USA, @usa, @U.S.A. and @US", ["US @USA", "US @usa", "US @U.S.A", "US @US"]],
    ["@EE. UU. @États-Unis @أمريكا", ["US @EE. UU", "US @États-Unis", "US @أمريكا"]],
    ["@Congo DR, @DRC, @RD Congo, @Congo (DR)", ["CD @Congo DR", "CD @DRC", "CD @RD Congo", "CD @Congo (DR)"]],
    ["@Congo-Kinshasa @Congo Brazzaville @Congo", ["CD @Congo-Kinshasa", "CG @Congo Brazzaville", "CG @Congo"]],
    ["@Congo, Democratic Republic of the", ["CD @Congo, Democratic Republic"]],
    ["@الكونغو الديمقراطية @سودان", ["CD @الكونغو الديمقراطية", "SD @سودان"]],
    ["@Ivory Coast and the others, @CAR, @CAN", ["CI @Ivory Coast", "CF @CAR", "CA @CAN"]],
    ["@Korea, but not @Korea, North", ["KR @Korea"]],
    ["@Congo, DR Congo and we agree", ["CG @Congo"]],
    ["@Congo, Dr Okemba asks", ["CG @Congo"]],
    ["@Sudan, south of the border; @Sudan South Africa agrees", ["SD @Sudan", "SD @Sudan"]],
    ["@us @car @can @Can @and @the @IT @CD @América Latina @Amérique du Sud", []],
  ])("know the other names of countries, and no ordinary words: %j", (body, expected) => {
    expect(mentionsIn(body, "US CG CD CI CF CA AD IT KR SD SS")).toEqual(expected);
  });

  it("take every name that means one country in a list for the same country", () => {
    const everybody = seats(COUNTRY_CODES.join(" "));
    const named = COUNTRY_CODES.flatMap((code) =>
      [...Object.values(countryNames(code)), ...otherNamesOf(code)]
        .filter((name) => findCountries(name).join() === code)
        .map((name) => ({ code, name })),
    );
    const readName = nameReader(everybody);
    expect(named.length).toBeGreaterThan(2_000);
    expect(named.filter(({ code, name }) => readName(name)?.delegationId !== code)).toEqual([]);
  });

  it("do not guess between two delegations", () => {
    expect(mentionsIn("@Korea @South Korea", "KP KR")).toEqual(["KR @South Korea"]);
  });

  it("do not take a country without a seat for one with a shorter name", () => {
    expect(mentionsIn("@Guinea-Bissau @Nigeria", "GN NE")).toEqual([]);
  });

  it("end after twenty", () => {
    expect(mentionsIn("@Kenya ".repeat(700))).toHaveLength(20);
  });
});
