import { readFileSync } from "node:fs";
import { describe, expect, it } from "@jest/globals";
import {
  addDelegation,
  addRegion,
  removeRegion,
  renameRegion,
  takeOverAgendas,
} from "../../clients/web/src/pages/secretariat/new-conference/changes.js";
import {
  type ConferenceDraft,
  type Edition,
  nextEdition,
  placeProblems,
  toConferenceFile,
} from "../../clients/web/src/pages/secretariat/new-conference/conference-draft.js";
import {
  addList,
  addSuggestedRegions,
  countChanges,
} from "../../clients/web/src/pages/secretariat/new-conference/place-countries.js";
import { withOffset } from "../../clients/web/src/parts/dates.js";
import { emptyStart, regionalTemplate } from "../../clients/web/src/pages/secretariat/new-conference/template.js";
import { readConferenceFile } from "../../src/domain/conference-import/file/conference-file.rules.js";
import { readListByRegion } from "../../src/domain/conference-import/read-list-by-region.rules.js";
import { SUGGESTED_REGIONS } from "../../src/domain/conference/regions/suggested-regions.rules.js";

const data = (path: string): any => JSON.parse(readFileSync(new URL(`../../data/${path}`, import.meta.url), "utf8"));
const STAFF = { secretariat: "Secretariat", credentialsOfficer: "Officer", facilitator: "Facilitator" };
const PLACING = { suggested: SUGGESTED_REGIONS, language: "fr", facilitator: "Facilitator" } as const;
const check = (draft: ConferenceDraft) => readConferenceFile(JSON.stringify(toConferenceFile(draft)));

/** A filled-in template. */
function template(): ConferenceDraft {
  const draft = regionalTemplate(STAFF, "2027-01-10", "Africa/Lusaka", SUGGESTED_REGIONS);
  const conference = { ...draft.conference, title: "Meeting on Borders", city: "Lusaka" };
  return { ...draft, series: { code: "BORDER", title: "" }, conference };
}

/** The next edition, as the API returns it. */
const EDITION: Edition = {
  series: { code: "RIVERS", title: "Annual Meeting of River Authorities" },
  conference: {
    number: 23,
    title: "23rd Annual Meeting",
    city: "Ljubljana",
    startsOn: "2028-03-21",
    endsOn: "2028-03-23",
    timeZone: "Europe/Ljubljana",
    workingLanguages: ["en", "fr"],
  },
  ruleSet: data("example-conference.json").ruleSet,
  regions: data("example-conference.json").regions,
  delegations: [
    { ref: "at", country: "AT", kind: "MEMBER", region: "UPSTREAM" },
    { ref: "hu", country: "HU", kind: "MEMBER", region: "DOWNSTREAM" },
    { ref: "rs", country: "RS", kind: "MEMBER", region: "DOWNSTREAM" },
    { ref: "organisation-4", organisation: "League of Anglers", kind: "OBSERVER" },
  ],
  roundTables: [
    {
      ref: "down",
      code: "DOWN",
      kind: "REGIONAL",
      region: "DOWNSTREAM",
      title: "Downstream",
      startsAt: "2028-03-22T08:30:00.000Z",
      seats: ["hu", "rs", "organisation-4"],
      agenda: [
        { title: "Thaw", titles: { fr: "Dégel" }, kind: "DECISION", minutes: 60 },
        { title: "Gauges", kind: "DISCUSSION", earlierConclusions: ["RIVERS/22/PLEN/R.1"] },
      ],
    },
    { ref: "plen", code: "PLEN", kind: "PLENARY", title: "Plenary", seats: ["at", "hu", "rs"], agenda: [] },
  ],
};

