// Covers: clients/playground/ schema/core.graphql
import { afterAll, afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import type { Browser, Page } from "playwright-core";
import { useServer } from "../support/server.js";
import { describeInBrowser, launchBrowser } from "./environment.js";
import { eventually, PlaygroundPage } from "./playground-page.js";

describeInBrowser("the core view in the playground", () => {
  let browser: Browser;
  let page: Page;
  let ide: PlaygroundPage;
  const errors: string[] = [];
  beforeAll(async () => void (browser = await launchBrowser()));
  afterEach(async () => {
    await page.close();
    expect(errors.splice(0)).toEqual([]);
  });
  afterAll(() => browser?.close());

  async function open(url: string, onRequest: (path: string) => unknown = () => undefined): Promise<void> {
    page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    page.on("pageerror", (error) => errors.push(error.message));
    page.on("request", (request) => void onRequest(new URL(request.url()).pathname));
    ide = new PlaygroundPage(page, new URL(url).origin);
    await page.goto(url);
    await page.locator(".graphiql-query-editor .view-line").first().waitFor();
  }
  const view = (name: string) => page.getByRole("radio", { name });
  const listed = () => page.locator(".graphiql-doc-explorer-field-name").allInnerTexts();
  const showExplorer = () => page.getByRole("button", { name: "Show Documentation Explorer" }).click();
  const showMutations = () => page.getByRole("link", { name: "Mutation", exact: true }).first().click();
  /** Also waits for the schema, because nothing is underlined without it. */
  const expectUnderlined = (message: string) =>
    eventually(async () => {
      const messages = await ide.underlined();
      return messages.length === 1 && messages[0]!.startsWith(message);
    });

  describe("on a server that shows its schema", () => {
    const server = useServer({});

    it("opens the explorer on the core, switches to everything with the main operations first, and remembers that", async () => {
      await open(server.url);
      expect(await view("Core").isChecked()).toBe(true);
      await showExplorer();
      await page.getByText(/^The core of Rotunda's API/).waitFor();
      await showMutations();
      await eventually(async () => (await listed()).includes("castVote"));
      const core = await listed();
      expect(core[0]).toBe("signIn");
      expect(core).not.toContain("acceptCredentials");
      await view("Everything").check();
      await eventually(async () => (await listed()).includes("acceptCredentials"));
      const all = await listed();
      expect(all.slice(0, core.length)).toEqual(core);
      await page.reload();
      expect(await view("Everything").isChecked()).toBe(true);
      await showMutations();
      await eventually(async () => (await listed()).includes("acceptCredentials"));
    }, 120_000);

    it("completes from the chosen view in the order of use, and from everything below other fields", async () => {
      await open(server.url);
      await ide.write("{ nothing }");
      await expectUnderlined('Cannot query field "nothing"');
      expect((await ide.completions("mutation { ")).slice(0, 3)).toEqual(["signIn", "refreshSession", "signOut"]);
      expect(await ide.completions("mutation { ac")).not.toContain("acceptCredentials");
      expect(await ide.completions("mutation { acceptCredentials(input: { ")).toContain("delegationIds");
      await view("Everything").check();
      await eventually(async () => (await ide.completions("mutation { ac")).includes("acceptCredentials"));
    }, 120_000);

    it("underlines only what the whole schema lacks, in the operation and in its variables", async () => {
      await open(server.url);
      const operation = (field: string): string =>
        `mutation ($input: OpenBreakoutInput!) { openBreakout(input: $input) { __typename ${field} } }`;
      await ide.write(operation("nothing"), '{ "input": { "agendaItemId": "1", "question": "Why?" } }');
      await expectUnderlined('Cannot query field "nothing" on type "OpenBreakoutResult"');
      await ide.setText("operation.graphql", operation(""));
      await ide.setText("variables.json", '{ "input": { "question": "Why?" } }');
      await expectUnderlined('Missing property "agendaItemId"');
      await ide.setText("variables.json", '{ "input": { "agendaItemId": "1", "question": "Why?" } }');
      await eventually(async () => (await ide.underlined()).length === 0);
      expect(await view("Core").isChecked()).toBe(true);
    }, 120_000);
  });

  describe("on a server that hides its schema", () => {
    const server = useServer({ INTROSPECTION: "off" });

    it("has no switch, no explorer and no schema among its files, and still runs operations", async () => {
      const paths: string[] = [];
      await open(server.url, (path) => paths.push(path));
      await showExplorer();
      await page.getByText("Error fetching schema").waitFor();
      await ide.write("{ __typename }");
      await ide.run();
      await ide.answered('"Query"');
      expect(await view("Core").isVisible()).toBe(false);
      expect(paths).not.toContain("/core.graphql");
      for (const path of paths.filter((path) => path.startsWith("/playground/")))
        expect(await (await fetch(new URL(path, server.url))).text()).not.toMatch(/The core of Rotunda|MyVote\b/);
    }, 120_000);
  });
});
