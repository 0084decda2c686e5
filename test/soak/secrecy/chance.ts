/** The guesses of an attack about one ballot. Both lists have one number for each choice. */
export interface Attempt {
  readonly cast: readonly number[];
  readonly guessed: readonly number[];
  /** How many of the guesses are right. */
  readonly right: number;
}

/** Every t > 0 gives a valid bound. The best of these is used. */
const VALUES_OF_T = Array.from({ length: 60 }, (_, step) => 0.02 * 1.25 ** step);

/**
 * Returns an upper bound of the probability that an attacker who has only the tallies makes at least so many right guesses.
 * For this attacker, all ways to give the cast choices to the voters are equally likely.
 *
 * It is the Chernoff bound P(H ≥ h) ≤ E[(1 + t)^H] / (1 + t)^h with the exact expectation, so it also holds far from the
 * mean and for small ballots, where a normal distribution does not fit. All numbers are logarithms, because 190! is too large.
 */
export function chanceOf(attempts: readonly Attempt[]): number {
  const right = attempts.reduce((sum, attempt) => sum + attempt.right, 0);
  const moments = attempts.map(binomialMoments);
  const bounds = VALUES_OF_T.map((t) => {
    const expectations = moments.map((ofBallot) => logOfSum(ofBallot.map((moment, k) => moment + k * Math.log(t))));
    return expectations.reduce((sum, one) => sum + one, 0) - right * Math.log1p(t);
  });
  return Math.exp(Math.min(0, ...bounds));
}

/**
 * Returns E[H choose k] for each k: the number of ways to pair k guesses with k votes of the same choice, times the
 * probability 1 / (n · (n − 1) ⋯ (n − k + 1)) that these votes belong to these voters.
 */
function binomialMoments({ cast, guessed }: Attempt): number[] {
  const voters = cast.reduce((sum, count) => sum + count, 0);
  const pairings = cast.map((votes, choice) =>
    Array.from(
      { length: Math.min(votes, guessed[choice]!) + 1 },
      (_, k) => falling(votes, k) + falling(guessed[choice]!, k) - falling(k, k),
    ),
  );
  return pairings.reduce(convolve).map((ways, k) => ways - falling(voters, k));
}

/** Returns the logarithm of n · (n − 1) ⋯ (n − k + 1). */
function falling(n: number, k: number): number {
  let sum = 0;
  for (let factor = n; factor > n - k; factor -= 1) sum += Math.log(factor);
  return sum;
}

function convolve(a: readonly number[], b: readonly number[]): number[] {
  return Array.from({ length: a.length + b.length - 1 }, (_, k) =>
    logOfSum(a.map((value, place) => value + (b[k - place] ?? Number.NEGATIVE_INFINITY))),
  );
}

function logOfSum(logarithms: readonly number[]): number {
  const largest = Math.max(...logarithms);
  return largest + Math.log(logarithms.reduce((sum, one) => sum + Math.exp(one - largest), 0));
}
