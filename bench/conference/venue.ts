import type { Row } from "../statistics.js";
import type { Cluster, Cost } from "./cluster.js";
import { type Seatings, seatingsOf } from "./files.js";
import type { Plan } from "./plan.js";
import { fillRooms, Room } from "./room.js";

/** One row of a table. */
export interface Measurement {
  readonly table: string;
  readonly labels?: Row;
  readonly values: Readonly<Record<string, number>>;
}

/** The rooms on a cluster. Each is opened and filled when a part first needs it. */
export class Venue {
  readonly plan: Plan;
  readonly measurements: Measurement[] = [];
  /** The errors of requests that may fail without ending their part. */
  readonly failedRequests: string[] = [];
  /** What the arrival at the regions has cost. */
  arrival: Cost | undefined;
  readonly seatings: Seatings;
  private regionRooms: Promise<Room[]> | undefined;
  private readonly otherRooms = new Map<string, Room>();

  constructor(readonly cluster: Cluster) {
    this.plan = cluster.options.plan;
    this.seatings = seatingsOf(this.plan);
  }

  /** The first call measures the arrival. */
  regions(): Promise<Room[]> {
    return (this.regionRooms ??= this.arrive());
  }

  async room(name: "plenary" | "joinable" | "awaiting"): Promise<Room> {
    if (!this.otherRooms.has(name)) {
      const room = await Room.open(this.cluster, this.seatings[name]);
      await fillRooms([room], this.plan.arrivingAtOnce);
      this.otherRooms.set(name, room);
    }
    return this.otherRooms.get(name)!;
  }

  /** Returns null if the request fails. */
  attempt<T>(request: Promise<T>): Promise<T | null> {
    return request.catch((error: Error) => {
      this.failedRequests.push(error.message);
      return null;
    });
  }

  private async arrive(): Promise<Room[]> {
    const { cluster, plan } = this;
    const rooms = await Promise.all(this.seatings.regions.map((seating) => Room.open(cluster, seating)));
    this.arrival = await cluster.costOf("arrival", () => fillRooms(rooms, plan.arrivingAtOnce));
    this.measurements.push({ table: "Arrival: times in s", values: this.arrival });
    return rooms;
  }
}
