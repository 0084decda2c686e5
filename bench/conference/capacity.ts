import { busyFigures, playBusyMinute } from "./busy-minute.js";
import { fillRooms, Room } from "./room.js";
import type { Venue } from "./venue.js";

/**
 * More and more conferences arrive, one after the other. After each step, all play the busy minute at the same time.
 * `ANALYZE` runs before each minute. A tap whose event has not reached the chair 20 seconds after its response fails
 * the run.
 */
export async function measureCapacity(venue: Venue): Promise<void> {
  const { cluster, plan, seatings } = venue;
  const arrived: Room[][] = [];
  let firstP99: number | undefined;
  for (const conferences of plan.conferences) {
    while (arrived.length < conferences) {
      const seated = seatings.crowd[arrived.length]!;
      const rooms = await Promise.all(seated.map((seating) => Room.open(cluster, seating)));
      await fillRooms(rooms, plan.arrivingAtOnce);
      arrived.push(rooms);
    }
    // Autovacuum would have done this by now.
    await cluster.withConnection((client) => client.query("ANALYZE"));
    await cluster.renewTokens();
    // The order of the rooms is that of their ballots, so those of each conference are spread over the minute.
    const rooms = seatings.regions.flatMap((_, index) => arrived.map((conference) => conference[index]!));
    const earlier = venue.failedRequests.length;
    const { cost, delays } = await playBusyMinute(venue, rooms, `${conferences} conferences`);
    const figures = busyFigures(cost, delays, venue.failedRequests.length - earlier);
    firstP99 ??= figures["p99"]!;
    venue.measurements.push({
      table: "Capacity: times in s, and taps until the chair's socket in ms",
      labels: { conferences },
      values: { ...figures, p99ToFirst: figures["p99"]! / firstP99 },
    });
  }
}
