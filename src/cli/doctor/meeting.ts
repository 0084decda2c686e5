import type { Config } from "../../config.js";
import { locateBinaries } from "../../embedded-postgres/binaries.js";
import { IS_WINDOWS } from "../../platform/shell.js";
import { MeetingNetwork } from "../../server/meeting/network.js";
import { messageOf } from "../command.js";
import { howToInstall, installedPrograms } from "../postgresql-programs.js";
import { type AsyncFindings, type Finding, ok, warning } from "./finding.js";

const TRY_A_PHONE = "Only a phone can test it.";

/** Checks what only a meeting from one laptop needs. Throws if its certificate cannot be used. */
export async function* checkMeeting(config: Config): AsyncFindings {
  if (!config.meeting) return;
  if (!config.databaseUrl && !IS_WINDOWS) yield await checkBackupPrograms();
  const network = new MeetingNetwork(config);
  const { origin, isDoubtful, advice } = network.reach();
  const reach = [origin ? `Phones get the address ${origin}.` : "There is no address for phones.", ...advice];
  yield (isDoubtful ? warning : ok)("address", [...reach, ...(isDoubtful ? [] : [TRY_A_PHONE])].join(" "));
  const isWeak = config.encryption === "none" || (config.encryption === "proxy" && !config.trustProxy);
  yield (isWeak ? warning : ok)("TLS", network.protection().join(" "));
}

/** The embedded PostgreSQL from npm comes without them. */
async function checkBackupPrograms(): Promise<Finding> {
  try {
    const version = parseInt((await locateBinaries()).version);
    const [folder] = installedPrograms(version);
    if (!folder)
      return warning("backup", `Without pg_dump, you must stop the meeting for a backup. ${howToInstall(version)}`);
    return ok("backup", `The programs for backups are in ${folder}, and pg_dump runs.`);
  } catch (cause) {
    return warning("backup", messageOf(cause).split("\n")[0]!);
  }
}
