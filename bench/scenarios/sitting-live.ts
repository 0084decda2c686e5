import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Device } from "../device.js";
import { Failures } from "../failures.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { alternateOrder, median, medianRows, percentile, ratio, type Row } from "../statistics.js";
import { EXAMPLE_FIELDS, WITH_SEATS } from "./example-selection.js";
import { type LiveRequest, numberIn, Room } from "./sitting-room.js";
import { cpuOf, type Environment, withSittingServer } from "./sitting-server.js";

/**
 * The room of `plenary-vote`, whose phones take turns between the web app's events and the example app's selection, to
 * which the quorum and the names of all seats in four languages are added. Both ways, each phone queries its own vote,
 * and chair and hall stay on events. A first round is not counted. Delays use the example's selection unchanged, and
 * run from sending the nth vote until each phone has a turnout of n. Ten accounts hold the costly selections, of about
 * 2,500 rows each.
 */
export const liveRoundTable: Scenario = {
  name: "live-round-table",
  group: "sitting",
  description: "liveRoundTable with patches, beside events",
  run,
};

/**
 * The plenary and the selection of `live-round-table`. The phones take turns between `liveRoundTable` without patches
 * and `liveMyRoundTable` with `myVotes`.
 */
export const myRoundTable: Scenario = {
  name: "my-round-table",
  group: "sitting",
  description: "liveMyRoundTable, beside liveRoundTable with whole results",
  run: runMine,
};

const COSTS = "CPU time in ms, and megabytes to all phones";
const FULL = { rounds: 3, plenary: 190, region: 49, milliseconds: 10_000, costlyAccounts: 10 };
const SHORT: Plan = { rounds: 1, plenary: 10, region: 10, milliseconds: 300, costlyAccounts: 1 };
type Plan = typeof FULL;

const EXAMPLE: LiveRequest = {
  query: `subscription ($id: ID!) { liveRoundTable(id: $id) { ${EXAMPLE_FIELDS} } }`,
  patches: true,
};
const ROUND_TABLE = `subscription ($id: ID!, $locale: Locale!) { liveRoundTable(id: $id) { ${WITH_SEATS} } }`;
const MY_ROUND_TABLE = `subscription ($conferenceId: ID!, $locale: Locale!) {
  liveMyRoundTable(conferenceId: $conferenceId) { roundTable { ${WITH_SEATS} } myVotes { ballotId choice } } }`;

/** What the phones follow in turn, by the names of the columns; null is the events. The second is divided by the first. */
type Sides = Readonly<Record<string, LiveRequest | null>>;
const BESIDE_EVENTS: Sides = { events: null, live: { query: ROUND_TABLE, patches: true } };
const BESIDE_WHOLE_RESULTS: Sides = {
  whole: { query: ROUND_TABLE, patches: false },
  mine: { query: MY_ROUND_TABLE, patches: false },
};

/** Each vote executes this again, with a row for each pair of delegations. */
const COSTLY =
  "openBallots { eligibleDelegations { ballot { eligibleDelegations { hasVoted delegation { name } } } } }";
/** With the example, these are all the live queries that an account may have. */
const COSTLY_PER_ACCOUNT = 9;

/** Prepares a round, and returns the work that is measured. `present` has the count that each phone shows. */
type Job = (room: Room, plan: Plan, present: ReadonlyMap<Device, number>) => Promise<() => Promise<unknown>>;

async function run(settings: Settings): Promise<Outcome> {
  const plan = planOf(settings);
  const failures = new Failures();
  const [costs, delays]: [Row[], Row[]] = [[], []];
  await inRoom(failures, "plenary", plan.plenary, async (room, on) => {
    costs.push(...(await compare("a whole vote", vote, BESIDE_EVENTS, { room, plan, on })));
    costs.push(...(await compare("check-in", checkIn, BESIDE_EVENTS, { room, plan, on })));
  });
  await inRoom(failures, "africa", plan.region, async (room, on) => {
    costs.push(...(await compare("ideas that are not selected", postIdeas, BESIDE_EVENTS, { room, plan, on })));
    delays.push(...(await measureDelays(room, plan)));
  });
  return { plan, tables: { [COSTS]: costs, "From sending a vote, in ms": delays }, failures: failures.errors };
}

