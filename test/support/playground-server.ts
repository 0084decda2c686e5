import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { buildSchema, graphql, GraphQLError } from "graphql";
import { useServer } from "graphql-ws/use/ws";
import { WebSocketServer } from "ws";
import { loadPlayground } from "../../src/platform/http/playground.js";

const CORE = `
  type Viewer { displayName: String! }
  type Query { viewer: Viewer }
`;
const schema = buildSchema(`
  interface DomainError { code: String! message: String! }
  type Viewer { id: ID! displayName: String! }
  type SignInSuccess { accessToken: String! accessTokenExpiresAt: String refreshToken: String viewer: Viewer! }
  type InvalidAccessCode implements DomainError { code: String! message: String! }
  union SignInResult = SignInSuccess | InvalidAccessCode
  input SignInInput { accessCode: String! }
  type RoundTable { id: ID! state: String }
  type Query { hello: String viewer: Viewer roundTables: [RoundTable!] roundTable(id: ID!): RoundTable }
  type Mutation { signIn(input: SignInInput!): SignInResult! }
  type Tick { seq: Int! }
  type Subscription { ticks: Tick! }
`);

type Context = { authorization?: string | undefined };

const rootValue = {
  hello: () => "good day",
  roundTables: [{ id: "table-1" }, { id: "table-2", state: "OPEN" }],
  roundTable: ({ id }: { id: string }) => ({ id, state: `state of ${id}` }),
  viewer(_args: unknown, { authorization }: Context) {
    if (!authorization) throw new GraphQLError("Sign in first.", { extensions: { code: "UNAUTHENTICATED" } });
    return { id: "1", displayName: authorization };
  },
  signIn: ({ input }: { input: { accessCode: string } }) =>
    input.accessCode.startsWith("demo-")
      ? {
          __typename: "SignInSuccess",
          accessToken: `token-of-${input.accessCode}`,
          viewer: { id: "1", displayName: "Ms Example" },
        }
      : { __typename: "InvalidAccessCode", code: "INVALID_ACCESS_CODE", message: "This access code is not known." },
  /** Sends a few more events than the page keeps, and stays open. A busy browser would never catch up with endless ones. */
  async *ticks() {
    for (let seq = 1; seq <= 25; seq++) {
      yield { ticks: { seq } };
      await new Promise((resolve) => setTimeout(resolve, 40));
    }
    await new Promise(() => undefined);
  },
};

/**
 * A server for tests of the playground. Records the Authorization header of each operation and each `connection_init`
 * payload.
 */
export interface PlaygroundServer {
  readonly origin: string;
  readonly headers: { operationName: string | undefined; authorization: string | undefined }[];
  readonly inits: unknown[];
  /** Whether the server reports that it has demo data; true by default. */
  hasDemo: () => Promise<boolean>;
  /** Whether introspection needs a token; false by default. */
  guardsSchema: boolean;
  /** Closes the WebSockets like a server that restarts. */
  closeSockets(): void;
  close(): Promise<void>;
}

/** Starts a small server for the playground: HTTP, graphql-ws and the playground on one port. */
export async function startPlaygroundServer(directory: string): Promise<PlaygroundServer> {
  const playground = loadPlayground(directory, () => playgroundServer.hasDemo());
  if (!playground) throw new Error(`No playground was built into ${directory}.`);
  const headers: PlaygroundServer["headers"] = [];
  const inits: unknown[] = [];
  const server = createServer((req, res) => {
    if (playground.handle(req, res)) return;
    // an empty page of this origin, on which a test clears its storage
    if (req.url === "/empty")
      return void res.setHeader("content-type", "text/html").end('<link rel="icon" href="data:,">');
    if (req.url === "/core.graphql") return void res.end(CORE);
    if (req.method !== "POST") return void res.writeHead(404).end();
    void respond(req, playgroundServer).then((result) =>
      res.writeHead(200, { "content-type": "application/json" }).end(result),
    );
  });
  const sockets = new WebSocketServer({ server, path: "/graphql" });
  const live = useServer(
    { schema, roots: { subscription: rootValue }, onConnect: (ctx) => admit(ctx, inits) },
    sockets,
  );
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  const playgroundServer: PlaygroundServer = {
    origin: `http://127.0.0.1:${port}`,
    headers,
    inits,
    hasDemo: async () => true,
    guardsSchema: false,
    closeSockets: () => sockets.clients.forEach((socket) => socket.close(1012)),
    close: () => stop(server, live),
  };
  return playgroundServer;
}

async function respond(req: IncomingMessage, { headers, guardsSchema }: PlaygroundServer): Promise<string> {
  let body = "";
  for await (const chunk of req) body += String(chunk);
  const { query, variables, operationName } = JSON.parse(body);
  const { authorization } = req.headers;
  headers.push({ operationName, authorization });
  if (guardsSchema && !authorization && operationName === "IntrospectionQuery")
    return JSON.stringify({ errors: [{ message: "Sign in first.", extensions: { code: "UNAUTHENTICATED" } }] });
  const contextValue: Context = { authorization };
  const result = await graphql({
    schema,
    source: query,
    variableValues: variables,
    operationName,
    rootValue,
    contextValue,
  });
  return JSON.stringify(result);
}

function admit({ connectionParams, extra }: { connectionParams?: unknown; extra: unknown }, inits: unknown[]): boolean {
  inits.push(connectionParams);
  if ((connectionParams as Context | undefined)?.authorization) return true;
  (extra as { socket: { close(code: number, reason: string): void } }).socket.close(4401, "no token in authorization");
  return true;
}

async function stop(server: Server, live: { dispose(): void | Promise<void> }): Promise<void> {
  await live.dispose();
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
}
