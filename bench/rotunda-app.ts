import type { DocumentNode, GraphQLSchema } from "graphql";
import { pino } from "pino";
import { type App, createApp, INTERVALS } from "../src/server/app.js";
import { type Config, readConfig } from "../src/config.js";
import { type Infrastructure, openInfrastructure } from "../src/server/infrastructure.js";
import { Context } from "../src/platform/graphql/context.js";
import { wantsSnapshot } from "../src/platform/graphql/snapshot.js";
import { ownCertificate } from "../src/server/meeting/own-certificate.js";
import { buildRotundaSchema } from "../src/server/schema.js";
import { createServices } from "../src/server/services.js";

/** Where Rotunda's data is. All servers of a run use the same location. */
export interface DataLocation {
  /** Null: the embedded PostgreSQL in `dataDir`. */
  readonly databaseUrl: string | null;
  /** Contains the keys, so that a token from one server is valid on the others. */
  readonly dataDir: string;
}

/** How to start the complete server. */
export interface RotundaOptions extends DataLocation {
  readonly metrics?: boolean;
  /** Whether it also takes TLS, with the certificate that a meeting makes. */
  readonly isEncrypted?: boolean;
  /** Further environment variables. */
  readonly variables?: Readonly<Record<string, string>>;
}

/** Rotunda's schema and services, without an HTTP server. */
export interface RotundaApi {
  readonly schema: GraphQLSchema;
  /** Authenticates a request as Rotunda does: checks the token's signature, then its session in the database. */
  readonly makeContext: (authorization: string | undefined) => Promise<Context>;
}

export function openBenchInfrastructure(location: DataLocation): Promise<Infrastructure> {
  return openInfrastructure(configOf(location), { log: () => undefined });
}

/** Returns the complete server. It does not listen yet. */
export async function openRotundaApp(options: RotundaOptions): Promise<App> {
  const log = pino({ level: "fatal" }, pino.destination(2));
  const [config, infrastructure] = [configOf(options), await openBenchInfrastructure(options)];
  const tls = options.isEncrypted ? await ownCertificate(config.keyDir, ["127.0.0.1"]) : null;
  return createApp(config, infrastructure, log, INTERVALS, tls);
}

/** Returns the same schema with the same services, for use with another HTTP server. */
export async function openRotundaApi(location: DataLocation): Promise<RotundaApi> {
  const infrastructure = await openBenchInfrastructure(location);
  const services = createServices(infrastructure, () => undefined, null);
  const serverContext = { database: infrastructure.database, services };
  return {
    schema: buildRotundaSchema(services.resolvers),
    makeContext: async (authorization) => {
      const token = authorization?.replace(/^Bearer /, "");
      const principal = token ? await infrastructure.signIns.authenticate(token) : null;
      if (token && !principal) throw new Error("The token is not valid.");
      return new Context(serverContext, principal, "127.0.0.1", null);
    },
  };
}

/** Lets the query `Room` read a single snapshot of the database, as in Rotunda, so that all servers do the same work. */
export function prepareContext(context: Context, document: DocumentNode, operation: string | null | undefined): void {
  if (wantsSnapshot(document, operation)) context.useSnapshot();
}

function configOf({ databaseUrl, dataDir, metrics = false, variables }: RotundaOptions): Config {
  return readConfig({
    DATA_DIR: dataDir,
    ...(databaseUrl ? { DATABASE_URL: databaseUrl } : {}),
    PORT: "0",
    LOG_LEVEL: "fatal",
    COMMENT_RATE: "1000000", // comments are the events of the benchmarks
    METRICS: metrics ? "on" : "off", // the other servers have neither metrics nor a request log
    PLAYGROUND: "off",
    ...variables,
  });
}
