import { expect, it } from "@jest/globals";
import { inventedNumbers } from "../../scripts/migration-numbers.js";

const NOW = Date.parse("2027-03-01T12:00:00Z");

it("accepts released migrations, and new ones from release 0.5.0 until now", () => {
  const names = ["HashCorrigenda1764000390400", `AddNote${Date.parse("2027-01-05")}`, `AddFlag${NOW}`];
  expect(inventedNumbers(names, NOW)).toEqual([]);
});

it.each([
  [1764000390500, "before release 0.5.0"],
  [1764000390400, "before release 0.5.0"], // that of a released migration
  [NOW + 1, "in the future"],
])("refuses a new migration with the number %d, and gives the one to use", (number, problem) => {
  expect(inventedNumbers([`AddNote${number}`], NOW)).toEqual([
    `migrations/${number}-AddNote.ts: its number is a time ${problem}. Use the current time, ${NOW}, in the names of the file and the class.`,
  ]);
});
