// Covers: pages/lobby/ pages/secretariat/ pages/consultation/ pages/agenda/ features/programme/ extensions/mail/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { openServer, type OpenServer } from "../support/server.js";
import { TestSmtpServer } from "../support/smtp-server.js";
import { step } from "../support/step.js";
import { answerConsultation, askConsultation } from "./consultation-page.js";
import {
  type Browsers,
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  openBrowsers,
} from "./environment.js";
import { COUNTRIES, createConference } from "./new-conference-page.js";
import { addSpeakerAndSlides, unfoldSitting } from "./programme-page.js";

const dayIn = (days: number): string => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
const PUBLIC_URL = "https://rotunda.example.org";
const QUESTION = "What should the conference discuss?";
const NOTE = "Please answer our two questions.";

/** The way of the organiser's guide. Nobody uses anything but the web app and a mailbox. */
describeInBrowser("the months before a conference of 145 countries, on an empty server", () => {
  const smtp = new TestSmtpServer();
  let server: OpenServer;
  let browsers: Browsers;
  let origin: string;
  let page: Page;
  beforeAll(async () => {
    server = await openServer((await smtp.start()).environment(PUBLIC_URL));
    origin = new URL(server.url).origin;
    browsers = await openBrowsers(origin);
    ({ page } = await browsers.visit(server.adminCode, "/", { width: 1366, height: 768 }));
  });
  afterAll(() => browsers?.close());
  afterAll(async () => {
    await server?.close();
    await smtp.stop();
  });

  /** Expects that the page, or the dialog above it, has one filled button with this label, and presses it. */
  async function follow(label: string, on = page): Promise<void> {
    const filled = on.locator("dialog[open] .is-main:visible, body:not(:has(dialog[open])) .is-main:visible");
    await expectText(filled, label);
    await filled.click();
  }

  async function expectUsable(on: Page, where: string): Promise<void> {
    await expectAccessible(on, where);
    await expectNoSidewaysScroll(on, where);
  }

  it("leads the secretariat by the filled button alone", async () => {
    await createConference(page, { title: "Heads of Bureaus", city: "Lyon", firstDay: dayIn(95), lastDay: dayIn(97) });
    await expectText(page.locator("h1"), /The conference opens in 9[45] days/);

    await step("Later passes the filled button on, by keyboard and without a tick", async () => {
      const later = page.getByRole("button", { name: "Later" });
      await later.press("Enter");
      await expectText(page.locator(".is-main:focus"), "Plan the sittings");
      await expectCount(page.getByRole("img", { name: "Done" }), 0);
      await page.reload();
      await expectText(page.locator(".is-main"), "Plan the sittings");
      await page.evaluate(
        "Object.keys(localStorage).forEach((key) => key.includes('later') && delete localStorage[key])",
      );
      await page.reload();
    });

    await step("delegations", async () => {
      await follow("Import a list");
      const lines = COUNTRIES.flatMap(({ code }) => [
        `${code},Head of ${code},Head,${code.toLowerCase()}@example.org`,
        `${code},Alternate of ${code},Alternate,`,
      ]);
      const buffer = Buffer.from(["Country,Name,Function,E-mail", ...lines].join("\n"));
      await page.getByLabel("List (Excel or CSV)").setInputFiles({ name: "list.csv", mimeType: "text/csv", buffer });
      await follow("Carry out 290 changes");
      await follow("Back to the overview");
      await page.getByText("145 countries, 290 people").waitFor();
    });

    await step("times and the plenary's agenda", async () => {
      await follow("Plan the sittings");
      for (const [title, time] of Object.entries({ Plenary: "09:00", "New technologies": "14:00" })) {
        await follow(`Set a time: ${title}`);
        await page.getByRole("dialog").locator("input[type=time]").first().fill(time);
        await follow("Add to the changes");
        await expectText(page.locator(".sitting", { hasText: title }), "Not saved");
        await follow("Save");
      }
      await follow("Back to the overview");
      await follow("Write the agenda");
      await follow("Add an item");
      await page.keyboard.type("Regional challenges");
      await follow("Save");
      await follow("Back to the overview");
      await page.getByText("5 regions · 2 sittings on 1 day").waitFor();
    });

    await step("a panel with slides", async () => {
      await follow("Add speakers");
      await addSpeakerAndSlides(page, { abstract: "How criminal markets move money." });
    });

    await step("a consultation", async () => {
      await follow("Write the questions");
      const questions = [{ text: QUESTION }, { text: "How fast are replies?", kind: "SCALE" as const }];
      await askConsultation(page, { title: "Expectations", answerBy: dayIn(60), questions });
      await follow("Back to the overview");
    });

    await step("the checklist on a laptop, and in Arabic on a phone", async () => {
      await expectText(page.locator(".is-main"), "Invite");
      await expectUsable(page, "the checklist");
      const address = page.url();
      await page.setViewportSize({ width: 360, height: 740 });
      await page.goto(address.replace("/en/", "/ar/"));
      await page.locator(".checklist .is-main").waitFor();
      await expectUsable(page, "the checklist in Arabic");
      await page.setViewportSize({ width: 1366, height: 768 });
      await page.goto(`${origin}/en`);
    });

    await step("invitations", async () => {
      await follow("Invite");
      await page.getByLabel("Your words in the invitation").fill(NOTE);
      await follow("Send 145 invitations");
      await follow("Send them now");
      await follow("Back to the overview");
    });

    await step("more badges than one request has, with the public address", async () => {
      await follow("Print badges");
      await follow("Choose 290 found");
      await expectCount(page.getByText("which no phone can open"), 0);
      await follow("Issue 290 codes");
      await expectCount(page.locator(".badge-address", { hasText: PUBLIC_URL }), 290);
      await page.evaluate("void (window.print = () => {})");
      await follow("Print");
      await follow("Done");
      await follow("Back to the overview");
      await expectCount(page.getByRole("img", { name: "Done" }), 6);
      await expectCount(page.locator(".is-main"), 0);
    });
  }, 300_000);

  it("lets an invited delegate answer within three taps of signing in", async () => {
    const mail = await smtp.waitForMail("zm@example.org");
    expect(mail.text).toMatch(new RegExp(`Lyon, .*${dayIn(97).slice(0, 4)}\\n\\n${NOTE}`));
    const { page: phone } = await browsers.visit("", "/", { width: 360, height: 640 });
    await phone.goto(origin + mail.path);
    await phone.getByRole("heading", { name: "Your invitation" }).waitFor();
    await follow("Sign in", phone);

    await phone.getByRole("heading", { name: "You also have a badge" }).waitFor();
    await expectCount(phone.locator(".new-codes > li"), 1);
    await expectUsable(phone, "the notice of the badge");
    await follow("Continue", phone);

    await phone.getByRole("heading", { name: /^Answer by \d+ \w+/ }).waitFor();
    await phone.getByText("You are invited for Zambia.").waitFor();
    const button = (await phone.locator(".is-main").boundingBox())!;
    expect(button.y + button.height).toBeLessThan(640);
    await expectUsable(phone, "the home page");
    await phone.goto(`${origin}/ar`);
    await phone.locator(".home-task").waitFor();
    await expectUsable(phone, "the home page in Arabic");
    await phone.goto(`${origin}/en`);
    await phone.getByRole("link", { name: "Answer the questions" }).press("Enter");

    await answerConsultation(phone, { [QUESTION]: "Faster replies.", "How fast are replies?": ["2"] });

    await step("without a task the programme leads, and has the speaker and the slides", async () => {
      await follow("Back to the home page", phone);
      await phone.getByText("Your answer is submitted.").waitFor();
      await expectCount(phone.locator(".home-task"), 0);
      await phone.getByRole("link", { name: /Plenary · New technologies/ }).click();
      await expectText(await unfoldSitting(phone, "New technologies"), /criminal markets[^]*Mei Lin Contoh[^]*Slides/);
    });
  }, 120_000);
});
