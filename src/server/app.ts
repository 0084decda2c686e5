import type { IncomingMessage, Server } from "node:http";
import { join } from "node:path";
import type { GraphQLFormattedError, GraphQLSchema } from "graphql";
import type { Logger } from "pino";
import type { Config } from "../config.js";
import { HOOKS } from "./hooks.js";
import type { Infrastructure } from "./infrastructure.js";
import { ConferenceLoader } from "../domain/conference-import/conference-loader.service.js";
import { hasDemo } from "../extensions/rehearsal/demo/demo-data.js";
import { trailTerms } from "./trail-terms.js";
import { READ_BY_WEBHOOKS } from "../extensions/webhooks/queue-deliveries.js";
import type { Hub } from "../event-log/hub.js";
import { LIVE_QUERY_INTERVALS } from "../event-log/live-queries/limits.js";
import { pruneEvents } from "../event-log/retention.js";
import { createHttpServer, type TlsIdentity } from "./http-server.js";
import { createHub } from "./create-hub.js";
import { entranceOf } from "./entrance.js";
import { liveTransports } from "./live-transports.js";
import { startMonitoring } from "./monitoring.js";
import { packageRoot, packageVersion } from "../platform/package-root.js";
import { Context, type Principal } from "../platform/graphql/context.js";
import { maskError } from "../platform/graphql/errors.js";
import { LIMITS } from "../platform/graphql/limits.js";
import { startApollo } from "../platform/http/apollo.js";
import { CONNECTION_INTERVALS } from "../platform/http/limits.js";
import { GracefulStop } from "../platform/http/graceful-stop.js";
import { originCheck } from "../platform/http/cors.js";
import { clientAddressReader } from "../platform/http/network.js";
import { loadWebApp } from "../platform/http/web-app.js";
import { loadPlayground } from "../platform/http/playground.js";
import { Manual } from "../platform/http/manual/manual.js";
import { loadReference } from "../platform/http/reference.js";
import type { HttpRoute } from "../platform/http/routes.js";
import { SharedReads } from "../platform/http/shared-reads.js";
import { LargeRequests } from "../platform/http/large-requests.js";
import { requestHandler, type RequestHandlerOptions } from "../platform/http/request-handler.js";
import type { RequestObserver, RequestRecord } from "../platform/monitoring/request-record.js";
import { isUuid } from "../platform/kernel/ids.js";
import { FairQueue } from "../platform/kernel/fair-queue.js";
import { repeat } from "../platform/kernel/repeat.js";
import { Sequencer } from "../audit-trail/sequencer.js";
import { readinessCheck } from "./readiness.js";
import { DEMO_INTERVALS, DemoMeeting } from "./demo-meeting.js";
import { demoRoutes } from "./demo-route.js";
import { RehearsalProcess, urlOf } from "./rehearsal-process.js";
import { LIKELY_NAMES } from "./likely-names.js";
import { buildRotundaSchema } from "./schema.js";
import { createServices, type ServerServices } from "./services.js";

/** The running server. */
export interface App {
  readonly server: Server;
  readonly hub: Hub;
  readonly trail: Sequencer;
  /** Makes /readyz respond with 503, and each response close its connection. Everything keeps working. */
  drain(): void;
  /** Stops accepting requests, finishes running ones and closes all sockets. The infrastructure stays open. */
  close(): Promise<void>;
}

/** Intervals and timeouts of the server, in milliseconds. Tests set shorter ones. */
export const INTERVALS = {
  ...CONNECTION_INTERVALS,
  ...DEMO_INTERVALS,
  ...LIVE_QUERY_INTERVALS,
  /** Looks for new events even if no other node has sent a hint. */
  pollEvents: 1_000,
  /** Checks the permissions of all subscribers. */
  recheckSubscribers: 30_000,
  /** Checks whether the database was restored or a standby was promoted. */
  checkIdentity: 1_000,
  pruneEvents: 3_600_000,
  /** When the server stops, it closes its sockets over this time. */
  closeSockets: 2_000,
};

/** Other names replace the interval of a module's job. */
export type Intervals = typeof INTERVALS & Readonly<Record<string, number>>;

