import { setTimeout as sleep } from "node:timers/promises";
import type { Device } from "../device.js";
import { sum } from "../statistics.js";
import { momentOf, playBusyMinute } from "./busy-minute.js";
import type { Room, WithId } from "./room.js";
import type { Venue } from "./venue.js";

type Minute = Record<"cpu" | "server" | "postgres" | "updates", number>;

/** For the first result of each card. */
const MOST_WAITS = 200;
/** How often the wall asks for its messages in a minute. */
const POLLS = 12;
/** The share of the minute in which the delegations support an amendment. */
const SUPPORTING = 0.9;
const VERSION = "query ($id: ID!) { recommendation(id: $id) { currentVersion { number } } }";

/** Compares busy minutes of the regions with and without the secretariat's wall. Opening it counts each time. */
export async function measureWall(
  venue: Venue,
  rooms: readonly Room[],
  secretariat: Device,
  agendaItemId: string,
): Promise<void> {
  const { locale } = secretariat;
  const minutes = { open: [] as Minute[], closed: [] as Minute[] };
  for (const isOpen of venue.plan.wall) {
    const updates = rooms.map(() => 0);
    let stops: (() => void)[] = [];
    const openWall = async (): Promise<void> => {
      await secretariat.send("SplitRegions", { id: agendaItemId, locale });
      stops = rooms.map(({ place }, card) =>
        secretariat.subscribe("LiveRegion", { id: place.roundTableId, locale }, () => (updates[card]! += 1)),
      );
      for (let waits = 0; updates.includes(0) && waits < MOST_WAITS; waits += 1) await sleep(100);
    };
    const state = isOpen ? "open" : "closed";
    await venue.cluster.renewTokens();
    const { cost } = await playBusyMinute(venue, rooms, `wall ${state}`, {
      first: async () => isOpen && openWall(),
      beside: () =>
        Promise.all([
          ...rooms.map((room) => amend(venue, room)),
          isOpen && pollMessages(venue, secretariat, rooms[0]!),
        ]),
    });
    for (const stop of stops) stop();
    if (isOpen && Math.min(...updates) < 2) throw new Error("A card of the wall has not followed its region.");
    minutes[state].push({ ...cost, updates: sum(updates) });
  }
  for (const wall of ["closed", "open"] as const) {
    const mean = meanOf(minutes[wall]);
    const values = { ...mean, toClosed: mean.cpu / meanOf(minutes.closed).cpu };
    venue.measurements.push({ table: "The wall: a busy minute, times in s", labels: { wall }, values });
  }
}

/** A delegation proposes a new paragraph, all others support it during the minute, and the chair agrees it. */
async function amend({ plan }: Venue, room: Room): Promise<void> {
  const [proposer, ...others] = room.heads as [Device, ...Device[]];
  const recommendationId = room.place.textId;
  const { currentVersion } = await proposer.request<{ currentVersion: { number: number } }>(VERSION, {
    id: recommendationId,
  });
  const expectedVersion = currentVersion.number;
  const text = `Asks for report number ${expectedVersion}.`;
  const input = { recommendationId, expectedVersion, kind: "ADD", paragraphKind: "OPERATIVE", text };
  const { amendment } = await proposer.mutate<{ amendment: WithId }>("DraftingEnterAmendment", input);
  const amendmentId = amendment.id;
  await Promise.all(
    others.map(async (phone, index) => {
      await sleep(SUPPORTING * momentOf(room, "position", index) * plan.minute.milliseconds);
      await phone.mutate("DraftingTakePosition", { amendmentId, stance: "SUPPORT" });
    }),
  );
  await room.chair.device.mutate("StepAgreeAmendment", { amendmentId, expectedVersion });
}

async function pollMessages({ plan }: Venue, secretariat: Device, { place }: Room): Promise<void> {
  for (let poll = 0; poll < POLLS; poll += 1)
    await Promise.all([
      secretariat.send("MessagesToRegions", { id: place.conferenceId, locale: secretariat.locale }),
      sleep(plan.minute.milliseconds / POLLS),
    ]);
}

function meanOf(minutes: readonly Minute[]): Minute {
  const mean = (field: keyof Minute): number => sum(minutes.map((minute) => minute[field])) / minutes.length;
  return { cpu: mean("cpu"), server: mean("server"), postgres: mean("postgres"), updates: mean("updates") };
}
