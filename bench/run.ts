import "reflect-metadata";
import { parseArgs } from "node:util";
import { buildCommit } from "./builds.js";
import { capacity, conference, PART_NAMES, split } from "./conference/conference.js";
import { writePages } from "./figures/pages.js";
import { isPublished } from "./figures/tables.js";
import { listenForInterrupts } from "./interrupt.js";
import { checkOpenFiles, loadAverage, machineFacts } from "./machine.js";
import { installPackages } from "./packages.js";
import { printResults, type RunConditions, saveResults } from "./results.js";
import type { Scenario } from "./scenario.js";
import { fanOut } from "./scenarios/fan-out.js";
import { growth } from "./scenarios/growth.js";
import { hostile } from "./scenarios/hostile.js";
import { latency } from "./scenarios/latency.js";
import { memory } from "./scenarios/memory.js";
import { requests } from "./scenarios/requests.js";
import { secret } from "./scenarios/secret.js";
import { drafting } from "./scenarios/sitting-drafting.js";
import { languages } from "./scenarios/sitting-languages.js";
import { liveRoundTable, myRoundTable } from "./scenarios/sitting-live.js";
import { comments, plenaryVote } from "./scenarios/sitting.js";
import { stalled } from "./scenarios/stalled.js";
import { textFiles } from "./scenarios/text-files.js";
import { texts } from "./scenarios/texts.js";
import { trail } from "./scenarios/trail.js";
import { votes } from "./scenarios/votes.js";
import { wifi } from "./scenarios/wifi.js";
import type { Settings } from "./settings.js";

/** All scenarios, in the order in which they run. */
const SCENARIOS: readonly Scenario[] = [
  conference,
  capacity,
  split,
  fanOut,
  latency,
  memory,
  stalled,
  growth,
  requests,
  texts,
  textFiles,
  hostile,
  drafting,
  plenaryVote,
  comments,
  liveRoundTable,
  myRoundTable,
  languages,
  wifi,
  votes,
  secret,
  trail,
];

const USAGE = `Usage: npm run bench -- <scenario or group> [options]

  conference  ${describeGroup("conference")}
  live        ${describeGroup("live")}
  requests    ${describeGroup("requests")}
  sitting     ${describeGroup("sitting")}
  votes       ${describeGroup("votes")}
  all         all scenarios
  <scenario>  one of: ${SCENARIOS.map(({ name }) => name).join(", ")}

  --only            takes names such as "conference" as single scenarios, not as groups
  --short           checks that the scenarios work: small numbers, two scenarios at a time, writes no files.
                    Without a scenario it runs all of them
  --rounds N        how often each server is measured (the default depends on the scenario)
  --servers A,B     measures only these: raw, corked, stock, mercurius, rotunda, apollo
  --megabytes N     stalled: how much data is sent while one client does not read (default 100)
  --against COMMIT  conference, capacity, plenary-vote, comments: also builds and measures this commit, and gives the ratios
  --encrypted       conference: the phones use TLS as in a meeting, and a run without it gives the ratios
  --parts A,B       conference: only these of ${PART_NAMES.join(", ")}
  --delays A,B      conference, capacity, split: milliseconds each way to PostgreSQL, such as 0,2
  --nodes A,B       conference, capacity, split: numbers of nodes, such as 1,2
  --conferences A,B capacity: how many conferences play at once (default 1,6,10)
  --profile FOLDER  conference, capacity, split: writes a CPU profile of each part and node, except those of --against
  --no-write        changes neither bench/results nor the documentation.
                    --servers, --encrypted, --parts, --delays, --nodes, --conferences and --profile imply it
  --help            prints this text

Set BENCH_POSTGRES_URL to a PostgreSQL server on which the benchmarks may create and drop databases. The default is
postgres://postgres@127.0.0.1:5432/postgres. If there is no server, the benchmarks start the embedded PostgreSQL.`;

