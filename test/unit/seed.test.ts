import { afterEach, describe, expect, it, jest } from "@jest/globals";
import fc from "../support/fast-check.js";
import { readSeed } from "../support/seed.js";

describe("the seed of the tests", () => {
  afterEach(() => void jest.restoreAllMocks());

  it.each([
    [{}, 7],
    [{ TEST_SEED: "" }, 7],
    [{ TEST_SEED: "0" }, 0],
    [{ TEST_SEED: "1", FUZZ_SEED: "2" }, 2],
  ])("with the variables %j is %i", (variables, seed) => {
    jest.replaceProperty(process, "env", variables);
    expect(readSeed({ variable: "FUZZ_SEED", fixed: 7 })).toBe(seed);
  });

  it.each(["random", "1.5", "-1", "2147483648"])("cannot be %s", (value) => {
    jest.replaceProperty(process, "env", { TEST_SEED: value });
    expect(() => readSeed()).toThrow(`TEST_SEED must be a whole number from 0 to 2147483647, but is "${value}".`);
  });

  it("is used by property tests", async () => {
    await expect(fc.assert(fc.property(fc.nat(), () => false))).rejects.toThrow(`seed: ${readSeed()},`);
  });
});
