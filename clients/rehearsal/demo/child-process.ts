/**
 * Plays the demo's live meeting through the public API. The server runs this file as a child process while somebody watches.
 * It sends the meeting first, then each change of the audience, and disconnects to end the process.
 */
import { setMaxListeners } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { Api } from "../api.js";
import { Pace } from "../pace.js";
import { Person } from "../person.js";
import { REGIONS } from "../regions.js";
import { Simulation } from "../simulation.js";
import { Statistics } from "../statistics.js";
import type { Story } from "./script.js";
import { type Audience, Sitting } from "./sitting.js";
import { playYear } from "./year.js";

interface Meeting {
  readonly url: string;
  readonly conferenceId: string;
  readonly roundTableIds: Readonly<Record<string, string>>;
  readonly people: Readonly<Record<string, { readonly accessCode: string }>>;
  readonly stories: readonly Story[];
  readonly speed: number;
  /** False if an earlier process has begun this meeting. */
  readonly isNew: boolean;
}

/** The step of the chair at which visitors find each region, and how often it was taken by then. Africa comes first. */
const OPENING_SCENES = [
  ["OpenBallot", 1],
  ["OpenBreakout", 1],
  ["OpenRanking", 1],
  ["FocusParagraph", 2],
  ["OpenBreakout", 2],
] as const;

/** On a slow machine, the first visitor does not wait for the opening scene, but sees the meeting hurry to it. */
const LONGEST_WAIT_MS = 3_000;

let audience: Audience = { locale: "EN", visitors: [] };
let isStopping = false;

process.once("disconnect", () => (isStopping = true));
process.on("message", (message: { readonly audience: Audience; readonly meeting?: Meeting }) => {
  audience = message.audience;
  if (message.meeting) void play(message.meeting);
});

async function play(meeting: Meeting): Promise<void> {
  // Nothing aborts requests: the process ends between two turns, so that no text is left without its translations.
  const { signal } = new AbortController();
  setMaxListeners(0, signal); // every pause adds a listener
  const statistics = new Statistics();
  const api = new Api(meeting.url, statistics, signal);
  const people = Object.entries(meeting.people).map(
    ([ref, one]) => [ref, new Person(api, ref, one.accessCode)] as const,
  );
  const ignore = (): void => undefined;
  const simulation = new Simulation(api, new Pace(meeting.speed, signal), statistics, new Map(people), ignore, ignore);
  await playRegions(simulation, meeting).catch((error: unknown) => fail(simulation, error));
  api.close();
  // The server logs these lines.
  for (const message of Object.keys(statistics.summary().errors)) console.error(message);
  if (process.connected) process.disconnect();
}

async function playRegions(simulation: Simulation, meeting: Meeting): Promise<void> {
  const { conferenceId, roundTableIds, stories, isNew } = meeting;
  const sittings = REGIONS.map((region, index) => {
    const roundTableId = roundTableIds[region.roundTableCode]!;
    const speechCount = index === 0 ? 1 : 4;
    return new Sitting({ simulation, region, roundTableId, stories, audience: () => audience, speechCount });
  });
  const playing: Promise<void>[] = [];
  for (const [index, sitting] of sittings.entries()) {
    const [step, times] = OPENING_SCENES[index]!;
    await sitting.open();
    const skipping = isNew ? sitting.skipTo(step, times, () => isStopping) : null;
    if (skipping && index === 0) {
      await Promise.race([skipping, sleep(LONGEST_WAIT_MS)]);
      await reportReady(sitting.chair, roundTableIds[REGIONS[0]!.roundTableCode]!);
    }
    await skipping;
    playing.push(playSitting(simulation, sitting, index === 0).catch((error: unknown) => fail(simulation, error)));
    // The visitor's page loads now, and must not compete with four regions for the processor.
    if (index === 0 && isNew) await simulation.pace.pause(2);
  }
  const delegationIds = new Map(sittings.flatMap((sitting) => [...sitting.delegationIds]));
  if (isNew) await playYear(simulation, conferenceId, delegationIds, audience.locale);
  await Promise.all(playing);
}

async function reportReady(chair: Person, roundTableId: string): Promise<void> {
  const opened = await chair.mutate<{ accessCode: string }>("OpenHallScreen", { roundTableId });
  if ("code" in opened) throw new Error(`The hall screen cannot be opened: ${opened.message}`);
  if (process.connected) process.send!({ hallCode: opened.accessCode });
}

/** Visitors see the other regions only from afar, so these need fewer turns. */
async function playSitting(simulation: Simulation, sitting: Sitting, isVisited: boolean): Promise<void> {
  while (!isStopping && !sitting.isOver) {
    await sitting.turn();
    await simulation.pace.pause(isVisited ? 0.3 : 1.2);
  }
  if (isVisited && sitting.isOver && process.connected) process.send!({ isOver: true });
}

/** Ends all sittings. The exit code tells the server not to start this meeting again. */
function fail({ statistics }: Simulation, error: unknown): void {
  statistics.addError(String(error));
  isStopping = true;
  process.exitCode = 1;
}
