import type { Config } from "../../config.js";
import { dataFolder } from "../../data-folder.js";
import { MEETING_DEFAULTS } from "../../meeting-variables.js";
import { commandLine } from "../../platform/package-root.js";
import { withVariable } from "../../platform/shell.js";

/** Like `commandLine`. For a meeting, it begins with the variables that select the meeting's data. */
export function commandLineFor({ meeting, dataDir }: Config, command: string, options = ""): string {
  let line = commandLine(command, options);
  if (!meeting) return line;
  if (dataDir !== dataFolder(MEETING_DEFAULTS.DATA_DIR)) line = withVariable("DATA_DIR", dataDir, line);
  return command === "meeting" ? line : withVariable("MEETING", "on", line);
}

/** Adapts advice about the database to a meeting, which refuses DATABASE_URL. */
export function namingDatabaseVariable(advice: string, isMeeting: boolean): string {
  return isMeeting ? advice.replaceAll(/\bDATABASE_URL\b/g, "MEETING_DATABASE_URL") : advice;
}

/** Follows the path of a data folder. */
export const DEMO_IN_MEETING =
  "contains the demo conferences with their public access codes. A meeting needs a folder of its own: set another DATA_DIR.";
