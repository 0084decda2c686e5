// Covers: clients/playground/
import { readFileSync } from "node:fs";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "@jest/globals";
import { parse } from "graphql";
import type { Browser, Page } from "playwright-core";
import { eventually, PlaygroundPage } from "./playground-page.js";
import { type PlaygroundServer, startPlaygroundServer } from "../support/playground-server.js";
import { describeInBrowser, launchBrowser } from "./environment.js";

const PATIENCE = 30_000;

let server: PlaygroundServer;

beforeAll(async () => {
  server = await startPlaygroundServer("dist/clients/playground");
}, PATIENCE);

afterAll(() => server?.close());

describeInBrowser("the playground in a browser", () => {
  let browser: Browser;
  let page: Page;
  let ide: PlaygroundPage;
  const errors: string[] = [];

  beforeAll(async () => {
    browser = await launchBrowser();
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    ide = new PlaygroundPage(page, server.origin);
    page.on("pageerror", (error) => errors.push(error.message));
    // CSP violations reach the console as errors
    page.on("console", (line) => line.type() === "error" && errors.push(line.text()));
    page.on("request", (request) => {
      const { protocol, origin } = new URL(request.url());
      if (protocol !== "data:" && origin !== server.origin) errors.push(`asked for ${request.url()}`);
    });
  }, PATIENCE);
  afterAll(() => browser?.close());

  beforeEach(() => {
    server.guardsSchema = false;
    errors.length = server.headers.length = server.inits.length = 0;
  });
  afterEach(() => expect(errors).toEqual([]));

  const sent = (operationName: string) => server.headers.filter((header) => header.operationName === operationName);

  it("starts with useful operations and their variables in tabs, and offers all operations of the contract", async () => {
    await ide.visit();
    expect(await ide.tabs()).toEqual(["SignIn", "Regions", "LiveRoundTable", "LiveComments", "LiveVotes"]);
    expect(await ide.textOf("variables.json")).toContain("demo-facilitator-africa");
    await page.getByText("Examples").click();
    const contract = parse(readFileSync("schema/operations/contract.graphql", "utf8"));
    const names = contract.definitions.flatMap((node) => (node.kind === "OperationDefinition" ? node.name!.value : []));
    const offered = await page.locator("#example-list button").allInnerTexts();
    expect(names.length).toBeGreaterThan(10);
    expect(offered).toEqual(expect.arrayContaining(names));
    await page.keyboard.press("Escape");
    await page.locator("#example-list").waitFor({ state: "hidden" });
  });

  it("opens an example with its fragments in a new tab and does not change the other tabs", async () => {
    await ide.stay();
    await ide.write("query Mine { hello }");
    await page.getByText("Examples").click();
    await page.getByRole("button", { name: "CastVote" }).click();
    await page.getByRole("tab", { name: "CastVote" }).waitFor();
    expect(await ide.textOf("operation.graphql")).toContain("fragment TurnoutParts on Turnout");
    expect(JSON.parse(await ide.textOf("variables.json"))).toEqual({
      input: { ballotId: "<ballotId>", choice: "FOR" },
    });
    await page.getByRole("tab", { name: "Mine" }).click();
    expect(await ide.textOf("operation.graphql")).toBe("query Mine { hello }");
  });

  it("searches the examples with the keyboard, and says so if none matches", async () => {
    await ide.visit();
    const offered = () => page.locator("#example-list button").allInnerTexts();
    await page.locator("#examples summary").focus();
    await page.keyboard.press("Enter");
    await page.keyboard.type("<b>king");
    await page.getByText("No example matches “<b>king”.").waitFor();
    await page.keyboard.press("Enter");
    expect(await offered()).toEqual([]);
    await page.getByRole("searchbox").fill("subscription room split");
    expect(await offered()).toContain("LiveMyRoundTable");
    await page.getByRole("searchbox").fill("vote CAST");
    expect((await offered()).slice(0, 2)).toEqual(["CastVote", "CastSecretVote"]);
    for (const key of ["ArrowDown", "ArrowDown", "Enter"]) await page.keyboard.press(key);
    await page.getByRole("tab", { name: "CastSecretVote" }).waitFor();
    await page.locator("#examples summary").click();
    await page.keyboard.type("room");
    await page.keyboard.press("Enter");
    await page.getByRole("tab", { name: /^Room\b/ }).waitFor();
  });

  it("keeps a subscription running behind another tab, until its tab is closed", async () => {
    await ide.visit("#token=one");
    await ide.write("subscription Ticks { ticks { seq } }");
    await ide.run();
    await ide.write("query Greeting { hello }");
    await ide.run();
    await page.getByText("25 received").waitFor();
    await ide.answered("good day");
    await ide.show("Ticks");
    await ide.answered('"received": 25');
    await page.getByRole("tab", { name: "Ticks" }).getByLabel("Close Tab").click();
    await page.locator("#socket[data-state=idle]").waitFor();
    expect(await ide.running()).toEqual([]);
    await page.getByRole("button", { name: "Stop all and close" }).click();
    expect(await page.locator("#live").isVisible()).toBe(false);
  });

  it("runs a subscription in the tab that a reload has restored", async () => {
    await ide.visit("#token=one");
    await ide.write("subscription Ticks { ticks { seq } }");
    await eventually(() => page.evaluate("localStorage['graphiql:tabState'].includes('Ticks')"));
    await page.reload();
    await page.locator(".graphiql-query-editor .view-line", { hasText: "Ticks" }).waitFor();
    await ide.run();
    await ide.answered('"seq"');
    await ide.show("Regions");
    await ide.show("Ticks");
    await ide.answered('"received": 25');
    expect(await ide.running()).toEqual(["Ticks"]);
  });

  it("asks for the core only after the sign-in if introspection needs a token", async () => {
    server.guardsSchema = true;
    const requested: string[] = [];
    page.on("request", (request) => requested.push(new URL(request.url()).pathname));
    await ide.visit();
    await page.getByText("Not signed in, or the token has expired").waitFor();
    expect(requested).not.toContain("/core.graphql");
    await ide.token().fill("one");
    await page.getByRole("radio", { name: "Core" }).waitFor();
    await ide.write("{ hello goodbye }");
    await eventually(async () => (await ide.underlined()).join() === 'Cannot query field "goodbye" on type "Query".');
  });

  it("keeps the user's own tabs after a reload and does not change the URL", async () => {
    await ide.visit();
    await ide.write("query Mine { hello }");
    await page.waitForTimeout(900);
    await page.reload();
    await page.getByRole("tab", { name: "Mine" }).waitFor();
    expect(await ide.tabs()).toEqual(["SignIn", "Regions", "LiveRoundTable", "LiveComments", "LiveVotes", "Mine"]);
    expect(page.url()).toBe(`${server.origin}/graphql`);
  });

  it("shows the response of a query and keeps the query in the history", async () => {
    await ide.stay();
    await ide.write("query Greeting { hello }");
    await ide.run();
    await ide.answered("good day");
    await page.getByRole("button", { name: "Show History" }).click();
    await page.locator(".graphiql-history-item", { hasText: "Greeting" }).waitFor();
  });

  it("uses the token from the link for HTTP and WebSocket, and removes it from the URL", async () => {
    await ide.visit("#token=from-the-link");
    expect(page.url()).toBe(`${server.origin}/graphql`);
    expect(await ide.token().inputValue()).toBe("from-the-link");
    expect(await ide.token().getAttribute("type")).toBe("password");
    await ide.write("query Who { viewer { displayName } }");
    await ide.run();
    await ide.answered("Bearer from-the-link");
    await ide.write("subscription Live { ticks { seq } }");
    await ide.run();
    await ide.answered('"seq"');
    expect(sent("Who")).toEqual([{ operationName: "Who", authorization: "Bearer from-the-link" }]);
    expect(server.inits).toEqual([{ authorization: "Bearer from-the-link" }]);
    expect(await page.evaluate("Object.values(localStorage).join()")).not.toContain("from-the-link");
  });

  it("shows the last 20 events, newest first, until they are stopped", async () => {
    await ide.stay("one");
    await ide.write("subscription Live { ticks { seq } }");
    await ide.run();
    await ide.answered('"seq"');
    await eventually(async () => JSON.parse(await ide.answer()).received > 20);
    const { received, newestFirst } = JSON.parse(await ide.answer());
    expect(newestFirst).toEqual(Array.from({ length: 20 }, (_, age) => ({ data: { ticks: { seq: received - age } } })));
    expect(await page.locator("#socket").innerText()).toBe("Socket: live");
    expect(await page.locator("#running small").innerText()).toMatch(/^2\d received$/);
    await ide.stop("Live");
    await ide.answered('"ended": "Stopped."');
    await page.locator("#socket[data-state=idle]").waitFor();
  });

  it("keeps the events when the server ends the subscription, and says why it ended", async () => {
    await ide.stay("one");
    await ide.write("subscription Live { ticks { seq } }");
    await ide.run();
    await ide.answered('"seq"');
    server.closeSockets();
    await ide.answered('"ended": "The server closed the socket: 1012');
    expect(await ide.answer()).toContain('"seq"');
    expect(await ide.running()).toEqual([]);
  });

  it("uses a changed token for the next request and the next socket without a reload", async () => {
    await ide.stay("one");
    await ide.write("subscription Live { ticks { seq } }");
    await ide.run();
    await ide.answered('"seq"');
    await ide.token().fill("Bearer two");
    await ide.run();
    await eventually(async () => server.inits.length === 2);
    await ide.answered('"seq"');
    expect(await ide.running()).toEqual(["Live"]);
    await ide.write("query Who { viewer { displayName } }");
    await ide.run();
    await ide.answered("Bearer two");
    expect(server.inits).toEqual([{ authorization: "Bearer one" }, { authorization: "Bearer two" }]);
  });

  it("signs in with an access code and shows the user's name", async () => {
    await ide.stay();
    await page.getByLabel("Access code").fill("wrong");
    await page.getByRole("button", { name: "Sign in" }).click();
    await page.getByText("This access code is not known.").waitFor();
    await page.getByLabel("Access code").fill("demo-observer");
    await page.getByLabel("Access code").press("Enter");
    await page.getByText("Signed in as Ms Example.").waitFor();
    expect(await ide.token().inputValue()).toBe("token-of-demo-observer");
  });

  it("signs in with a code from the link, and from the SignIn tab", async () => {
    await ide.visit("#code=demo-delegate-zm");
    await page.getByText("Signed in as Ms Example.").waitFor();
    expect(page.url()).toBe(`${server.origin}/graphql`);
    await page.getByRole("button", { name: "Sign out" }).click();
    expect(await ide.token().inputValue()).toBe("");
    await ide.run();
    await page.getByText("Signed in as Ms Example.").waitFor();
    expect(await ide.token().inputValue()).toBe("token-of-demo-facilitator-africa");
  });

  it("explains how to get a token when a query or subscription needs one", async () => {
    await ide.stay();
    await ide.write("query Who { viewer { displayName } }");
    await ide.run();
    await page.getByText("Not signed in, or the token has expired").waitFor();
    await ide.write("query Greeting { hello }");
    await ide.run();
    await page.locator("#notice").waitFor({ state: "hidden" });
    await ide.write("subscription Live { ticks { seq } }");
    await ide.run();
    await ide.answered("4401 no token in authorization");
    await page.getByText("Not signed in, or the token has expired").waitFor();
    expect(server.inits).toEqual([undefined]);
  });

  it("replaces a placeholder by an id from an earlier response, and does not send one that it cannot replace", async () => {
    await ide.visit();
    const room = [
      "query Room($roundTableId: ID!) { roundTable(id: $roundTableId) { state } }",
      '{"roundTableId":"<roundTableId>"}',
    ];
    await ide.write(room[0]!, room[1]);
    await ide.run();
    await ide.answered("roundTableId is still a placeholder");
    expect(sent("Room")).toEqual([]);
    await ide.write("query Tables { roundTables { id state } }");
    await ide.run();
    await ide.answered("table-2");
    await ide.write(room[0]!, room[1]);
    await ide.run();
    await ide.answered("state of table-2");
    await page.getByText("Filled in from an earlier response: roundTableId table-2.").waitFor();
    await page.getByRole("button", { name: "Copy as code" }).click();
    await eventually(async () => (await ide.clipboard()).includes('{"roundTableId":"table-2"}'));
    expect(await ide.textOf("variables.json")).toBe(room[1]);
  });

  it("does not store a real access code in the browser", async () => {
    await ide.stay();
    await ide.write("mutation SignIn { __typename }", '{"input":{"accessCode":"rea1-c0de"}}');
    await ide.run();
    await page.waitForTimeout(900);
    const stored = (await page.evaluate("Object.values(localStorage).join()")) as string;
    expect(stored).toContain("accessCode");
    expect(stored).not.toContain("rea1-c0de");
  });

  it("copies a query as curl and a subscription as graphql-ws, never with the token", async () => {
    await ide.stay("secret-token");
    await page.getByRole("button", { name: "Copy as code" }).click();
    await page.getByText("Copied.").waitFor();
    const curl = await ide.clipboard();
    expect(curl).toContain(`curl -sS '${server.origin}/graphql'`);
    await ide.write("subscription Live { ticks { seq } }");
    await page.getByRole("button", { name: "Copy as code" }).click();
    await eventually(async () => (await ide.clipboard()).includes("createClient"));
    expect(curl + (await ide.clipboard())).not.toContain("secret-token");
  });
});