describe("the form for a new conference", () => {
  it("writes a valid file from the template", () => {
    const reading = check(template());
    expect(reading).toMatchObject({ ok: true, file: { series: { title: "Meeting on Borders" } } });
    const file = (reading as { file: any }).file;
    expect(file.roundTables.map(({ code, seats, startsAt }: any) => [code, seats, startsAt])).toEqual([
      ...["AFR", "AME", "ASP", "EUR", "MENA"].map((code) => [code, "REGION", "2027-04-11T09:30:00+02:00"]),
      ["PLEN", "ALL", "2027-04-12T09:30:00+02:00"],
    ]);
  });

  it("writes a valid file from the empty start, in which the secretariat chairs and nobody examines credentials", () => {
    const empty = emptyStart(STAFF, "2027-01-10", "Europe/Paris", "fr");
    const conference = { ...empty.conference, title: "Commission du Rhône", city: "Lyon" };
    expect(check({ ...empty, conference, series: { code: "RHONE", title: "" } })).toMatchObject({
      ok: true,
      file: {
        conference: { workingLanguages: ["fr"], requiresCredentials: false },
        delegations: [],
        staff: [{ roles: [{ role: "SECRETARIAT" }, { role: "FACILITATOR", roundTable: "plen" }] }],
        roundTables: [{ title: "Séance plénière", seats: "ALL" }],
      },
    });
  });

  it("adds each pasted country once, moves known ones to the chosen region, and keeps unclear names", () => {
    const clear = ["SI", "HU", "SI"].map((code) => ({ text: code, countryCodes: [code], isClear: true }));
    const korea = { text: "Korea", countryCodes: ["KP", "KR"] };
    const draft = addList(nextEdition(EDITION, STAFF), [...clear, { ...korea, isClear: false }], "UPSTREAM", PLACING);
    const upstream = draft.delegations.filter(({ region }) => region === "UPSTREAM");
    expect(upstream.map(({ country }) => country)).toEqual(["SI", "AT", "HU"]);
    expect(draft.unclearNames).toEqual([{ ...korea, region: "UPSTREAM" }]);
    expect(check(draft)).toMatchObject({ ok: true });
  });

  it("has the regions and members of the demo conference in its template", () => {
    const demo = data("demo/hncb-15.json");
    const { regions, delegations } = toConferenceFile(template());
    expect(regions).toEqual(demo.regions);
    const grouped = (all: readonly any[]): string[] => all.map(({ country, region }) => `${region} ${country}`).sort();
    expect(grouped(delegations)).toEqual(grouped(demo.delegations));
  });

  it("writes the file of the next edition as the server made it", () => {
    const reading = check(nextEdition(EDITION, STAFF));
    expect(reading).toMatchObject({ ok: true, file: { conference: EDITION.conference, ruleSet: EDITION.ruleSet } });
    expect((reading as { file: any }).file.roundTables).toMatchObject([
      {
        startsAt: "2028-03-22T09:30:00+01:00",
        seats: ["hu", "rs", "organisation-4"],
        agenda: [{ minutes: 60 }, { earlierConclusions: ["RIVERS/22/PLEN/R.1"] }],
      },
      { seats: "ALL" },
    ]);
  });

  it("can leave the agendas out and take them over again", () => {
    const draft = nextEdition(EDITION, STAFF);
    const without = takeOverAgendas(draft, false);
    expect(without.roundTables.map(({ agenda }) => agenda)).toEqual([[], []]);
    expect(takeOverAgendas(without, true)).toEqual(draft);
  });

  it("stays valid when languages, regions and delegations change", () => {
    let draft = nextEdition(EDITION, STAFF);
    draft = { ...draft, conference: { ...draft.conference, workingLanguages: ["en"] } };
    draft = addDelegation(draft, { country: "SI", region: "UPSTREAM" });
    draft = addDelegation(draft, { organisation: "League of Sailors" });
    expect(check(draft)).toMatchObject({ ok: true });
    draft = removeRegion(draft, "DOWNSTREAM");
    expect(draft.roundTables.map(({ code }) => code)).toEqual(["PLEN"]);
    expect(check(draft)).toMatchObject({ ok: true });
  });

  it("finds the step and field that cause a problem", () => {
    const draft = template();
    const long = "x".repeat(400);
    const broken: ConferenceDraft = {
      ...draft,
      conference: { ...draft.conference, city: "", workingLanguages: ["en"] },
      regions: draft.regions.map((one, place) => (place === 1 ? { ...one, names: {} } : one)),
      credentialsOfficer: long,
      roundTables: draft.roundTables.map((one, place) => (place === 2 ? { ...one, facilitator: long } : one)),
    };
    const reading = check(broken);
    const problems = reading.ok ? [] : reading.problems.map(({ pointer, message }) => ({ path: pointer, message }));
    expect(placeProblems(broken, problems).map(({ step, path }) => [step, path])).toEqual([
      ["conference", "/conference/city"],
      ["delegations", "/regions/1/names/en"],
      ["delegations", "/credentialsOfficer"],
      ["roundTables", "/roundTables/2/facilitator"],
    ]);
  });

  // The values of a date field while somebody types 2027 with a digit too many, and a day that does not exist.
  it.each(["", "0002-04-11", "0202-04-11", "20270-04-11", "2027-02-30"])("has no date yet if it is %j", (startsOn) => {
    const draft = template();
    const reading = check({ ...draft, conference: { ...draft.conference, startsOn } });
    expect(reading).toMatchObject({ ok: false, problems: [{ pointer: "/conference/startsOn" }] });
  });

  it.each([
    ["2026-03-29", "01:30", "Europe/Paris", "2026-03-29T01:30:00+01:00"],
    ["2026-03-29", "03:30", "Europe/Paris", "2026-03-29T03:30:00+02:00"],
    ["2026-07-01", "09:00", "America/St_Johns", "2026-07-01T09:00:00-02:30"],
    ["2026-07-01", "09:00", "Asia/Kathmandu", "2026-07-01T09:00:00+05:45"],
  ])("writes %s %s in %s as %s", (date, time, timeZone, expected) => {
    expect(withOffset(date, time, timeZone)).toBe(expected);
  });
});

