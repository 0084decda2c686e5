// Covers: domain/ballot/ domain/comments/ domain/conclusions/ domain/forwarding/ domain/recommendation/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { recountConference } from "../../../src/verification/recount/recount.js";
import { startApp, type TestApp } from "../../support/app.js";
import { volume } from "../../support/quick.mjs";
import { readSeed } from "../../support/seed.js";
import { SeededRandom } from "../../support/seeded-random.js";
import { verifiedTrail } from "../../support/verified-trail.js";
import { createServices, openRandomConference } from "./random-conference.js";
import { ACTION_NAMES, type ActionCounts, runRandomActions, UNAVAILABLE } from "./random-actions.js";
import { compareWithReference } from "./reference-model.js";

const CONFERENCES = Number(process.env["RANDOM_CONFERENCES"] ?? volume({ full: 60, quick: 12 }));
const WAVES = 30;
/** This many conferences run at the same time and share the database connections. */
const AT_ONCE = 4;
const SEED = readSeed({ variable: "RANDOM_SEED" });

/** The test proves something only if all of these have occurred, and every action has succeeded. */
const OUTCOMES = ["", "NO_ACTION ", "SEPARATE_VOTE "].flatMap((motion) =>
  ["ADOPTED", "NOT_ADOPTED", "NO_QUORUM"].map((outcome) => motion + outcome),
);
/** Some actions are rare. While one is missing, up to this many further conferences run. */
const FURTHER_CONFERENCES = 400;

/** A problem and the number of the conference in which it occurred. */
interface Finding {
  readonly conference: number;
  readonly what: string;
}

let app: TestApp;
beforeAll(async () => {
  app = await startApp({ LOG_LEVEL: "silent", DATABASE_POOL: "20" });
});
afterAll(() => app.close());

it(`${CONFERENCES} random conferences follow the procedure, and their events, rows, recount and audit trail are consistent (RANDOM_SEED=${SEED})`, async () => {
  const services = createServices(app.infrastructure);
  const counts: ActionCounts = new Map();
  const findings: Finding[] = [];
  const outcomes = new Map<string, number>();
  const checkOne = async (number: number): Promise<void> => {
    const random = new SeededRandom(SEED * 1000 + number);
    const conference = await openRandomConference(app.infrastructure, services, random, number);
    const secret = await runRandomActions(services, conference, random, WAVES, counts);
    for (const what of await compareWithReference(app.infrastructure, conference, secret))
      findings.push({ conference: number, what });
    const query = (sql: string, parameters: readonly unknown[]): Promise<unknown[]> =>
      app.infrastructure.database.read((tx) => tx.query(sql, [...parameters]));
    const recount = await recountConference(query, conference.conferenceId);
    for (const finding of recount.findings) findings.push({ conference: number, what: JSON.stringify(finding) });
    const trail = await verifiedTrail(app, conference.conferenceId);
    for (const what of trail.findings) findings.push({ conference: number, what });
    for (const { outcome, motion } of recount.perBallot) {
      const key = motion ? `${motion} ${outcome}` : (outcome ?? "none");
      outcomes.set(key, (outcomes.get(key) ?? 0) + 1);
    }
  };
  const missing = (): string[] => [
    ...OUTCOMES.filter((one) => !outcomes.get(one)),
    ...ACTION_NAMES.filter((one) => !counts.get(one)),
  ];
  let started = 0;
  const worker = async (): Promise<void> => {
    while (findings.length < 5 && started < CONFERENCES + (missing().length > 0 ? FURTHER_CONFERENCES : 0)) {
      const number = (started += 1);
      await checkOne(number).catch((error: unknown) =>
        findings.push({ conference: number, what: String((error as Error).stack) }),
      );
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
  expect(findings).toEqual([]);
  if (process.env["RANDOM_TELL"]) console.log(Object.fromEntries([...counts].sort()), Object.fromEntries(outcomes));
  const mutations = [...counts.values()].reduce((sum, count) => sum + count, 0);
  expect(counts.get(UNAVAILABLE) ?? 0).toBeLessThanOrEqual(mutations / 1000);
  const [used] = await app.infrastructure.database.read((tx) =>
    tx.query("SELECT bool_or(round > 1) AS rounds, bool_or(majority_name IS NOT NULL) AS defined FROM ballot"),
  );
  // Further rounds are rare, so a short run may have none.
  expect(used).toEqual({ rounds: CONFERENCES < 300 ? expect.any(Boolean) : true, defined: true });
  expect(missing()).toEqual([]);
}, 2_400_000);
