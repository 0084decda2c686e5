// Covers: clients/reference/ server/core-list.ts
import { afterAll, afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import type { Browser, Page } from "playwright-core";
import { useServer } from "../support/server.js";
import {
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  expectText,
  launchBrowser,
} from "./environment.js";
import { PlaygroundPage } from "./playground-page.js";

const server = useServer({});
const at = (path: string, { url } = server): string => new URL(path, url).href;

describe.each(["INTROSPECTION", "PLAYGROUND"])("with %s=off", (variable) => {
  const closed = useServer({ [variable]: "off" });

  it("neither the reference nor its files are served", async () => {
    const script = /src="(\/reference\/[^"]+\.js)"/.exec(await (await fetch(at("/reference/"))).text())![1]!;
    for (const path of ["/reference", "/reference/", script]) {
      const statuses = [(await fetch(at(path))).status, (await fetch(at(path, closed))).status];
      expect([path, statuses]).toEqual([path, [200, 404]]);
    }
  });
});

describeInBrowser("the API reference in a browser", () => {
  let browser: Browser;
  let page: Page;
  const errors: string[] = [];
  beforeAll(async () => {
    browser = await launchBrowser();
    page = await browser.newPage({ viewport: { width: 1024, height: 800 } });
    page.on("pageerror", (error) => errors.push(error.message));
    // Violations of the Content-Security-Policy, such as a request to another host, reach the console as errors.
    page.on("console", (line) => line.type() === "error" && errors.push(line.text()));
  });
  afterAll(() => browser?.close());
  afterEach(() => expect(errors).toEqual([]));

  const expectTitle = (title: string) => expectText(page.locator("h1"), new RegExp(`^${title}$`));

  it("finds a mutation and a field by keyboard", async () => {
    const response = await page.goto(at("/reference/"));
    expect(response!.headers()["content-security-policy"]).toMatch(/^default-src 'none';.* style-src 'self';/);
    await expectTitle("Introduction");
    await page.keyboard.type("/cast vote");
    await expectAccessible(page, "results");
    await page.keyboard.press("Enter");
    await expectTitle("castVote");
    await expectText(page.locator("#page"), /idempotencyKey.*CastVoteSuccess.*AlreadyVoted.*mutation CastVote/s);
    await expectText(page.locator("nav [aria-current]"), "castVote");
    await expectAccessible(page, "a mutation");

    await page.keyboard.type("/viewer.facilitatedRoundTables");
    await expectText(page.locator("#results li").first(), /^Viewer\.facilitatedRoundTables/);
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
    await expectText(page.locator("dt:focus"), "facilitatedRoundTables");
    await page.goBack();
    await expectTitle("castVote");
  });

  const view = (name: string, pressed: boolean) => page.getByRole("button", { name, pressed });
  const field = (name: string) => page.locator(`#page > dl > dt[data-name="${name}"]`);

  it("opens on the core, and keeps the page when it switches to everything", async () => {
    await page.goto(at("/reference/#/type/Ballot"));
    await view("Core", true).waitFor();
    await expectText(page.locator(".note"), /The core has \d+ of its \d+ fields/);
    expect([await field("tally").count(), await field("annulment").count()]).toEqual([1, 0]);
    expect(await page.getByRole("link", { name: "Schema" }).getAttribute("href")).toBe("/core.graphql");

    await view("Everything", false).click();
    await field("annulment").waitFor();
    expect(await page.getByRole("link", { name: "Schema" }).getAttribute("href")).toBe("/schema.graphql");
    await page.goBack();
    await field("annulment").waitFor({ state: "detached" });

    await page.getByRole("link", { name: "Show everything" }).click();
    await field("annulment").waitFor();
    await page.getByRole("navigation").getByRole("link", { name: "Ballots and votes" }).click();
    await page.getByRole("link", { name: "castVote", exact: true }).click();
    await expectTitle("castVote");
    await page.reload();
    await view("Everything", true).waitFor();
    await expectText(page.locator("nav [aria-current]"), "Ballots and votes");
  });

  it("shows an address outside the core without a switch", async () => {
    await page.goto(at("/reference/#/mutation/proposeAmendment"));
    await expectTitle("proposeAmendment");
    await expectText(page.locator(".note"), "outside the core");
    await page.goto(at("/reference/#/type/Ballot/annulment"));
    await expectText(page.locator("dt.chosen"), "annulment");
    await page.goto(at("/reference/#/module/comments"));
    await expectTitle("Comments");
    await view("Core", true).waitFor();
  });

  it("finds an operation by a phrase", async () => {
    await page.goto(at("/reference/"));
    await page.getByRole("searchbox").fill("propose an amendment");
    await page.keyboard.press("Enter");
    await expectTitle("proposeAmendment");
  });

  it("says so if a page or a word does not exist", async () => {
    await page.goto(at("/reference/#/constructor"));
    await expectTitle("Page not found");
    await page.getByRole("searchbox").fill("<img src=x>");
    await expectText(page.getByRole("status"), "Nothing was found.");
  });

  it("fits a phone, and opens an example in the playground, which links back", async () => {
    await page.setViewportSize({ width: 390, height: 800 });
    await page.goto("about:blank");
    await page.goto(at("/reference/"));
    await expectNoSidewaysScroll(page, "the introduction");
    await view("Everything", false).click();
    await page.getByText("Contents").click();
    await page.getByRole("navigation").getByRole("link", { name: "Comments" }).click();
    await page.getByRole("link", { name: "postComment" }).click();
    await expectTitle("postComment");
    await expectNoSidewaysScroll(page, "a mutation");
    await page.getByRole("link", { name: "Open PostComment in the playground" }).click();
    await page.getByRole("tab", { name: "PostComment", selected: true }).waitFor();
    expect(await new PlaygroundPage(page, at("/")).textOf("variables.json")).toContain("<recommendationId>");
    expect(await page.getByRole("link", { name: "Reference" }).getAttribute("href")).toBe("/reference/");
  });
});
