import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Config } from "../../config.js";
import { PDF_FONTS, PDF_MISSING } from "../../domain/documents/available-files.js";
import type { Resources } from "../../domain/domain-module.js";
import { packageFile } from "../../platform/package-root.js";
import { issueLink, LINK_MINUTES } from "./administrator.js";
import { commandLineFor } from "./hints.js";
import type { MeetingNetwork, Reach } from "./network.js";

/** While a meeting runs, this file in its DATA_DIR has the origin for new links. */
export const ORIGIN_FILE = "origin";

const WATCH_MS = 3_000;

/** Returns the text that the terminal shows when a meeting is ready, with a new link. The server must listen. */
export async function announceMeeting(config: Config, resources: Resources, network: MeetingNetwork): Promise<string> {
  const originFile = join(config.dataDir, ORIGIN_FILE);
  writeFileSync(originFile, network.ownOrigin());
  process.once("exit", () => rmSync(originFile, { force: true }));
  return [
    "",
    linkText(await issueLink(resources, network.ownOrigin())),
    reachText({ ...network.reach(), origin: resources.publicOrigin() }),
    paragraph(config.encryption === "none" ? "Warning" : "TLS", network.protection()),
    ...(PDF_FONTS ? [] : [paragraph("Files", [PDF_MISSING])]),
    paragraph("Data", [
      config.databaseUrl
        ? `They are kept in the database of MEETING_DATABASE_URL, and its keys in ${config.keyDir}.`
        : `They are kept in ${config.dataDir}, also when you stop.`,
      `Run the following commands in a second terminal, in the same folder${config.databaseUrl ? " and with that variable" : ""}.`,
    ]),
    `  New link  ${commandLineFor(config, "meeting", "--new-link")}`,
    `  Backup    ${commandLineFor(config, "backup", "meeting.dump --keys rotunda-keys")}`,
    `  Check     ${commandLineFor(config, "doctor")}   (in the same way: restore, admin, recount, audit)`,
    "",
    `  Stop with Ctrl-C. If phones cannot connect, see ${packageFile("docs/using/one-laptop.md")}.`,
    "",
  ].join("\n");
}

export function linkText(link: string): string {
  return [
    `  The meeting is ready. Open this link on this laptop. It works once, within ${LINK_MINUTES} minutes.`,
    "  Keep it to yourself: whoever opens it administers the meeting.",
    "",
    `    ${link}`,
    "",
  ].join("\n");
}

/** Calls `say` whenever the address for phones has changed. Returns the timer. */
export function watchAddress(network: MeetingNetwork, say: (text: string) => void): NodeJS.Timeout {
  let before = network.reach();
  return setInterval(() => {
    const now = network.reach();
    if (now.origin !== before.origin || now.isDoubtful !== before.isDoubtful)
      say(`  The network has changed. Reload the page that shows the QR code.\n${reachText(now)}`);
    before = now;
  }, WATCH_MS).unref();
}

function reachText({ origin, advice }: Reach): string {
  return paragraph("Phones", [origin ?? "There is no address for phones.", ...advice]);
}

function paragraph(title: string, lines: readonly string[]): string {
  return lines.map((line, index) => `  ${(index === 0 ? title : "").padEnd(10)}${line}\n`).join("");
}
