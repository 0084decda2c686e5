import type { Outcome } from "../scenario.js";
import { median, medianRows, ratio } from "../statistics.js";

export type Method = `pgbench, ${"1 client" | "16 clients" | "32 clients"}` | "service layer" | "HTTP";

/** The result of one method in one round. */
export interface Rate {
  readonly flush: "normal" | "1 ms longer";
  readonly ballots: "one ballot" | "six ballots" | "64 ballots";
  readonly method: Method;
  readonly round: number;
  readonly perSecond: number;
  /** The average number of votes per transaction. */
  readonly perTransaction: number;
}

export function votesTables(rates: readonly Rate[]): Outcome["tables"] {
  /** The same round of the pgbench method with the best median. */
  const pgbenchOf = ({ flush, ballots, round }: Rate): Rate | undefined => {
    const all = rates.filter(
      (one) => one.flush === flush && one.ballots === ballots && one.method.startsWith("pgbench"),
    );
    const medianOf = ({ method }: Rate): number =>
      median(all.filter((one) => one.method === method).map(({ perSecond }) => perSecond));
    return all.filter((one) => one.round === round).sort((a, b) => medianOf(b) - medianOf(a))[0];
  };
  const rows = medianRows(
    rates,
    ({ flush, ballots, method }) => ({ flush, ballots, method }),
    (rate) => ({
      perSecond: rate.perSecond,
      ratioToPgbench: ratio(rate.perSecond, pgbenchOf(rate)?.perSecond),
      perTransaction: rate.perTransaction,
    }),
  );
  return { "Votes, all at once": rows };
}
