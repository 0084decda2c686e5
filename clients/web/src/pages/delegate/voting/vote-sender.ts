import type { Api } from "../../../live/client.js";
import type { Session } from "../../../api/session.js";
import {
  DelegateCastVoteDocument,
  DelegateCastSecretVoteDocument,
  DelegateChangeVoteDocument,
  DelegateOwnVoteDocument,
} from "../../../api/generated/delegate.js";
import type { BallotMode, OwnVoteFragment, VoteChoice } from "../../../api/generated/types.js";
import { idempotencyKey } from "../../../api/idempotency-key.js";
import { loadRefusals } from "../../../messages/messages.js";

/** Why the server did not record a vote: an error with its details, or only an error code. */
export interface VoteRejection {
  readonly code: string;
  readonly message?: string;
  readonly [detail: string]: unknown;
}

/**
 * The state of the last submission. There is no state for a recorded vote, because the ballot from the server shows
 * it.
 */
export type Submission =
  | { readonly kind: "sending"; readonly delay: "fresh" | "slow" | "long" }
  /** There was no response, so the server is asked what it has recorded. */
  | { readonly kind: "asking" }
  | { readonly kind: "refused"; readonly rejection: VoteRejection }
  /** There was no connection, so nothing was sent. */
  | { readonly kind: "notSent" }
  /** There was no response, and at this time the server had no vote of the delegation. */
  | { readonly kind: "lost"; readonly checkedAt: number }
  /** There was no response, and the server has recorded another choice. */
  | { readonly kind: "differs" };

/** The state of the voting form for one ballot. */
export interface VotingFormState {
  /**
   * The chosen value; in a secret ballot the id of an option. Null before a choice is made and after the vote is
   * recorded.
   */
  readonly draft: string | null;
  /** Whether the user is changing a recorded vote. */
  readonly isChanging: boolean;
  readonly submission: Submission | null;
  /** In a roll-call vote, how often the delegation had been called when the vote was sent. */
  readonly calls: number;
}

export interface VoteTarget {
  readonly ballotId: string;
  readonly mode: BallotMode;
  readonly isChange: boolean;
  /** The vote that a change replaces. A request that was held up then undoes no later change. */
  readonly replaced: VoteChoice | null;
  /** How often the delegation has been called; 0 if the ballot is not a roll-call vote. */
  readonly calls: number;
}

type ResultListener = (ballotId: string, result: "recorded" | "notRecorded") => void;

interface PendingVote extends VoteTarget {
  readonly api: Api;
  readonly choice: string;
  readonly key: string;
  openRequests: number;
  isSettled: boolean;
}

const EMPTY_FORM: VotingFormState = { draft: null, isChanging: false, submission: null, calls: 0 };
const SLOW = 3_000;
const LONG = 10_000;
/**
 * Time between two queries for the recorded vote, in milliseconds. It also gives the server time to commit a vote that
 * has just arrived.
 */
const RETRY_INTERVAL = 1_500;

/**
 * Keeps the choices of one signed-in user, by ballot, and sends the votes. Events and changes of language do not
 * affect it. Nothing is stored outside of memory, and a vote is sent only when the user presses the button.
 */
export class VoteSender {
  private readonly forms = new Map<string, VotingFormState>();
  private readonly pendingVotes = new Map<string, PendingVote>();
  private readonly listeners = new Set<() => void>();
  onResult: ResultListener = () => undefined;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  readonly formOf = (ballotId: string): VotingFormState => this.forms.get(ballotId) ?? EMPTY_FORM;

  choose(ballotId: string, draft: string): void {
    if (!isSubmitting(this.formOf(ballotId))) this.set(ballotId, { draft, submission: null });
  }

  change(ballotId: string, isChanging: boolean): void {
    this.set(ballotId, { isChanging, draft: null, submission: null });
  }

  /** Discards the choice when the ballot has ended. */
  close(ballotId: string): void {
    const form = this.formOf(ballotId);
    if (isSubmitting(form)) return;
    this.pendingVotes.delete(ballotId);
    if (form.draft !== null || form.isChanging) this.set(ballotId, { draft: null, isChanging: false });
  }

  clear(): void {
    for (const vote of this.pendingVotes.values()) vote.isSettled = true;
    this.pendingVotes.clear();
    this.forms.clear();
    this.notify();
  }

  /**
   * Sends the choice. Does nothing if it is already being sent. Without a connection, the vote is not queued: the user
   * must send it again.
   */
  async send(api: Api, target: VoteTarget, isReachable: boolean): Promise<void> {
    const form = this.formOf(target.ballotId);
    if (form.draft === null || isSubmitting(form)) return;
    if (!isReachable) {
      this.set(target.ballotId, { submission: { kind: "notSent" }, calls: target.calls });
      this.onResult(target.ballotId, "notRecorded");
      return;
    }
    const before = this.pendingVotes.get(target.ballotId);
    // A retry of the same choice reuses the idempotency key, so that the vote counts once even if the first request
    // still arrives.
    const isSame =
      before?.choice === form.draft && before.isChange === target.isChange && before.replaced === target.replaced;
    const key = isSame ? before.key : idempotencyKey();
    const vote: PendingVote = { ...target, api, choice: form.draft, key, openRequests: 0, isSettled: false };
    this.pendingVotes.set(target.ballotId, vote);
    this.set(target.ballotId, { submission: { kind: "sending", delay: "fresh" }, calls: target.calls });
    const timers = [setTimeout(() => this.wait(vote, "slow"), SLOW), setTimeout(() => this.wait(vote, "long"), LONG)];
    await this.submit(vote);
    timers.forEach(clearTimeout);
  }

