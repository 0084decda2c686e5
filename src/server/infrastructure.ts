import { join } from "node:path";
import { DataSource } from "typeorm";
import type { Resources } from "../domain/domain-module.js";
import type { ExtensionResources } from "../extensions/extension-dependencies.js";
import { dataSourceOptions } from "./data-source.js";
import { type Config, DATABASE_DIRECTORY } from "../config.js";
import { AccessCodeService } from "../domain/identity/access-code.service.js";
import { SignInService } from "../domain/identity/sign-in.service.js";
import { Destinations } from "../extensions/webhooks/destinations.js";
import { Journal } from "../event-log/journal.js";
import { Transactions } from "../event-log/transactions.js";
import type { Transport } from "../event-log/transport.js";
import { IdentityProvider } from "../platform/auth/identity-provider.js";
import { KeyBinding } from "../platform/auth/key-binding.js";
import { type Keys, loadKeys } from "../platform/auth/keys.js";
import { KeyFolder } from "../platform/sealing/key-files.js";
import { announceKeyPlace } from "../platform/sealing/key-places.js";
import { type KeyStore, openKeyStore } from "../platform/sealing/key-store.js";
import { AccessTokens } from "../platform/auth/tokens.js";
import { Database } from "../platform/database/database.js";
import { type EmbeddedServer, startEmbeddedServer } from "../embedded-postgres/embedded-server.js";
import { runningServerUrl } from "../embedded-postgres/running-server.js";
import { migrate } from "../platform/database/migrate.js";
import { refuseNewerTables } from "../platform/database/other-releases.js";
import type { ConnectionCheck } from "../platform/database/pool-options.js";
import { SteadyClient } from "../platform/database/steady-client.js";
import { missingRights, requireCurrentTables, RightsMissing } from "./database-role/check-role.js";
import { requireDatabaseServer } from "./require-database-server.js";
import { openTransport } from "./transports.js";
import { addTokenToConference } from "../domain/conference/access/add-api-tokens.js";
import { ApiTokenService } from "../domain/identity/api-token.service.js";
import { deleteWebhooksOf } from "../extensions/webhooks/webhook.service.js";
import { requireAllowedAfterTrail } from "../domain/audit-trail/closed-trail.policy.js";

/** What the server and the commands need: the migrated database, the keys and the event log. */
export interface Infrastructure extends ExtensionResources {
  readonly databaseUrl: string;
  /** Null if DATABASE_URL is set, or if another process runs the embedded server. */
  readonly embedded: EmbeddedServer | null;
  readonly migrations: readonly string[];
  /** What the operator should read at the start. */
  readonly warnings: readonly string[];
  readonly keyBinding: KeyBinding;
  readonly transport: Transport;
  readonly journal: Journal;
  close(): Promise<void>;
}

export interface InfrastructureOptions {
  /** Called with errors of idle connections and with log lines of the embedded server. */
  readonly log: (message: string, error?: unknown) => void;
  /** For commands: use the embedded PostgreSQL of a running server instead of starting another one. */
  readonly join?: boolean;
  /** For commands that do not use the keys: also open a database that is used with other keys. */
  readonly allowOtherKeys?: boolean;
  /** For a meeting, whose address can change. Default: the origin of PUBLIC_URL. */
  readonly publicOrigin?: Resources["publicOrigin"] | undefined;
}

