import { describe, expect, it } from "@jest/globals";
import { countryNames } from "../../src/domain/conference/country-names.rules.js";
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

  it("do not take a country without a seat for one with a shorter name", () => {
    expect(mentionsIn("@Guinea-Bissau @Nigeria", "GN NE")).toEqual([]);
  });

  it("end after twenty", () => {
    expect(mentionsIn("@Kenya ".repeat(700))).toHaveLength(20);
  });
});
