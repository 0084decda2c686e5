import type { Config } from "../config.js";
import { isEmpty } from "../extensions/rehearsal/demo/demo-data.js";
import { PDF_FONTS, PDF_MISSING } from "../domain/documents/available-files.js";
import { MANUAL_PATH } from "../platform/http/manual/contents.js";
import { REFERENCE_PATH } from "../platform/http/reference.js";
import { commandLine, packageFile } from "../platform/package-root.js";
import { quote } from "../platform/shell.js";
import { Refusal } from "../platform/kernel/refusal.js";
import type { Infrastructure } from "./infrastructure.js";

export interface BannerOptions {
  readonly config: Config;
  readonly infrastructure: Infrastructure;
  /** For example http://127.0.0.1:4000 */
  readonly address: string;
  /** Whether the server has the demo data. */
  readonly demo: boolean;
  /** How long the start took. */
  readonly milliseconds: number;
}

/**
 * Returns the text that the terminal shows when the server is ready. It contains access codes only of the demo data.
 */
export async function startupBanner(options: BannerOptions): Promise<string> {
  const { config, infrastructure, address, demo, milliseconds } = options;
  const data = config.databaseUrl ? "the PostgreSQL server of DATABASE_URL" : config.dataDir;
  const lines = [
    "",
    `  Rotunda is ready at ${address}/graphql   (started in ${(milliseconds / 1000).toFixed(1)} s; data in ${data})`,
    "",
  ];
  if (!PDF_FONTS) lines.push(`  ${PDF_MISSING} See ${packageFile("docs/reference/formats.md")}.`, "");
  const entrance = demo ? "watch five regions live, or enter with one click" : "sign in with an access code";
  if (config.web) lines.push(`  Web app     ${address}/   (${entrance})`, "");
  if (config.web || config.playground) lines.push(`  Manual      ${address}${MANUAL_PATH}`, "");
  if (config.playground && config.introspection)
    lines.push(`  Reference   ${address}${REFERENCE_PATH}   (all operations of the API, with examples)`, "");
  if (!demo) {
    if (config.playground) lines.push(`  Playground  ${address}/graphql`, "");
    const help = (await isEmpty(infrastructure.database)) ? EMPTY_HELP : CONFERENCE_HELP;
    lines.push(...help, "");
    return [...lines, "  Stop with Ctrl-C.", ""].join("\n");
  }
  const accessToken = await signInForDemo(infrastructure);
  if (accessToken === null) return [...lines, ...REVOKED_HELP, "  Stop with Ctrl-C.", ""].join("\n");
  if (config.playground) {
    lines.push(
      "  Playground, signed in for 10 minutes as the facilitator of the African round table:",
      `  ${address}/graphql#token=${accessToken}`,
      "",
    );
  }
  return [...lines, ...demoHints(address)].join("\n");
}

/** Returns an access token; null if the public code was revoked, or if the server has new keys. */
async function signInForDemo({ signIns }: Infrastructure): Promise<string | null> {
  try {
    return (await signIns.signIn("demo-facilitator-africa", "welcome")).accessToken;
  } catch (error) {
    if (error instanceof Refusal) return null;
    throw error;
  }
}

const SAME_SETTINGS = "  Run it in the same folder and with the same environment variables as this server.";

const REVOKED_HELP = [
  "  The public access codes of the demo no longer work: they were revoked, or the server has new keys.",
  `  To issue other codes:  ${commandLine("admin", "help")}`,
  SAME_SETTINGS,
  "",
];

const EMPTY_HELP = [
  `  There is no conference yet. To set one up in the web app, follow ${packageFile("docs/using/set-up.md")}.`,
  `  To import one:  ${commandLine("import", "FILE")}   (${packageFile("docs/reference/conference-file.md")})`,
  SAME_SETTINGS,
];

const CONFERENCE_HELP = [
  "  Participants sign in with the access codes that were issued when their conference was imported.",
  `  To issue other codes:  ${commandLine("admin", "help")}`,
  SAME_SETTINGS,
];

const demoHints = (address: string): string[] => [
  "  Access codes of the demo. Each browser window can be another person.",
  "    demo-facilitator-africa     chairs the African round table; also -americas, -asia-south-pacific, -europe,",
  "                                -middle-east-north-africa, -plenary",
  "    demo-delegate-zm            head of Zambia's delegation; other member countries by their two letters (-ca, -bt, -jo …)",
  "    demo-alternate-zm           alternate who may vote for Zambia; demo-adviser-zm may not vote; also -bt, -ca, -fr, -jo, -ke",
  "    demo-vice-chair-africa      and demo-rapporteur-africa; also for the other round tables",
  "    demo-translator-africa      translates for the African round table",
  "    demo-observer               watches the plenary",
  "    demo-secretariat            secretariat of the conference; demo-credentials-officer checks credentials",
  "    demo-delegate-jo-12         answers a consultation for Jordan; demo-secretariat-12 closes it and reads the answers",
  "    demo-admin                  administers the server and imports conferences",
  `  All codes, also those of a small third conference (demo-rehearsal-…): ${packageFile("data/demo/README.md")}`,
  "",
  "  Run this in a second terminal, in the same folder, to see a debate and several votes, with the live events:",
  `    ${commandLine("walkthrough", address === "http://127.0.0.1:4000" ? "" : `--url ${quote(`${address}/graphql`)}`)}`,
  "",
  "  Stop with Ctrl-C.",
  "",
];
