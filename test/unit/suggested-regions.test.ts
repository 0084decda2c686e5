import { readFileSync } from "node:fs";
import { expect, it } from "@jest/globals";
import { SUGGESTED_REGIONS, suggestedRegionCode } from "../../src/domain/conference/regions/suggested-regions.rules.js";

const demo = JSON.parse(readFileSync(new URL("../../data/demo/hncb-15.json", import.meta.url), "utf8"));

it("has the regions of the demo with their names", () => {
  expect(SUGGESTED_REGIONS.map(({ code, names }) => ({ code, names }))).toEqual(demo.regions);
});

it("has each country of the demo once in its region, and the four other members of the United Nations", () => {
  const expected = [
    ...demo.delegations.flatMap(({ country, region }: any) => (country ? `${country} ${region}` : [])),
    ...["KP", "FM", "PW", "TV"].map((country) => `${country} ASIA_SOUTH_PACIFIC`),
  ];
  const suggested = SUGGESTED_REGIONS.flatMap(({ code, countryCodes }) =>
    countryCodes.map((country) => `${country} ${code}`),
  );
  expect(suggested.sort()).toEqual(expected.sort());
});

it("suggests no region for an organisation, or for a territory that it lacks", () => {
  expect(["ZM", "GL", null].map(suggestedRegionCode)).toEqual(["AFRICA", undefined, undefined]);
});
