import type { Page } from "playwright-core";
import { countryName } from "../../src/domain/conference/countries/country-names.rules.js";
import { SUGGESTED_REGIONS } from "../../src/domain/conference/regions/suggested-regions.rules.js";
import { expectText } from "./environment.js";

export interface NewConference {
  readonly title: string;
  readonly city: string;
  /** Such as 2027-04-12. */
  readonly firstDay: string;
  readonly lastDay: string;
  /** Each conference on a server needs its own. */
  readonly code?: string;
  readonly panel?: string;
}

export interface ListedCountry {
  readonly code: string;
  /** The names of the country and its region in English. */
  readonly name: string;
  readonly region: string;
}

const SIZES = [40, 25, 30, 35, 15];

/** 145 countries in the five suggested regions. "Congo" is left out, because the form asks which one is meant. */
export const COUNTRIES: readonly ListedCountry[] = SUGGESTED_REGIONS.flatMap(({ names, countryCodes }, index) =>
  countryCodes
    .filter((code) => code !== "CG")
    .slice(-SIZES[index]!)
    .map((code) => ({ code, name: countryName(code, "en"), region: names.en })),
);

/**
 * Leads from the home page of an administrator, in English, to the overview of a new conference, signed in as its
 * secretariat. It has four languages, a plenary, a round table for each region and a panel, all without an agenda.
 */
export async function createConference(page: Page, conference: NewConference): Promise<readonly ListedCountry[]> {
  const { title, city, firstDay, lastDay, code = "HEADS", panel = "New technologies" } = conference;
  const fill = (label: string, value: string): Promise<void> => page.getByLabel(label, { exact: true }).fill(value);
  await follow(page, "Create a conference");
  await fill("Title", title);
  await fill("City", city);
  await fill("First day", firstDay);
  await fill("Last day", lastDay);
  await fill("Code", code);
  for (const language of ["Arabic", "French", "Spanish"]) await page.getByLabel(language, { exact: true }).check();
  await follow(page, "Continue to delegations");
  const blocks = [...Map.groupBy(COUNTRIES, ({ region }) => region)].map(([region, countries]) =>
    [`${region}:`, ...countries.map(({ name }) => name)].join("\n"),
  );
  await fill("List of countries", blocks.join("\n\n"));
  await follow(page, "Add these countries");
  await page.getByText(`Added: ${COUNTRIES.length}.`).waitFor();
  await follow(page, "Continue to round tables");
  await page.getByRole("button", { name: "Panel", exact: true }).click();
  await page.getByLabel("Title", { exact: true }).and(page.locator(":focus")).fill(panel);
  await follow(page, "Continue to rules");
  await follow(page, "Continue to the check");
  await follow(page, "Create the conference");
  await follow(page, "Go on as the secretariat");
  await page.waitForURL(/\/conference\/(?!new$)[^/]+(\/overview)?$/);
  return COUNTRIES;
}

/** Expects that the page has one filled button, with this label, and presses it. */
async function follow(page: Page, label: string): Promise<void> {
  const filled = page.locator(".is-main:visible");
  await expectText(filled, label);
  await filled.click();
}
