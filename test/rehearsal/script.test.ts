import { describe, expect, it } from "@jest/globals";
import { conferenceFile } from "../../clients/rehearsal/conference-file.js";
import { SUBJECTS, writeNewParagraph, writeParagraphs } from "../../clients/rehearsal/phrases.js";
import { SeededRandom } from "../../clients/rehearsal/random.js";
import { readOptions, UsageError } from "../../clients/rehearsal/options.js";
import { MAX_DELEGATIONS, REGIONS, regionSizes } from "../../clients/rehearsal/regions.js";
import { scriptFingerprint, type ScriptOptions, writeScript } from "../../clients/rehearsal/script.js";
import type { RoundTableScript, Script } from "../../clients/rehearsal/script-types.js";
import { readConferenceFile } from "../../src/domain/conference-import/file/conference-file.rules.js";

const SOME: ScriptOptions = { seed: 7, delegations: 40, rounds: 3 };
const script = (change: Partial<ScriptOptions> = {}): Script => writeScript({ ...SOME, ...change });
const roundTables = ({ tables, plenary }: Script): RoundTableScript[] => [...tables, plenary];

/** Returns the ref of the delegation for each action at a round table. */
function actors({ arrivals, items }: RoundTableScript): string[] {
  const ofItems = items.flatMap(({ late, leaving, speakers, text, decisions }) => {
    const votes = [...text.votes, ...text.amendments.map(({ vote }) => vote), ...decisions.flat()];
    return [
      ...[...late, ...leaving, text.proposer, ...text.sponsors],
      ...speakers.flatMap(({ who, interruptedBy }) => [who, interruptedBy]),
      ...[...text.comments, ...text.amendments].map(({ who }) => who),
      ...votes.flatMap(({ ballots, objection }) => [...ballots.map(({ who }) => who), objection?.who]),
    ];
  });
  return [...arrivals.map(({ who }) => who), ...ofItems].filter((who) => typeof who === "string");
}

/** Returns the ref of the delegation for each step before and after the sittings. */
const actorsOfYear = ({ year: { answers, meetings, actions } }: Script): string[] => [
  ...[...answers, ...actions].map(({ who }) => who),
  ...meetings.flatMap(({ who, other }) => [who, other]),
];

