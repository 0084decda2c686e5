import { type Build, buildPages, CURRENT } from "../builds.js";
import { Failures } from "../failures.js";
import { logProgress, type Outcome, type Scenario } from "../scenario.js";
import type { Settings } from "../settings.js";
import { alternateOrder, medianRows, ratio, type Row } from "../statistics.js";
import { measureBrowser } from "./browser.js";
import { measureBursts, measureJoinRequests } from "./bursts.js";
import { measureBusyMinute, measureQuietRoom } from "./busy-minute.js";
import { measureCapacity } from "./capacity.js";
import { Cluster, secondsOf } from "./cluster.js";
import { measureAdmissions, measureLatecomers } from "./joining.js";
import { measureLargeDatabase } from "./large-database.js";
import { FULL, type Plan, SHORT } from "./plan.js";
import { measureSignIns } from "./sign-ins.js";
import { measureSplit } from "./split.js";
import { type Measurement, Venue } from "./venue.js";

/**
 * Each setup has a new database and new nodes. A proxy in its own process delays the traffic to PostgreSQL with timers,
 * which are exact to about a millisecond, and late on a busy machine. It counts a round trip whenever a connection
 * sends after an answer. A device stays on one node. It fetches no files of the web app, repeats no request, and does
 * not load the seats again after an admission. `page.ts` has the requests of the pages; change it with the web app.
 *
 * Before the arrival, chairs and hall screens are there, and each breakout has 12 ideas. Its CPU time and round trips
 * include the second after the last check-in.
 */
export const conference: Scenario = {
  name: "conference",
  group: "conference",
  description: "315 phones at five round tables, with a near and a distant database",
  run: (settings) => run(setupsOf(settings), settings),
};

/** `capacity` and `split` have results of their own, so that they can be measured alone. */
export const capacity: Scenario = {
  name: "capacity",
  group: "conference",
  description: "one, six and ten such conferences are busy on one node at the same time",
  run: (settings) => {
    const setups = combinations(settings).map((setup) => ({ ...setup, parts: ["capacity"], compared: ["capacity"] }));
    return run(settings.parts ? [] : setups, settings);
  },
};

export const split: Scenario = {
  name: "split",
  group: "conference",
  description: "315 phones move from the plenary to five regions and back, and the secretariat opens the wall",
  run: (settings) => {
    const setups = combinations(settings).map((setup) => ({ ...setup, parts: ["split"], compared: [] }));
    return run(settings.parts ? [] : setups, settings);
  },
};

/** In the order in which they run. */
const PARTS: Readonly<Record<string, (venue: Venue) => Promise<unknown>>> = {
  arrival: (venue) => venue.regions(),
  quiet: measureQuietRoom,
  browser: measureBrowser,
  busy: measureBusyMinute,
  "sign-ins": measureSignIns,
  bursts: measureBursts,
  joining: measureJoinRequests,
  admissions: measureAdmissions,
  latecomers: measureLatecomers,
  capacity: measureCapacity,
  large: measureLargeDatabase,
  split: measureSplit,
};

/** The parts of `conference`. */
export const PART_NAMES = Object.keys(PARTS).filter((part) => part !== "capacity" && part !== "split");

interface Setup {
  readonly delay: number;
  readonly nodes: number;
  readonly parts: readonly string[];
  /** The parts that the commit of `--against` runs too. */
  readonly compared: readonly string[];
}

/** Waiting shows best with a distant database, and timers with a near one. */
const SETUPS: readonly Setup[] = [
  {
    delay: 0,
    nodes: 1,
    parts: ["arrival", "quiet", "browser", "large"],
    compared: ["arrival", "quiet", "browser", "large"],
  },
  {
    delay: 2,
    nodes: 1,
    parts: ["arrival", "busy", "bursts", "latecomers"],
    compared: ["arrival", "busy", "bursts"],
  },
];

/** What docs/operating/scaling.md advises for several conferences. */
const CAPACITY_VARIABLES = { MAX_SOCKETS: "7000", DATABASE_POOL: "40" };

interface Sample extends Measurement {
  readonly version: string;
}

