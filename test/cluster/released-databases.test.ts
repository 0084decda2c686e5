// Covers: migrations/ test/releases/ verification/ domain/structure/
import { rmSync } from "node:fs";
import { afterEach, describe, expect, it } from "@jest/globals";
import { expectChangeable } from "../support/change-release.js";
import { query } from "../support/chaos-database.js";
import { emptyDatabase } from "../support/database.mjs";
import { dumpOf, isAtLeast, isExtended, readReleaseFile, RELEASES, restoreRelease } from "../support/releases.js";
import { expectWhole } from "../support/whole-release.js";

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

describe.each(RELEASES)("the database of release %s", (version) => {
  it("opens whole with the current code on the embedded PostgreSQL", async () => {
    const database = await emptyDatabase();
    cleanups.push(() => database.drop());
    const release = await restoreRelease(version, database.url);
    cleanups.push(() => rmSync(release.keyDir, { recursive: true }));
    await expectWhole(version, release);
    await expectChangeable(release);
  });
});

describe.each(RELEASES.filter(isExtended))("the recorded responses of release %s", (version) => {
  it("show a breakout, an agreed amendment, a motion, an erasure and published conclusions", () => {
    const contents: { data: unknown }[] = JSON.parse(readReleaseFile(version, "contents.json"));
    expect(contents.slice(-3).map(({ data }) => data)).toMatchObject([
      { node: { breakout: { ranking: { result: [{ count: 7 }, { count: 3 }] } } } },
      {
        recommendation: {
          amendments: [{ state: "ADOPTED", ballots: [{ mode: "CONSENSUS" }] }],
          motions: [{ result: "DEFEATED" }],
          comments: { nodes: [{ body: null }] },
        },
      },
      {
        conference: { conclusionsDocument: { publishedAt: expect.any(String), items: [{ number: 1 }, { number: 2 }] } },
      },
    ]);
    for (const text of [dumpOf(version), readReleaseFile(version, "trail.jsonl")]) {
      expect(text).toContain("TEXT_ERASED");
      expect(text).not.toContain("Mill Lane"); // from the erased comment
    }
  });
});

describe.each(RELEASES.filter((version) => isAtLeast(version, "0.5.0")))(
  "the recorded split of release %s",
  (version) => {
    it("has returned with priorities and a text, which the region has adopted with a reservation", () => {
      const contents: { data: any }[] = JSON.parse(readReleaseFile(version, "contents.json"));
      const [plenary, region] = contents.slice(-5, -3).map(({ data }) => data.node);
      expect(plenary).toMatchObject({
        roundTable: { state: "OPEN", splitItem: null },
        priorityTable: { answerCount: 2 },
        recommendations: [{ french: "Réservoirs partagés" }],
      });
      expect(region.regionalItems).toMatchObject([
        { recommendations: [{ state: "FORWARDED", ballots: [{ reservations: [{ enteredBy: "Secretariat" }] }] }] },
      ]);
    });
  },
);

describe.each(RELEASES.filter((version) => isAtLeast(version, "0.4.0")))("the dump of release %s", (version) => {
  it("has rows in each table that the release has added", () => {
    const tables = (release: string, statement: string): string[] =>
      dumpOf(release).match(new RegExp(`(?<=^${statement} public\\.)\\S+`, "gm"))!;
    const earlier = tables(RELEASES[RELEASES.indexOf(version) - 1]!, "CREATE TABLE");
    const filled = tables(version, "INSERT INTO");
    const added = tables(version, "CREATE TABLE").filter((table) => !earlier.includes(table));
    expect(added.filter((table) => !filled.includes(table))).toEqual([]);
  });
});

it("the dump of release 0.6.0 has a value in each column that the release has added", async () => {
  const database = await emptyDatabase();
  cleanups.push(() => database.drop());
  await query(database.url, dumpOf("0.6.0"));
  const rows = [
    "roll_call_answer WHERE corrected_ids <> '{}'",
    "conference WHERE source_id IS NOT NULL",
    "breakout WHERE plan IS NOT NULL",
    "idea_topic WHERE idea_id IS NOT NULL",
    "priority_report WHERE is_by_support",
    "announcement WHERE ends_with_split",
    "seat WHERE call_reason IS NOT NULL AND called_by_id IS NOT NULL",
    "access_code WHERE is_for_badge",
    "mail WHERE note IS NOT NULL",
    "consultation WHERE figures = 'TOTALS' AND NOT has_regional_preview",
    "bilateral_arrangement WHERE is_complete",
  ];
  const missing = rows.map((from) => `SELECT $$${from}$$ AS missing WHERE NOT EXISTS (SELECT FROM ${from})`);
  expect(await query(database.url, missing.join(" UNION "))).toEqual([]);
});
