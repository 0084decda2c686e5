// Covers: domain/identity/ pages/secretariat/api-tokens/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import {
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("API tokens on the secretariat page", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterAll(() => environment?.close());

  it("shows a new token once, and asks before it is revoked", async () => {
    const { data } = await (await environment.client("demo-secretariat")).send("{ conferences { nodes { id } } }");
    const path = `/conference/${data.conferences.nodes[0].id}/api-tokens`;
    const { page } = await environment.visit("demo-secretariat", path);
    await page.getByLabel("Name of the program").fill("Translation desk");
    await page.getByLabel("translations").check();
    await page.getByRole("button", { name: "Create the token" }).click();
    const token = await page.getByText(/^rotunda_/).innerText();
    const status = async (): Promise<number> => {
      const request = { headers: { authorization: `Bearer ${token}` }, data: { query: "{ viewer { id } }" } };
      return (await page.request.post(new URL("/graphql", page.url()).href, request)).status();
    };
    expect(await status()).toBe(200);
    await page.getByText("Can read, and change translations.").waitFor();
    await expectAccessible(page, "a new token");
    await page.getByRole("button", { name: "I have stored it" }).click();
    await page.getByText(token).waitFor({ state: "detached" });

    const { page: phone } = await environment.visit("demo-secretariat", path, { language: "ar", width: 360 });
    await phone.getByRole("heading", { name: "Translation desk" }).waitFor();
    await expectAccessible(phone, "tokens in Arabic");
    await expectNoSidewaysScroll(phone, "tokens in Arabic");

    await page.getByRole("button", { name: "Revoke …" }).click();
    expect(await status()).toBe(200);
    await page.getByRole("button", { name: "Revoke the token" }).click();
    await page.getByText(/^Revoked on/).waitFor();
    expect(await status()).toBe(401);
    expect(environment.errors).toEqual([]);
  });
});
