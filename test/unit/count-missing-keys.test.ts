import { expect, it } from "@jest/globals";
import { countMissingKeys } from "../../src/domain/ballot/secret/count-missing-keys.js";

it.each([
  ["a ballot that stays open", [["a"], ["a"]], 1],
  ["no ballot that ends during the check", [["a"], []], 0],
  ["no ballot that opens during the check", [["a"], ["a", "b"]], 1],
])("a server without keys counts %s", async (_title, openAtEachRead, count) => {
  const database = { read: async () => openAtEachRead.shift().map((id) => ({ id })) };
  expect(await countMissingKeys(database, null)).toBe(count);
});
