import { randomUUID } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { decodeJwt } from "jose";
import type { Sink, Subscribe } from "../../clients/sdk/live.js";
import { Session } from "../../clients/sdk/session.js";
import { SessionTokens, type Tokens } from "../../clients/sdk/session-tokens.js";
import { LiveStore, type Loaded, type StoreOptions, type StoreState } from "../../clients/sdk/store.js";
import { ACCESS_TOKEN_SECONDS, type AccessTokens } from "../../src/platform/auth/tokens.js";
import { MAIN_FILTER, webRequest } from "../operations.js";

interface Turnout {
  readonly voted: number;
}

interface Message {
  readonly roundTableEvents: { __typename: string; ballot?: { id: string }; turnout?: Turnout };
}

/** The codes with which a server turns a socket away. 4401 only asks for a new token. */
const REFUSING_CODES = [1013, 4400, 4403, 4408, 4429, 4500];
const MAX_WAIT_MS = 60_000;

/** The page of a delegate without a browser: the web app's documents, sent by the session and the stores of the SDK. */
export class Phone {
  /** What the server has refused, even if the SDK then repeated it with success. */
  readonly refusals: string[] = [];
  /** The turnout that the page shows; null until it has loaded a ballot. */
  voted: number | null = null;
  private readonly tokens: SessionTokens;
  private readonly session: Session;
  private readonly stores: { getState(): StoreState<unknown>; stop(): void }[] = [];
  private readonly changes = new EventEmitter();
  private votedByEvents = 0;

  constructor(
    url: string,
    tokens: Tokens,
    private readonly locale: string,
  ) {
    this.tokens = new SessionTokens({ url, key: randomUUID(), fetch: this.fetch });
    this.tokens.store(tokens);
    const ping = { every: 5_000, answerWithin: 5_000 };
    this.session = new Session(url, this.tokens, { url, ping });
    this.session.sockets.on("closed", (event) => {
      const { code } = event as { code: number };
      if (REFUSING_CODES.includes(code)) this.refusals.push(`A socket was closed with ${code}.`);
    });
    this.session.sockets.on("message", (message) => {
      if (String(message.type) === "error") this.refusals.push(JSON.stringify(message));
    });
  }

  get isCurrent(): boolean {
    return this.stores.every((store) => store.getState().isCurrent);
  }

  get isSignedOut(): boolean {
    return this.tokens.current === null;
  }

  /** Waits for a state of the page, or until the session has ended. */
  async until(isReached: () => boolean): Promise<void> {
    const signal = AbortSignal.timeout(MAX_WAIT_MS);
    try {
      while (!isReached() && !this.isSignedOut) await once(this.changes, "change", { signal });
    } catch (cause) {
      const stores = this.stores.map((store) => ({ ...store.getState(), data: undefined }));
      throw new Error(`A device is still behind: ${JSON.stringify([this.voted, this.refusals, stores])}`, { cause });
    }
  }

  async open(roundTableId: string): Promise<void> {
    const { locale } = this;
    const page = await this.send<{ liveCursor: string }>("DelegateRoundTable", { id: roundTableId, locale });
    const load = async (): Promise<Loaded<null>> => ({ data: null, cursor: page.liveCursor });
    const subscriptionTo = (name: string, variables: Record<string, unknown>) => ({
      subscribe: this.session.subscribe,
      query: webRequest(name, variables).query,
      variables,
    });
    const events = subscriptionTo("RoundTableEvents", {
      roundTableId,
      filterBy: MAIN_FILTER,
      withOutlook: false,
      withVoters: false,
    });
    this.start({ load, subscription: events }).onEvent((message) => this.receive(message));
    this.start({ load, subscription: subscriptionTo("DelegateOwnEvents", { roundTableId }) });
    const subscribe: Subscribe<string> = (payload, sink) => this.session.subscribe(payload, withCursor(sink));
    this.start({ subscription: { ...subscriptionTo("OwnNoticeChanges", { locale }), subscribe } });
  }

  /** Replaces the access token with one of the same session whose time is over. */
  async expireToken(issuer: AccessTokens): Promise<void> {
    const tokens = this.tokens.current!;
    const { sub, sid } = decodeJwt<{ sid: string }>(tokens.accessToken);
    const { token } = await issuer.issue(sub!, sid, null, new Date(Date.now() - 2_000 * ACCESS_TOKEN_SECONDS));
    this.tokens.store({ ...tokens, accessToken: token });
  }

  async vote(ballotId: string): Promise<void> {
    const input = { ballotId, choice: "FOR", expectedMode: "RECORDED", idempotencyKey: randomUUID() };
    const { __typename } = await this.send<{ __typename: string }>("DelegateCastVote", { input });
    if (__typename !== "CastVoteSuccess") throw new Error(`A vote was refused with ${__typename}.`);
  }

  close(): void {
    for (const store of this.stores) store.stop();
    this.session.close();
  }

  private receive({ roundTableEvents: { __typename, ballot, turnout } }: Message): void {
    if (turnout) this.votedByEvents = turnout.voted;
    if (this.voted !== null) this.voted = Math.max(this.voted, this.votedByEvents);
    this.changes.emit("change");
    if (__typename !== "BallotOpenedEvent") return;
    this.start({
      load: async () => {
        const loaded = await this.send<{ turnout: Turnout }>("DelegateBallot", { id: ballot!.id, locale: this.locale });
        this.voted = Math.max(loaded.turnout.voted, this.votedByEvents);
        return { data: null };
      },
    });
  }

  private start(options: StoreOptions<unknown, Message>): LiveStore<unknown, Message> {
    const store = new LiveStore(options);
    this.stores.push({ getState: store.getState, stop: store.subscribe(() => this.changes.emit("change")) });
    return store;
  }

  private async send<Result>(name: string, variables: object): Promise<Result> {
    const data = await this.session.request<Record<string, Result>>(webRequest(name, variables).query, variables);
    return Object.values(data)[0]!;
  }

  private readonly fetch: typeof fetch = async (input, init) => {
    const response = await fetch(input, init);
    const text = await response.text();
    if (response.status !== 401 && (!response.ok || text.includes('"errors":'))) this.refusals.push(text.slice(0, 200));
    return new Response(text, response);
  };
}

/** A store expects a cursor in each message, and notices have none. */
function withCursor(sink: Sink): Sink {
  return {
    next: (message) => sink.next({ ...message, extensions: { live: { cursor: "" } } }),
    error: (error) => sink.error(error),
    lost: (event) => sink.lost(event),
    complete: () => sink.complete(),
    opened: () => sink.opened(),
  };
}
