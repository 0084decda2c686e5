/** Phones that vote at fixed times. They have their own process, so that the runner's other devices do not delay them. */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { answerCommands, reportReady } from "../bench-server.js";
import { Device } from "../device.js";
import { childOptions } from "../settings.js";

export interface VoterOptions {
  readonly root: string;
  readonly ballotId: string;
  readonly phones: readonly { readonly port: number; readonly token: string; readonly isEncrypted: boolean }[];
}

/** The command "stop" returns one for each vote since "start". */
export interface SentVote {
  readonly key: string;
  /** From the planned time until the response. */
  readonly milliseconds: number;
  readonly error: string | null;
}

const INTERVAL_MS = 100;

const { root, ballotId, phones } = childOptions<VoterOptions>();

/** Casts a vote, and changes it each further time. */
class Voter {
  private choice: string | null = null;
  private last: Promise<unknown> = Promise.resolve();

  constructor(private readonly device: Device) {}

  /** Waits for its previous vote, because the same choice twice would write nothing. */
  vote(plannedAt: number): Promise<SentVote> {
    const vote = this.last.then(async () => {
      const key = randomUUID();
      const error = await this.send(key).then(() => null, String);
      return { key, error, milliseconds: performance.now() - plannedAt };
    });
    this.last = vote;
    return vote;
  }

  private async send(idempotencyKey: string): Promise<void> {
    const choice = this.choice === "FOR" ? "AGAINST" : "FOR";
    const input = { ballotId, choice, expectedMode: "RECORDED", idempotencyKey };
    await this.device.mutate(this.choice ? "DelegateChangeVote" : "DelegateCastVote", input);
    this.choice = choice;
  }
}

const voters = phones.map(
  ({ port, token, isEncrypted }) => new Voter(new Device(port, token, "EN", root, isEncrypted)),
);
let turn = 0;
let isVoting = false;
let voting: Promise<SentVote[]>;

async function keepVoting(phase: number): Promise<SentVote[]> {
  const votes: Promise<SentVote>[] = [];
  for (let plannedAt = performance.now() + INTERVAL_MS * phase; isVoting; plannedAt += INTERVAL_MS) {
    await sleep(Math.max(0, plannedAt - performance.now()));
    if (isVoting || votes.length === 0) votes.push(voters[turn++ % voters.length]!.vote(plannedAt));
  }
  return Promise.all(votes);
}

answerCommands(async (command: { do: "start"; phase: number } | { do: "stop" }) => {
  isVoting = command.do === "start";
  if (command.do === "stop") return await voting;
  voting = keepVoting(command.phase);
  return null;
});
reportReady();
