// Covers: api/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Browser, Page } from "playwright-core";
import { useServer } from "../support/server.js";
import { describeInBrowser, expectValue, launchBrowser } from "./environment.js";

/** What Chromium and Firefox do if a person blocks all cookies. */
const BLOCK_STORAGE = `{
  const deny = () => { throw new DOMException("Access is denied.", "SecurityError"); };
  for (const name of ["localStorage", "sessionStorage"]) Object.defineProperty(window, name, { get: deny, configurable: true });
  LockManager.prototype.request = async () => deny();
  window.BroadcastChannel = function () { deny(); };
}`;
const FILL_STORAGE = `Storage.prototype.setItem = () => { throw new DOMException("Full.", "QuotaExceededError"); }`;
const NEW_ARRAY_METHODS = ["toSorted", "toReversed", "toSpliced", "with"];

describeInBrowser("a browser that lacks something", () => {
  const server = useServer({ DEMO: "on" });
  const errors: string[] = [];
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchBrowser();
  });
  afterEach(() => expect(errors.splice(0)).toEqual([]));
  afterAll(() => browser?.close());

  async function open(path: string, script = ""): Promise<Page> {
    const page = await browser.newPage();
    page.on("pageerror", (error) => errors.push(error.stack ?? error.message));
    await page.addInitScript(script);
    await page.goto(new URL(path, server.url).href);
    return page;
  }

  async function signIn(page: Page): Promise<void> {
    await page.locator("form").getByRole("textbox").fill("demo-delegate-zm");
    await page.keyboard.press("Enter");
    await page.getByText("Regional round table: Africa").waitFor();
  }

  async function showCalendarAddress(page: Page): Promise<string> {
    await signIn(page);
    await page.getByRole("link", { name: "Programme" }).first().click();
    await page.getByRole("button", { name: "Add to my calendar" }).click();
    await page.getByRole("button", { name: /^Create (the|a new) address/ }).click();
    return page.locator(".calendar-link").innerText();
  }

  it.each([
    ["blocked", BLOCK_STORAGE],
    ["full", FILL_STORAGE],
  ])("signs in and renews its token if its storage is %s", async (_, script) => {
    const page = await open("/en", script);
    await signIn(page);
    const expired = { errors: [{ message: "Expired.", extensions: { code: "UNAUTHENTICATED" } }] };
    await page.route("**/graphql", (route) => route.fulfill({ status: 401, json: expired }), { times: 1 });
    const renewal = page.waitForResponse((response) => /refreshSession/.test(response.request().postData() ?? ""));
    await page.getByRole("link", { name: "Programme" }).first().click();
    expect((await (await renewal).json()).data.refreshSession).toHaveProperty("accessToken");
    await page.getByRole("button", { name: "Add to my calendar" }).waitFor();
    await page.close();
  });

  it("signs in to the playground if its storage is blocked", async () => {
    const page = await open("/graphql#code=demo-delegate-zm", BLOCK_STORAGE);
    await page.locator(".graphiql-query-editor .view-line").first().waitFor();
    await expectValue(() => page.getByLabel("Token", { exact: true }).inputValue(), expect.stringMatching(/^ey/));
    await page.close();
  });

  it("copies without the clipboard API, which plain HTTP lacks, also in a dialog, and says so if it cannot", async () => {
    const page = await open("/en", "delete Navigator.prototype.clipboard");
    const address = await showCalendarAddress(page);
    expect(await page.evaluate("'clipboard' in navigator")).toBe(false);
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("button", { name: "Copy", exact: true }).click();
    await page.evaluate("addEventListener('paste', (event) => (window.pasted = event.clipboardData.getData('text')))");
    await page.keyboard.press("ControlOrMeta+V");
    await expectValue(() => page.evaluate("window.pasted"), address);
    await page.evaluate("void (document.execCommand = () => false)");
    await page.keyboard.press("Enter"); // the button has kept the focus
    await dialog.getByRole("button", { name: "Could not copy" }).waitFor();
    await page.close();
  });

  it("gets the array methods that Chromium 109 does not have", async () => {
    const page = await open("/en", NEW_ARRAY_METHODS.map((name) => `delete Array.prototype.${name};`).join(""));
    await signIn(page);
    const results = `{
      const list = Object.freeze([2, 3, 1]), keys = [];
      for (const key in list) keys.push(key);
      [list.toSorted(), list.toReversed(), list.toSpliced(1, 1, 7), list.toSpliced(1), list.with(0, 9), list.with(-1, 9), keys].join(" ");
    }`;
    expect(await page.evaluate(results)).toBe("1,2,3 1,3,2 2,7,1 2 9,3,1 2,3,9 0,1,2");
    await page.close();
  });
});
