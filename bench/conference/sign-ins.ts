import { median } from "../statistics.js";
import { secondsOf } from "./cluster.js";
import { type VotesBeside, withRunningBallot } from "./running-ballot.js";
import type { Venue } from "./venue.js";

/**
 * People of one region sign in at once, in turn without and with votes in another. There are three such rounds, over
 * new connections.
 */
export async function measureSignIns(venue: Venue): Promise<void> {
  const { cluster, plan } = venue;
  const [arriving, voting] = await venue.regions();
  const people = arriving!.seating.people.slice(0, plan.signIns.people);
  const signIn = (): Promise<unknown> =>
    Promise.all(people.map(({ ref }) => venue.attempt(cluster.addDevice().signIn(`demo-${ref}`))));
  await withRunningBallot(venue, voting!, async (ballot) => {
    const alone: number[] = [];
    const beside: number[] = [];
    const rounds: VotesBeside[] = [];
    await cluster.profiled("sign-ins", async () => {
      while (rounds.length < plan.signIns.rounds) {
        // The server gives way to votes for a while after the last one.
        await cluster.settle();
        await cluster.settle();
        alone.push(await secondsOf(signIn));
        await ballot.voteDuring(() => cluster.settle());
        rounds.push(await ballot.voteDuring(signIn));
        beside.push(rounds.at(-1)!.seconds);
      }
    });
    venue.measurements.push({
      table: "Sign-ins: times in s, and votes in ms",
      labels: { people: people.length },
      values: {
        alone: median(alone),
        beside: median(beside),
        besideToAlone: median(beside.map((seconds, round) => seconds / alone[round]!)),
        ...ballot.figuresOf(rounds),
      },
    });
  });
}
