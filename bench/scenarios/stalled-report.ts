import type { Outcome } from "../scenario.js";
import { medianRows, type Row } from "../statistics.js";
import type { StalledResult } from "./stalled-run.js";

export interface Plan {
  readonly rounds: number;
  readonly readers: number;
  readonly megabytesPerSecond: number;
  /** Megabytes that are sent while one client does not read: in every round, and a smaller amount in the first round. */
  readonly megabytes: number;
  readonly fewerMegabytes: number;
  readonly warmUpSeconds: number;
  /** How long events are sent after the stalled client reads again. */
  readonly catchUpSeconds: number;
  /**
   * Interrupts the connection of the stalled client. Short runs need this, because they end before Rotunda closes the
   * connection.
   */
  readonly reconnect: boolean;
}

export interface Run extends StalledResult {
  readonly server: string;
  readonly megabytes: number;
  /** Whether there was a stalled client. */
  readonly stalled: boolean;
  readonly round: number;
}

export function stalledTables(runs: readonly Run[]): Outcome["tables"] {
  const labelsOf = ({ server, megabytes, stalled }: Run): Row => ({ server, megabytes, stalled });
  const mostMiB = (bytes: readonly number[]): number => Math.max(...bytes) / 2 ** 20;
  return {
    "Delays of the other clients in ms": medianRows(runs, labelsOf, ({ delays }) => ({
      p50: delays?.stopped.fromEmission.p50,
      p99: delays?.stopped.fromEmission.p99,
      fromPlannedP99: delays?.stopped.fromPlanned.p99,
      catchUpP99: delays?.catchUp.fromEmission.p99,
      catchUpFromPlannedP99: delays?.catchUp.fromPlanned.p99,
    })),
    "Most memory in MiB": medianRows(runs, labelsOf, ({ before, stopped, catchUp }) => ({
      inUseBefore: mostMiB([before.inUse]),
      inUse: mostMiB(stopped.map(({ inUse }) => inUse)),
      residentBefore: mostMiB([before.rss]),
      resident: mostMiB(stopped.map(({ rss }) => rss)),
      residentInCatchUp: mostMiB(catchUp.map(({ peak }) => peak)),
    })),
    "The stalled client": medianRows(
      runs.filter(({ stalled }) => stalled),
      ({ server, megabytes, crash, stalledClient }) => ({
        server,
        megabytes,
        outcome: crash ?? (stalledClient?.caughtUp ? "received every event once" : "did not receive every event once"),
      }),
      ({ stalledClient }) => ({ reconnects: stalledClient?.reconnects }),
    ),
  };
}
