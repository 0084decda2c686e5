/**
 * Plays the demo's live meeting through the public API. The server runs this file as a child process while somebody watches.
 * It sends the meeting first, then each change of the audience, and disconnects to end the process.
 */
import { setMaxListeners } from "node:events";
import { Api } from "../api.js";
import { Pace } from "../pace.js";
import { Person } from "../person.js";
import { Simulation } from "../simulation.js";
import { Statistics } from "../statistics.js";
import { playPlenary } from "./plenary.js";
import type { Audience, Meeting } from "./sitting.js";

interface Start extends Pick<Meeting, "plenaryId" | "parts"> {
  readonly url: string;
  readonly conferenceId: string;
  readonly people: Readonly<Record<string, { readonly participationId: string; readonly accessCode: string }>>;
  readonly speed: number;
  /** False if an earlier process has begun this meeting. */
  readonly isNew: boolean;
}

let audience: Audience = { locale: "EN", visitors: [] };
let isStopping = false;

process.once("disconnect", () => (isStopping = true));
process.on("message", (message: { readonly audience: Audience; readonly meeting?: Start }) => {
  audience = message.audience;
  if (message.meeting) void play(message.meeting);
});

async function play(start: Start): Promise<void> {
  // Nothing aborts requests: the process ends between two turns, so that no text is left without its translations.
  const { signal } = new AbortController();
  setMaxListeners(0, signal); // every pause adds a listener
  const statistics = new Statistics();
  const api = new Api(start.url, statistics, signal);
  const people = Object.entries(start.people).map(([ref, one]) => [ref, new Person(api, ref, one.accessCode)] as const);
  const ignore = (): void => undefined;
  const simulation = new Simulation(api, new Pace(start.speed, signal), statistics, new Map(people), ignore, ignore);
  const meeting = { ...start, simulation, audience: () => audience, isStopping: () => isStopping };
  try {
    await playPlenary(meeting, start.conferenceId, start.isNew ? (opening) => report({ opening }) : null);
    if (!isStopping) report({ isOver: true });
  } catch (error) {
    statistics.addError(String(error));
    isStopping = true;
    // The exit code tells the server not to start this meeting again.
    process.exitCode = 1;
  }
  api.close();
  // The server logs these lines.
  for (const message of Object.keys(statistics.summary().errors)) console.error(message);
  if (process.connected) process.disconnect!();
}

function report(message: object): void {
  if (process.connected) process.send!(message);
}