describe("the script of a simulated conference", () => {
  it("is the same for the same options, and different for others", () => {
    expect(script()).toEqual(script());
    expect(scriptFingerprint(script())).toBe(scriptFingerprint(script()));
    const names = [script(), script({ seed: 8 }), script({ delegations: 41 }), script({ rounds: 2 })].map(
      scriptFingerprint,
    );
    expect(new Set(names).size).toBe(4);
  });

  it("has exactly the requested number of delegations, with at least one from each region", () => {
    for (let count = 5; count <= MAX_DELEGATIONS; count += 1) {
      const each = regionSizes(count);
      expect([count, each.reduce((a, b) => a + b, 0)]).toEqual([count, count]);
      expect(each.every((size, at) => size >= 1 && size <= REGIONS[at]!.countries.length)).toBe(true);
    }
    expect(regionSizes(MAX_DELEGATIONS)).toEqual(REGIONS.map(({ countries }) => countries.length));
    expect(new Set(REGIONS.flatMap(({ countries }) => countries)).size).toBe(196);
  });

  it("reserves one delegation of each region for people", () => {
    for (const seed of [1, 2, 3]) {
      const one = script({ seed });
      const free = one.delegations.filter(({ isFree }) => isFree);
      expect(free.map(({ region }) => region)).toEqual(REGIONS.map(({ code }) => code));
      const used = new Set([...roundTables(one).flatMap(actors), ...actorsOfYear(one)]);
      expect(free.filter(({ ref }) => used.has(ref))).toEqual([]);
      expect(used.size).toBe(one.delegations.length - free.length);
    }
    expect(script({ delegations: 5 }).delegations.filter(({ isFree }) => isFree)).toEqual([]);
  });

  it("uses only the members of a region at its round table, and lets each delegation vote once in a ballot", () => {
    const one = script({ delegations: 196 });
    for (const roundTable of one.tables) {
      const seated = new Set(one.delegations.flatMap(({ ref, table }) => (table === roundTable.ref ? [ref] : [])));
      expect(actors(roundTable).filter((who) => !seated.has(who))).toEqual([]);
    }
    const votes = roundTables(one).flatMap(({ items }) =>
      items.flatMap(({ text, decisions }) => [...text.votes, ...decisions.flat()]),
    );
    for (const { ballots } of votes) expect(new Set(ballots.map(({ who }) => who)).size).toBe(ballots.length);
  });

  it("has one request for a bilateral meeting for each pair, and no delegation asks itself", () => {
    for (const delegations of [5, 196]) {
      const { meetings } = script({ delegations }).year;
      const pairs = meetings.map(({ who, other }) => [who, other].sort().join());
      expect(new Set(pairs).size).toBe(pairs.length);
      expect(meetings.filter(({ who, other }) => who === other)).toEqual([]);
    }
  });

  it("contains every kind of ballot, vote, amendment and language", () => {
    const many = [1, 2, 3, 4].map((seed) => script({ seed, delegations: 80 }));
    const items = many.flatMap(roundTables).flatMap((roundTable) => roundTable.items);
    const votes = items.flatMap(({ text }) => text.votes);
    expect(new Set(votes.map(({ mode }) => mode))).toEqual(new Set(["RECORDED", "CONSENSUS", "ROLL_CALL", "SECRET"]));
    expect(new Set(votes.map(({ end }) => end))).toEqual(new Set(["LOCK", "CLOSE"]));
    expect(votes.filter(({ objection }) => objection).length).toBeGreaterThan(0);
    const cast = votes.flatMap(({ ballots }) => ballots);
    expect(new Set(cast.map(({ then }) => then?.deed))).toEqual(new Set([undefined, "REPEAT", "CHANGE"]));
    expect(cast.some(({ after }) => after === null)).toBe(true);
    expect(new Set(items.flatMap(({ text }) => text.amendments.map(({ kind }) => kind)))).toEqual(
      new Set(["REPLACE", "ADD", "DELETE"]),
    );
    expect(new Set(items.map(({ text }) => text.locale))).toEqual(new Set(["EN", "FR", "ES", "AR"]));
    expect(items.filter(({ late, leaving }) => late.length > 0 && leaving.length > 0).length).toBeGreaterThan(0);
  });

  it.each([5, 6, 9, 40, 196])("gives a valid conference file for %i delegations", (delegations) => {
    for (const rounds of [1, 8]) {
      const reading = readConferenceFile(
        JSON.stringify(conferenceFile(script({ delegations, rounds }), 1, new Date())),
      );
      expect(reading).toMatchObject({ ok: true });
      if (reading.ok) expect(reading.file.delegations).toHaveLength(delegations);
    }
  });
});

describe("the texts of a simulated conference", () => {
  it("exist in four languages without open placeholders", () => {
    for (const subject of SUBJECTS)
      for (let seed = 0; seed < 20; seed += 1) {
        const paragraphs = writeParagraphs(subject, new SeededRandom(seed));
        for (const words of [
          ...paragraphs.map((one) => one.words),
          writeNewParagraph(subject, new SeededRandom(seed), paragraphs),
        ]) {
          expect(Object.values(words as object).join(" ")).not.toMatch(/[{}]/);
          expect(words.ar).toMatch(/^[\p{Script=Arabic}\p{N}\p{P}\s]+$/u);
          expect(`${words.en}${words.fr}${words.es}`).not.toMatch(/\p{Script=Arabic}/u);
          expect(new Set(Object.values(words as object)).size).toBe(4);
        }
      }
  });
});

describe("the options of npm run rehearse", () => {
  it("have defaults", () => {
    expect(readOptions([])).toEqual({
      delegations: 50,
      speed: 10,
      seed: 1,
      rounds: 3,
      only: "all",
      minutes: null,
      url: "http://127.0.0.1:4000/graphql",
      administratorCode: "demo-admin",
    });
    expect(readOptions(["--help"])).toBeNull();
  });

  it.each([
    ["--delegations 4", "--delegations must be a whole number from 5 to 196"],
    ["--delegations 197", "from 5 to 196"],
    ["--speed 51", "--speed must be a whole number from 1 to 50"],
    ["--speed 1.5", "from 1 to 50"],
    ["--seed x", "--seed must be"],
    ["--rounds 9", "from 1 to 8"],
    ["--only lunch", "--only must be tables or plenary"],
    ["--url nowhere", "is not a valid address"],
    ["--faster", "Usage: npm run rehearse"],
  ])("reject %s with an explanation", (line, words) => {
    const read = (): unknown => readOptions(line.split(" "));
    expect(read).toThrow(UsageError);
    expect(read).toThrow(words);
  });
});
