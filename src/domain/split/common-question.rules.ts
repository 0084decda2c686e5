import type { Breakout } from "../breakout/breakout.entity.js";

/** Returns a breakout with the question that more than half of them have. A region can have changed its own. */
export function withCommonQuestion(breakouts: readonly Breakout[]): Breakout | undefined {
  return breakouts.find(
    ({ title }) => 2 * breakouts.filter((other) => other.title === title).length > breakouts.length,
  );
}
