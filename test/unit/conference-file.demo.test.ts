import { describe, expect, it } from "@jest/globals";
import {
  type ConferenceFile,
  seatedDelegations,
} from "../../src/domain/conference-import/file/conference-file.rules.js";
import { EXAMPLE, fileOf, source } from "./conference-file.example.js";

/** A round table with its agenda items and their texts. */
const titledParts = (table: ConferenceFile["roundTables"][number]) => [
  table,
  ...table.agenda.flatMap((item) => [item, ...item.recommendations]),
];

describe("the conference files in data/", () => {
  const twelfth = () => fileOf(source("data/demo/hncb-12.json"));
  const fifteenth = () => fileOf(source("data/demo/hncb-15.json"));

  it("are valid, and so is the example in the documentation", () => {
    const shown = /```json\n(\{\n {2}"format"[\s\S]*?\n)```/.exec(source("docs/reference/conference-file.md"))?.[1];
    expect(fileOf(shown!).delegations).toHaveLength(1);
    expect(fileOf(EXAMPLE).delegations).toHaveLength(6);
    expect(twelfth().state).toBe("CLOSED");
    expect(fifteenth().state).toBe("IN_SESSION");
  });

  it("seat 194 members in the plenary of the 15th, and each in exactly one of five regional tables", () => {
    const file = fifteenth();
    const sizes = new Map(file.roundTables.map((one) => [one.ref, seatedDelegations(file, one).length]));
    expect(sizes.get("plenary")).toBe(194);
    expect([...sizes.values()].reduce((sum, size) => sum + size)).toBe(194 * 2);
    expect(sizes.get("africa")).toBeGreaterThanOrEqual(18);
    expect(file.roundTables.filter(({ region }) => region !== undefined)).toHaveLength(5);
  });

  it("give every delegation of the 15th accepted credentials, a head, and its country code as ref", () => {
    for (const { ref, country, credentials, delegates } of fifteenth().delegations) {
      const [first, ...others] = delegates.map((one) => one.function);
      expect([ref, credentials, first]).toEqual([country?.toLowerCase(), "ACCEPTED", "HEAD"]);
      expect(others).toEqual(others.length === 0 ? [] : ["ALTERNATE", "ADVISER"]);
    }
  });

  it("contain, for each round table of the 15th, an item with a text and one without", () => {
    for (const { agenda } of fifteenth().roundTables) {
      const decisions = agenda.filter(({ kind }) => kind === "DECISION");
      expect(decisions.some(({ recommendations }) => recommendations.length > 0)).toBe(true);
      expect(decisions.some(({ recommendations }) => recommendations.length === 0)).toBe(true);
    }
  });

  it("have staff refs that match the access codes of the contract", () => {
    const regions = ["africa", "americas", "asia-south-pacific", "europe", "middle-east-north-africa"];
    const facilitators = [...regions, "plenary"].map((table) => `facilitator-${table}`);
    const others = ["vice-chair", "rapporteur"].flatMap((role) =>
      [...regions, "plenary"].map((table) => `${role}-${table}`),
    );
    expect(fifteenth().staff.map(({ ref }) => ref)).toEqual([
      ...["secretariat", ...facilitators, "observer"],
      ...[...others, "translator-africa", "credentials-officer"],
    ]);
    expect(twelfth().staff.map(({ ref }) => ref)).toEqual(["secretariat"]);
  });

  it("contain the texts of both plenaries in all four languages, except one that demonstrates the language gate", () => {
    for (const [file, missing] of [
      [twelfth(), []],
      [fifteenth(), ["One calendar of training"]],
    ] as const) {
      const plenary = file.roundTables.find(({ kind }) => kind === "PLENARY");
      const texts = plenary?.agenda.flatMap((item) => item.recommendations) ?? [];
      expect(texts.length).toBeGreaterThan(missing.length);
      const lacking = texts.filter((one) => Object.keys(one.texts).length < 4);
      expect(lacking.map(({ title }) => title)).toEqual(missing);
      for (const one of lacking) expect(Object.keys(one.texts).sort()).toEqual(["en", "es", "fr"]);
    }
  });

  it("contain the titles of all round tables, agenda items and texts in all four languages", () => {
    for (const { roundTables } of [twelfth(), fifteenth(), fileOf(source("data/demo/rehearsal-1.json"))])
      for (const { title, titles = {} } of roundTables.flatMap(titledParts))
        expect([title, Object.keys(titles).sort()]).toEqual([title, ["ar", "es", "fr"]]);
  });

  it("contain, for each regional round table of the 15th, a draft and a text that all regions share", () => {
    for (const table of fifteenth().roundTables.filter(({ kind }) => kind === "REGIONAL")) {
      const texts = table.agenda.flatMap((item) => item.recommendations);
      expect(texts.filter(({ state }) => state === "DRAFT")).toHaveLength(1);
      const [shared] = texts.filter(({ title }) => title === "Direct access for frontline officers");
      expect([shared?.state, shared?.sponsors.length]).toEqual(["PROPOSED", 2]);
      for (const { preambular, texts: languages } of texts) {
        expect(preambular).toBe(2);
        for (const text of Object.values(languages)) expect(text).not.toMatch(/\n\d\. /);
      }
    }
  });

  it("contain a practice conference with three delegations per region", () => {
    const file = fileOf(source("data/demo/rehearsal-1.json"));
    expect([file.ruleSet.code, file.state]).toEqual(["ROTUNDA-HNCB", "IN_SESSION"]);
    for (const table of file.roundTables) {
      expect(seatedDelegations(file, table)).toHaveLength(table.kind === "PLENARY" ? 15 : 3);
      const texts = table.agenda.flatMap((item) => item.recommendations);
      expect(texts).toHaveLength(table.kind === "PLENARY" ? 0 : 1);
    }
  });
});
