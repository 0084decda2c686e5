/** `rotunda meeting`: serves a round table to the local network, or prints a new link for the one that runs. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type Config, DATABASE_DIRECTORY, readConfig } from "../config.js";
import { runningServerUrl } from "../embedded-postgres/running-server.js";
import { issueLink } from "../server/meeting/administrator.js";
import { linkText, ORIGIN_FILE } from "../server/meeting/announce.js";
import { commandLineFor } from "../server/meeting/hints.js";
import { requireDatabaseServer } from "../server/require-database-server.js";
import { isInUse } from "../platform/database/other-releases.js";
import { CommandRefused, say, withConnection, withInfrastructure } from "./command.js";

interface MeetingOptions {
  readonly address?: string;
  readonly certificate?: string;
  readonly key?: string;
  readonly unencrypted?: boolean;
  readonly newLink?: boolean;
}

export async function meeting({ address, certificate, key, unencrypted, newLink }: MeetingOptions): Promise<void> {
  const variables = { MEETING: "on", MEETING_ADDRESS: address, MEETING_CERTIFICATE: certificate, MEETING_KEY: key };
  for (const [name, value] of Object.entries(variables)) if (value !== undefined) process.env[name] = value;
  if (unencrypted) process.env["MEETING_UNENCRYPTED"] = "on";
  if (newLink) await printNewLink(readConfig(process.env));
  else await import("../main.js");
}

async function printNewLink(config: Config): Promise<void> {
  requireDatabaseServer(config);
  const originFile = join(config.dataDir, ORIGIN_FILE);
  // After a crash, the file is still there.
  if (!existsSync(originFile) || !(await isRunning(config)))
    throw new CommandRefused(
      `No meeting runs with the data in ${config.dataDir}. Start it, and it prints a link: ${commandLineFor(config, "meeting")}`,
    );
  const origin = readFileSync(originFile, "utf8");
  say(`\n${linkText(await withInfrastructure(config, (infrastructure) => issueLink(infrastructure, origin)))}`);
}

async function isRunning({ databaseUrl, dataDir }: Config): Promise<boolean> {
  const url = databaseUrl ?? (await runningServerUrl(join(dataDir, DATABASE_DIRECTORY)));
  return url !== null && withConnection(url, isInUse);
}
