import { resolve } from "node:path";
import { z } from "zod";
import { dataFolder } from "./data-folder.js";
import { type MailSettings, readSender, readSmtpUrl } from "./extensions/mail/mail-settings.rules.js";
import { checkMailVariables, mailSettings } from "./extensions/mail/mail-variables.rules.js";
import {
  checkEngineVariables,
  type EngineSettings,
  engineSettings,
  readEngineUrl,
} from "./domain/translation-desk/engine/engine-settings.rules.js";
import { RequestFieldsVariable } from "./domain/translation-desk/engine/request-fields.rules.js";
import {
  checkMeetingVariables,
  DEMO_DATA_DIR,
  isHostName,
  MEETING_DEFAULTS,
  meetingEncryption,
  type MeetingSettings,
  meetingSettings,
} from "./meeting-variables.js";
import { isLocal, NOT_LOCAL, serverEncryption } from "./network-variables.js";
import type { ProviderSettings } from "./platform/auth/identity-provider.js";
import { type Encryption, isLoopback } from "./platform/http/network.js";
import { memoryFolderOf } from "./platform/sealing/key-files.js";
import { packageFile } from "./platform/package-root.js";
import { readSecretFiles } from "./secret-variables.js";
import { QUOTAS } from "./domain/quotas.rules.js";

const flag = z.enum(["on", "off"], { error: "must be on or off" });

const postgresUrl = z.url({
  protocol: /^postgres(ql)?$/,
  error: "must be a URL such as postgres://user:password@host:5432/database",
});

const wholeNumber = (what: string, least: number, most: number) =>
  z.coerce
    .number({ error: `must be ${what}` })
    .int(`must be ${what}`)
    .min(least, `must be ${what}`)
    .max(most, `must be ${what}`);

const SECURE_URL = "must be an https URL without a password, ? or #; http is allowed only for this machine";
const MAILBOX = "must be one address, such as Secretariat <conference@example.org>, with only ASCII before the @";
const HOST_NAME = "must be a host name or an IPv4 address without http:// and port, such as --address 192.168.1.20";
const SMTP_URL =
  "must be a URL such as smtp://user:password@host:587 or smtps://host, with special characters of the password percent-encoded; smtp:// may end with ?tls=on or ?tls=off";
const ENGINE_URL =
  "must be a URL such as http://127.0.0.1:11434 or https://host/v1, without #, and with special characters of a password or a query percent-encoded";

