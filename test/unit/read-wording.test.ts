import { expect, it } from "@jest/globals";
import { readWording } from "../../src/domain/recommendation/reading/read-text.rules.js";

it.each([
  ["1.1 Million people need aid;", []],
  ["1. Whereas it snows,", ["1. Whereas it rains,"]],
  ["Urges States:\n(a) to act;\n(b) to report;", ["Urges members:\n(a) to act;\n(b) to report;"]],
])("takes the wording %j of an amendment as it is", (text, earlier) => {
  expect(readWording(text, earlier)).toEqual([{ text, level: null }]);
});

it("reads new typed numbers as levels", () => {
  expect(readWording("2. Urges members:\n(a) to act;", ["Urges members to act;"])).toEqual([
    { text: "Urges members:", level: "PARAGRAPH" },
    { text: "to act;", level: "SUBPARAGRAPH" },
  ]);
});

it("keeps the hyphen of a divided word if the replaced paragraph spells it so", () => {
  const wording = "Urges flood-\nproof gauges for the secre-\ntariat;";
  expect(readWording(wording, ["Asks for flood-proof gauges;"])).toEqual([
    { text: "Urges flood-proof gauges for the secretariat;", level: null },
  ]);
});