async function run(setups: readonly Setup[], settings: Settings): Promise<Outcome> {
  const failures = new Failures();
  const samples: Sample[] = [];
  const other = settings.against ?? (settings.encrypted ? { ...CURRENT, name: "unencrypted" } : null);
  const builds = other ? [CURRENT, other] : [CURRENT];
  for (const setup of setups)
    for (let round = 0; round < (settings.rounds ?? 1); round += 1) {
      const measured: Sample[] = [];
      for (const build of alternateOrder(builds, round))
        measured.push(...(await measure(build, setup, settings, failures)));
      samples.push(...withRatios(measured));
    }
  const rowsOf = (title: string): Row[] =>
    medianRows(
      samples.filter(({ table }) => table === title),
      ({ labels, version }) => ({ ...labels, version }),
      ({ values }) => values,
    );
  const tables = Object.fromEntries(samples.map(({ table }) => [table, rowsOf(table)]));
  return { plan: planOf(settings), tables, failures: failures.errors };
}

/** By default, the commit of `--against` leaves out the last step of `capacity`, the overload, which may end its run. */
function planOf({ short, conferences }: Settings, build = CURRENT): Plan {
  const plan = short ? SHORT : FULL;
  const usual = build === CURRENT ? plan.conferences : plan.conferences.slice(0, -1);
  return { ...plan, conferences: conferences?.toSorted((a, b) => a - b) ?? usual };
}

/** With any of the three options, all their combinations run. */
function setupsOf(settings: Settings): readonly Setup[] {
  const { parts, delays, nodes, short } = settings;
  if (!parts && !delays && !nodes && !short) return SETUPS;
  const chosen = parts ?? PART_NAMES;
  if (chosen.some((part) => !PART_NAMES.includes(part)))
    throw new Error(`--parts must be some of ${PART_NAMES.join(", ")}.`);
  return combinations(settings).map((setup) => ({ ...setup, parts: chosen, compared: chosen }));
}

function combinations({ delays, nodes, short }: Settings): Pick<Setup, "delay" | "nodes">[] {
  return (delays ?? [2]).flatMap((delay) => (nodes ?? [short ? 2 : 1]).map((count) => ({ delay, nodes: count })));
}

async function measure(build: Build, setup: Setup, settings: Settings, failures: Failures): Promise<Sample[]> {
  const { delay, nodes } = setup;
  const isCurrent = build === CURRENT;
  const parts = Object.keys(PARTS).filter((part) => (isCurrent ? setup.parts : setup.compared).includes(part));
  if (parts.length === 0) return [];
  const title = `${build.name}, ${delay} ms, nodes: ${nodes}`;
  const samples: Sample[] = [];
  const play = async (cluster: Cluster): Promise<void> => {
    const venue = new Venue(cluster);
    for (const part of parts)
      await failures.run(`${title}, ${part}`, async () => {
        await cluster.renewTokens();
        logProgress(`${title}, ${part}: ${Math.round(await secondsOf(() => PARTS[part]!(venue)))} s`);
        const failed = [...venue.failedRequests.splice(0), ...cluster.devices.flatMap(({ failure }) => failure ?? [])];
        if (failed.length === 0) return;
        const message = `${failed.length} requests or subscriptions have failed. The first: ${failed[0]}`;
        if (isCurrent) throw new Error(message);
        logProgress(message);
      });
    for (const { table, labels, values } of venue.measurements)
      samples.push({ table, labels: { delay, nodes, ...labels }, values, version: build.name });
  };
  const isCrowded = parts.includes("capacity");
  const options = {
    build,
    plan: isCrowded ? planOf(settings, build) : { ...planOf(settings), conferences: [] },
    variables: isCrowded ? CAPACITY_VARIABLES : {},
    delay,
    nodes,
    isEncrypted: isCurrent && settings.encrypted,
    profile: isCurrent ? settings.profile : null,
  };
  if (parts.includes("browser")) buildPages(build);
  await failures.run(title, () => Cluster.run(options, play));
  return samples;
}

/** Returns each sample of the current version, followed by that of the other commit and by their ratio. */
function withRatios(samples: readonly Sample[]): Sample[] {
  const keyOf = ({ table, labels }: Sample): string => JSON.stringify([table, labels]);
  return samples.flatMap((sample) => {
    const other = samples.find((candidate) => candidate !== sample && keyOf(candidate) === keyOf(sample));
    if (!other) return [sample];
    if (sample.version !== CURRENT.name) return [];
    const ratios = Object.entries(sample.values).map(
      ([name, value]) => [name, ratio(value, other.values[name])] as const,
    );
    return [sample, other, { ...sample, version: "ratio", values: Object.fromEntries(ratios) }];
  });
}
