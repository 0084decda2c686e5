import type { SeededRandom } from "../../support/seeded-random.js";

export const CHOICES = ["FOR", "AGAINST", "ABSTAIN"] as const;
export type Choice = (typeof CHOICES)[number];

/** A voter with the choice, which only the test has. */
export interface Voter {
  readonly id: string;
  /** All ids that identify the voter: of the delegation, delegate, participation and account. */
  readonly ids: readonly string[];
  /** The idempotency key that the client sent. */
  readonly clientKey: string;
  readonly choice: Choice;
}

/** A ballot with the true votes. The order of `voters` is independent of the order of voting. */
export interface TestBallot {
  readonly id: string;
  /** The same in each run. It is part of the seed for random guesses. */
  readonly name: string;
  readonly voters: readonly Voter[];
  readonly optionIds: Readonly<Record<Choice, string>>;
  /** The choices of papers that were decrypted with the key, by the paper in hex. Empty for attacks without the key. */
  readonly decryptedPapers: ReadonlyMap<string, Choice>;
}

/** Returns random choices with random weights. Each choice occurs at least once. */
export function randomChoices(random: SeededRandom, count: number): Choice[] {
  const weights = CHOICES.map(() => 0.2 + random.next());
  const sum = weights.reduce((total, weight) => total + weight, 0);
  return Array.from({ length: count }, (_, index) => {
    if (index < CHOICES.length) return CHOICES[index]!;
    let rest = random.next() * sum;
    return CHOICES.find((_choice, place) => (rest -= weights[place]!) < 0) ?? "ABSTAIN";
  });
}

/** Returns a shuffled copy (Fisher-Yates). */
export function shuffled<T>(random: SeededRandom, list: readonly T[]): T[] {
  const copy = [...list];
  for (let last = copy.length - 1; last > 0; last -= 1) {
    const other = random.int(0, last);
    [copy[last], copy[other]] = [copy[other]!, copy[last]!];
  }
  return copy;
}

export function tallyOf(choices: Iterable<Choice>): Record<Choice, number> {
  const tally = { FOR: 0, AGAINST: 0, ABSTAIN: 0 };
  for (const choice of choices) tally[choice] += 1;
  return tally;
}
