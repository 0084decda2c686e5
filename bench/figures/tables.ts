import type { Row } from "../statistics.js";

/** A table of the documentation. */
export interface Table {
  readonly scenario: string;
  /** How its title begins in the results; by default it is the first table. */
  readonly title?: string;
  /** The heading for each field. Columns without any value are left out. */
  readonly columns: Readonly<Record<string, string>>;
  readonly where?: (row: Row) => boolean;
}

const CPU = { cpu: "CPU in all, s", server: "of the server", postgres: "of PostgreSQL" };
const VOTES = {
  quietVote: "quiet vote, ms",
  medianVote: "median vote, ms",
  slowestVote: "slowest vote, ms",
  refused: "refused votes",
};
const SITTING_CPU = { server: "CPU of the server, ms", postgres: "of PostgreSQL, ms" };
const TAPS = { p50: "tap: p50, ms", p99: "p99, ms", voteP50: "vote: p50, ms", voteP99: "p99, ms" };
const LOAD = { mainThreadPercent: "main thread in use, %", rssMiB: "memory, MiB", failed: "failed requests" };

/** By the name in their marker. */
export const TABLES: Readonly<Record<string, Table>> = {
  arrival: {
    scenario: "conference",
    title: "Arrival",
    columns: { delay: "delay, ms", seconds: "until the last is in, s", ...CPU },
  },
  "lone-taps": {
    scenario: "conference",
    title: "Lone taps",
    columns: { tap: "tap", p50: "p50, ms", toComment: "÷ a comment" },
  },
  browser: { scenario: "conference", title: "In Chromium", columns: { step: "from", p50: "p50, ms" } },
  "busy-minute": {
    scenario: "conference",
    title: "A busy minute",
    columns: { ...TAPS, ...CPU, ...LOAD },
  },
  capacity: {
    scenario: "capacity",
    columns: { conferences: "conferences", ...TAPS, ...CPU, clients: "CPU of the clients, s", ...LOAD },
  },
  "large-database": {
    scenario: "conference",
    title: "A large database",
    columns: { job: "job", milliseconds: "takes, ms" },
  },
  bursts: {
    scenario: "conference",
    title: "Bursts",
    columns: { burst: "burst", seconds: "takes, s", ...VOTES },
  },
  latecomers: {
    scenario: "conference",
    title: "Latecomers",
    columns: { step: "step", seconds: "takes, s", ...VOTES },
  },
  moves: {
    scenario: "split",
    title: "Moves",
    columns: {
      step: "step",
      seconds: "until the last is in, s",
      ...CPU,
      failed: "failed requests",
    },
  },
  "plenary-vote": {
    scenario: "plenary-vote",
    columns: {
      round: "round",
      ...SITTING_CPU,
      megabytes: "MB",
      baselineMegabytes: "MB of bare `ws`",
      ratio: "CPU ÷ bare `ws`",
    },
  },
  "live-round-table": {
    scenario: "live-round-table",
    columns: {
      job: "job",
      phones: "phones",
      liveCpu: "live query: CPU, ms",
      liveMegabytes: "MB",
      eventsCpu: "events: CPU, ms",
      eventsMegabytes: "MB",
      ratio: "CPU, live query ÷ events",
    },
  },
  "my-round-table": {
    scenario: "my-round-table",
    columns: {
      job: "job",
      phones: "phones",
      mineCpu: "`liveMyRoundTable`: CPU, ms",
      mineMegabytes: "MB",
      wholeCpu: "`liveRoundTable`: CPU, ms",
      wholeMegabytes: "MB",
      ratio: "ratio of CPU",
    },
  },
  "live-delays": {
    scenario: "live-round-table",
    title: "From sending",
    columns: {
      costlySelections: "different, costly selections beside it",
      answerMedian: "until its response: p50, ms",
      answerP95: "p95, ms",
      subscriberMedian: "until a phone has it: p50, ms",
      subscriberP95: "p95, ms",
    },
  },
  secret: {
    scenario: "secret",
    columns: {
      mode: "mode",
      votesPerSecond: "votes per second, all at once",
      voteMilliseconds: "one vote alone, ms",
      closeMilliseconds: "close, count and decide, ms",
    },
  },
  "fan-out": {
    scenario: "fan-out",
    where: ({ sockets, eventsPerTick, server }) => (sockets === 1_000 && eventsPerTick === 1) || server === "Rotunda",
    columns: {
      sockets: "subscribers",
      eventsPerTick: "events at once",
      server: "server",
      cpu: "CPU, µs",
      ratioToRaw: "÷ raw ws",
    },
  },
  memory: { scenario: "memory", columns: { server: "server", kibibytes: "memory, KiB" } },
  texts: {
    scenario: "texts",
    // The other rows are single queries of the web app.
    where: ({ step }) => /^(propose|adopt) |^DelegateText$/.test(String(step)),
    columns: {
      step: "step or query",
      "small, ms": "30 paragraphs, 20 amendments, ms",
      "large, ms": "300 paragraphs, 200 amendments, ms",
    },
  },
  "text-files": {
    scenario: "text-files",
    columns: {
      format: "format",
      "one page, ms": "1 page, ms",
      "small, ms": "20 pages, ms",
      "large, ms": "200 pages, ms",
      ratio: "200 ÷ 20",
    },
  },
};

/** Whether the manual shows figures of a scenario. Only these have a file in bench/results. */
export function isPublished(scenario: string): boolean {
  return Object.values(TABLES).some((table) => table.scenario === scenario);
}
