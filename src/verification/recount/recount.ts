import { checkBallot } from "./checks.js";
import { ranAtRepeatedTimes } from "./clock.js";
import type { Finding, Note } from "./findings.js";
import { type BallotRow, ballotRows, decidedBallots, type Query, seatRows, type SeatRow } from "./rows.js";

/** The stored numbers of one decision, and whether the stored votes agree with them. */
export interface BallotRecount {
  readonly ballotId: string;
  readonly conferenceId: string;
  readonly symbol: string;
  readonly question: string;
  /** The kind of the motion that was voted on; null for a text or an amendment. */
  readonly motion: string | null;
  readonly agrees: boolean;
  /** Null if the decision is missing. */
  readonly outcome: string | null;
  /** Null if the counts of a secret ballot were withheld. */
  readonly for: number | null;
  readonly against: number | null;
  readonly abstain: number | null;
  readonly objections: number;
  readonly present: number;
  readonly quorum: number;
  readonly findings: readonly Finding[];
  /** Differences that do not count as findings, because the clock was set back around this ballot. */
  readonly timeDifferences: readonly Finding[];
  readonly notes: readonly Note[];
}

export interface Recount {
  readonly conferenceId: string;
  readonly ballots: number;
  readonly decisions: number;
  readonly findings: readonly Finding[];
  readonly notes: readonly Note[];
  readonly perBallot: readonly BallotRecount[];
}

/** Number of ballots in one SQL statement. With 190 delegations each, it takes much less than the allowed second. */
const TOGETHER = 5;

/**
 * Recounts every closed ballot of a conference from its rows and compares the result with the stored decision. This
 * folder shares no code with the code that opens, counts and decides ballots. So an error there is not repeated here.
 */
export async function recountConference(query: Query, conferenceId: string): Promise<Recount> {
  const ids = await decidedBallots(query, conferenceId);
  const found = await recountBallots(query, ids);
  const perBallot = ids.flatMap((id) => found.get(id) ?? []);
  return {
    conferenceId,
    ballots: ids.length,
    decisions: perBallot.filter((ballot) => ballot.outcome !== null).length,
    findings: perBallot.flatMap((ballot) => ballot.findings),
    notes: perBallot.flatMap((ballot) => ballot.notes),
    perBallot,
  };
}

/** Recounts the ballots with these ids. */
export async function recountBallots(query: Query, ids: readonly string[]): Promise<Map<string, BallotRecount>> {
  const found = new Map<string, BallotRecount>();
  const seats = new Map<string, SeatRow[]>();
  for (let from = 0; from < ids.length; from += TOGETHER) {
    const rows = await ballotRows(query, ids.slice(from, from + TOGETHER));
    await readSeats(query, rows, seats);
    for (const row of rows) {
      await aTurn();
      found.set(row.id, await recountOf(query, row, seatsDuring(row, seats.get(row.roundTableId) ?? [])));
    }
  }
  return found;
}

/** Lets the server handle other requests between two ballots. A ballot with 190 delegations takes 20 ms. */
function aTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** Reads seats that are not loaded yet. Presence records are never deleted, so those of the close are still there. */
async function readSeats(query: Query, ballots: readonly BallotRow[], seats: Map<string, SeatRow[]>): Promise<void> {
  const roundTableIds = new Set(ballots.map((ballot) => ballot.roundTableId).filter((id) => !seats.has(id)));
  if (roundTableIds.size === 0) return;
  for (const id of roundTableIds) seats.set(id, []);
  for (const seat of await seatRows(query, [...roundTableIds])) seats.get(seat.roundTableId)?.push(seat);
}

/** Seats cannot change between the opening of a ballot and its declaration. */
function seatsDuring({ openedAt }: BallotRow, seats: readonly SeatRow[]): SeatRow[] {
  return seats.filter(({ beganAt, endedAt }) => (beganAt ?? 0) <= openedAt && openedAt < (endedAt ?? Infinity));
}

async function recountOf(query: Query, ballot: BallotRow, seats: readonly SeatRow[]): Promise<BallotRecount> {
  const first = checkBallot(ballot, seats, true);
  // This reads all entries of the round table, so it is done only if there is something to explain.
  const wasSetBack = first.findings.length > 0 && (await ranAtRepeatedTimes(query, ballot));
  const { findings, notes } = wasSetBack ? checkBallot(ballot, seats, false) : first;
  const { decision } = ballot;
  return {
    ballotId: ballot.id,
    conferenceId: ballot.conferenceId,
    symbol: ballot.symbol,
    question: ballot.question,
    motion: ballot.motion?.kind ?? null,
    agrees: findings.length === 0,
    outcome: decision?.outcome ?? null,
    for: decision ? decision.for : 0,
    against: decision ? decision.against : 0,
    abstain: decision ? decision.abstain : 0,
    objections: decision?.objections ?? 0,
    present: decision?.presentAtClose ?? 0,
    quorum: decision?.quorum ?? 0,
    findings,
    timeDifferences: first.findings.filter((one) => !findings.some(({ found }) => found === one.found)),
    notes,
  };
}