/** All environment variables of the server with their defaults. `.env.example` explains them. */
export const Environment = z.object({
  NODE_ENV: z.enum(["development", "test", "production"]).default("development"),
  HOST: z.string().min(1).default("127.0.0.1"),
  PORT: wholeNumber("a port from 0 to 65535", 0, 65_535).default(4000),
  DATABASE_URL: postgresUrl.optional(),
  DATABASE_URL_FILE: z.string().optional(),
  DATABASE_POOL: wholeNumber("a number of connections from 2 to 200", 2, 200).default(20),
  TRANSPORT: z.enum(["auto", "process", "postgres", "redis"]).default("auto"),
  REDIS_URL: z.url({ protocol: /^rediss?$/, error: "must be a URL such as redis://host:6379" }).optional(),
  REDIS_URL_FILE: z.string().optional(),
  EVENT_RETENTION_DAYS: wholeNumber("a number of days from 1 to 36500", 1, 36_500).default(90),
  METRICS: flag.optional(),
  METRICS_TOKEN: z.string().min(16, "must have at least 16 characters").optional(),
  METRICS_TOKEN_FILE: z.string().optional(),
  DATA_DIR: z.string().min(1).default(DEMO_DATA_DIR),
  KEY_DIR: z.string().min(1).optional(),
  BALLOT_KEY_DIR: z.string().min(1).optional(),
  DEMO: z.enum(["auto", "on", "off"]).default("auto"),
  MEETING: flag.default("off"),
  MEETING_DATABASE_URL: postgresUrl.optional(),
  MEETING_ADDRESS: z.string().refine(isHostName, HOST_NAME).optional(),
  MEETING_CERTIFICATE: z.string().optional(),
  MEETING_KEY: z.string().optional(),
  MEETING_UNENCRYPTED: flag.default("off"),
  TRUST_PROXY: flag.default("off"),
  ALLOWED_ORIGINS: z.string().default(""),
  OIDC_ISSUER: z.string().refine(isSecureUrl, SECURE_URL).optional(),
  OIDC_CLIENT_ID: z.string().optional(),
  OIDC_CLIENT_SECRET: z.string().optional(),
  OIDC_CLIENT_SECRET_FILE: z.string().optional(),
  OIDC_CLIENT_AUTH: z.enum(["auto", "client_secret_post", "client_secret_basic"]).default("auto"),
  OIDC_SUBJECT_CLAIM: z
    .string()
    .regex(/^[!-~]+$/, "must be the name of one claim, such as oid")
    .default("sub"),
  OIDC_REDIRECT_URI: z.string().refine(isSecureUrl, SECURE_URL).optional(),
  OIDC_NAME: z.string().max(60, "must have at most 60 characters").optional(),
  INTROSPECTION: flag.optional(),
  PLAYGROUND: flag.optional(),
  WEB: flag.default("on"),
  SHARED_READS: flag.default("on"),
  WEBHOOKS: flag.default("off"),
  WEBHOOK_ALLOWED_NETWORKS: z
    .string()
    .default("")
    .transform((text) => text.split(/[\s,]+/).filter((network) => network !== ""))
    .refine(
      (networks) => networks.every((network) => z.cidrv4().or(z.cidrv6()).safeParse(network).success),
      "must be networks such as 10.1.0.0/16 or 127.0.0.1/32, separated by commas",
    ),
  SMTP_URL: z
    .string()
    .refine((text) => readSmtpUrl(text, isLoopback), SMTP_URL)
    .optional(),
  SMTP_URL_FILE: z.string().optional(),
  SMTP_FROM: z.string().refine(readSender, MAILBOX).optional(),
  SMTP_REPLY_TO: z.string().refine(readSender, MAILBOX).optional(),
  SMTP_RATE: wholeNumber("a number of mails in a minute from 1 to 100000", 1, 100_000).optional(),
  SMTP_OAUTH_TOKEN_URL: z.string().refine(isSecureUrl, SECURE_URL).optional(),
  SMTP_OAUTH_CLIENT_ID: z.string().optional(),
  SMTP_OAUTH_CLIENT_SECRET: z.string().optional(),
  SMTP_OAUTH_CLIENT_SECRET_FILE: z.string().optional(),
  SMTP_OAUTH_SCOPE: z.string().optional(),
  SMTP_OAUTH_REFRESH_TOKEN: z.string().optional(),
  SMTP_OAUTH_REFRESH_TOKEN_FILE: z.string().optional(),
  PUBLIC_URL: z.string().refine(isSecureUrl, SECURE_URL).optional(),
  TRANSLATION_URL: z.string().refine(readEngineUrl, ENGINE_URL).optional(),
  TRANSLATION_MODEL: z.string().trim().optional(),
  TRANSLATION_KEY: z
    .string()
    .regex(/^[!-~]+$/, "must be the key alone, in ASCII and without spaces")
    .optional(),
  TRANSLATION_KEY_FILE: z.string().optional(),
  TRANSLATION_REQUEST: RequestFieldsVariable.optional(),
  TRANSLATION_CONCURRENCY: wholeNumber("a number of requests from 1 to 64", 1, 64).default(2),
  MAX_SOCKETS: wholeNumber("a number of sockets from 1 to 100000", 1, 100_000).default(2_000),
  COMMENT_RATE: wholeNumber("a number of comments from 1 to 1000000", 1, 1_000_000).default(300),
  TEXT_QUOTA: wholeNumber("a number of texts from 1 to 500", 1, 500).default(QUOTAS.textsOfDelegation),
  DRAIN_SECONDS: wholeNumber("a number of seconds from 0 to 300", 0, 300).default(5),
  LOG_LEVEL: z.enum(["fatal", "error", "warn", "info", "debug", "trace", "silent"]).optional(),
  OTEL_EXPORTER_OTLP_ENDPOINT: z
    .url({ protocol: /^https?$/, error: "must be a URL such as http://host:4318" })
    .optional(),
});