  /** Sends the current submission once more with the same idempotency key. */
  async retry(ballotId: string): Promise<void> {
    const vote = this.pendingVotes.get(ballotId);
    if (vote && !vote.isSettled) await this.submit(vote);
  }

  private async submit(vote: PendingVote): Promise<void> {
    vote.openRequests += 1;
    const answer = await sendVote(vote);
    vote.openRequests -= 1;
    if (vote.isSettled) return;
    if (answer === "recorded") this.recorded(vote);
    else if (answer !== null) await this.handleRejected(vote, answer);
    else if (vote.openRequests === 0) await this.checkRecorded(vote);
  }

  /** There was no response. Asks the server what it has recorded before telling the user anything. */
  private async checkRecorded(vote: PendingVote): Promise<void> {
    const { api, ballotId, mode, choice } = vote;
    this.set(ballotId, { submission: { kind: "asking" } });
    let ownVote = await fetchOwnVote(api, ballotId, () => vote.isSettled);
    if (ownVote && !hasVote(ownVote)) {
      await pause(RETRY_INTERVAL);
      ownVote = await fetchOwnVote(api, ballotId, () => vote.isSettled);
    }
    if (vote.isSettled) return;
    if (!ownVote || !hasVote(ownVote)) return this.fail(vote, { kind: "lost", checkedAt: performance.now() });
    if (ownVote.myVote?.choice === choice) return this.recorded(vote);
    // The server does not reveal the choice in a secret ballot. Sending the vote again with the same key shows whether
    // it was recorded.
    if (mode === "SECRET") return this.submit(vote);
    this.fail(vote, { kind: "differs" });
  }

  private async handleRejected(vote: PendingVote, rejection: VoteRejection): Promise<void> {
    await loadRefusals();
    // Loads the vote that the delegation has already cast, so that the page shows it.
    if (rejection.code === "ALREADY_VOTED" || rejection["reason"] === "ANSWER_CHANGED")
      await fetchOwnVote(vote.api, vote.ballotId, () => vote.isSettled);
    if (!vote.isSettled) this.fail(vote, { kind: "refused", rejection });
  }

  private recorded(vote: PendingVote): void {
    vote.isSettled = true;
    this.pendingVotes.delete(vote.ballotId);
    this.set(vote.ballotId, EMPTY_FORM);
    this.onResult(vote.ballotId, "recorded");
  }

  private fail(vote: PendingVote, submission: Submission): void {
    vote.isSettled = true;
    this.set(vote.ballotId, { submission });
    this.onResult(vote.ballotId, "notRecorded");
  }

  private wait(vote: PendingVote, delay: "slow" | "long"): void {
    const { submission } = this.formOf(vote.ballotId);
    if (!vote.isSettled && submission?.kind === "sending")
      this.set(vote.ballotId, { submission: { kind: "sending", delay } });
  }

  private set(ballotId: string, change: Partial<VotingFormState>): void {
    this.forms.set(ballotId, { ...this.formOf(ballotId), ...change });
    this.notify();
  }

  private notify(): void {
    for (const listener of this.listeners) listener();
  }
}

export const isSubmitting = ({ submission }: VotingFormState): boolean =>
  submission?.kind === "sending" || submission?.kind === "asking";

const senders = new WeakMap<Session, VoteSender>();

/**
 * Returns the vote sender of a session. It is cleared when the user signs out, so the next user of the tab finds
 * nothing.
 */
export function voteSenderOf(session: Session): VoteSender {
  const known = senders.get(session);
  if (known) return known;
  const sender = new VoteSender();
  session.onChange(() => sender.clear());
  senders.set(session, sender);
  return sender;
}

type Answer = { readonly __typename: string; readonly code?: string; readonly [detail: string]: unknown } | undefined;

/** Sends one request. Returns null if there was no response or if it does not say whether the vote was recorded. */
async function sendVote({
  api,
  ballotId,
  mode,
  isChange,
  replaced,
  choice,
  key,
}: PendingVote): Promise<"recorded" | VoteRejection | null> {
  const named = { ballotId, choice: choice as VoteChoice, expectedMode: mode, idempotencyKey: key };
  let answer: Answer;
  if (mode === "SECRET") {
    const input = { ballotId, optionId: choice, idempotencyKey: key };
    answer = (await api.urql.mutation(DelegateCastSecretVoteDocument, { input }).toPromise()).data?.castSecretVote;
  } else if (isChange) {
    const input = { ...named, expectedChoice: replaced };
    answer = (await api.urql.mutation(DelegateChangeVoteDocument, { input }).toPromise()).data?.changeVote;
  } else answer = (await api.urql.mutation(DelegateCastVoteDocument, { input: named }).toPromise()).data?.castVote;
  if (answer?.["ballot"]) return "recorded";
  return answer?.code === undefined ? null : { ...answer, code: answer.code };
}

/** Queries the delegation's own vote until the server responds. Returns null if the user may not see the ballot. */
async function fetchOwnVote(api: Api, id: string, isOver: () => boolean): Promise<OwnVoteFragment | null> {
  while (!isOver()) {
    const { data } = await api.urql
      .query(DelegateOwnVoteDocument, { id }, { requestPolicy: "network-only" })
      .toPromise();
    if (data) return data.ballot;
    await pause(RETRY_INTERVAL);
  }
  return null;
}

const hasVote = ({ myVote, hasVoted }: OwnVoteFragment): boolean => myVote !== null || hasVoted === true;
const pause = (milliseconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, milliseconds));
