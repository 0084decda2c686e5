// Covers: extensions/bilaterals/
import { expect, it } from "@jest/globals";
import type { AcceptedRequest, ArrangementProblem } from "../../src/extensions/bilaterals/arrangement.rules.js";
import { solveArrangement } from "../../src/extensions/bilaterals/solve-arrangement.js";
import { random } from "../support/seed.js";

const DELEGATIONS = 150;
const REQUESTS = 600;
const SLOTS = 36;

/** A conference in which each delegation is expected elsewhere in a third of the slots, and tables are scarce. */
function largeProblem(): ArrangementProblem {
  const slots = Array.from({ length: SLOTS }, (_, index) => ({
    id: `slot ${index}`,
    tables: 20,
    startsAt: index,
    endsAt: index + 1,
  }));
  const pairs = new Set<string>();
  while (pairs.size < REQUESTS) {
    // Some delegations are asked much more often than others.
    const [one, other] = [
      random.int(0, DELEGATIONS - 1),
      Math.floor(random.int(0, DELEGATIONS - 1) ** 2 / DELEGATIONS),
    ];
    if (one !== other) pairs.add([one, other].sort((a, b) => a - b).join(" "));
  }
  const requests = [...pairs].map((pair, index): AcceptedRequest => {
    const [first, second] = pair.split(" ") as [string, string];
    return {
      id: `request ${index}`,
      delegationIds: [first, second],
      isMust: index % 4 === 0,
      slotId: null,
      table: null,
    };
  });
  const busy = Object.fromEntries(
    Array.from({ length: DELEGATIONS }, (_, id) => [
      id,
      slots.filter((_slot, index) => Math.floor(index / 4) % 3 === id % 3).map((one) => one.id),
    ]),
  );
  return { slots, requests, busy };
}

it("arranges 600 meetings of 150 delegations in 36 slots within 30 seconds, and proves that more are not possible", () => {
  // The server gives the solver 30 seconds. Only CPU time counts here, because other tests share the cores.
  const start = process.cpuUsage();
  const { meetings, isOptimal } = solveArrangement(largeProblem(), 150);
  const seconds = process.cpuUsage(start).user / 1e6;
  console.info(`${meetings.length} of ${REQUESTS} meetings in ${seconds.toFixed(1)} s`);
  expect({ isOptimal, isInTime: seconds < 30 }).toEqual({ isOptimal: true, isInTime: true });
});
