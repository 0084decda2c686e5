import type { Config } from "../config.js";
import { NOT_LOCAL } from "../network-variables.js";
import { hasDemo, isEmpty, loadDemo } from "../extensions/rehearsal/demo/demo-data.js";
import { ConferenceExists, ConferenceLoader } from "../domain/conference-import/conference-loader.service.js";
import { HOOKS } from "./hooks.js";
import type { Infrastructure } from "./infrastructure.js";
import { isMeetingDatabase } from "./meeting/administrator.js";
import { DEMO_IN_MEETING } from "./meeting/hints.js";
import { packageRoot } from "../platform/package-root.js";

/** The demo data must not be served with this configuration. The message says what to do. */
export class DemoRefused extends Error {}

/**
 * Loads the demo conferences into an empty database if the configuration asks for them: by default into the embedded
 * database, and with DATABASE_URL only if DEMO=on, but never into that of a meeting. Returns whether the database has demo
 * data. Throws `DemoRefused` if it has, but the server runs in production, serves a meeting or is reachable from other
 * machines: the access codes are public.
 */
export async function loadDemoIfWanted(config: Config, infrastructure: Infrastructure): Promise<boolean> {
  const { database, transactions, codes } = infrastructure;
  if (await hasDemo(database)) {
    if (config.meeting && config.databaseUrl)
      throw new DemoRefused(
        "this database contains the demo conferences with their public access codes. Name a new one in MEETING_DATABASE_URL.",
      );
    if (config.meeting) throw new DemoRefused(`${config.dataDir} ${DEMO_IN_MEETING}`);
    if (!config.isLocal)
      throw new DemoRefused(
        `this database contains the demo conferences with their public access codes. Use another database ${NOT_LOCAL}.`,
      );
    return true;
  }
  const wanted = config.demo === "on" || (config.demo === "auto" && config.databaseUrl === null);
  if (!wanted || !config.isLocal || !(await isEmpty(database)) || (await isMeetingDatabase(database))) return false;
  try {
    await loadDemo(new ConferenceLoader(transactions, codes, HOOKS), packageRoot());
  } catch (error) {
    // Another server has started at the same time and loaded them.
    if (!(error instanceof ConferenceExists)) throw error;
  }
  return true;
}
