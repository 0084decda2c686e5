import { parseArgs } from "node:util";
import type { RehearsalOptions } from "./play.js";
import { MAX_DELEGATIONS } from "./regions.js";
import { SUBJECTS } from "./phrases.js";

export const USAGE = `Usage: npm run rehearse -- [options]

Plays a simulated conference through the public API: five regional round tables and the plenary.

  --delegations N   number of delegations, 5 to ${MAX_DELEGATIONS} (default: 50)
  --speed N         how many times faster than real time, 1 to 50 (default: 10)
  --seed N          the same seed plays the same conference (default: 1)
  --rounds N        agenda items of each regional round table, 1 to ${SUBJECTS.length} (default: 3)
  --only WHAT       plays only the regional round tables (tables) or the plenary (plenary)
  --minutes N       stops after this many minutes
  --url URL         address of the API (default: http://127.0.0.1:4000/graphql)
  --admin-code CODE access code of an administrator (default: demo-admin)

Press Ctrl-C to stop.`;

/** The command line is invalid. The message says why. */
export class UsageError extends Error {}

export type Command = Omit<RehearsalOptions, "signal" | "onProgress"> & { readonly minutes: number | null };

export const OPTIONS = {
  delegations: { type: "string", default: "50" },
  speed: { type: "string", default: "10" },
  seed: { type: "string", default: "1" },
  rounds: { type: "string", default: "3" },
  only: { type: "string", default: "all" },
  minutes: { type: "string" },
  url: { type: "string", default: "http://127.0.0.1:4000/graphql" },
  "admin-code": { type: "string", default: "demo-admin" },
  help: { type: "boolean", default: false },
} as const;

/** Returns the options of the command line, or null for `--help`. Throws `UsageError`. */
export function readOptions(args: string[]): Command | null {
  const values = parse(args);
  if (values.help) return null;
  const { only, url } = values;
  if (only !== "all" && only !== "tables" && only !== "plenary")
    throw new UsageError("--only must be tables or plenary.");
  if (!URL.canParse(url) || !/^https?:/.test(url))
    throw new UsageError(`--url ${url} is not a valid address. Example: http://127.0.0.1:4000/graphql`);
  return {
    delegations: wholeNumber("delegations", values.delegations, 5, MAX_DELEGATIONS),
    speed: wholeNumber("speed", values.speed, 1, 50),
    seed: wholeNumber("seed", values.seed, 0, 2_147_483_647),
    rounds: wholeNumber("rounds", values.rounds, 1, SUBJECTS.length),
    only,
    url,
    administratorCode: values["admin-code"],
    minutes: values.minutes === undefined ? null : wholeNumber("minutes", values.minutes, 1, 1_440),
  };
}

function parse(args: string[]) {
  try {
    return parseArgs({ args, options: OPTIONS }).values;
  } catch (error) {
    throw new UsageError(`${(error as Error).message}\n\n${USAGE}`);
  }
}

function wholeNumber(name: string, text: string, least: number, most: number): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= least && value <= most) return value;
  throw new UsageError(`--${name} must be a whole number from ${least} to ${most}, not ${JSON.stringify(text)}.`);
}