/** Opens everything. If a step fails, stops the embedded server and throws the error. */
export async function openInfrastructure(config: Config, options: InfrastructureOptions): Promise<Infrastructure> {
  const keys = loadKeys(config.keyDir, !config.production);
  // Commands neither open nor count secret ballots.
  const keyStore = openKeyStore(config.keyDir, !config.production, options.join ? null : config.ballotKeyDir);
  requireDatabaseServer(config);
  const directory = join(config.dataDir, DATABASE_DIRECTORY);
  const joined = options.join && !config.databaseUrl ? await runningServerUrl(directory) : null;
  const embedded =
    config.databaseUrl || joined
      ? null
      : await startEmbeddedServer({ dataDir: directory, log: (line) => options.log(line) });
  const databaseUrl = config.databaseUrl ?? joined ?? embedded!.url;
  let isClosing = false;
  let source: DataSource | undefined;
  let transport: Transport | undefined;
  const close = async (): Promise<void> => {
    isClosing = true;
    await transport?.close();
    await source?.destroy();
    await embedded?.stop();
  };
  try {
    const tuning = {
      pool: config.databasePool,
      checkConnection: options.join ? refuseNewerTables : serverConnectionCheck(keyStore),
      // While closing, the embedded server may end a connection before the pool does.
      onPoolError: (error: unknown) => isClosing || options.log("an idle database connection failed", error),
    };
    const warnings = config.databaseUrl ? await checkRole(databaseUrl, !options.join) : [];
    const migrations = await migrate(dataSourceOptions(databaseUrl));
    source = await new DataSource(dataSourceOptions(databaseUrl, tuning)).initialize();
    const database = new Database(source, config.databasePool, (error) =>
      options.log("a transaction ended in a deadlock", error),
    );
    const keyBinding = new KeyBinding(database, config.keyDir, keys, keyStore);
    if (!options.allowOtherKeys) await keyBinding.check();
    if (!options.join && config.formerBallotKeyDir) keyStore?.takeOver(new KeyFolder(config.formerBallotKeyDir));
    transport = await openTransport(config, databaseUrl, keys, options);
    const journal = new Journal(database);
    await journal.checkIdentity();
    return {
      databaseUrl,
      embedded,
      migrations,
      warnings,
      database,
      keys,
      keyStore,
      keyBinding,
      identityProvider: config.identityProvider && new IdentityProvider(config.identityProvider, keys),
      ...settingsOf(config, options),
      transport,
      journal,
      transactions: new Transactions(database, transport, requireAllowedAfterTrail),
      ...identityServices(database, keys),
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

function serverConnectionCheck(keyStore: KeyStore | null): ConnectionCheck {
  const placeId = keyStore?.placeId() ?? 0;
  return async (client) => {
    await refuseNewerTables(client);
    await announceKeyPlace(client, placeId);
  };
}

/**
 * Throws `RightsMissing` if the role cannot work, and returns warnings. A command needs only some of the tables. A server that
 * can read all of them starts, because an operator may have withheld the right to change one on purpose.
 */
async function checkRole(url: string, isServer: boolean): Promise<string[]> {
  const client = new SteadyClient({ connectionString: url, connectionTimeoutMillis: 2_000, query_timeout: 10_000 });
  await client.connect();
  try {
    await requireCurrentTables(client);
    const missing = isServer ? await missingRights(client) : null;
    if (missing && !missing.isReadable) throw new RightsMissing(missing.message);
    return missing ? [missing.message] : [];
  } finally {
    await client.end();
  }
}

type Setting =
  | "isDurable"
  | "commentRate"
  | "textQuota"
  | "webhookDestinations"
  | "mailSettings"
  | "translationEngine"
  | "publicOrigin"
  | "isMeeting"
  | "encryption";

function settingsOf(config: Config, options: InfrastructureOptions): Pick<Infrastructure, Setting> {
  return {
    isDurable: config.isDurable,
    commentRate: config.commentRate,
    textQuota: config.textQuota,
    webhookDestinations: config.webhooks ? new Destinations(config.webhookAllowedNetworks) : null,
    mailSettings: config.mail,
    translationEngine: config.translationEngine,
    publicOrigin: options.publicOrigin ?? (() => config.publicOrigin),
    isMeeting: config.meeting !== null,
    encryption: config.encryption,
  };
}

function identityServices(database: Database, keys: Keys): Pick<Infrastructure, "signIns" | "apiTokens" | "codes"> {
  const signIns = new SignInService(database, keys, new AccessTokens(keys));
  const apiTokens = new ApiTokenService(keys, signIns, addTokenToConference);
  const codes = new AccessCodeService(keys, signIns, async (tx, accountIds) => {
    await apiTokens.revoke(tx, "creator_id", accountIds);
    await deleteWebhooksOf(tx, accountIds);
  });
  return { signIns, apiTokens, codes };
}
