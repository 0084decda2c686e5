import { createHash } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Device } from "../device.js";
import { median, percentile, sum } from "../statistics.js";
import type { Cost } from "./cluster.js";
import { timesInLiveQuery } from "./live-query.js";
import type { Plan } from "./plan.js";
import type { Room } from "./room.js";
import { type Delay, type TapKind, Taps } from "./taps.js";
import type { Venue } from "./venue.js";

/** These are shares of the minute: 15 seconds to vote, 2 until a read mark, and 10 between the polls of "Agenda". */
const VOTING = 1 / 4;
const READING = 1 / 30;
const POLLING = 1 / 6;

const KINDS: readonly TapKind[] = ["vote", "support", "idea", "comment"];

/**
 * Measures lone taps in the largest room while the others do nothing. It plays its share of the minute twice, one tap
 * after another and at least 120 ms apart. Then the chair follows a live query, with votes half a second apart.
 *
 * To count the serial round trips of a tap, run the part `quiet` with `--short --nodes 1 --delays 50`, and divide by
 * 100 ms.
 */
export async function measureQuietRoom(venue: Venue): Promise<void> {
  const taps = new Taps(venue, (await venue.regions())[0]!);
  await playQuietly(venue, taps);
  await taps.finish();
  const comment = median(timesOf(taps.delays, "comment"));
  const rows = new Map<string, number[]>(KINDS.map((kind) => [kind, timesOf(taps.delays, kind)]));
  rows.set("vote, in a live query", await timesInLiveQuery(venue, taps.room));
  for (const [tap, times] of rows) {
    const figures = figuresOf(times);
    const values = { ...figures, toComment: figures.p50 / comment };
    venue.measurements.push({ table: "Lone taps: until the chair's socket, in ms", labels: { tap }, values });
  }
}

/**
 * All rooms play the minute, at random moments that are the same in each run. Their ballots take 15 seconds each and
 * overlap. After a ballot, every phone follows the translations again and sends a read mark.
 */
export async function measureBusyMinute(venue: Venue): Promise<void> {
  const { cost, delays } = await playBusyMinute(venue, await venue.regions(), "busy");
  venue.measurements.push({
    table: "A busy minute: times in s, and taps until the chair's socket in ms",
    values: busyFigures(cost, delays, venue.failedRequests.length),
  });
}

export function busyFigures(cost: Cost, delays: readonly Delay[], failed: number): Record<string, number> {
  const votes = figuresOf(timesOf(delays, "vote"));
  return {
    ...figuresOf(delays.map(({ milliseconds }) => milliseconds)),
    votes: votes.count,
    voteP50: votes.p50,
    voteP99: votes.p99,
    ...cost,
    mainThreadPercent: (100 * cost.mainThread) / cost.seconds,
    failed,
  };
}

/** `first` runs before the minute and `beside` during it. Both count towards its cost. */
export async function playBusyMinute(
  venue: Venue,
  rooms: readonly Room[],
  name: string,
  { first, beside }: Partial<Record<"first" | "beside", () => Promise<unknown>>> = {},
): Promise<{ cost: Cost; delays: Delay[] }> {
  const busy = rooms.map((room) => new Taps(venue, room));
  const textIds = await Promise.all(rooms.map((room) => room.proposeText()));
  const cost = await venue.cluster.costOf(name, async () => {
    await first?.();
    const minutes = busy.map((taps, index) => playMinute(venue, taps, textIds[index]!, index / rooms.length));
    await Promise.all([...minutes, beside?.()]);
  });
  for (const taps of busy) await taps.finish();
  return { cost, delays: busy.flatMap(({ delays }) => delays) };
}

function timesOf(delays: readonly Delay[], kind: TapKind): number[] {
  return delays.filter((delay) => delay.kind === kind).map(({ milliseconds }) => milliseconds);
}

function figuresOf(times: readonly number[]): Record<"count" | "p50" | "p99", number> {
  return { count: times.length, p50: median(times), p99: percentile(times, 99) };
}

/** The same taps as in the busy minute, but each waits until the one before has reached the chair. */
async function playQuietly({ plan, cluster }: Venue, taps: Taps): Promise<void> {
  const inTurn = async (steps: readonly (() => Promise<unknown>)[]): Promise<void> => {
    await cluster.settle();
    for (const step of steps) await Promise.all([step(), sleep(plan.quiet.milliseconds)]);
  };
  for (let round = 0; round < plan.quiet.rounds; round += 1) {
    await inTurn(
      discussionOf(plan, taps.room).map(
        ({ kind }) =>
          () =>
            taps.discuss(kind),
      ),
    );
    await taps.holdBallot(await taps.room.proposeText(), inTurn);
  }
}

/** The room discusses, except during its ballot. `position`, from 0 to 1, says how late that is. */
async function playMinute(venue: Venue, taps: Taps, textId: string, position: number): Promise<void> {
  const { room } = taps;
  const after = (share: number): Promise<void> => sleep(share * venue.plan.minute.milliseconds);
  const markRead = async (phone: Device): Promise<void> => {
    await after(READING);
    await venue.attempt(phone.send("UnreadMarkIdeas", { input: { ideaId: room.ideaIds.at(-1) } }));
  };
  const discussing = 1 - VOTING - READING;
  const opensAt = position * discussing;
  const discussion = discussionOf(venue.plan, room).map(async ({ kind, moment }) => {
    await after(moment * discussing + (moment < position ? 0 : VOTING));
    const phone = await taps.discuss(kind);
    if (kind === "support") await markRead(phone);
  });
  const ballot = after(opensAt).then(async () => {
    await taps.holdBallot(textId, (votes) =>
      Promise.all(votes.map((vote, index) => after(VOTING * momentOf(room, "vote", index)).then(vote))),
    );
    // The breakout appears again, with ideas that most people have not marked as read.
    await Promise.all(room.phones.map(({ device }) => markRead(device)));
  });
  const onAgenda = room.phones.filter((_, index) => index % 10 === 0);
  const polls = onAgenda.flatMap(({ device }, index) =>
    Array.from({ length: 1 / POLLING }, async (_, poll) => {
      await after((poll + momentOf(room, "poll", index)) * POLLING);
      await venue.attempt(device.send("PrivateDrafts", { id: room.place.roundTableId }));
    }),
  );
  await Promise.all([...discussion, ballot, ...polls, after(1)]);
}

/** Returns the room's share of the ideas, supports and comments, in the order of their moments. */
function discussionOf({ minute, countries }: Plan, room: Room): { kind: Exclude<TapKind, "vote">; moment: number }[] {
  const share = room.seating.countries.length / sum(countries);
  return (["idea", "support", "comment"] as const)
    .flatMap((kind) =>
      Array.from({ length: Math.round(minute[`${kind}s`] * share) }, (_, index) => ({
        kind,
        moment: momentOf(room, kind, index),
      })),
    )
    .sort((a, b) => a.moment - b.moment);
}

/** Returns a number from 0 to 1 that looks random, and is the same in every run. */
export function momentOf({ seating }: Room, kind: string, index: number): number {
  return createHash("sha256").update(`${seating.ref} ${kind} ${index}`).digest().readUInt32BE() / 2 ** 32;
}
