import type { LiveEvent, LiveState } from "rotunda-sdk/live";

/** The tokens of a signed-in person. Renews the access token when it has expired. */
export class Session {
  private renewal: Promise<string | null> | null = null;

  constructor(
    /** https://…/graphql */
    readonly url: string,
    /** wss://…/graphql */
    readonly socketUrl: string,
    public accessToken: string,
    private refreshToken: string,
  ) {}

  /** For `createLiveClient`. `rejected`: the server did not accept the last token. */
  readonly token = (rejected: boolean): string | Promise<string | null> => (rejected ? this.renew() : this.accessToken);

  /** Like `fetch`, with the access token. After status 401 it retries once with a new token. Also works for Apollo and urql. */
  readonly fetch = async (input: string | URL | Request, init: RequestInit = {}): Promise<Response> => {
    const send = (token: string): Promise<Response> => {
      const headers = new Headers(init.headers);
      headers.set("content-type", "application/json");
      headers.set("authorization", `Bearer ${token}`);
      return fetch(input, { ...init, headers });
    };
    const response = await send(this.accessToken);
    if (response.status !== 401) return response;
    const token = await this.renew();
    return token === null ? response : send(token);
  };

  /** Returns a new access token, or null if the person must sign in again. Without a response, the next call repeats it. */
  private renew(): Promise<string | null> {
    this.renewal ??= this.refresh().finally(() => (this.renewal = null));
    return this.renewal;
  }

  private async refresh(): Promise<string | null> {
    const query = `mutation ($input: RefreshSessionInput!) {
      refreshSession(input: $input) { ... on RefreshSessionSuccess { accessToken refreshToken } }
    }`;
    const body = JSON.stringify({ query, variables: { input: { refreshToken: this.refreshToken } } });
    const headers = { "content-type": "application/json", "x-expired-token": this.accessToken };
    const response = await fetch(this.url, { method: "POST", headers, body });
    const { data } = (await response.json()) as { data?: { refreshSession: Partial<Tokens> } | null };
    if (!data) throw new Error("The server cannot renew the token now."); // the caller tries again later
    const { accessToken, refreshToken } = data.refreshSession;
    if (!accessToken || !refreshToken) return null;
    [this.accessToken, this.refreshToken] = [accessToken, refreshToken];
    return accessToken;
  }
}

interface Tokens {
  accessToken: string;
  refreshToken: string;
}

export interface RoundTableResult {
  roundTable: { title: string; presentCount: number; liveCursor: string } | null;
}

export interface RoundTableEvents {
  roundTableEvents: { __typename: string; seq: number };
}

/** The part of your app that shows a round table. */
export interface Display {
  /** Replaces everything that is shown. */
  show(roundTable: RoundTableResult["roundTable"]): void;
  add(event: LiveEvent<RoundTableEvents>): void;
  showState(state: LiveState): void;
}
