// Covers: domain/accreditation/ pages/secretariat/new-conference/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import type { Client } from "../support/client.js";
import { expectSuccess } from "../support/presentation.js";
import { recountAfter } from "../support/recount.js";
import { openServer, type OpenServer } from "../support/server.js";
import { TestSmtpServer } from "../support/smtp-server.js";
import { step } from "../support/step.js";
import { verifiedTrail } from "../support/verified-trail.js";
import { workbookOf } from "../support/workbooks.js";
import { filledButton, showStep, takeStep } from "./chair-page.js";
import { type Browsers, describeInBrowser, openBrowsers } from "./environment.js";

const MEMBERS =
  "Austria Bulgaria Croatia Czechia Germany Hungary Moldova Montenegro Romania Serbia Slovakia Ukraine".split(" ");
const addressOf = (country: string): string => `head@${country.toLowerCase()}.example.org`;

/** The way of docs/using/set-up.md. The organiser clicks into each field, and uses the keyboard only to type. */
describeInBrowser("a commission of 12 members on an empty server", () => {
  const smtp = new TestSmtpServer();
  let server: OpenServer;
  let browsers: Browsers;
  let origin: string;
  let page: Page;
  /** What the organiser has clicked, as the browser reports it. */
  const clicks: string[] = [];
  beforeAll(async () => {
    server = await openServer((await smtp.start()).environment());
    origin = new URL(server.url).origin;
    browsers = await openBrowsers(origin);
    ({ page } = await browsers.visit("", "/"));
    await page.exposeFunction("reportClick", (target: string) => clicks.push(target));
    await page.addInitScript(
      "addEventListener('click', (event) => event.isTrusted && reportClick(event.target.textContent || event.target.tagName), true)",
    );
    await page.goto(`${origin}/en`);
  });
  afterAll(() => browsers?.close());
  afterAll(async () => {
    await server?.close();
    await smtp.stop();
  });

  const press = (name: string | RegExp, on: Page | Locator = page): Promise<void> =>
    on.getByRole("button", { name }).click();
  const follow = (name: string | RegExp, on = page): Promise<void> => on.getByRole("link", { name }).click();
  const type = async (label: string, text: string): Promise<void> => {
    const field = page.getByLabel(label, { exact: true });
    await field.click({ position: { x: 16, y: 16 } });
    await field.fill(text);
  };

  async function createConference(): Promise<void> {
    await type("Access code", server.adminCode);
    await press("Sign in");
    await follow("Create a conference");
    await type("Title", "River Commission");
    await type("City", "Budapest");
    const day = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 10);
    await type("First day", day);
    await type("Last day", day);
    await type("Code", "river");
    await press("Continue to delegations");
    await type("List of countries", MEMBERS.map((name, place) => `${place + 1}. ${name}`).join("\n"));
    await press("Add these countries");
    await page.getByText("Added: 12.").waitFor();
    await press("Continue to round tables");
    await press("Add an item");
    await page.keyboard.type("Flood warnings");
    await press("Continue to rules");
    await press("Continue to the check");
    await press("Create the conference");
  }

  async function inviteDelegates(): Promise<void> {
    await press("Go to: Import a list");
    const rows = MEMBERS.map((country) => [country, `Ana of ${country}`, "Head of delegation", addressOf(country)]);
    const buffer = await workbookOf({ Delegates: [["Country", "Name", "Function", "E-mail"], ...rows] });
    const [chooser] = await Promise.all([
      page.waitForEvent("filechooser"),
      page.getByLabel("List (Excel or CSV)").click(),
    ]);
    await chooser.setFiles({ name: "delegates.xlsx", mimeType: "application/octet-stream", buffer });
    await press("Carry out 12 changes");
    await page.getByText("Done: added 12").waitFor();
    await follow("Invitations");
    await press("Send 12 invitations");
    await press("Send them now");
  }

  /** Austria uses its phone. The others send what their phones would. */
  async function arrive(): Promise<{ phone: Page; others: Client[] }> {
    const [first, ...mails] = await Promise.all(MEMBERS.map((country) => smtp.waitForMail(addressOf(country))));
    const { page: phone } = await browsers.visit("", "/", { width: 390 });
    await phone.goto(origin + first!.path);
    await phone.getByRole("heading", { name: "Your invitation" }).waitFor();
    await press("Sign in", phone);
    await follow(/Your delegation has a seat here/, phone);
    return { phone, others: await Promise.all(mails.map(({ token }) => server.signIn(token))) };
  }

  it("has its first vote after at most 31 clicks and one sign-in of the organiser", async () => {
    expect(await server.sql("SELECT FROM conference")).toEqual([]);
    await step("the organiser creates the conference", createConference);
    await step("and invites the people of a workbook", inviteDelegates);
    const { phone, others } = await arrive();
    const [plenary] = await server.sql<{ id: string; conference_id: string }>("SELECT * FROM round_table");

    await step("the sitting opens, and Austria proposes a text", async () => {
      await follow("Back to the overview");
      await press("Open the conference");
      await press("Open it now");
      await page.getByText("Nothing needs you now").waitFor();
      await follow("Enter: Plenary");
      for (const one of others) await expectSuccess(one.mutate("checkIn", { roundTableId: plenary!.id }));
      await press("Open the meeting");
      // The conference is a month away, so the phone offers the check-in only now.
      await phone.locator(".asked .is-main").click();
      await press("Agenda", phone);
      await press("Propose a text", phone);
      await phone.getByLabel("Title").fill("Shared gauges");
      await phone.getByRole("textbox", { name: "Text" }).fill("Decides to share the readings of all gauges.");
      await press("Propose the text", phone);
      await phone.getByText("Your text was proposed.").waitFor();
      await phone.getByRole("button", { name: "Now" }).first().click();
    });

    await step("all twelve vote", async () => {
      await filledButton(page, /^Discuss/).waitFor();
      await showStep(page, "Vote");
      await takeStep(page, "Vote on the text");
      await phone.getByRole("radio", { name: "Yes" }).check();
      await press(/^Send vote/, phone);
      const [ballot] = await server.sql<{ id: string }>("SELECT id FROM ballot");
      for (const one of others) await expectSuccess(one.mutate("castVote", { ballotId: ballot!.id, choice: "FOR" }));
      await page.locator("#delegations-title", { hasText: /\b12 of 12/ }).waitFor();
      await press("Close the vote");
      await press("Announce the result");
      await phone.getByText("Adopted").first().waitFor();
    });

    console.info(`${clicks.length} clicks: ${clicks.join(", ")}`);
    expect([clicks[1], clicks.at(-1)]).toEqual(["Sign in", "Announce the result"]);
    expect(clicks.filter((target) => target === "Sign in")).toHaveLength(1);
    expect(clicks.length).toBeLessThanOrEqual(31);
    expect(await server.sql("SELECT FROM vote")).toHaveLength(12);
    expect(await recountAfter(server, plenary!.conference_id)).toMatchObject({ decisions: 1, findings: [] });
    expect(await verifiedTrail(server, plenary!.conference_id)).toMatchObject({ findings: [] });
    expect(browsers.errors).toEqual([]);
  });
});
