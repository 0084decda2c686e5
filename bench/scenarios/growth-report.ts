import type { LogSize } from "../event-log-fixture.js";
import type { Outcome } from "../scenario.js";
import { medianRows, ratio } from "../statistics.js";

export interface Plan {
  readonly rounds: number;
  /** Sockets of the measured topic. */
  readonly sockets: number;
  /** Sockets of each other topic. */
  readonly watchers: number;
  readonly base: LogSize;
  /** Factors by which the history grows. Topics and conferences always grow tenfold. */
  readonly histories: readonly number[];
  /** Events per tick, and ticks per sample. A sample should take at least a second. */
  readonly bursts: readonly { readonly burst: number; readonly ticks: number }[];
  readonly idleTopics: readonly number[];
  readonly idleSeconds: number;
}

/** An event log that is larger than the base in one respect. */
export interface Growth {
  readonly name: string;
  readonly logSize: LogSize;
}

/** The results of one server process for one number of events per tick (burst). */
export interface Sample {
  readonly growth: string;
  readonly side: "base" | "grown";
  readonly round: number;
  readonly burst: number;
  /** CPU microseconds of the server per delivery, with its background jobs but without the runner's commands. */
  readonly cpu: number;
  /** CPU microseconds of PostgreSQL per event; null if they cannot be read. */
  readonly postgres: number | null;
}

/** The results of a server without events. */
export interface IdleSample {
  readonly topics: number;
  readonly sockets: number;
  /** CPU milliseconds per second of the server, and of PostgreSQL if they can be read. */
  readonly cpu: number;
  readonly postgres: number | null;
}

export function growthTables(samples: readonly Sample[], idleSamples: readonly IdleSample[]): Outcome["tables"] {
  const baseOf = ({ growth, burst, round }: Sample): Sample =>
    samples.find((one) => one.side === "base" && one.growth === growth && one.burst === burst && one.round === round)!;
  return {
    "A larger event log; CPU time in µs for each delivery, and of PostgreSQL for each event": medianRows(
      samples.filter(({ side }) => side === "grown"),
      ({ growth, burst }) => ({ growth, eventsPerTick: burst }),
      (sample) => ({
        cpu: sample.cpu,
        ratioToBase: ratio(sample.cpu, baseOf(sample).cpu),
        postgresCpu: sample.postgres,
        postgresRatio: ratio(sample.postgres, baseOf(sample).postgres),
      }),
    ),
    "An idle server; CPU time in ms for each second": medianRows(
      idleSamples,
      ({ topics, sockets }) => ({ topics, sockets }),
      ({ cpu, postgres }) => ({ cpu, postgresCpu: postgres }),
    ),
  };
}
