import type { CrowdResult } from "../messages.js";
import type { Outcome } from "../scenario.js";
import { medianRows, ratio } from "../statistics.js";

export interface Plan {
  readonly rounds: number;
  /** True: measures only how everybody loads the plenary. */
  readonly onlyLoads?: boolean;
  /** How many delegates of the plenary take part. */
  readonly delegates: number;
  /** On how many devices they are signed in. */
  readonly devices: number;
  /** How long people load a page again and again before its measurement. */
  readonly warmUpMilliseconds: number;
  /** The time in which all delegates vote. */
  readonly voteMilliseconds: number;
  /** The round tables for the growth steps, and the seats at each. */
  readonly groups: number;
  readonly seats: number;
  readonly growth: readonly GrowthStep[];
}

/** How many people load how many round tables at once, in how many languages. */
export interface GrowthStep {
  readonly viewers: number;
  readonly roundTables: number;
  readonly languages: number;
}

/** What happened when people arrived together. */
export interface Arrival extends CrowdResult {
  /** CPU milliseconds of the server per person who received everything. */
  readonly cpu: number;
  /** The same of PostgreSQL; null if it cannot be read. */
  readonly postgres: number | null;
}

export interface ArrivalSample extends Arrival {
  readonly server: string;
  readonly round: number;
  readonly situation: string;
}

/** The response times of votes. */
export interface VotesResult {
  readonly quiet: CrowdResult;
  /** While everybody loads the round table from another server on the same machine. */
  readonly elsewhere: CrowdResult;
  /** While everybody loads it from this server. */
  readonly busy: CrowdResult;
}

export interface VotesSample extends VotesResult {
  readonly server: string;
  readonly round: number;
}

/** Returns the names of the situations in which the plenary is measured. */
export function situationsOf({ devices, delegates }: Plan) {
  return {
    load: `${devices} people load the plenary`,
    ballot: `${delegates} phones fetch a new ballot`,
    checkIn: `${delegates} people load the plenary and check in`,
  } as const;
}

export function describeGrowth({ viewers, roundTables, languages }: GrowthStep): string {
  const where = roundTables === 1 ? "one round table" : `${roundTables} round tables`;
  return `${viewers.toLocaleString("en")} people load ${where}${languages > 1 ? ` in ${languages} languages` : ""}`;
}

export function arrivalsTables(arrivals: readonly ArrivalSample[], votes: readonly VotesSample[]): Outcome["tables"] {
  /** The bare server of the same round that compresses if this one does. */
  const bareOf = ({ situation, round, isCompressed }: ArrivalSample): ArrivalSample | undefined =>
    arrivals.find(
      (one) =>
        one.server.startsWith("bare http") &&
        one.situation === situation &&
        one.round === round &&
        one.isCompressed === isCompressed,
    );
  const situations = arrivals.map(({ situation }) => situation);
  return {
    "Everybody at once; times in ms, CPU time and size for each person": medianRows(
      arrivals.toSorted((a, b) => situations.indexOf(a.situation) - situations.indexOf(b.situation)),
      ({ situation, server }) => ({ situation, server }),
      (sample) => ({
        last: sample.last,
        p50: sample.p50,
        refused: Object.values(sample.refused).reduce((sum, count) => sum + count, 0),
        cpu: sample.cpu,
        ratioToBare: ratio(sample.cpu, bareOf(sample)?.cpu),
        postgresCpu: sample.postgres,
        kilobytes: sample.bytes / 1_000,
      }),
    ),
    "Votes in ms: on a quiet server, and while everybody loads the plenary elsewhere or here": medianRows(
      votes,
      ({ server }) => ({ server }),
      ({ quiet, elsewhere, busy }) => ({
        quietP50: quiet.p50,
        quietP95: quiet.p95,
        elsewhereP50: elsewhere.p50,
        elsewhereP95: elsewhere.p95,
        hereP50: busy.p50,
        hereP95: busy.p95,
      }),
    ),
  };
}