describe("the regions of a new conference", () => {
  const start = emptyStart(STAFF, "2027-01-10", "Europe/Paris", "fr");
  const empty: ConferenceDraft = {
    ...start,
    series: { code: "CHEFS", title: "" },
    conference: { ...start.conference, title: "Chefs", city: "Lyon", workingLanguages: ["ar", "en", "fr", "es"] },
  };
  const paste = (draft: ConferenceDraft, text: string): ConferenceDraft => {
    const regionNames = draft.regions.flatMap(({ names }) => Object.values(names));
    return addList(draft, readListByRegion(text, regionNames)!, "", PLACING);
  };
  const regionsOf = ({ delegations }: ConferenceDraft) =>
    Object.fromEntries(delegations.map(({ country, region }) => [country, region]));
  const tablesOf = ({ roundTables }: ConferenceDraft): string[] => roundTables.map(({ code }) => code);

  it("take their usual countries, pasted before or after, and get a round table unless they are empty", () => {
    const few = paste(empty, "France, Peru");
    expect(few.regions).toEqual([]);
    const draft = paste(addSuggestedRegions(few, PLACING), "Kenya\nEurope:\nEgypt");
    expect(regionsOf(draft)).toEqual({ FR: "EUROPE", PE: "AMERICAS", KE: "AFRICA", EG: "EUROPE" });
    expect(regionsOf(paste(draft, "Egypt"))).toEqual(regionsOf(draft));
    expect(tablesOf(draft)).toEqual(["PLEN", "AFR", "AME", "EUR"]);
    expect(tablesOf(paste(draft, "Europe: Kenya"))).toEqual(["PLEN", "AME", "EUR"]);
    expect(check(draft)).toMatchObject({ ok: true });
  });

  it("are the suggested ones for a list from the whole world", () => {
    const draft = paste(empty, SUGGESTED_REGIONS.flatMap(({ countryCodes }) => countryCodes.slice(0, 3)).join());
    expect(tablesOf(draft)).toEqual(["PLEN", "AFR", "AME", "ASP", "EUR", "MENA"]);
  });

  it("come from the headings of a list, which counts the countries that it moves", () => {
    const text = "AFRICA\nKenya\nTansania\nAmont :\nAutriche\nSuisse\nPartenaires :\nEuropol\nInterpol";
    const before = paste(empty, "Kenya, Autriche");
    const draft = paste(before, text);
    expect(draft.regions).toEqual([
      { code: "AFRICA", names: SUGGESTED_REGIONS[0]!.names },
      { code: "REGION_1", names: { fr: "Amont" } },
    ]);
    expect(draft.unclearNames!.map(({ region }) => region)).toEqual(["AFRICA", "", ""]);
    const names = readListByRegion(text, [])!;
    expect(countChanges(before, draft, names)).toEqual({ added: 1, moved: 2, known: 0, unclear: 3 });
    expect(countChanges(draft, paste(draft, text), names)).toEqual({ added: 0, moved: 0, known: 3, unclear: 3 });
  });

  it("need one name, which stands in for the other languages and names the round table", () => {
    const draft = renameRegion(paste(empty, "Amont :\nAutriche"), 0, { fr: "Source", es: "Fuente", en: " " });
    expect(check(draft)).toMatchObject({
      ok: true,
      file: {
        regions: [{ names: { ar: "Source", en: "Source", fr: "Source", es: "Fuente" } }],
        roundTables: [{}, { title: "Source", titles: { es: "Fuente" } }],
      },
    });
  });

  it("have one problem without a name, at the field of the page's language", () => {
    const draft = addRegion(empty, { fr: "" });
    const { problems } = check(draft) as any;
    const placed = placeProblems(
      draft,
      problems.map(({ pointer, message }: any) => ({ path: pointer, message })),
    );
    expect(placed.map(({ path }) => path)).toEqual(["/regions/0/names/fr"]);
  });
});
