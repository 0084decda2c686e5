import { setTimeout as sleep } from "node:timers/promises";
import { withChild } from "../processes.js";
import { median, percentile, sum } from "../statistics.js";
import { secondsOf } from "./cluster.js";
import type { Room } from "./room.js";
import type { Venue } from "./venue.js";
import type { SentVote, VoterOptions } from "./voters.js";

/** How long some work took, and the votes meanwhile. */
export interface VotesBeside {
  readonly seconds: number;
  readonly votes: readonly SentVote[];
}

export interface RunningBallot {
  /** Sends ten votes a second during `work`. `phase`, from 0 to 1, says how much of an interval passes before the first. */
  voteDuring(work: () => Promise<unknown>, phase?: number): Promise<VotesBeside>;
  /** Compares votes with those on the quiet server. Times are in milliseconds. */
  figuresOf(rounds: readonly VotesBeside[]): Record<string, number>;
}

/**
 * Keeps a ballot open during `use`. Throws if a vote is lost or doubled. The votes come from a process of their own.
 * One is due every 100 ms and counts from that time, so a stalled server cannot reduce the number of slow votes.
 * Delegations take turns and change their votes, which keeps one ballot going.
 */
export async function withRunningBallot(
  venue: Venue,
  room: Room,
  use: (ballot: RunningBallot) => Promise<void>,
): Promise<void> {
  const { cluster, plan } = venue;
  await cluster.renewTokens();
  const textId = await room.proposeText();
  const ballotId = await room.openBallot(textId);
  const phones = room.heads.map(({ port, token, isEncrypted }) => ({ port, token, isEncrypted }));
  const options: VoterOptions = { root: cluster.options.build.root, ballotId, phones };
  const confirmedKeys: string[] = [];
  await withChild("conference/voters.js", options, async (voters) => {
    const voteDuring: RunningBallot["voteDuring"] = async (work, phase = 0.5) => {
      await voters.send({ do: "start", phase });
      const seconds = await secondsOf(work);
      const votes = await voters.send<SentVote[]>({ do: "stop" });
      for (const { key, error } of votes)
        if (error === null) confirmedKeys.push(key);
        else venue.failedRequests.push(error);
      return { seconds, votes };
    };
    const voteAlone = (): Promise<VotesBeside> => voteDuring(() => sleep(plan.quietVoteMilliseconds));
    await voteAlone(); // opens the connections and warms the server up
    const quietVote = median((await voteAlone()).votes.map(({ milliseconds }) => milliseconds));
    await use({ voteDuring, figuresOf: (rounds) => figuresOf(rounds, quietVote) });
  });
  await cluster.checkVotes(ballotId, confirmedKeys);
  await room.decide(ballotId, textId);
}

function figuresOf(rounds: readonly VotesBeside[], quietVote: number): Record<string, number> {
  const votes = rounds.flatMap((round) => round.votes);
  const times = votes.map(({ milliseconds }) => milliseconds);
  const [medianVote, slowestVote] = [median(times), percentile(times, 100)];
  return {
    votes: votes.length,
    refused: votes.filter(({ error }) => error !== null).length,
    quietVote,
    medianVote,
    slowestVote,
    // Unlike the median, this does not rise if the same work takes less time and so meets fewer votes.
    addedWait: sum(times.map((time) => time - quietVote)) / rounds.length,
    medianToQuiet: medianVote / quietVote,
    slowestToQuiet: slowestVote / quietVote,
  };
}
