import { type Session, signIn } from "../sdk/session.js";
import { Stopped } from "./pace.js";
import type { Statistics } from "./statistics.js";

/** The result of a mutation: its success type or a domain error. */
export type Result<T> = (T & { readonly __typename: string }) | DomainError;

export interface DomainError {
  readonly __typename: string;
  readonly code: string;
  readonly message: string;
}

/** A request has failed, or the simulation cannot go on after its result. */
export class ApiError extends Error {
  override readonly name = "ApiError";
}

/** Opens the sessions of a simulated conference, and measures their requests. */
export class Api {
  private readonly sessions: Session[] = [];

  constructor(
    readonly url: string,
    readonly statistics: Statistics,
    private readonly signal: AbortSignal,
  ) {}

  async signIn(accessCode: string): Promise<Session> {
    const backoff = { from: 400, to: 2_000 };
    const { url, fetch } = this;
    const session = await signIn({ url, accessCode, fetch, attempts: 4, backoff });
    this.sessions.push(session);
    return session;
  }

  /** Throws `Stopped` after the simulation was stopped. */
  check(): void {
    if (this.signal.aborted) throw new Stopped("The simulation was stopped.");
  }

  close(): void {
    for (const session of this.sessions) session.close();
  }

  private readonly fetch: typeof fetch = async (input, init) => {
    const started = performance.now();
    const response = await fetch(input, init);
    await response.clone().arrayBuffer();
    this.statistics.addLatency(performance.now() - started);
    return response;
  };
}
