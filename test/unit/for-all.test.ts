import { describe, expect, it } from "@jest/globals";
import { checkAll } from "../support/for-all.js";

describe("the test of a generated table", () => {
  it("names every row that throws, rejects or hangs, with its reason", async () => {
    const checks = {
      throws: () => expect(1).toBe(2),
      hangs: () => new Promise(() => undefined),
      passes: () => undefined,
      rejects: () => Promise.reject(new Error("No answer.")),
    };
    await expect(checkAll(Object.keys(checks), String, (name) => checks[name](), 20)).rejects.toThrow(
      /^3 of 4 rows failed: throws; hangs; rejects\n\nthrows: .*toBe.*\n\nhangs: .* 20 ms\.\n\nrejects: No answer\.$/s,
    );
  });

  it("fails if the table is empty", async () => {
    await expect(checkAll([], String, () => undefined, 20)).rejects.toThrow("The table is empty");
  });
});