async function runMine(settings: Settings): Promise<Outcome> {
  const plan = planOf(settings);
  const failures = new Failures();
  const costs: Row[] = [];
  await inRoom(failures, "plenary", plan.plenary, async (room, on) => {
    costs.push(...(await compare("a whole vote", vote, BESIDE_WHOLE_RESULTS, { room, plan, on })));
    costs.push(...(await compare("check-in", checkIn, BESIDE_WHOLE_RESULTS, { room, plan, on })));
  });
  return { plan, tables: { [COSTS]: costs }, failures: failures.errors };
}

function planOf({ short, rounds }: Settings): Plan {
  const usual = short ? SHORT : FULL;
  return { ...usual, rounds: rounds ?? usual.rounds };
}

function inRoom(
  failures: Failures,
  name: string,
  size: number,
  work: (room: Room, on: Environment) => Promise<void>,
): Promise<unknown> {
  return failures.run(name, () =>
    withSittingServer(async (environment) => {
      const room = await Room.open(environment.server.port, name, size);
      await work(room, environment).finally(() => room.close());
    }),
  );
}

/** An extra first round warms the server up. */
async function compare(
  name: string,
  job: Job,
  sides: Sides,
  { room, plan, on }: { readonly room: Room; readonly plan: Plan; readonly on: Environment },
): Promise<Row[]> {
  const samples: Record<string, number>[] = [];
  const present = new Map<Device, number>();
  const [base, measured] = Object.keys(sides) as [string, string];
  for (let round = plan.rounds > 1 ? 0 : 1; round <= plan.rounds; round += 1) {
    const sample: Record<string, number> = {};
    for (const side of alternateOrder([base, measured], round)) {
      await room.switchPhonesTo(sides[side]!, (phone, message) =>
        present.set(phone, numberIn(message, "presentCount") ?? present.get(phone)!),
      );
      const work = await job(room, plan, present);
      let before = 0;
      const cpu = await cpuOf(on.server, on.postgres, "rotunda", async () => {
        before = room.bytesToPhones;
        await work();
      });
      await until(room, () => true);
      sample[`${side}Cpu`] = cpu.server + cpu.postgres;
      sample[`${side}Megabytes`] = (room.bytesToPhones - before) / 1e6;
    }
    logProgress(`${name}: ${JSON.stringify(sample)}`);
    if (round > 0) samples.push({ ...sample, ratio: ratio(sample[`${measured}Cpu`], sample[`${base}Cpu`]) });
  }
  return medianRows(
    samples,
    () => ({ job: name, phones: room.phones.length }),
    (sample) => sample,
  );
}

const vote: Job = async (room, { milliseconds }) => {
  const textId = await room.propose();
  await room.translate(textId);
  return () => room.holdBallot(textId, milliseconds);
};

const checkIn: Job = async (room, { milliseconds }, present) => {
  const input = { roundTableId: room.id };
  const page = { id: room.id, locale: "EN" };
  const { seats } = await room.phones[0]!.send<{ seats: { isPresent: boolean }[] }>("DelegateRoundTable", page);
  const all = seats.filter(({ isPresent }) => isPresent).length;
  const allShow = (count: number): Promise<void> =>
    until(room, () => room.phones.every((phone) => present.get(phone) === count));
  for (const phone of room.phones) await phone.send("DelegateCheckOut", { input });
  await allShow(all - room.phones.length);
  return () => inTurn(room, milliseconds, (phone) => phone.send("DelegateCheckIn", { input })).then(() => allShow(all));
};