/**
 * Creates the services, the schema and the HTTP and WebSocket servers. The server does not listen yet. Load demo data
 * before, because only servers with demo data can run simulated conferences.
 */
export async function createApp(
  config: Config,
  infrastructure: Infrastructure,
  log: Logger,
  intervals: Intervals = INTERVALS,
  tls: TlsIdentity | null = null,
): Promise<App> {
  const { database, keys } = infrastructure;
  const isDemo = await hasDemo(database);
  const simulation = isDemo ? new RehearsalProcess(() => server) : null;
  const services = createServices(infrastructure, (message, err) => log.error({ err }, message), simulation, intervals);
  await services.prepare();
  const monitoring = await startMonitoring(config, infrastructure, services, log);
  const hub = createHub(infrastructure, services, { intervals, log, onDelivery: monitoring.onDelivery });
  const common = commonOptions(config, infrastructure, services, log, monitoring.observers);
  const sequencer = new Sequencer(database, trailTerms(keys, packageVersion()), common.log);
  const sharedReads = makeSharedReads(infrastructure, common);
  const apollo = await startApollo({ ...common, sharedReads: config.sharedReads ? sharedReads : null });
  let isDraining = false;
  const readiness = readinessCheck(database);
  const { server, connections } = createHttpServer(intervals, config.maxSockets, tls);
  const http = new GracefulStop(server, connections);
  const { admits, ...checks } = requestChecks(config, infrastructure, isDemo);
  const live = liveTransports(config, infrastructure, hub, { ...common, intervals, connections, admits });
  const demo = isDemo ? makeDemoMeeting(infrastructure, hub, server, intervals, common) : null;
  const drain = (): void => {
    isDraining = true;
    http.endKeepAlive();
  };
  const options: RequestHandlerOptions = {
    ...common,
    apollo,
    ...pagesAndFiles(config, infrastructure, services, common, demo && demoRoutes(demo, checks.allowsOrigin)),
    connections,
    eventStreams: live.streams,
    ...checks,
    largeRequests: new LargeRequests(),
    metrics: monitoring.metricsOf({ live: hub.counters, sockets: live.connections, sharedReads, trail: sequencer }),
    readiness: async () => (isDraining ? "unavailable" : readiness()),
  };
  server.on("request", requestHandler(options)).on("upgrade", live.sockets.upgrade.bind(live.sockets));
  sequencer.start(infrastructure.transport);
  const jobs = startJobs(config, infrastructure, services, intervals, common.log);
  return {
    server,
    hub,
    trail: sequencer,
    drain,
    close: async () => {
      drain();
      await Promise.all([simulation, demo, ...jobs].map(async (work) => work?.stop()));
      const closed = http.stop(intervals);
      await live.connections.close(intervals.closeSockets);
      await hub.close();
      await closed;
      await apollo.stop(); // not earlier, because it fails all requests from then on
      // No further events can occur, so the audit trail can be completed and signed.
      await Promise.all([sequencer.stop(), monitoring.close()]);
    },
  };
}

/** `admits` decides on WebSockets, which the request handler does not see. */
function requestChecks(
  config: Config,
  { publicOrigin }: Infrastructure,
  isDemo: boolean,
): Pick<RequestHandlerOptions, "entrance" | "allowsOrigin"> & { admits: (request: IncomingMessage) => boolean } {
  const entrance = entranceOf(config, isDemo, publicOrigin);
  const allowsOrigin = originCheck(config.allowedOrigins, isDemo);
  return { entrance, allowsOrigin, admits: (request) => entrance?.admits(request) !== false && allowsOrigin(request) };
}

/** Loads the web app, the manual and the playground, if the configuration enables them, and adds the addresses of the domain. */
function pagesAndFiles(
  config: Config,
  { database }: Infrastructure,
  { routes }: ServerServices,
  { schema, makeContext }: CommonOptions,
  demo: readonly HttpRoute[] | null,
): Pick<RequestHandlerOptions, "webApp" | "manual" | "playground" | "routes"> {
  const built = join(packageRoot(), "dist/clients");
  const reference = loadReference(join(built, "reference"), config.introspection);
  return {
    routes: [...routes({ schema, contextOf: (principal) => makeContext(principal, "", null) }), ...(demo ?? [])],
    webApp: config.web ? loadWebApp(join(built, "web"), demo !== null) : null,
    manual: config.web || config.playground ? new Manual(packageRoot(), config.introspection, config.web) : null,
    playground: config.playground
      ? loadPlayground(join(built, "playground"), () => hasDemo(database), reference)
      : null,
  };
}

