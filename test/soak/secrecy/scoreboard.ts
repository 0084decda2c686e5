import { createHash } from "node:crypto";
import { readSeed } from "../../support/seed.js";
import { SeededRandom } from "../../support/seeded-random.js";
import { type Attempt, chanceOf } from "./chance.js";
import { type Choice, CHOICES, shuffled, tallyOf, type TestBallot } from "./test-ballot.js";

/** The choices that an attack assigns to voters, by their id. Voters without a guess are missing. */
export type Guess = ReadonlyMap<string, Choice>;

export interface Score {
  readonly voters: number;
  /** Right choices, if the voters without a guess get a random one. */
  readonly hits: number;
  /** The guesses that the attack made, for each ballot. */
  readonly attempts: readonly Attempt[];
}

/** The probability, at most, that `betterThanChance()` names any attack although none has more than the tallies. */
const FALSE_ALARM = 1e-9;

const SEED = readSeed({ variable: "SECRET_SEED", fixed: 1 });

/** Completes a guess: voters without a guess get the remaining choices of the true tally at random. */
export function completeGuess(ballot: TestBallot, guess: Guess, seedText: string): Guess {
  const left = tallyOf(ballot.voters.map(({ choice }) => choice));
  const open = ballot.voters.filter(({ id }) => !guess.has(id));
  for (const { id } of ballot.voters) if (guess.has(id)) left[guess.get(id)!] -= 1;
  const remaining = CHOICES.flatMap((choice) => Array.from({ length: Math.max(0, left[choice]) }, () => choice));
  const seed = createHash("sha256").update(`${SEED} ${seedText}`).digest().readInt32LE();
  const choices = shuffled(new SeededRandom(seed), remaining);
  return new Map([...guess, ...open.map(({ id }, place) => [id, choices[place] ?? "FOR"] as const)]);
}

export function score(ballot: TestBallot, guess: Guess, seedText: string): Score {
  const { voters } = ballot;
  const hitsOf = (some: Guess): number => voters.filter(({ id, choice }) => some.get(id) === choice).length;
  const [cast, guessed] = [voters.map(({ choice }) => choice), voters.flatMap(({ id }) => guess.get(id) ?? [])];
  const attempt = {
    cast: Object.values(tallyOf(cast)),
    guessed: Object.values(tallyOf(guessed)),
    right: hitsOf(guess),
  };
  return { voters: voters.length, hits: hitsOf(completeGuess(ballot, guess, seedText)), attempts: [attempt] };
}

/** The total scores of all attacks in all phases. */
export class Scoreboard {
  private readonly scores = new Map<string, Score>();

  record(attack: string, phase: string, ballot: TestBallot, guess: Guess): void {
    const one = score(ballot, guess, `${attack} ${phase} ${ballot.name}`);
    const cell = `${attack}\t${phase}`;
    const sum = this.scores.get(cell) ?? { voters: 0, hits: 0, attempts: [] };
    this.scores.set(cell, {
      voters: sum.voters + one.voters,
      hits: sum.hits + one.hits,
      attempts: [...sum.attempts, ...one.attempts],
    });
  }

  rate(attack: string, phase: string): number {
    const cell = this.scores.get(`${attack}\t${phase}`);
    return cell ? cell.hits / cell.voters : 0;
  }

  cells(): readonly string[] {
    return [...this.scores.keys()];
  }

  /** Returns the attacks whose right guesses chance cannot explain. All attacks share the probability of a false alarm. */
  betterThanChance(): string[] {
    return [...this.scores]
      .filter(([, one]) => chanceOf(one.attempts) < FALSE_ALARM / this.scores.size)
      .map(([cell, one]) => `${cell}: ${describeScore(one)}`);
  }

  table(title: string): string {
    const rows = [...this.scores].map(
      ([cell, one]) =>
        `${cell
          .split("\t")
          .map((word, place) => word.padEnd(place ? 9 : 34))
          .join(" ")} ${describeScore(one)}`,
    );
    return [title, ...rows].join("\n");
  }
}

function describeScore({ voters, hits, attempts }: Score): string {
  const guessed = attempts.flatMap((attempt) => attempt.guessed).reduce((sum, count) => sum + count, 0);
  const share = Math.round((100 * hits) / voters);
  return `${hits} of ${voters} (${share} %), guessed ${guessed}, by chance at most ${chanceOf(attempts).toPrecision(2)}`;
}
