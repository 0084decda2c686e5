import "reflect-metadata";
import { mkdirSync } from "node:fs";
import type { AddressInfo } from "node:net";
import type { Logger } from "pino";
import { type App, createApp, INTERVALS } from "./server/app.js";
import { type Config, readConfig } from "./config.js";
import { loadDemoIfWanted } from "./server/demo-data.js";
import { type Infrastructure, openInfrastructure } from "./server/infrastructure.js";
import { logDestination } from "./platform/log-destination.js";
import { createLog } from "./platform/monitoring/log.js";
import { loggableError } from "./platform/monitoring/loggable-error.js";
import { stopAfterDraining } from "./server/drain.js";
import { ensureAdministrator } from "./server/meeting/administrator.js";
import { announceMeeting, watchAddress } from "./server/meeting/announce.js";
import { MeetingNetwork } from "./server/meeting/network.js";
import { secretariatNotices } from "./server/secretariat-notices.js";
import { explainStartupError, listen, waitingNotice } from "./server/startup-errors.js";
import { startupBanner } from "./server/startup-banner.js";
import { waitingForDatabase } from "./server/wait-for-database.js";

interface Opened {
  readonly infrastructure: Infrastructure;
  readonly app: App;
  readonly demo: boolean;
  readonly notices: readonly string[];
}

// Node itself would print all properties of the error.
process.on("uncaughtException", (error) => {
  console.error("Rotunda stops because of an unexpected error:", loggableError(error));
  process.exit(1);
});

const startedAt = Date.now();
let config: Config | undefined;
try {
  await serve((config = readConfig(process.env)));
} catch (error) {
  console.error(explainStartupError(error, config));
  process.exit(1);
}

async function serve(config: Config): Promise<void> {
  const network = config.meeting ? new MeetingNetwork(config) : undefined;
  const log = createLog(config.logLevel, logDestination());
  const patiently = <T>(work: () => Promise<T>): Promise<T> =>
    config.databaseUrl ? waitingForDatabase(work, (error) => console.error(waitingNotice(error))) : work();
  const opened = await patiently(() => open(config, log, network));
  const { infrastructure, app, demo, notices } = opened;
  stopWhenNeeded(config, opened);
  try {
    const address = await listen(app.server, config);
    if (network) {
      mkdirSync(config.dataDir, { recursive: true, mode: 0o700 }); // the database and the keys can both be elsewhere
      network.port = (app.server.address() as AddressInfo).port;
      watchAddress(network, console.log);
    }
    const banner = await patiently(() =>
      network
        ? announceMeeting(config, infrastructure, network)
        : startupBanner({ config, infrastructure, address, demo, milliseconds: Date.now() - startedAt }),
    );
    // The notices come last, because the banner of the demo fills a small terminal.
    console.log([banner, ...notices.map((notice) => `  Warning: ${notice.replaceAll("\n", "\n    ")}\n`)].join("\n"));
  } catch (error) {
    await app.close();
    await infrastructure.close();
    throw error;
  }
}

/** If a step fails, closes what it has opened. */
async function open(config: Config, log: Logger, network?: MeetingNetwork): Promise<Opened> {
  const infrastructure = await openInfrastructure(config, {
    log: (message, error) => (error === undefined ? log.debug(message) : log.warn({ err: error }, message)),
    publicOrigin: network && (() => network.publicOrigin()),
  });
  try {
    const demo = await loadDemoIfWanted(config, infrastructure);
    if (config.meeting) await ensureAdministrator(infrastructure.database);
    const notices = [...infrastructure.warnings, ...(await infrastructure.database.read(secretariatNotices))];
    const app = await createApp(config, infrastructure, log, INTERVALS, await network?.tlsIdentity());
    return { infrastructure, app, demo, notices };
  } catch (error) {
    await infrastructure.close();
    throw error;
  }
}

/** Stops the server after a signal, if the embedded database ends, and if the database gets other keys. */
function stopWhenNeeded({ drainSeconds }: Config, { infrastructure, app }: Opened): void {
  let stopping = false;
  const stop = async (code: number): Promise<void> => {
    if (stopping) return; // the terminal and npm can both send the signal
    stopping = true;
    if (code === 0) console.log("\nStopping. Finishing running requests …");
    await app.close();
    await infrastructure.close();
    if (code === 0) console.log("Stopped. All confirmed changes are saved.");
    process.exit(code);
  };
  process.on("SIGINT", () => void stop(0));
  process.on(
    "SIGTERM",
    stopAfterDraining(app, drainSeconds, () => void stop(0)),
  );
  void infrastructure.embedded?.exited.then(({ requested, lastLines }) => {
    if (!requested) console.error(`The embedded PostgreSQL ended unexpectedly:\n${lastLines}`);
    return requested ? undefined : stop(1);
  });
  infrastructure.keyBinding.watch((error) => {
    console.error(`Rotunda stops: ${error.message}`);
    void stop(1);
  });
}
