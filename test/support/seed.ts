import { SeededRandom } from "./seeded-random.js";

const DEFAULT_SEED = 20_190_409;
const MAX_SEED = 2 ** 31 - 1;

/** The random choices of a test file. Each file starts with the same numbers, and its tests share them. */
export const random = new SeededRandom(readSeed());

/** Returns the seed in `variable`, or else the one in TEST_SEED, or else `fixed`. */
export function readSeed({ variable = "TEST_SEED", fixed = DEFAULT_SEED } = {}): number {
  const name = process.env[variable] ? variable : "TEST_SEED";
  const value = process.env[name];
  if (!value) return fixed;
  if (!/^\d+$/.test(value) || Number(value) > MAX_SEED)
    throw new Error(`${name} must be a whole number from 0 to ${MAX_SEED}, but is "${value}".`);
  return Number(value);
}
