import { describe, expect, it } from "@jest/globals";
import { chanceOf } from "../soak/secrecy/chance.js";
import { type Guess, Scoreboard } from "../soak/secrecy/scoreboard.js";
import { type Choice, CHOICES, shuffled, type TestBallot } from "../soak/secrecy/test-ballot.js";
import { SeededRandom } from "../support/seeded-random.js";

/** Returns a ballot in which a third of the voters have each choice. */
function ballotOf(random: SeededRandom, size: number): TestBallot {
  const choices = Array.from({ length: size }, (_, place) => CHOICES[place % 3]!);
  return {
    id: "ballot",
    name: "ballot",
    voters: shuffled(random, choices).map((choice, place) => ({ id: `${place}`, ids: [], clientKey: "", choice })),
    optionIds: { FOR: "", AGAINST: "", ABSTAIN: "" },
    decryptedPapers: new Map(),
  };
}

/** Returns the true choices of the first `leaked` voters, and the remaining choices in random order. */
function guessOf(random: SeededRandom, { voters }: TestBallot, leaked: number): Guess {
  const choices = voters.map(({ choice }) => choice);
  const guessed = [...choices.slice(0, leaked), ...shuffled(random, choices.slice(leaked))];
  return new Map(voters.map(({ id }, place) => [id, guessed[place]!]));
}

describe("the scoreboard of attacks on secret ballots", () => {
  /** Returns the attacks that are reported if one stands among five that guess at random and 55 that find nothing. */
  function reported(sizes: number[], attack: (ballot: TestBallot, random: SeededRandom) => Guess): string[] {
    const random = new SeededRandom(1);
    const scoreboard = new Scoreboard();
    for (const size of sizes) {
      const ballot = ballotOf(random, size);
      scoreboard.record("planted", "open", ballot, attack(ballot, random));
      for (let blind = 0; blind < 60; blind += 1)
        scoreboard.record(`blind ${blind}`, "open", ballot, blind < 5 ? guessOf(random, ballot, 0) : new Map());
    }
    return scoreboard.betterThanChance().map((line) => line.split("\t")[0]!);
  }

  it("reports a planted leak of 30 votes in one ballot", () => {
    const leak = ({ voters }: TestBallot): Guess => new Map(voters.slice(0, 30).map(({ id, choice }) => [id, choice]));
    expect(reported([190], leak)).toEqual(["planted"]);
  });

  it("reports a planted leak of a fifth of the votes of twelve ballots, hidden among random guesses", () => {
    const leak = (ballot: TestBallot, random: SeededRandom): Guess => guessOf(random, ballot, 20);
    expect(reported(Array<number>(12).fill(100), leak)).toEqual(["planted"]);
  });

  it("does not report an attack that gives everybody the same choice", () => {
    const same = ({ voters }: TestBallot): Guess => new Map(voters.map(({ id }): [string, Choice] => [id, "FOR"]));
    expect(reported([190], same)).toEqual([]);
  });
});

describe("the bound of the probability of right guesses", () => {
  const orders = (list: number[]): number[][] =>
    list.length === 0
      ? [[]]
      : list.flatMap((first, place) => orders(list.toSpliced(place, 1)).map((rest) => [first, ...rest]));

  it.each([[[0, 0, 0, 1, 1, 2, 2]], [[0, 1, 1, 1, 2]], [[2, 2, 2, 2, 0, 0, 1]]])(
    "is never below the share of all orders of seven votes, and is reached by the best order: %j",
    (guesses) => {
      const guessed = [0, 1, 2].map((choice) => guesses.filter((one) => one === choice).length);
      const hits = orders([0, 0, 0, 1, 1, 2, 2]).map((order) => guesses.filter((one, at) => one === order[at]).length);
      const ratios = [...new Set(hits)]
        .sort((a, b) => a - b)
        .map((right) => {
          const share = hits.filter((count) => count >= right).length / hits.length;
          return chanceOf([{ cast: [3, 2, 2], guessed, right }]) / share;
        });
      expect(Math.min(...ratios)).toBeGreaterThanOrEqual(1);
      expect(ratios.at(-1)).toBeCloseTo(1, 1);
    },
  );
});
