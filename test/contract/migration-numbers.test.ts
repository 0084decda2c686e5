import { expect, it } from "@jest/globals";
import { inventedNumbers } from "../../scripts/migration-numbers.js";

const NOW = Date.parse("2099-03-01T12:00:00Z");

it("accepts released migrations, and new ones after them until now", () => {
  const names = ["HashCorrigenda1764000390400", `AddNote${Date.parse("2099-01-05")}`, `AddFlag${NOW}`];
  expect(inventedNumbers(names, NOW)).toEqual([]);
});

it.each([
  [1799438066560, "before the last released migration"],
  [1764000390400, "before the last released migration"], // that of a released migration
  [NOW + 1, "in the future"],
])("refuses a new migration with the number %d, and gives the one to use", (number, problem) => {
  expect(inventedNumbers([`AddNote${number}`], NOW)).toEqual([
    `migrations/${number}-AddNote.ts: its number is a time ${problem}. Use the current time, ${NOW}, in the names of the file and the class.`,
  ]);
});