type Variables = z.infer<typeof Environment>;

export const VARIABLE_NAMES = Object.keys(Environment.shape);

/** The folder of the embedded database in DATA_DIR. */
export const DATABASE_DIRECTORY = "postgres";

export interface Config {
  readonly production: boolean;
  /**
   * True: secret ballots need a database that never loses committed data. False in tests, which may run without fsync.
   */
  readonly isDurable: boolean;
  readonly host: string;
  readonly port: number;
  /** The URL of a PostgreSQL server; null for the embedded one in `dataDir`. */
  readonly databaseUrl: string | null;
  readonly databasePool: number;
  /** How nodes inform each other about new events. */
  readonly transport: "process" | "postgres" | "redis";
  readonly redisUrl: string | null;
  /** How many days events are kept, unless a conference has its own setting. */
  readonly eventRetentionDays: number;
  /** Serve GET /metrics. */
  readonly metrics: boolean;
  /** The bearer token that Prometheus must send; null if none is needed. */
  readonly metricsToken: string | null;
  readonly dataDir: string;
  readonly keyDir: string;
  /** Where the keys of open secret ballots are written; null if they stay in the process. */
  readonly ballotKeyDir: string | null;
  /** Where releases up to 0.6.0 wrote them with these variables; null if that is `ballotKeyDir`. */
  readonly formerBallotKeyDir: string | null;
  readonly demo: "auto" | "on" | "off";
  /** Null unless the server serves a meeting from one laptop, or a command uses the data of one. */
  readonly meeting: MeetingSettings | null;
  readonly encryption: Encryption;
  /** True if the server is meant for this machine alone. Only then it may have the demo, whose codes are public. */
  readonly isLocal: boolean;
  /** Use the last entry of X-Forwarded-For as the client's address. */
  readonly trustProxy: boolean;
  /** Further origins whose pages may use the API. */
  readonly allowedOrigins: readonly string[];
  /** Null while single sign-on is off. */
  readonly identityProvider: ProviderSettings | null;
  readonly introspection: boolean;
  readonly playground: boolean;
  /** Serve the web app at `/`. */
  readonly web: boolean;
  /** Answer queries that arrive together from one snapshot of the database. */
  readonly sharedReads: boolean;
  readonly webhooks: boolean;
  /** Networks in CIDR notation to which webhooks may be sent although they are private, also without TLS. */
  readonly webhookAllowedNetworks: readonly string[];
  /** Null while e-mail is off. */
  readonly mail: MailSettings | null;
  /** Null unless TRANSLATION_URL is set. */
  readonly translationEngine: EngineSettings | null;
  /** The origin of PUBLIC_URL; null if it is not set. */
  readonly publicOrigin: string | null;
  readonly maxSockets: number;
  /** How many comments a delegation can post at a round table in ten minutes. */
  readonly commentRate: number;
  readonly textQuota: number;
  /** After SIGTERM, /readyz responds with 503 for this time before the server accepts no more connections. */
  readonly drainSeconds: number;
  readonly logLevel: string;
  /** The URL of an OpenTelemetry collector; null while traces are off. */
  readonly otlpEndpoint: string | null;
}

/** The environment variables are not valid. The message lists all problems. */
export class ConfigError extends Error {}

