// Covers: domain/conference/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import type { TestConference } from "../support/conference.js";
import { importEdition } from "../support/editions.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import {
  describeInBrowser,
  eventually,
  expectTexts,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

/** Returns the names in the list of delegations on the facilitator page. */
async function namesOn(page: Page): Promise<string[]> {
  await page.locator(".seat").first().waitFor();
  return page.locator(".seat-name").allInnerTexts();
}

describeInBrowser("names of countries in the web app", () => {
  let environment: TestEnvironment;
  beforeAll(async () => {
    environment = await openEnvironment();
  });
  afterAll(() => environment?.close());

  const visit = async (
    { codes, roundTableIds }: TestConference,
    ref: string,
    language: "ar" | "en" | "fr" | "es",
  ): Promise<Page> => {
    const { page } = await environment.visit(codes.get(ref)!, `/table/${roundTableIds.get("table")}`, { language });
    return page;
  };

  it.each([
    ["en", "Egypt, Germany, Republic of Moldova, South Africa, Türkiye"],
    ["fr", "Afrique du Sud, Allemagne, Égypte, République de Moldova, Türkiye"],
    ["es", "Alemania, Egipto, República de Moldova, Sudáfrica, Türkiye"],
    ["ar", "ألمانيا, تركيا, جمهورية مولدوفا, جنوب أفريقيا, مصر"],
  ] as const)("are in the order of the user's language on the facilitator page: %s", async (language, names) => {
    const countries = ["ZA", "DE", "EG", "MD", "TR"].map((country) => ({ country }));
    const conference = await importEdition(environment.server, { delegations: countries });
    const page = await visit(conference, "facilitator-table", language);
    await expectValue(() => namesOn(page), names.split(", "));
    await page.context().close();
  });

  it("are those of the conference, after a later conference has renamed the countries", async () => {
    const earlier = await importEdition(environment.server, {
      delegations: [
        { country: "SZ", names: { en: "Swaziland" } },
        { country: "MK", names: { en: "Macedonia" } },
      ],
    });
    const later = await importEdition(environment.server, { delegations: [{ country: "SZ" }, { country: "MK" }] });
    for (const [conference, names] of [
      [earlier, ["Macedonia", "Swaziland"]],
      [later, ["Eswatini", "North Macedonia"]],
    ] as const) {
      const chair = await visit(conference, "facilitator-table", "en");
      await expectValue(() => namesOn(chair), names);
      const delegate = await visit(conference, "head-d0", "en");
      const own = names.find((name) => /Swaziland|Eswatini/.test(name))!;
      await eventually("the delegate page shows the name", async () =>
        (await delegate.locator("body").innerText()).includes(own),
      );

      const roundTable = await openRoundTable(conference, "table", ["head-d0", "head-d1"]);
      await openBallot(roundTable); // during a vote the hall shows the names all the time, afterwards only in turns
      const screen = await roundTable.chair.mutate("openHallScreen", { roundTableId: roundTable.id }, "accessCode");
      const hall = await environment.visit(screen.accessCode as string, `/hall/${roundTable.id}`, { width: 1920 });
      await expectTexts(hall.page.locator(".hall-seats bdi"), names);
      for (const page of [chair, delegate, hall.page]) await page.context().close();
    }
    expect(environment.errors).toEqual([]);
  });
});
