// Covers: features/chair/ pages/facilitator/ pages/secretariat/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { packageRoot } from "../../src/platform/package-root.js";
import { openServer, type OpenServer } from "../support/server.js";
import { step } from "../support/step.js";
import { chooseAction, filledButton, findAction, showStep, takeStep } from "./chair-page.js";
import { openDeskPage } from "./desk-navigation.js";
import { type Browsers, describeInBrowser, openBrowsers } from "./environment.js";

const PHONE = { width: 360, height: 640 };
const DELEGATES: Readonly<Record<string, string>> = { ZM: "Chanda Mulenga", KE: "Wanjiru Kamau", GH: "Kofi Mensah" };
/** The codes of the member countries in the template. One of them has no delegate yet. */
const { delegations } = JSON.parse(readFileSync(join(packageRoot(), "data/demo/hncb-15.json"), "utf8")) as {
  delegations: { country?: string; kind?: string }[];
};
const countries = delegations.flatMap(({ country, kind = "MEMBER" }) =>
  country && kind === "MEMBER" && country !== "ZW" ? [country] : [],
);
const CHAIRS = { Africa: "Asha Phiri", Plenary: "Luis Ortega" } as const;
const OFFICER = "Noor Haddad";
const TITLE = "One list of stolen documents";
const TEXT = "Recommends one list of stolen documents;\n\nAsks bureaus to read it at every border.";
const FRENCH = [
  "Une seule liste de documents volés",
  "Recommande une seule liste de tous les documents volés ;",
  "Demande aux bureaux de la consulter chaque jour à chaque frontière.",
];

