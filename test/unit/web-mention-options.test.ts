import { expect, it } from "@jest/globals";
import { matchingNames } from "../../clients/web/src/features/comments/matching-names.js";
import { alpha3, countryNames } from "../../src/domain/conference/countries/country-names.rules.js";
import { otherNamesOf } from "../../src/domain/conference/countries/find-countries.rules.js";

const delegations = ["CD", "CG", "CI", "MA", "MH", "US"].map((code) => ({
  shown: countryNames(code).en,
  others: [...Object.values(countryNames(code)), ...otherNamesOf(code), alpha3(code)!],
}));

it.each([
  ["USA", "United States of America"],
  ["Congo DR", "Democratic Republic of the Congo"],
  ["drc", "Democratic Republic of the Congo"],
  ["Congo", "Congo"],
  ["Ivory", "Côte d'Ivoire"],
  ["المغر", "Morocco"],
  ["Mar", "Marshall Islands"],
  ["MAR", "Morocco"],
  ["USA ", undefined],
])("the field for comments offers after @%s first: %s", (typed, name) => {
  expect(matchingNames(delegations, typed)[0]).toBe(name);
});