/** Reads and checks all environment variables. Throws `ConfigError` with one line for each problem. */
export function readConfig(environment: NodeJS.ProcessEnv): Config {
  const { config, problems } = checkConfig(environment);
  if (problems.length === 0) return config;
  const lines = problems.map(({ variable, message }) => `  ${variable}: ${message}`);
  throw new ConfigError(
    `The configuration is not valid:\n${lines.join("\n")}\nAll variables are explained in ${packageFile(".env.example")}.`,
  );
}

export interface ConfigProblem {
  readonly variable: string;
  readonly message: string;
}

/** Returns all problems of the variables, and the configuration with defaults in place of invalid values. */
export function checkConfig(environment: NodeJS.ProcessEnv): { config: Config; problems: ConfigProblem[] } {
  // A shell keeps the carriage returns of a file of settings that was written on Windows.
  const entries = Object.entries(environment).map(([name, value]) => [name, value?.replace(/\r$/, "")] as const);
  const given = Object.fromEntries(entries.filter(([, value]) => value !== ""));
  const problems: ConfigProblem[] = readSecretFiles(given);
  for (const { path, message } of Environment.safeParse(given).error?.issues ?? []) {
    const variable = String(path[0]);
    problems.push({ variable, message });
    delete given[variable];
  }
  const env = Environment.parse(given["MEETING"] === "on" ? { ...MEETING_DEFAULTS, ...given } : given);
  const isReported = (name: string): boolean => problems.some(({ variable }) => variable.startsWith(name));
  problems.push(...conflictsIn(env).filter(({ variable }) => !isReported(variable)));
  return { config: configOf(env), problems };
}

const SINGLE_SIGN_ON = ["OIDC_ISSUER", "OIDC_CLIENT_ID", "OIDC_CLIENT_SECRET", "OIDC_REDIRECT_URI"] as const;

/** Returns the problems of variables that are valid alone, but do not fit the others. */
function conflictsIn(env: Variables): ConfigProblem[] {
  const production = env.NODE_ENV === "production";
  const problems: ConfigProblem[] = [];
  const report = (variable: string, message: string): void => void problems.push({ variable, message });
  if (env.MEETING === "on") checkMeetingVariables(env, report);
  else if (env.DEMO === "on" && !isLocal(env)) report("DEMO", `must not be on ${NOT_LOCAL}: its codes are public`);
  if (env.TRANSPORT === "redis" && !env.REDIS_URL)
    report("REDIS_URL", "is needed for TRANSPORT=redis, for example redis://host:6379");
  if (env.METRICS === "on" && production && !env.METRICS_TOKEN)
    report("METRICS_TOKEN", "is needed for METRICS=on in production; Prometheus sends it as the bearer token");
  if (SINGLE_SIGN_ON.some((name) => env[name]))
    for (const name of SINGLE_SIGN_ON) if (!env[name]) report(name, "is needed for single sign-on");
  if (env.OIDC_ISSUER?.includes("/.well-known/"))
    report("OIDC_ISSUER", "must be the issuer itself, without /.well-known/openid-configuration");
  const redirect = env.OIDC_REDIRECT_URI && new URL(env.OIDC_REDIRECT_URI);
  if (redirect && env.WEB === "on" && redirect.pathname !== "/")
    report("OIDC_REDIRECT_URI", `must be the address of the web app without a path: ${redirect.origin}/`);
  if (env.SMTP_URL) checkMailVariables(readSmtpUrl(env.SMTP_URL, isLoopback)!, env, report);
  checkEngineVariables(env, report);
  if (env.PUBLIC_URL && new URL(env.PUBLIC_URL).pathname !== "/")
    report("PUBLIC_URL", "must be the address of the web app without a path");
  return problems;
}