/** Starts the background jobs. */
function startJobs(
  config: Config,
  { database, journal }: Infrastructure,
  { jobs }: ServerServices,
  intervals: Intervals,
  onError: (message: string, error: unknown) => void,
): { stop(): Promise<void> }[] {
  const prune = (signal: AbortSignal): Promise<number> =>
    pruneEvents(database, config.eventRetentionDays, { lastReadSql: READ_BY_WEBHOOKS, signal });
  return [
    // Also at the start, because a server may never run as long as the interval.
    repeat(intervals.pruneEvents, prune, onError, 0),
    repeat(intervals.checkIdentity, () => journal.checkIdentity(), onError),
    ...jobs.flatMap(({ name, interval, run, stop }) => [
      repeat(intervals[name] ?? interval, run, onError),
      ...(stop ? [{ stop }] : []),
    ]),
  ];
}

function makeDemoMeeting(
  { database, transactions, codes }: Infrastructure,
  hub: Hub,
  server: Server,
  intervals: Intervals,
  { log }: CommonOptions,
): DemoMeeting {
  return new DemoMeeting({
    database,
    loader: new ConferenceLoader(transactions, codes, HOOKS),
    subscribersOf: (topicIds) => hub.subscribersOf(topicIds),
    url: () => urlOf(server),
    intervals,
    log,
  });
}

function makeSharedReads({ database, signIns }: Infrastructure, common: CommonOptions): SharedReads {
  return new SharedReads({
    ...common,
    database,
    endedSessions: (sessionIds, snapshot) => signIns.endedSessions(sessionIds, snapshot),
  });
}

/** The options that HTTP and WebSocket have in common. */
interface CommonOptions {
  readonly schema: GraphQLSchema;
  readonly introspection: boolean;
  readonly authenticate: (token: string) => Promise<Principal | null>;
  readonly accountOf: (token: string) => Promise<string | null>;
  readonly queue: FairQueue;
  readonly isUrgent: (query: string) => boolean;
  readonly observers: readonly RequestObserver[];
  readonly makeContext: (principal: Principal | null, clientAddress: string, record: RequestRecord | null) => Context;
  readonly clientAddressOf: (request: IncomingMessage) => string;
  readonly mask: (formatted: GraphQLFormattedError, thrown: unknown) => GraphQLFormattedError;
  readonly log: (message: string, error: unknown, ids?: object) => void;
}

function commonOptions(
  config: Config,
  infrastructure: Infrastructure,
  services: ServerServices,
  log: Logger,
  observers: readonly RequestObserver[],
): CommonOptions {
  const { introspection } = config;
  const report = (error: unknown, errorId: string): void => log.error({ err: error, errorId }, "an operation failed");
  const serverContext = { database: infrastructure.database, services };
  const schema = buildRotundaSchema(services.resolvers);
  const masking = { schema, likelyNames: LIKELY_NAMES, revealSchema: introspection, log: report };
  return {
    schema,
    introspection,
    observers,
    authenticate: (token) => infrastructure.signIns.authenticate(token),
    accountOf: (token) => infrastructure.signIns.accountOf(token),
    queue: new FairQueue({
      // A key is an account, with "expired" before it after its token has expired, or a client address.
      limitFor: (key) =>
        isUuid(key.replace("expired ", "")) ? LIMITS.parallelOperations : LIMITS.parallelOperationsPerAddress,
      hasPriorityWork: services.hasPriorityWork,
    }),
    isUrgent: (query) => /\b(castVote|changeVote|castSecretVote)\b/.test(query),
    makeContext: (principal, clientAddress, record) => new Context(serverContext, principal, clientAddress, record),
    clientAddressOf: clientAddressReader(config.trustProxy),
    mask: (formatted, thrown) => maskError(formatted, thrown, masking),
    log: (message, error, ids) => log.error({ err: error, ...ids }, message),
  };
}
