import { createClient, type Client as SocketClient, type SubscribePayload } from "graphql-ws";
import { createClient as createStreamClient } from "graphql-sse";
import { WebSocket } from "ws";
import { ACCESS_TOKEN_SECONDS } from "../../src/platform/auth/tokens.js";
import { asRead } from "./as-read.js";
import { contractOperation } from "./contract.js";

/** A response of the API. `data` and `errors` are loosely typed, because tests state what they expect. */
export interface GraphQLResponse {
  readonly status: number;
  readonly data: any;
  readonly errors?: {
    message: string;
    path?: (string | number)[];
    extensions: Record<string, unknown> & { code: string };
  }[];
  readonly extensions?: Record<string, unknown>;
}

/** What one subscription has received so far. */
export interface Watch {
  readonly messages: any[];
  /** Resolves when the subscription ends: with null if it completed, else with the errors or the close event. */
  readonly ended: Promise<unknown>;
  /** Resolves once `count` messages have arrived. Rejects after `milliseconds`. */
  until(count: number, milliseconds?: number): Promise<void>;
  stop(): void;
}

/** An API client of one person: HTTP with fetch, subscriptions with graphql-ws. */
export class Client {
  private socket: SocketClient | null = null;
  private renewal: { readonly accessCode: string; readonly dueAt: number } | null = null;

  /** `address`: the client address that a server behind a proxy sees. */
  constructor(
    readonly url: string,
    public token?: string,
    readonly address?: string,
  ) {}

  /** Signs in now, and again before a request if the token is about to expire: a long test can outlive it. */
  async signIn(accessCode: string): Promise<this> {
    const dueAt = performance.now() + (ACCESS_TOKEN_SECONDS - 60) * 1000;
    this.token = await new Client(this.url, undefined, this.address).accessToken(accessCode);
    this.renewal = { accessCode, dueAt };
    return this;
  }

  get isRenewalDue(): boolean {
    return this.renewal !== null && performance.now() > this.renewal.dueAt;
  }

  renew(): Promise<this> {
    return this.signIn(this.renewal!.accessCode);
  }

  /** Sends any document over HTTP. */
  async send(query: string, variables: object = {}, operationName?: string): Promise<GraphQLResponse> {
    if (this.isRenewalDue) await this.renew();
    const response = await fetch(this.url, {
      method: "POST",
      headers: {
        "content-type": "application/json",
        ...(this.token ? { authorization: `Bearer ${this.token}` } : {}),
        ...(this.address ? { "x-forwarded-for": this.address } : {}),
      },
      body: JSON.stringify({ query, variables, ...(operationName ? { operationName } : {}) }),
    });
    return { status: response.status, ...((await response.json()) as object) } as GraphQLResponse;
  }

  /** Runs an operation of the contract without changes. */
  run(name: string, variables: object = {}): Promise<GraphQLResponse> {
    return this.send(contractOperation(name), variables, name);
  }

  /** Runs a mutation of the contract and returns the result of its root field. */
  async execute(name: string, input: object): Promise<any> {
    const { data, errors } = await this.run(name, { input });
    if (errors) throw new Error(`${name}: ${JSON.stringify(errors)}`);
    return data[name.charAt(0).toLowerCase() + name.slice(1)];
  }

  /** Runs any mutation. Selects `fields` of its success type, and all fields of `DomainError`. */
  async mutate(name: string, input: object, fields = "__typename"): Promise<any> {
    const type = name.charAt(0).toUpperCase() + name.slice(1);
    const query = `mutation M($input: ${type}Input!) { ${name}(input: $input) { __typename ... on ${type}Success { ${fields} } ... on DomainError { code message reason objects { __typename id } } } }`;
    const { data, errors } = await this.send(query, { input });
    if (errors) throw new Error(`${name}: ${JSON.stringify(errors)}`);
    return data[name];
  }

  /** `mutate()` with the guards of somebody who has read the present words. */
  mutateAsRead(name: string, input: object, fields?: string): Promise<any> {
    return asRead(input, (sent) => this.mutate(name, sent, fields));
  }

  async accessToken(accessCode: string): Promise<string> {
    const signedIn = await this.execute("SignIn", { accessCode });
    if (!signedIn.accessToken) throw new Error(`${accessCode}: ${JSON.stringify(signedIn)}`);
    return signedIn.accessToken as string;
  }

  /** Subscribes over this client's WebSocket. */
  subscribe(
    query: string,
    variables: Record<string, unknown> = {},
    operationName?: string,
    extensions?: Record<string, unknown>,
  ): Watch {
    this.socket ??= createClient({
      url: this.url.replace(/^http/, "ws"),
      webSocketImpl: webSocketFrom(this.address),
      retryAttempts: 0,
      ...(this.token ? { connectionParams: { authorization: `Bearer ${this.token}` } } : {}),
    });
    return watchOn(this.socket, { query, variables, extensions, ...(operationName ? { operationName } : {}) });
  }

  /** Subscribes over server-sent events. */
  stream(query: string, variables: Record<string, unknown> = {}): Watch {
    const headers = this.token ? { authorization: `Bearer ${this.token}` } : undefined;
    return watchOn(createStreamClient({ url: this.url, headers, retryAttempts: 0 }), { query, variables });
  }

  /** Subscribes with a document of the contract. */
  watch(name: string, variables: Record<string, unknown>): Watch {
    return this.subscribe(contractOperation(name), variables, name);
  }

  async close(): Promise<void> {
    await this.socket?.dispose();
    this.socket = null;
  }
}

/** Returns a WebSocket class for graphql-ws that sends this client address. */
function webSocketFrom(address?: string): unknown {
  if (!address) return WebSocket;
  return class extends WebSocket {
    constructor(url: string | URL, protocols?: string | string[]) {
      super(url, protocols, { headers: { "x-forwarded-for": address } });
    }
  };
}

/** Subscribes with any client of graphql-ws or graphql-sse. */
export function watchOn(socket: Pick<SocketClient, "subscribe">, payload: SubscribePayload): Watch {
  const messages: unknown[] = [];
  const waiting: { count: number; resolve: () => void }[] = [];
  let stop = (): void => undefined;
  const ended = new Promise<unknown>((resolve) => {
    stop = socket.subscribe(payload, {
      next: (message) => {
        messages.push(message);
        for (const one of waiting) if (messages.length >= one.count) one.resolve();
      },
      error: (error) => resolve(error),
      complete: () => resolve(null),
    });
  });
  const until = (count: number, milliseconds = 10_000): Promise<void> =>
    new Promise((resolve, reject) => {
      if (messages.length >= count) return resolve();
      const timer = setTimeout(
        () => reject(new Error(`only ${messages.length} of ${count} messages came`)),
        milliseconds,
      );
      waiting.push({ count, resolve: () => (clearTimeout(timer), resolve()) });
    });
  return { messages, ended, until, stop: () => stop() };
}