function configOf(env: Variables): Config {
  const production = env.NODE_ENV === "production";
  const meeting = env.MEETING === "on" ? meetingSettings(env) : null;
  const isForDevelopers = isLocal(env);
  const publicOrigin = env.PUBLIC_URL ? new URL(env.PUBLIC_URL).origin : null;
  const dataDir = dataFolder(env.DATA_DIR);
  const databaseUrl = env.DATABASE_URL ?? (meeting && env.MEETING_DATABASE_URL) ?? null;
  const keyDir = env.KEY_DIR ? resolve(env.KEY_DIR) : resolve(dataDir, "keys");
  return Object.freeze({
    production,
    isDurable: env.NODE_ENV !== "test",
    host: env.HOST,
    port: env.PORT,
    databaseUrl,
    databasePool: env.DATABASE_POOL,
    transport: env.TRANSPORT === "auto" ? defaultTransport(env, databaseUrl) : env.TRANSPORT,
    redisUrl: env.REDIS_URL ?? null,
    eventRetentionDays: env.EVENT_RETENTION_DAYS,
    metrics: env.METRICS ? env.METRICS === "on" : isForDevelopers || env.METRICS_TOKEN !== undefined,
    metricsToken: env.METRICS_TOKEN ?? null,
    dataDir,
    keyDir,
    ballotKeyDir: env.BALLOT_KEY_DIR ? resolve(env.BALLOT_KEY_DIR) : memoryFolderOf(keyDir),
    formerBallotKeyDir: env.BALLOT_KEY_DIR ? null : resolve(keyDir, "ballots"),
    demo: env.DEMO,
    meeting,
    encryption: meeting ? meetingEncryption(env) : serverEncryption(env),
    isLocal: isForDevelopers,
    trustProxy: env.TRUST_PROXY === "on",
    allowedOrigins: env.ALLOWED_ORIGINS.split(",")
      .map((origin) => origin.trim())
      .filter((origin) => origin !== ""),
    identityProvider: providerSettings(env),
    introspection: env.INTROSPECTION ? env.INTROSPECTION === "on" : isForDevelopers,
    web: env.WEB === "on",
    sharedReads: env.SHARED_READS === "on",
    webhooks: env.WEBHOOKS === "on",
    webhookAllowedNetworks: env.WEBHOOK_ALLOWED_NETWORKS,
    mail: env.SMTP_URL ? mailSettings(readSmtpUrl(env.SMTP_URL, isLoopback)!, env) : null,
    translationEngine: engineSettings(env),
    playground: env.PLAYGROUND ? env.PLAYGROUND === "on" : isForDevelopers,
    publicOrigin,
    maxSockets: env.MAX_SOCKETS,
    commentRate: env.COMMENT_RATE,
    textQuota: env.TEXT_QUOTA,
    drainSeconds: env.DRAIN_SECONDS,
    logLevel: env.LOG_LEVEL ?? (production ? "info" : "warn"),
    otlpEndpoint: env.OTEL_EXPORTER_OTLP_ENDPOINT ?? null,
  });
}

function isSecureUrl(text: string): boolean {
  if (!URL.canParse(text) || /[?#]/.test(text)) return false;
  const { protocol, hostname, username, password } = new URL(text);
  const isOwn = protocol === "http:" && isLoopback(hostname);
  return (protocol === "https:" || isOwn) && !username && !password;
}

function providerSettings(env: Variables): ProviderSettings | null {
  if (!SINGLE_SIGN_ON.every((name) => env[name])) return null;
  const issuer = new URL(env.OIDC_ISSUER!);
  return {
    issuer: issuer.href,
    clientId: env.OIDC_CLIENT_ID!,
    clientSecret: env.OIDC_CLIENT_SECRET!,
    clientAuth: env.OIDC_CLIENT_AUTH,
    subjectClaim: env.OIDC_SUBJECT_CLAIM,
    redirectUri: new URL(env.OIDC_REDIRECT_URI!).href,
    name: env.OIDC_NAME ?? issuer.hostname,
  };
}

/** Several nodes can share a PostgreSQL server, but not the embedded database. */
function defaultTransport(env: Variables, databaseUrl: string | null): Config["transport"] {
  if (env.REDIS_URL) return "redis";
  return databaseUrl ? "postgres" : "process";
}
