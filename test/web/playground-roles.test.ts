// Covers: clients/playground/
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "@jest/globals";
import type { Browser, Page } from "playwright-core";
import { readRoles } from "../../clients/playground/roles.mjs";
import { itForAll } from "../support/for-all.js";
import { exampleOperations } from "../support/operations.js";
import { eventually, PlaygroundPage } from "./playground-page.js";
import { type PlaygroundServer, startPlaygroundServer } from "../support/playground-server.js";
import { describeInBrowser, launchBrowser } from "./environment.js";

const PATIENCE = 60_000;
const ROLES = readRoles(exampleOperations);
const tabsOf = (wanted: string, isDemo = true): readonly string[] => {
  const { tabs, demoTabs } = ROLES.find(({ id }) => id === wanted)!;
  return isDemo ? (demoTabs ?? tabs) : tabs;
};

it("every role has four to nine different tabs, the administrator 23, and the build fails without their examples", () => {
  expect(ROLES.length).toBe(7);
  for (const { id, tabs } of ROLES) {
    expect(new Set(tabs).size).toBe(tabs.length);
    expect(id === "administrator" ? [23] : [4, 5, 6, 7, 8, 9]).toContain(tabs.length);
  }
  const lacking = exampleOperations.filter(({ name }) => name !== ROLES[0]!.tabs[0]);
  expect(() => readRoles(lacking)).toThrow(/no example/);
});

describeInBrowser("choosing a role in a browser", () => {
  let server: PlaygroundServer;
  let browser: Browser;
  let page: Page;
  let ide: PlaygroundPage;
  const errors: string[] = [];

  beforeAll(async () => {
    server = await startPlaygroundServer("dist/clients/playground");
    browser = await launchBrowser();
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    ide = new PlaygroundPage(page, server.origin);
    page.on("pageerror", (error) => errors.push(error.message));
    page.on("console", (line) => line.type() === "error" && errors.push(line.text()));
  }, PATIENCE);
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });
  beforeEach(() => {
    server.hasDemo = async () => true;
    errors.length = server.headers.length = 0;
  });
  afterEach(() => expect(errors).toEqual([]));

  const notice = () => page.locator("#notice").innerText();
  const hasTabs = (names: readonly string[]) =>
    eventually(async () => JSON.stringify(await ide.tabs()) === JSON.stringify(names));
  const focused = () => page.evaluate("document.activeElement.textContent || document.activeElement.id");

  it(
    "works with the keyboard: signs in, replaces unused tabs by those of the role, and says so",
    async () => {
      await ide.visit();
      await page.locator("#roles summary").focus();
      await page.keyboard.press("Enter");
      for (const title of ["Split by region", "Facilitator", "Delegate"]) {
        await page.keyboard.press("Tab");
        expect(await focused()).toMatch(new RegExp(`^${title}`));
      }
      await page.keyboard.press("Enter");
      await hasTabs(tabsOf("delegate"));
      await eventually(async () => (await notice()).startsWith("You are Ms Example. 7 tabs are ready"));
      expect(await ide.token().inputValue()).toBe("token-of-demo-rehearsal-ca");
      expect(await page.locator("#roles summary").innerText()).toBe("Role: Delegate");
      expect(await page.getByRole("tab", { selected: true }).innerText()).toBe("RoundTables");
      expect(await focused()).toBe("RoundTables");
      await page.getByRole("tab", { name: "CastVote" }).click();
      expect(JSON.parse(await ide.textOf("variables.json"))).toEqual({
        input: { ballotId: "<ballotId>", choice: "FOR" },
      });
      expect(await ide.textOf("operation.graphql")).toContain("mutation CastVote");
    },
    PATIENCE,
  );

  it("closes the menu on Escape and returns the focus to its button", async () => {
    await page.locator("#roles summary").click();
    await page.keyboard.press("Tab");
    await page.keyboard.press("Escape");
    await page.locator("#role-list").waitFor({ state: "hidden" });
    expect(await focused()).toBe("Role: Delegate");
  });

  it(
    "keeps the user's own tabs when the role changes, and forgets the ids of the previous role",
    async () => {
      await ide.visit("#role=observer");
      await hasTabs(tabsOf("observer"));
      await ide.write("query Tables { roundTables { id state } }");
      await ide.run();
      await ide.answered("table-2");
      await page.getByText("Role: Observer").click();
      await page.getByRole("button", { name: /^Secretariat/ }).click();
      await hasTabs(["Tables", ...tabsOf("secretariat")]);
      expect(await ide.token().inputValue()).toBe("token-of-demo-secretariat");
      await page.getByRole("tab", { name: "Quorum" }).click();
      await ide.run();
      await ide.answered("roundTableId is still a placeholder");
    },
    PATIENCE,
  );

  itForAll(
    "opens the page in the role of a link with #role=",
    ROLES,
    ({ id }) => id,
    async ({ id, code }) => {
      await ide.visit(`#role=${id}`);
      await eventually(async () => (await notice()).startsWith("You are Ms Example."));
      expect(await ide.tabs()).toEqual(tabsOf(id));
      expect(await ide.token().inputValue()).toBe(`token-of-${code}`);
      expect(page.url()).toBe(`${server.origin}/graphql`);
      expect(errors.splice(0)).toEqual([]);
    },
    PATIENCE,
  );

  it(
    "asks for an access code if the server has no demo data",
    async () => {
      server.hasDemo = async () => false;
      await ide.visit("#token=of-somebody-else");
      await page.getByText("Tabs: Administrator").click();
      await page.getByRole("button", { name: /^Facilitator/ }).click();
      await hasTabs(tabsOf("facilitator", false));
      await eventually(async () => (await notice()).startsWith("Enter the access code of a facilitator"));
      expect(await focused()).toBe("code");
      expect(await page.locator("#roles summary").innerText()).toBe("Tabs: Facilitator");
      expect(await ide.token().inputValue()).toBe("");
      expect(server.headers.map(({ operationName }) => operationName)).not.toContain("SignIn");
      expect(await page.locator("#code").inputValue()).toBe("");
    },
    PATIENCE,
  );

  it.each([1024, 1920])("shows all tabs and examples without scrolling sideways at %i pixels", async (width) => {
    await page.setViewportSize({ width, height: 768 });
    if ((await ide.tabs()).join() !== tabsOf("facilitator").join()) await ide.visit("#role=facilitator");
    await page.locator("#examples summary").click();
    expect(await ide.tabs()).toEqual(tabsOf("facilitator"));
    const outside =
      await page.evaluate(`[...document.querySelectorAll("#example-list button, [role=tab]")].filter((one) => {
      const { left, right } = one.getBoundingClientRect();
      const list = one.closest("#example-list, [role=tablist]").getBoundingClientRect();
      return left < Math.max(0, list.left) || right > Math.min(innerWidth, list.right);
    }).map((one) => one.textContent)`);
    expect(outside).toEqual([]);
    await page.keyboard.press("Escape");
  });

  it(
    "says so if the role of a link does not exist",
    async () => {
      await ide.visit("#role=king");
      expect(await notice()).toBe("There is no role “king”: choose one from the menu.");
      expect(await ide.tabs()).toEqual(["SignIn", "Regions", "LiveRoundTable", "LiveComments", "LiveVotes"]);
    },
    PATIENCE,
  );
});
