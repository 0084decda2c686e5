import type { DraftingRoom } from "./drafting-room.js";
import type { EventWatcher } from "./event-watcher.js";
import type { Person } from "./person.js";
import type { Simulation } from "./simulation.js";

/** A round table during the simulation. */
export interface RoundTable {
  readonly simulation: Simulation;
  readonly id: string;
  readonly code: string;
  readonly chair: Person;
  readonly watcher: EventWatcher;
  readonly room: DraftingRoom;
  /** Ids of agenda items by title. */
  readonly items: ReadonlyMap<string, string>;
  /** The version of the agenda before the simulation changes it. */
  readonly agendaVersion: number;
}