const options = {
  short: { type: "boolean", default: false },
  only: { type: "boolean", default: false },
  rounds: { type: "string" },
  servers: { type: "string" },
  megabytes: { type: "string" },
  against: { type: "string" },
  encrypted: { type: "boolean", default: false },
  parts: { type: "string" },
  delays: { type: "string" },
  nodes: { type: "string" },
  conferences: { type: "string" },
  profile: { type: "string" },
  "no-write": { type: "boolean", default: false },
  help: { type: "boolean", default: false },
} as const;

function describeGroup(group: Scenario["group"]): string {
  return SCENARIOS.filter((scenario) => scenario.group === group)
    .map(({ name, description }) => `${name}: ${description}`)
    .join("\n              ");
}

function readNumber(option: string, value: string | undefined, least = 1): number | null {
  if (value === undefined) return null;
  const number = Number(value);
  if (!Number.isInteger(number) || number < least) throw new Error(`--${option} must be a whole number from ${least}.`);
  return number;
}

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const requested = positionals.length === 0 && values.short ? ["all"] : positionals;
  if (values.help || requested.length === 0) {
    console.log(USAGE);
    return 0;
  }
  const isRequested = ({ name, group }: Scenario, argument: string): boolean =>
    ["all", name, ...(values.only ? [] : [group])].includes(argument);
  const scenarios = SCENARIOS.filter((scenario) => requested.some((argument) => isRequested(scenario, argument)));
  const unknown = requested.filter((argument) => !SCENARIOS.some((scenario) => isRequested(scenario, argument)));
  if (unknown.length > 0) throw new Error(`Unknown scenario: ${unknown.join(", ")}.\n\n${USAGE}`);
  const settings: Settings = {
    short: values.short,
    rounds: readNumber("rounds", values.rounds),
    servers: values.servers?.split(",").map((name) => name.trim()) ?? null,
    megabytes: readNumber("megabytes", values.megabytes),
    encrypted: values.encrypted,
    parts: values.parts?.split(",") ?? null,
    delays: values.delays?.split(",").map((value) => readNumber("delays", value, 0)!) ?? null,
    nodes: values.nodes?.split(",").map((value) => readNumber("nodes", value)!) ?? null,
    conferences: values.conferences?.split(",").map((value) => readNumber("conferences", value)!) ?? null,
    profile: values.profile ?? null,
    against: values.against === undefined ? null : buildCommit(values.against),
  };
  const isComplete = !(
    values.short ||
    values.servers ||
    values.encrypted ||
    values.parts ||
    values.delays ||
    values.nodes ||
    values.conferences ||
    values.profile
  );
  checkOpenFiles();
  installPackages();
  let failures = 0;
  const runRemaining = async (): Promise<void> => {
    for (let scenario = scenarios.shift(); scenario; scenario = scenarios.shift()) {
      const errors = await runScenario(scenario, settings, isComplete && !values["no-write"]);
      failures += errors;
    }
  };
  // The figures of a short run mean nothing, so two scenarios may disturb each other.
  const lanes = await Promise.allSettled(Array.from({ length: values.short ? 2 : 1 }, runRemaining));
  for (const lane of lanes) if (lane.status === "rejected") throw lane.reason;
  return failures > 0 ? 1 : 0;
}

/** Returns the number of errors. */
async function runScenario(scenario: Scenario, settings: Settings, write: boolean): Promise<number> {
  const before = { at: new Date(), load: loadAverage() };
  console.error(`bench: ${scenario.name}, load average ${before.load}`);
  const outcome = await scenario.run(settings);
  const conditions: RunConditions = {
    at: before.at.toISOString(),
    minutes: Number(((Date.now() - before.at.getTime()) / 60_000).toFixed(1)),
    loadBefore: before.load,
    loadAfter: loadAverage(),
    machine: machineFacts(),
  };
  printResults(outcome, conditions);
  const plan = settings.rounds === null ? outcome.plan : { ...outcome.plan, rounds: settings.rounds };
  for (const failure of outcome.failures) console.error(`FAILED ${scenario.name}: ${failure}`);
  if (write && isPublished(scenario.name) && outcome.failures.length === 0) {
    saveResults(scenario.name, { ...outcome, plan }, conditions);
    writePages();
  }
  return outcome.failures.length;
}

listenForInterrupts();
try {
  process.exitCode = await main();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