/** Each phone posts an idea, which the next four support. */
const postIdeas: Job = async (room, { milliseconds }) => {
  const { phones, screens, agendaItemId } = room;
  const { breakout } = await screens[0]!.send<{ breakout: { id: string } }>("BoardOpenBreakout", {
    input: { agendaItemId },
  });
  return () =>
    inTurn(room, milliseconds, async (phone, index) => {
      const input = { breakoutId: breakout.id, kind: "CHALLENGE", body: randomUUID(), locale: phone.locale };
      const { idea } = await phone.send<{ idea: { id: string } }>("BreakoutPostIdea", { input });
      for (const supporter of [...phones, ...phones].slice(index + 1, index + 5))
        await supporter.send("BreakoutSupportIdea", { input: { ideaId: idea.id, isSupported: true } });
    });
};

/** Votes with the example's selection, alone and beside many costly ones. */
async function measureDelays(room: Room, plan: Plan): Promise<Row[]> {
  const samples: { costlySelections: number; times: Record<string, number> }[] = [];
  for (let round = 0; round < plan.rounds; round += 1)
    for (const accounts of alternateOrder([0, plan.costlyAccounts], round)) {
      const stops = room.phones.slice(0, accounts).flatMap((phone, account) =>
        Array.from({ length: COSTLY_PER_ACCOUNT }, (_none, index) =>
          phone.start({
            query: `subscription { liveRoundTable(id: "${room.id}") { a${account}_${index}: ${COSTLY} } }`,
            extensions: { patches: true },
          }),
        ),
      );
      samples.push({ costlySelections: stops.length, times: await timeVotes(room, plan) });
      logProgress(JSON.stringify(samples.at(-1)));
      for (const stop of stops) stop();
    }
  return medianRows(
    samples,
    ({ costlySelections }) => ({ costlySelections }),
    ({ times }) => times,
  );
}

async function timeVotes(room: Room, { milliseconds }: Plan): Promise<Record<string, number>> {
  const [sent, answers, delays]: [number[], number[], number[]] = [[], [], []];
  const shown = new Map<Device, number>();
  await room.switchPhonesTo(EXAMPLE, (phone, message) => {
    const before = shown.get(phone) ?? 0;
    const voted = numberIn(message, "voted") ?? before;
    delays.push(...sent.slice(before, voted).map((at) => performance.now() - at));
    shown.set(phone, voted);
  });
  const chair = room.screens[0]!;
  const { ballot } = await chair.send<{ ballot: { id: string } }>("FacilitatorOpenBallot", {
    input: { recommendationId: await room.propose(), mode: "RECORDED" },
  });
  await inTurn(room, milliseconds, async (phone) => {
    await sleep((Math.random() * milliseconds) / 10);
    const start = performance.now();
    sent.push(start);
    await phone.send("DelegateCastVote", { input: { ballotId: ballot.id, choice: "FOR" } });
    answers.push(performance.now() - start);
  });
  await until(room, () => delays.length === room.phones.length ** 2);
  for (const name of ["FacilitatorCloseBallot", "FacilitatorDeclareDecision"])
    await chair.send(name, { input: { ballotId: ballot.id } });
  return {
    answerMedian: median(answers),
    answerP95: percentile(answers, 95),
    subscriberMedian: median(delays),
    subscriberP95: percentile(delays, 95),
  };
}

/** Each phone acts once, at even intervals. */
async function inTurn(
  { phones }: Room,
  milliseconds: number,
  act: (phone: Device, index: number) => Promise<unknown>,
): Promise<void> {
  const pause = milliseconds / phones.length;
  await Promise.all(phones.map((phone, index) => sleep(index * pause).then(() => act(phone, index))));
}

/** Also throws if a subscription has failed. */
async function until({ devices }: Room, isCurrent: () => boolean): Promise<void> {
  for (let waited = 0; !isCurrent() && waited < 10_000; waited += 20) await sleep(20);
  const failure = devices.find((device) => device.failure)?.failure;
  if (failure || !isCurrent()) throw new Error(failure ?? "Not every phone shows the last change.");
}
