// Covers: domain/identity/ api/ pages/lobby/ pages/sign-in/
import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { isStream } from "./requests.js";
import { participationOf } from "../support/delegations.js";

describeInBrowser("the sign-in page and the lobby", () => {
  let environment: TestEnvironment;
  beforeAll(async () => {
    environment = await openEnvironment();
  });
  afterAll(() => environment?.close());

  it("signs in with the link of a badge and removes the code from the URL", async () => {
    const { page, context } = await environment.visit("demo-delegate-zm", "");
    await page.getByText("Regional round table: Africa").waitFor();
    expect(page.url()).toBe(`${environment.origin}/en`);
    await expectCount(page.getByRole("listitem").filter({ hasText: "Americas" }), 0);
    await context.close();
  });

  it("signs in again when a link is opened in a page that is already loaded", async () => {
    const { page, context } = await environment.visit("demo-delegate-zm", "");
    await page.getByText("Regional round table: Africa").waitFor();
    // Only the part after `#` changes, so the browser does not load the page again.
    await page.goto(`${environment.origin}/en#code=demo-delegate-ca`);
    await page.getByText("Regional round table: Americas").waitFor();
    expect(page.url()).toBe(`${environment.origin}/en`);
    await expectCount(page.getByRole("listitem").filter({ hasText: "Africa" }), 0);
    await context.close();
  });

  it("says that a wrong link did not work, and keeps the sign-in", async () => {
    const { page, context } = await environment.visit("demo-delegate-zm", "", { width: 360 });
    const table = page.getByText("Regional round table: Africa");
    const failed = ["This link did not work", "Go on as before"];
    for (const [link, words, back] of [
      ["/en#code=demo-nobody", ...failed],
      ["/en#code=", ...failed],
      [`/en/hall/${randomUUID()}#code=demo-nobody`, ...failed],
      ["/?state=old&code=old", ...failed],
      ["/en#invitation=unknown", "This invitation does not work", "Home"],
      ["/en/join/QQQQQQ", "This joining code does not work", "I have an access code"],
    ]) {
      await table.waitFor();
      await page.goto(`${environment.origin}${link}`);
      await page.locator("h1, [role=alert]").filter({ hasText: words }).first().waitFor();
      await expectAccessible(page, link);
      await page.locator("main").getByText(back, { exact: true }).click();
    }
    await table.waitFor();
    await context.close();
  });

  it("keeps the sign-in while a link gets no answer, and tries it again", async () => {
    const { page, context } = await environment.visit("demo-delegate-zm", "");
    await page.getByText("Regional round table: Africa").waitFor();
    await page.route("**/graphql", (route) => route.abort());
    await page.goto(`${environment.origin}/en#code=demo-delegate-ca`);
    await page.getByText("You are still signed in.").waitFor();
    await page.unrouteAll();
    await page.getByRole("button", { name: "Try again" }).click();
    await page.getByText("Regional round table: Americas").waitFor();
    await context.close();
  });

  it("explains why a code does not work, and keeps the typed text", async () => {
    const { page, context } = await environment.visit("demo-nobody", "", { language: "fr" });
    await page.getByRole("alert").filter({ hasText: /\S/ }).first().waitFor();
    expect(await page.getByRole("textbox").inputValue()).toBe("demo-nobody");
    await page.getByRole("textbox").fill("demo-delegate-zm");
    await page.keyboard.press("Enter");
    await page.getByText(/^Table ronde régionale\s*: Afrique/).waitFor();
    await context.close();
  });

  it("accepts the whole link of a badge in the field for the access code", async () => {
    const { page, context } = await environment.visit("demo-nobody", "");
    await page.getByRole("alert").filter({ hasText: /\S/ }).first().waitFor();
    await page.getByRole("textbox").fill(`${environment.origin}/en#code=demo-delegate-zm`);
    await page.keyboard.press("Enter");
    await page.getByText("Regional round table: Africa").waitFor();
    await context.close();
  });

  it("keeps the user signed in after a reload, until they sign out", async () => {
    const { page, context } = await environment.visit("demo-delegate-zm", "");
    await page.getByText("Regional round table: Africa").waitFor();
    await page.reload();
    await page.getByText("Regional round table: Africa").waitFor();
    await page.locator(".strip .menu summary").click();
    await page.evaluate(`document.getElementById("say-politely").textContent = "Recorded: Yes"`);
    await page.getByRole("button", { name: "Sign out" }).click();
    await page.getByLabel("Access code").waitFor();
    expect(await page.locator("#say-politely").textContent()).toBe("");
    await page.reload();
    await page.getByLabel("Access code").waitFor();
    await context.close();
  });

  it("says why the server has signed a phone out, and nothing after signing out", async () => {
    const conference = await buildConference(environment.server, { africanDelegations: 2 });
    const { page, context } = await environment.visit(conference.codes.get("head-zm")!, "", { width: 390 });
    await page
      .getByRole("link", { name: /Africa/ })
      .first()
      .waitFor();
    const participationId = await participationOf(await conference.as("head-zm"));
    await (await conference.as("secretariat")).mutate("revokeAccessCodes", { participationId });
    await page.getByRole("alert").getByText("because your access was ended").waitFor();
    await page.getByLabel("Access code").fill(conference.codes.get("head-ke")!);
    await page.keyboard.press("Enter");
    await page.locator(".strip .menu summary").filter({ hasText: "Head of KE" }).click();
    await page.getByRole("button", { name: "Sign out" }).click();
    await page.getByLabel("Access code").waitFor();
    expect(await page.locator(".door-card .notice").count()).toBe(0);
    await context.close();
  });

  it("signs out without an error while the connection is being opened", async () => {
    const { page, context } = await environment.visit("demo-nobody", "");
    await page.getByRole("alert").filter({ hasText: /\S/ }).first().waitFor();
    let refuse: (() => Promise<void>) | undefined;
    await page.routeWebSocket(/graphql/, (socket) => void (refuse = () => socket.close({ code: 4403 })));
    await page.route("**/graphql", (route) => (isStream(route.request()) ? route.abort() : route.continue()));
    await page.goto(`${environment.origin}/en#code=demo-delegate-zm`);
    await eventually("the page connects", async () => refuse !== undefined);
    await page.locator(".strip .menu summary").click();
    await page.getByRole("button", { name: "Sign out" }).click();
    await page.getByLabel("Access code").fill("demo-delegate-zm");
    await refuse!();
    await page.keyboard.press("Enter");
    await page.getByText("Regional round table: Africa").waitFor();
    expect(environment.errors).toEqual([]);
    await context.close();
  });

  it("says so if the rest of the web app cannot be downloaded, and tries again", async () => {
    const { page, context } = await environment.visit("demo-nobody", "");
    await page.getByRole("alert").filter({ hasText: /\S/ }).first().waitFor();
    await page.route("**/assets/signed-in-*.js", (route) => route.abort());
    await page.goto(`${environment.origin}/en#code=demo-delegate-zm`);
    await page.getByText("A part of this page could not be downloaded.").waitFor();
    await page.unrouteAll();
    await page.getByText("Regional round table: Africa").waitFor();
    await context.close();
  });

  it("is available in four languages, right to left in Arabic", async () => {
    const seen = new Map<string, string>();
    for (const language of ["ar", "en", "fr", "es"] as const) {
      const { page, context } = await environment.visit("demo-nobody", "", { language, width: 360, height: 640 });
      await page.getByRole("alert").filter({ hasText: /\S/ }).first().waitFor();
      expect(await page.locator("html").getAttribute("dir")).toBe(language === "ar" ? "rtl" : "ltr");
      seen.set(language, await page.locator("main").innerText());
      await expectAccessible(page, `sign-in page ${language}`);
      await expectNoSidewaysScroll(page, `sign-in page ${language}`);
      await context.close();
    }
    expect(new Set(seen.values()).size).toBe(4);
  });

  it("changes the language and the URL without a reload", async () => {
    const { page, context } = await environment.visit("demo-delegate-zm", "");
    await page.getByText("Regional round table: Africa").waitFor();
    await page.locator(".strip .menu summary").click();
    await page.getByRole("link", { name: "العربية" }).click();
    await eventually("the page is Arabic", async () => (await page.locator("html").getAttribute("dir")) === "rtl");
    expect(page.url()).toBe(`${environment.origin}/ar`);
    await expectAccessible(page, "lobby in Arabic");
    await context.close();
  });

  it("can be read and filled in before the scripts have loaded", async () => {
    const { page, context } = await environment.visit("demo-nobody", "", { language: "fr" });
    let arrive = (): void => undefined;
    const arrived = new Promise<void>((resolve) => (arrive = resolve));
    await page.route("**/web/assets/index-*.js", async (route) => {
      await arrived;
      await route.continue();
    });
    // Not the first page, which on a server with demo data is its start page.
    await page.goto(`${environment.origin}/fr/table/${await environment.roundTableId("AFR")}`, { waitUntil: "commit" });
    await page.locator("#early-code").fill("demo-delegate-zm");
    const early = await page.locator(".door-card").innerText();
    // The same texts at the same positions, so that nothing moves when the script has loaded.
    const place = await page.locator("#early-code").boundingBox();
    arrive();
    await page.locator("form").waitFor();
    expect((await page.locator(".door-card").innerText()).replace(/\s+/g, " ")).toBe(early.replace(/\s+/g, " "));
    expect(await page.getByRole("textbox").boundingBox()).toEqual(place);
    expect(await page.getByRole("textbox").inputValue()).toBe("demo-delegate-zm");
    await page.keyboard.press("Enter");
    await page
      .getByText(/^Table ronde régionale\s*: Afrique/)
      .first()
      .waitFor();
    // Users who are signed in do not see the form again.
    await page.reload({ waitUntil: "commit" });
    expect(await page.locator("#early-code").isVisible()).toBe(false);
    await context.close();
  });

  it("shows first who issued new access codes for the user and when, once and in four languages", async () => {
    const secretariat = await environment.client("demo-secretariat");
    const participationId = await participationOf(await environment.client("demo-delegate-ke"));
    const seen = new Map<string, string>();
    for (const language of ["ar", "en", "fr", "es"] as const) {
      await secretariat.mutate("issueAccessCode", { participationId });
      const { page, context } = await environment.visit("demo-delegate-ke", "", { language, width: 360, height: 640 });
      await page.locator("main li", { hasText: "Secretariat" }).waitFor();
      seen.set(language, await page.locator("main").innerText());
      await expectAccessible(page, `new access codes ${language}`);
      await expectNoSidewaysScroll(page, `new access codes ${language}`);
      await context.close();
    }
    expect(new Set(seen.values()).size).toBe(4);
  }, 60_000);

  it("shows new access codes until the user has confirmed them", async () => {
    const participationId = await participationOf(await environment.client("demo-delegate-ng"));
    await (await environment.client("demo-secretariat")).mutate("issueAccessCode", { participationId });
    const { page, context } = await environment.visit("demo-delegate-ng", "");
    await page.getByText("Your other ways to sign in").waitFor();
    await page.reload();
    await page.getByText("Your other ways to sign in").waitFor();
    await page.locator("main button:focus").waitFor();
    await page.keyboard.press("Enter");
    await page.getByText("Regional round table: Africa").waitFor();
    await page.reload();
    await page.getByText("Regional round table: Africa").waitFor();
    await context.close();
  }, 60_000);
});