/** From an empty database to published conclusions. Nobody uses anything but the web app. */
describeInBrowser("a whole conference", () => {
  let server: OpenServer;
  let browsers: Browsers;
  /** Access codes from the badges, by name. */
  const codes = new Map<string, string>();
  beforeAll(async () => {
    server = await openServer();
    browsers = await openBrowsers(new URL(server.url).origin);
  });
  afterAll(() => browsers?.close());
  afterAll(() => server?.close());

  /** Signs in with the code on a badge. */
  const enter = async (name: string, size = { width: 1280, height: 800 }): Promise<Page> =>
    (await browsers.visit(codes.get(name)!, "/", size)).page;
  const press = (page: Page | Locator, name: string | RegExp): Promise<void> =>
    page.getByRole("button", { name }).first().click();
  const dialogOf = (page: Page): Locator => page.getByRole("dialog");

  /** Marks everybody present and opens the sitting. */
  const openSitting = async (page: Page): Promise<void> => {
    await page.getByRole("button", { name: "Open the meeting" }).waitFor();
    await chooseAction(page, "People", "Mark all as present");
    await page.getByText("All are marked present.").waitFor();
    await press(page, "Open the meeting");
    await page.getByText("The meeting is open.").waitFor();
  };
  /** Closes the vote and announces its result. A vote closes without a question once the page shows that all have voted. */
  const decide = async (page: Page, mode: string): Promise<void> => {
    if (mode === "CONSENSUS") {
      await takeStep(page, "No objection: adopt …");
      await press(dialogOf(page), "No objection: adopt");
    } else {
      await page.locator("#delegations-title", { hasText: /\b3 of / }).waitFor();
      await takeStep(page, "Close the vote");
    }
    await press(page, "Announce the result");
  };
  const vote = async (page: Page, choice: string): Promise<void> => {
    await page.getByRole("radio", { name: choice }).check();
    await press(page, /^Send vote/);
    await page
      .getByText(/^Recorded/)
      .first()
      .waitFor();
  };

  it("runs from the form for a new conference to the published conclusions", async () => {
    const administrator = (await browsers.visit(server.adminCode, "/conference/new")).page;
    await step("an administrator creates the conference", async () => {
      const proceed = async (to: string, heading: string): Promise<void> => {
        await press(administrator, `Continue to ${to}`);
        await administrator.getByRole("heading", { name: heading, exact: true }).waitFor();
      };
      await administrator.getByRole("radio", { name: /A template/ }).check();
      await administrator.getByLabel("Title", { exact: true }).fill("Meeting on Borders");
      await administrator.getByLabel("Code", { exact: true }).fill("border");
      await administrator.getByLabel("City", { exact: true }).fill("Lusaka");
      for (const language of ["Arabic", "Spanish"]) await administrator.getByLabel(language, { exact: true }).uncheck();
      await proceed("delegations", "Delegations");
      await administrator.getByLabel("Credentials officer").fill(OFFICER);
      await proceed("round tables", "Round tables");
      for (const [table, chair] of Object.entries(CHAIRS)) {
        const fields = administrator.locator("details", { hasText: table }).first();
        await fields.locator("summary").click();
        await fields.getByLabel("Chair", { exact: true }).fill(chair);
        await press(fields, "Add an item");
        await administrator.keyboard.type("Stolen documents");
      }
      await proceed("rules", "Rules");
      await proceed("the check", "Check and create");
      await press(administrator, "Create the conference");
      await press(administrator, /^Hand over/);
      codes.set("Secretariat", await administrator.locator(".badge-code").innerText());
    });

    const secretariat = await enter("Secretariat");
    await step("the secretariat enrols the delegates and prints badges", async () => {
      await press(secretariat, "Open the conference");
      await press(secretariat, "Open it now");
      await openDeskPage(secretariat, "People", "Import a list");
      const lines = countries.map((code) => `${code},${DELEGATES[code] ?? `Head of ${code}`},Head`);
      const buffer = Buffer.from(["Country,Name,Function", ...lines].join("\n"));
      await secretariat
        .getByLabel("List (Excel or CSV)")
        .setInputFiles({ name: "list.csv", mimeType: "text/csv", buffer });
      await press(secretariat, `Carry out ${countries.length} changes`);
      await secretariat.getByText(`Done: added ${countries.length}`).waitFor();
      await secretariat.getByRole("link", { name: "Badges" }).click();
      const people = [...Object.values(DELEGATES), ...Object.values(CHAIRS), OFFICER];
      for (const name of people) await secretariat.getByLabel(name, { exact: true }).check();
      await press(secretariat, `Issue ${people.length} codes`);
      await secretariat.getByText(`${people.length} badges are ready.`).waitFor();
      for (const badge of await secretariat.locator(".badge").all())
        codes.set(await badge.locator(".badge-name").innerText(), await badge.locator(".badge-code").innerText());
      await press(secretariat, /^Done|^I have/);
    });

    await step("the credentials officer accepts the letters of three delegations", async () => {
      const officer = await enter(OFFICER);
      await officer.getByRole("link", { name: /Secretariat/ }).click();
      await openDeskPage(officer, "People", "Delegations");
      for (const country of ["Zambia", "Kenya", "Ghana"]) {
        await officer.getByLabel("Search").fill(country);
        await press(officer, country);
        await dialogOf(officer).getByLabel("Reason, for the record").first().fill("The letter is signed.");
        await press(dialogOf(officer), "Accept");
        await dialogOf(officer).getByText("The letter is signed.").waitFor();
        await press(dialogOf(officer), "Close");
      }
    });

    await step("the secretariat counts the quorum among those whose letters have come", async () => {
      await openDeskPage(secretariat, "Set-up", "Conference and rules");
      await press(secretariat, "Change the rules");
      await dialogOf(secretariat).getByLabel("Out of").selectOption("ACCREDITED");
      await press(dialogOf(secretariat), "See what changes");
      await press(dialogOf(secretariat), "Change the rules");
      await dialogOf(secretariat).waitFor({ state: "detached" });
    });

    const chair = await enter(CHAIRS.Africa);
    await chair.locator(".lobby-table", { hasText: "Africa" }).click();
    await openSitting(chair);
    const phones: Page[] = [];
    for (const name of Object.values(DELEGATES)) {
      const phone = await enter(name, PHONE);
      await phone.locator(".lobby-table", { hasText: "Africa" }).click();
      phones.push(phone);
    }
    const [zambia, kenya, ghana] = phones as [Page, Page, Page];

    await step("Zambia proposes a text on a phone, and two others change it", async () => {
      await press(zambia, "Agenda");
      await press(zambia, "Propose a text");
      await zambia.getByLabel("Title").fill(TITLE);
      await zambia.getByRole("textbox", { name: "Text" }).fill(TEXT);
      await press(zambia, "Propose the text");
      await zambia.getByText("Your text was proposed.", { exact: false }).waitFor();
      for (const [phone, paragraph, from, to] of [
        [kenya, 0, "list of stolen", "list of all stolen"],
        [ghana, 1, "read it", "read it every day"],
      ] as const) {
        await press(phone, "Agenda");
        await press(phone, new RegExp(TITLE));
        await press(phone, "Propose a change");
        await phone.getByRole("button", { name: "Change this paragraph" }).nth(paragraph).click();
        const field = phone.getByLabel("Your wording");
        await field.fill((await field.inputValue()).replace(from, to));
        await press(phone, "Propose the change");
        await phone.getByText("Your change was proposed.", { exact: false }).waitFor();
      }
    });

    await step("the round table adopts one change by a recorded vote and the other in secret", async () => {
      for (const phone of phones) await press(phone, "Now");
      await showStep(chair, "Vote");
      for (const mode of ["RECORDED", "SECRET"] as const) {
        // It asks, because the credentials of others are pending.
        await takeStep(chair, /^Vote on .?amendment .?A\.[12]/);
        if (mode === "SECRET") {
          await press(dialogOf(chair), "Decide in another way …");
          await dialogOf(chair).getByLabel("How the delegations vote").selectOption(mode);
        }
        await press(dialogOf(chair), /^Open the (vote|secret ballot)$/);
        for (const phone of [zambia, kenya]) await vote(phone, "Yes");
        await vote(ghana, "Yes");
        await decide(chair, mode);
      }
    });

    await step("it adopts the text by consensus and sends it to the plenary", async () => {
      await chair.getByRole("button", { name: "Vote on the text" }).waitFor();
      // The new wording arrives after the result, and a dialog that was opened before it would be refused.
      await chair.locator(".resolution", { hasText: /list of all stolen[^]+every day at/ }).waitFor();
      await findAction(chair, "Adopt without a vote …");
      await press(dialogOf(chair), "Ask for consensus");
      await decide(chair, "CONSENSUS");
      await press(chair, "Send it to the plenary");
      await dialogOf(chair).getByRole("radio").first().check();
      await press(dialogOf(chair), "Send it to the plenary");
      await chair.getByText("Sent to the plenary").first().waitFor();
    });

    await step("the secretariat translates it", async () => {
      await openDeskPage(secretariat, "Documents", "Texts");
      const ofPlenary = secretariat.getByRole("region", { name: /^Plenary/ }); // the region's list can load first
      await ofPlenary.getByRole("link", { name: "Translate into French" }).click();
      for (const text of FRENCH) {
        await secretariat.locator(".translation textarea").fill(text);
        await press(secretariat, "Next paragraph");
      }
      await press(secretariat, "File the translation …");
      await press(dialogOf(secretariat), "Yes, it is checked");
      await secretariat.getByText("This translation is checked.").waitFor();
    });

    await step("the plenary endorses it in a roll-call vote", async () => {
      const president = await enter(CHAIRS.Plenary);
      await president.locator(".lobby-table", { hasText: "Plenary" }).click();
      await openSitting(president);
      await filledButton(president, "Endorse 1 text").waitFor();
      await president.locator(".text-row").getByRole("heading").getByRole("button").click();
      await filledButton(president, /^Discuss/).waitFor();
      await showStep(president, "Vote");
      await press(president, "Vote on the text");
      await press(dialogOf(president), "Decide in another way …");
      await dialogOf(president).getByLabel("How the delegations vote").selectOption("ROLL_CALL");
      await press(dialogOf(president), "Open the roll call");
      for (const phone of phones) {
        await phone.goto(new URL("/en", server.url).href);
        await phone.locator(".call-elsewhere").getByRole("link", { name: "Go to Plenary" }).click();
      }
      // The first delegation is drawn by lot.
      const call = filledButton(president, /^Call /);
      for (const _ of phones) {
        const country = (await call.innerText()).replace("Call ", "");
        await call.click();
        await president.getByText(`Called now: ${country}`).waitFor();
        await vote({ Zambia: zambia, Kenya: kenya, Ghana: ghana }[country]!, "Yes");
      }
      await decide(president, "ROLL_CALL");
      await showStep(president, "Text");
      await president.getByText("Endorsed by the plenary").waitFor();
    });

    await step("the secretariat publishes the conclusions, and a delegate reads them", async () => {
      await openDeskPage(secretariat, "Documents", "Conclusions");
      await press(secretariat, "Save the draft");
      await press(secretariat, "Publish the conclusions …");
      await press(dialogOf(secretariat), "Publish them for good");
      await zambia.goto(new URL("/fr", server.url).href);
      await zambia.getByRole("link", { name: /^Conclusions/ }).click();
      await zambia.getByText(FRENCH[1]!).waitFor();
    });

    await step("the secretariat gives the heads of delegation codes for progress reports", async () => {
      await secretariat.getByRole("link", { name: "Issue codes for one year" }).click();
      await press(secretariat, "Choose 193 found");
      const request = secretariat.waitForRequest((one) => one.postData()?.includes("issueAccessCodes") ?? false);
      await press(secretariat, "Issue 193 codes");
      await secretariat.getByText("193 badges are ready.").waitFor();
      const { expiresAt } = (await request).postDataJSON().variables.input as { expiresAt: string };
      expect(Math.round((Date.parse(expiresAt) - Date.now()) / 86_400_000)).toBe(365);
    });
    expect(browsers.errors).toEqual([]);
  }, 420_000);
});
