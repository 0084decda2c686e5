// Covers: extensions/single-sign-on/ pages/secretariat/identity-links/ pages/sign-in/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { buildConference } from "../support/conference.js";
import { participationOf } from "../support/delegations.js";
import { TestProvider } from "../support/identity-provider.js";
import { type OpenServer, openServer } from "../support/server.js";
import { step } from "../support/step.js";
import {
  type Browsers,
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  expectText,
  openBrowsers,
} from "./environment.js";
import { type Network, openNetwork } from "./network.js";

const EMAIL = "head.of.bureau@zambia.example.org";

describeInBrowser("single sign-on", () => {
  let network: Network, provider: TestProvider, server: OpenServer, browsers: Browsers;
  let issuer: string;
  beforeAll(async () => {
    network = await openNetwork(0); // the provider must know the address of the web app before the server starts
    provider = new TestProvider(`${network.origin}/`);
    provider.accounts.set("248289761001", { email: EMAIL, email_verified: true });
    const environment = await provider.start();
    issuer = environment["OIDC_ISSUER"]!;
    server = await openServer(environment);
    network.setTarget(Number(new URL(server.url).port));
    browsers = await openBrowsers(network.origin);
  });
  afterAll(() => browsers?.close());
  afterAll(async () => {
    await network?.close();
    await server?.close();
    provider?.close();
  });

  it("explains that it cannot work if the browser stores nothing", async () => {
    const { page, context } = await browsers.visit("", "");
    await page.evaluate(`void (Storage.prototype.setItem = () => { throw new DOMException("", "SecurityError"); })`);
    await page.locator(".single-sign-on").getByRole("button").click();
    await expectText(page.locator(".single-sign-on"), "This browser blocks the data of websites");
    await context.close();
  });

  it("is offered although the first requests for it have failed", async () => {
    const { page, context } = await browsers.visit("", "");
    const button = page.locator(".single-sign-on").getByRole("button");
    await button.waitFor();
    await page.route("**/single-sign-on", (route) => route.abort(), { times: 1 });
    await page.route("**/single-sign-on", (route) => route.fulfill({ status: 503, json: {} }), { times: 1 });
    await page.reload();
    await button.waitFor();
    await context.close();
  });

  it("lets a delegate in for as long as the secretariat has linked the account", async () => {
    const conference = await buildConference(server);
    const path = `/table/${conference.roundTableIds.get("africa")}`;
    const { page: phone } = await browsers.visit("", path, { language: "ar", width: 360 });
    const { page: desk } = await browsers.visit(
      conference.codes.get("secretariat")!,
      `/conference/${conference.id}/badges`,
    );

    await step("without a link, the delegate sees what to tell the secretariat", async () => {
      await signOn(phone);
      await phone.getByRole("alert").getByText("248289761001").waitFor();
      await expectUsable(phone, "not linked");
    });
    await step("the secretariat pastes a list", async () => {
      await desk.getByRole("link", { name: "Single sign-on" }).click();
      await desk.getByLabel("Paste from a spreadsheet").fill(`Head of ZM\t${EMAIL}\nNobody\tnobody@example.org`);
      await desk.getByRole("button", { name: "Fill in the list" }).click();
      await desk.getByText("The lines above were not used").waitFor();
      await desk.getByRole("button", { name: "Save links (1)" }).click();
      await desk.getByText("Not used yet").waitFor();
      await expectUsable(desk, "links");
    });
    await step(
      "the delegate sees the other access code, not the link just used, and returns to the same page",
      async () => {
        await signOn(phone);
        await phone.getByRole("listitem").getByText("رمز دخول").waitFor();
        await phone.getByText(EMAIL).waitFor({ state: "detached" });
        await expectUsable(phone, "notice");
        await phone.getByRole("button", { name: "متابعة" }).click();
        await phone.getByText("أفريقيا").first().waitFor();
        expect(phone.url()).toBe(`${network.origin}/ar${path}`);
      },
    );
    await step("with a second conference, the delegate chooses", async () => {
      const other = await (await buildConference(server)).as("secretariat");
      await other.mutate("linkIdentities", {
        links: [{ participationId: await participationOf(other), email: EMAIL }],
      });
      const { page } = await browsers.visit("", "", { width: 360 });
      await signOn(page);
      await page.getByRole("heading", { name: "Choose a conference" }).waitFor();
      await expectUsable(page, "choice");
      await page.getByRole("button", { name: "Test conference 1 Head of ZM" }).click();
      await page.getByText("Africa").first().waitFor();
    });
    await step("unlinking signs the delegate out", async () => {
      await desk.getByRole("button", { name: "Unlink Head of ZM" }).click();
      await desk.getByRole("button", { name: "Unlink and sign out" }).click();
      await desk.getByLabel("Email address: Head of ZM").waitFor();
      await phone.getByRole("button", { name: "Staff account" }).waitFor();
    });
    expect(browsers.errors.splice(0).filter((error) => !error.includes(`asked for ${issuer}/`))).toEqual([]);
  });
});

async function signOn(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Staff account" }).click();
  await page.getByLabel("Account", { exact: true }).fill("248289761001");
  await page.getByRole("button", { name: "Continue" }).click();
}

async function expectUsable(page: Page, where: string): Promise<void> {
  await expectAccessible(page, where);
  await expectNoSidewaysScroll(page, where);
}
