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

const SETUP = { delay: "delay, ms", nodes: "nodes" };
const CPU = { cpu: "CPU, s", server: "of the server", postgres: "of PostgreSQL" };
const VOTES = {
  quietVote: "quiet vote, ms",
  medianVote: "median vote, ms",
  slowestVote: "slowest vote, ms",
  refused: "refused votes",
};
const SITTING_CPU = { server: "CPU of the server, ms", postgres: "of PostgreSQL, ms" };
const BESIDE_WS = {
  round: "round",
  ...SITTING_CPU,
  megabytes: "MB",
  baselineMegabytes: "MB of bare `ws`",
  ratio: "CPU ÷ bare `ws`",
  delayP95: "from commit to chair, p95, ms",
};

/** By the name in their marker. */
export const TABLES: Readonly<Record<string, Table>> = {
  arrival: {
    scenario: "conference",
    title: "Arrival",
    columns: { ...SETUP, seconds: "until the last is in, s", ...CPU, roundTrips: "round trips" },
  },
  "busy-minute": {
    scenario: "conference",
    title: "A busy minute",
    columns: {
      ...SETUP,
      ...CPU,
      mainThreadPercent: "main thread in use, %",
      rssMiB: "resident memory, MiB",
      roundTrips: "round trips",
      failed: "failed requests",
    },
  },
  taps: {
    scenario: "conference",
    title: "Taps",
    columns: {
      taps: "taps",
      ...SETUP,
      quietTaps: "quiet: count",
      quietP50: "p50, ms",
      quietP99: "p99, ms",
      busyTaps: "busy: count",
      busyP50: "p50, ms",
      busyP99: "p99, ms",
      busyToQuiet: "p99, busy ÷ quiet",
    },
  },
  bursts: {
    scenario: "conference",
    title: "Bursts",
    columns: {
      burst: "burst",
      ...SETUP,
      seconds: "takes, s",
      failed: "failed requests",
      ...VOTES,
      medianToQuiet: "median ÷ quiet",
      slowestToQuiet: "slowest ÷ quiet",
    },
  },
  "sign-ins": {
    scenario: "conference",
    title: "Sign-ins",
    columns: { ...SETUP, alone: "alone, s", beside: "beside votes, s", besideToAlone: "beside ÷ alone", ...VOTES },
  },
  admissions: {
    scenario: "conference",
    title: "Admissions",
    columns: {
      step: "step",
      ...SETUP,
      seconds: "takes, s",
      inTransaction: "round trips of its transaction",
      ofWholeServer: "of the whole server meanwhile",
    },
  },
  latecomers: {
    scenario: "conference",
    title: "Latecomers",
    columns: { step: "step", ...SETUP, seconds: "takes, s", inTransaction: "round trips of its transaction", ...VOTES },
  },
  moves: {
    scenario: "split",
    title: "Moves",
    columns: {
      step: "step",
      seconds: "until the last is in, s",
      ...CPU,
      toPlenary: "CPU ÷ arrival at the plenary",
      toRegions: "CPU ÷ arrival at five round tables",
      failed: "failed requests",
    },
  },
  wall: {
    scenario: "split",
    title: "The wall",
    columns: { wall: "wall", ...CPU, updates: "updates of its cards", toClosed: "CPU ÷ closed" },
  },
  "plenary-vote": { scenario: "plenary-vote", columns: BESIDE_WS },
  comments: { scenario: "comments", columns: BESIDE_WS },
  drafting: {
    scenario: "drafting",
    columns: {
      ...SITTING_CPU,
      ratio: "CPU ÷ baseline",
      megabytes: "MB",
      baselineMegabytes: "MB of the baseline",
      openingMegabytes: "MB to open the text",
      baselineOpeningMegabytes: "the same in the baseline",
    },
  },
  languages: {
    scenario: "languages",
    columns: { ...SITTING_CPU, ratio: "CPU ÷ English only", engineRequests: "requests to the engine" },
  },
  wifi: {
    scenario: "wifi",
    columns: {
      nodes: "nodes",
      halfCurrent: "until half are current, ms",
      allCurrent: "until all are, ms",
      ...SITTING_CPU,
      refused: "refused",
      signedOut: "signed out",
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
  votes: {
    scenario: "votes",
    where: ({ method }) => !String(method).startsWith("pgbench"),
    columns: {
      flush: "flush",
      ballots: "ballots",
      method: "through",
      perSecond: "votes per second",
      ratioToPgbench: "÷ best pgbench",
      perTransaction: "votes in a transaction",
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
  trail: {
    scenario: "trail",
    columns: {
      mode: "mode",
      perSecond: "votes per second",
      ratioToOff: "÷ off",
      ratioUntilAudited: "the same until the last is in the trail",
      entriesPerSecond: "entries added per second afterwards",
    },
  },
  verifier: { scenario: "trail", title: "Verified", columns: { entries: "verified entries", perSecond: "per second" } },
  "fan-out": {
    scenario: "fan-out",
    where: ({ sockets, server }) => sockets === 1_000 || (sockets === 5_000 && server === "Rotunda"),
    columns: {
      sockets: "subscribers",
      eventsPerTick: "events at once",
      server: "server",
      cpu: "CPU, µs",
      ratioToRaw: "÷ raw ws",
    },
  },
  latency: {
    scenario: "latency",
    columns: { server: "server", firstP50: "the first: p50, ms", lastP50: "the last: p50, ms", lastP99: "p99, ms" },
  },
  memory: { scenario: "memory", columns: { server: "server", kibibytes: "memory, KiB" } },
  "stalled-memory": {
    scenario: "stalled",
    title: "Most memory",
    columns: {
      server: "server",
      megabytes: "MB to send",
      stalled: "one is stalled",
      inUse: "memory in use, MiB",
      resident: "resident, MiB",
      residentInCatchUp: "while it catches up, MiB",
    },
  },
  "stalled-delays": {
    scenario: "stalled",
    where: ({ server }) => server === "Rotunda",
    columns: {
      megabytes: "MB that Rotunda sends",
      stalled: "one is stalled",
      p99: "delay of the others: p99, ms",
      catchUpP99: "while it catches up, ms",
    },
  },
  growth: {
    scenario: "growth",
    columns: {
      growth: "growth",
      eventsPerTick: "events at once",
      ratioToBase: "CPU of the server, large ÷ small",
      postgresRatio: "of PostgreSQL",
    },
  },
  requests: {
    scenario: "requests",
    columns: { operation: "operation", server: "server", cpu: "CPU, ms", ratioToRotunda: "÷ Rotunda" },
  },
  texts: {
    scenario: "texts",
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
  "refused-files": {
    scenario: "text-files",
    title: "Files past",
    columns: {
      file: "file",
      "refusal, ms": "until it is refused, ms",
      "a vote, ms": "a vote meanwhile, ms",
      "to usual": "÷ a usual vote",
    },
  },
  hostile: {
    scenario: "hostile",
    columns: { step: "step", "usual, ms": "usual, ms", "hostile, ms": "hostile, ms", ratio: "hostile ÷ usual" },
  },
};
