import { existsSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { describe, expect } from "@jest/globals";
import type { Browser, BrowserContext, BrowserType, Locator, Page, Request } from "playwright-core";
import type { Client } from "../support/client.js";
import { volume } from "../support/quick.mjs";
import { type OpenServer, openServer } from "../support/server.js";
import { findViolations } from "./axe.js";
import { findHiddenControls } from "./hidden-controls.js";
import { openNetwork, type Network } from "./network.js";
import { keepTraces, recordTraces } from "./traces.js";

declare const requireOnce: NodeJS.Require; // see test-environment.mjs
const { chromium } = requireOnce("playwright-core") as { readonly chromium: BrowserType };

/** Opens pages three times as fast as the complete browser, which also draws its toolbars for each window. */
const HEADLESS_SHELL = "/usr/bin/chromium-headless-shell";
export const FULL_CHROMIUM = process.env["CHROMIUM"] ?? "/usr/bin/chromium";
const CHROMIUM = process.env["CHROMIUM"] ?? (existsSync(HEADLESS_SHELL) ? HEADLESS_SHELL : FULL_CHROMIUM);
const FLAGS = [
  "--no-sandbox",
  "--headless",
  "--disable-gpu",
  "--disable-background-networking",
  "--no-first-run",
  "--disable-sync",
  "--disable-dev-shm-usage",
];
const hasBrowser = existsSync(CHROMIUM);
if (!hasBrowser && process.env["REQUIRE_SERVICES"] === "1") throw new Error(`no Chromium at ${CHROMIUM}`);
if (!hasBrowser) console.warn(`SKIPPED: no Chromium at ${CHROMIUM} (set CHROMIUM): the web app is not tested`);

/**
 * Like `describe`, but skipped with a warning if there is no browser. CI sets REQUIRE_SERVICES, which makes this an
 * error.
 */
export const describeInBrowser = hasBrowser ? describe : describe.skip;

export async function launchBrowser(flags: readonly string[] = [], executablePath = CHROMIUM): Promise<Browser> {
  const browser = await chromium.launch({ executablePath, args: [...FLAGS, ...flags] });
  recordTraces(browser);
  return browser;
}

export interface Visit {
  readonly language?: "ar" | "en" | "fr" | "es";
  readonly width?: number;
  readonly height?: number;
  readonly reducedMotion?: "reduce" | "no-preference";
  readonly forcedColors?: "active" | "none";
  /** Another way to the server than that of the other pages. */
  readonly origin?: string;
  /** Gets every request of the page, from the first one on. */
  readonly onRequest?: (request: Request) => unknown;
  /** Other options for the browser context. */
  readonly context?: Parameters<Browser["newContext"]>[0];
}

const LANGUAGES = ["ar", "en", "fr", "es"] as const;

/**
 * Returns each language with the screens on which to check it: both, but in a quick run only one. Arabic and French then
 * get the small screen, because they are the most likely not to fit.
 */
export function languagesOn<Screen>(small: Screen, large: Screen): [(typeof LANGUAGES)[number], Screen[]][] {
  return LANGUAGES.map((language) => [
    language,
    volume({ full: [small, large], quick: [["ar", "fr"].includes(language) ? small : large] }),
  ]);
}

/** One user in a browser context of their own, which shares nothing with others. */
export interface BrowserSession {
  readonly page: Page;
  readonly context: BrowserContext;
  /** All WebSocket messages that the page has received. */
  readonly frames: string[];
}

/** A browser whose users all open the same origin. */
export interface Browsers {
  /** Page errors and requests to other hosts. A test takes out those that it expects. */
  readonly errors: string[];
  /**
   * Opens a path such as `/table/…` with a link that has the access code, and waits until the page has signed in or shows
   * why it cannot. With an empty code, it waits for the form.
   */
  visit(code: string, path: string, visit?: Visit): Promise<BrowserSession>;
  /** Fails if there are `errors`, so give it an `afterAll` of its own. */
  close(): Promise<void>;
}

export async function openBrowsers(origin: string): Promise<Browsers> {
  const browser = await launchBrowser();
  const errors: string[] = [];
  return {
    errors,
    visit: (code, path, visit = {}) => open(browser, visit.origin ?? origin, errors, code, path, visit),
    close: async () => {
      const found = [...errors];
      if (found.length > 0) await keepTraces(browser);
      await browser.close();
      if (found.length > 0) throw new Error(`The pages had errors:\n${found.join("\n")}`);
    },
  };
}

/** A server with the demo conferences, a network connection to it that tests can interrupt, and a browser. */
export interface TestEnvironment extends Browsers {
  readonly server: OpenServer;
  readonly network: Network;
  /** http://127.0.0.1:port, through `network`. */
  readonly origin: string;
  /** Returns an API client that is signed in with an access code and does not use `network`. */
  client(code: string): Promise<Client>;
  roundTableId(code: string): Promise<string>;
}

/** The short intervals of the API tests cost processor time, which the browser needs. */
const INTERVALS = { closeDueBallots: 1_000, deleteBallotKeys: 1_000 };

export async function openEnvironment(environment: Record<string, string> = {}): Promise<TestEnvironment> {
  const server = await openServer({ DEMO: "on", ...environment }, INTERVALS);
  const network = await openNetwork(Number(new URL(server.url).port));
  const browsers = await openBrowsers(network.origin);
  const people = new Map<string, Promise<Client>>();
  const client = (code: string): Promise<Client> => {
    const known = people.get(code) ?? server.signIn(code);
    people.set(code, known);
    return known;
  };
  return {
    server,
    network,
    origin: network.origin,
    errors: browsers.errors,
    client,
    visit: (code, path, visit) => browsers.visit(code, path, visit),
    roundTableId: async (code) => demoRoundTableId(await client("demo-secretariat"), code),
    close: async () => {
      try {
        await browsers.close();
      } finally {
        await network.close();
        await server.close();
      }
    },
  };
}

/** Returns the id of a round table of the current demo conference. */
export async function demoRoundTableId(secretariat: Client, code: string): Promise<string> {
  const query = "{ conferences(first: 10) { edges { node { number roundTables { id code } } } } }";
  const { data } = await secretariat.send(query);
  const { node } = data.conferences.edges.find((edge: any) => edge.node.number === 15);
  return node.roundTables.find((table: any) => table.code === code).id as string;
}

/** The form is part of the first HTML, and stays until the sign-in has succeeded. */
const SIGN_IN_ENDED = "#app:not(:empty, :has(.code-form)), .code-form .problem";

async function open(
  browser: Browser,
  origin: string,
  errors: string[],
  code: string,
  path: string,
  { language = "en", width = 1280, height = 800, reducedMotion, forcedColors, onRequest, context: more }: Visit,
): Promise<BrowserSession> {
  const context = await browser.newContext({
    viewport: { width, height },
    timezoneId: "Europe/Paris", // as in the demo conferences
    ...(reducedMotion ? { reducedMotion } : {}),
    ...(forcedColors ? { forcedColors } : {}),
    ...more,
  });
  const page = await context.newPage();
  const frames: string[] = [];
  context.on("weberror", (event) => errors.push(`${code} ${path}: ${event.error().stack || event.error().message}`));
  page.on("websocket", (socket) => socket.on("framereceived", ({ payload }) => void frames.push(String(payload))));
  context.on("request", (request) => {
    const url = new URL(request.url());
    if (["http:", "https:", "ws:", "wss:"].includes(url.protocol) && url.host !== new URL(origin).host)
      errors.push(`${code} ${path}: asked for ${request.url()}`);
  });
  if (onRequest) page.on("request", onRequest);
  await page.goto(`${origin}/${language}${path}#code=${encodeURIComponent(code)}`);
  await page.locator(code === "" ? "form.code-form" : SIGN_IN_ENDED).waitFor({ state: "attached" });
  return { page, context, frames };
}

/**
 * Waits until a condition is true. Playwright's `waitForFunction` does not work because of the Content-Security-
 * Policy.
 */
export async function eventually(
  what: string,
  condition: () => Promise<boolean>,
  milliseconds = 30_000,
): Promise<void> {
  for (const end = Date.now() + milliseconds; Date.now() < end; await new Promise((resolve) => setTimeout(resolve, 50)))
    if (await condition().catch(() => false)) return;
  throw new Error(`Timed out. Expected: ${what}`);
}

/** Expects a number of elements. Waits for it, because pages change after their data has arrived. */
export async function expectCount(locator: Locator, count: number): Promise<void> {
  await eventually(`${count} elements`, async () => (await locator.count()) === count).catch(() => undefined);
  expect(await locator.count()).toBe(count);
}

/** Expects the texts of all elements. Waits for them, because pages change after their data has arrived. */
export async function expectTexts(locator: Locator, texts: readonly string[]): Promise<void> {
  // The copy has the prototype of this context of Jest. The array of Playwright has another, and would never be equal.
  const areShown = async (): Promise<boolean> => isDeepStrictEqual([...(await locator.allInnerTexts())], texts);
  await eventually(texts.join(", "), areShown).catch(() => undefined);
  expect(await locator.allInnerTexts()).toEqual(texts);
}

/** Expects that an element contains a text. Waits for it, because pages change after their data has arrived. */
export async function expectText(locator: Locator, text: string | RegExp): Promise<void> {
  const isShown = async (): Promise<boolean> => {
    const shown = await locator.innerText();
    return typeof text === "string" ? shown.includes(text) : text.test(shown);
  };
  await eventually(String(text), isShown).catch(() => undefined);
  expect(await locator.innerText()).toMatch(text);
}

/** Expects a value of a page. Waits for it, because the focus, announcements and restored drafts follow the rendering. */
export async function expectValue(read: () => Promise<unknown>, expected: unknown): Promise<void> {
  const check = async (): Promise<boolean> => {
    expect(await read()).toEqual(expected);
    return true;
  };
  await eventually("a value", check).catch(check);
}

/** Expects that axe finds no violation of WCAG 2.2 AA, and that no width hides a control. */
export async function expectAccessible(page: Page, where: string): Promise<void> {
  expect([where, await findViolations(page)]).toEqual([where, []]);
  expect([where, await findHiddenControls(page)]).toEqual([where, []]);
}

/** Expects that the page does not scroll sideways (WCAG 1.4.10). */
export async function expectNoSidewaysScroll(page: Page, where: string): Promise<void> {
  const [content, window] = (await page.evaluate("[document.documentElement.scrollWidth, innerWidth]")) as [
    number,
    number,
  ];
  expect([where, content <= window]).toEqual([where, true]);
}
