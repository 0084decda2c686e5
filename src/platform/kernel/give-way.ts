import { TimeSlices } from "./time-slices.js";

const FREE_MS = 1;

const commonSlices = new TimeSlices();
/** When the first work of this turn of the event loop asked, by `performance.now()`; null if none has. */
let turnBeganAt: number | null = null;

/**
 * Await this before work that can wait for a vote, such as rendering loaded rows. It goes on at once unless the current turn of
 * the event loop has become long. Turns must stay short under any load: a vote needs one for each round trip to the
 * database, and Node accepts only one new connection in each. Work that holds something scarce brings its own `slices`,
 * so that it does not wait behind all other.
 */
export function giveWay(slices = commonSlices): Promise<void> | undefined {
  if (slices.hasWaiting) return slices.waitForTurn();
  if (turnBeganAt !== null) return performance.now() - turnBeganAt > FREE_MS ? slices.waitForTurn() : undefined;
  turnBeganAt = performance.now();
  setImmediate(() => (turnBeganAt = null));
  return undefined;
}
