import { expect, it } from "@jest/globals";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PAGES, withFigures } from "../../bench/figures/pages.js";
import { TABLES } from "../../bench/figures/tables.js";
import { readResults } from "../../bench/results.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { itForAll } from "../support/for-all.js";

const read = (path: string): string => readFileSync(join(packageRoot(), path), "utf8");

itForAll("an edited figure is replaced", PAGES, String, (path) => {
  const edited = read(path).replace(/(<!-- bench: .*?)\d/s, "$&0");
  expect(withFigures(edited)).not.toBe(edited);
});

it("shows every table, and one for each result", () => {
  const page = PAGES.map(read).join();
  expect(Object.keys(TABLES).filter((name) => !page.includes(`<!-- bench: ${name} -->`))).toEqual([]);
  const shown = new Set(Object.values(TABLES).map(({ scenario }) => `${scenario}.json`));
  expect(shown).toEqual(new Set(readdirSync(join(packageRoot(), "bench/results"))));
});

it("has all figures from one kind of machine, with the Node of the image", () => {
  const machines = Object.values(TABLES).map(({ scenario }) => readResults(scenario).machine);
  expect(new Set(machines.map(({ cores, processor }) => `${cores} ${processor}`)).size).toBe(1);
  const majors = new Set(machines.map(({ node }) => /\d+/.exec(node)![0]));
  expect([...majors]).toEqual([/FROM node:(\d+)/.exec(read("Dockerfile"))![1]]);
});
