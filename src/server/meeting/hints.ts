import { resolve } from "node:path";
import type { Config } from "../../config.js";
import { MEETING_DEFAULTS } from "../../meeting-variables.js";
import { commandLine } from "../../platform/package-root.js";
import { quote } from "../../platform/shell.js";

/** Like `commandLine`. For a meeting, it begins with the variables that select the meeting's data. */
export function commandLineFor({ meeting, dataDir }: Config, command: string, options = ""): string {
  if (!meeting) return commandLine(command, options);
  const mode = command === "meeting" ? "" : "MEETING=on ";
  const folder = dataDir === resolve(MEETING_DEFAULTS.DATA_DIR) ? "" : `DATA_DIR=${quote(dataDir)} `;
  return mode + folder + commandLine(command, options);
}

/** Follows the path of a data folder. */
export const DEMO_IN_MEETING =
  "contains the demo conferences with their public access codes. A meeting needs a folder of its own: set another DATA_DIR.";

/** Returns the sentences that say what a meeting without TLS risks. */
export function unencryptedWarning({ publicOrigin }: Config): string[] {
  return [
    "The connection is not encrypted (no TLS). Others on this network can read along and take over",
    "a session, also to vote. Secret ballots are refused. Use a network that you trust,",
    publicOrigin?.startsWith("https:")
      ? "or set HOST=127.0.0.1, so that phones can connect only through your proxy."
      : "or start with --certificate FILE --key FILE.",
  ];
}
