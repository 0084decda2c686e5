// Covers: extensions/webhooks/ pages/secretariat/webhooks/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { assertEnumType } from "graphql";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { openRoundTable } from "../support/open-round-table.js";
import { publishedSchema } from "../support/published-schema.js";
import { step } from "../support/step.js";
import { Receiver, WEBHOOKS_ON } from "../support/webhooks.js";
import { openDeskPage } from "./desk-navigation.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("the webhooks page", () => {
  let environment: TestEnvironment;
  const receiver = new Receiver();
  beforeAll(async () => {
    environment = await openEnvironment({ ...WEBHOOKS_ON, DEMO: "off" });
    await receiver.open();
  });
  afterAll(async () => {
    receiver.close();
    await environment?.close();
  });

  it("lets the secretariat create a webhook, send a failed delivery again and delete the webhook", async () => {
    const conference = await buildConference(environment.server);
    const [code, path] = [conference.codes.get("secretariat")!, `/conference/${conference.id}`];
    const { page } = await environment.visit(code, path);
    const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
    let secret = "";

    await step("a private address is refused, and the secret is shown once", async () => {
      await openDeskPage(page, "Set-up", "Webhooks");
      await press("Add a webhook");
      await page.getByLabel("Address of the receiver").fill("https://10.0.0.1/");
      await page.getByLabel("Meeting opened").check();
      await page.getByRole("group", { name: "Texts and comments" }).getByLabel("Comment posted").check();
      const types = assertEnumType(publishedSchema.getType("WebhookEventType")).getValues();
      await expectCount(page.getByRole("dialog").getByRole("checkbox"), types.length);
      await page.getByRole("dialog").getByRole("checkbox").last().scrollIntoViewIfNeeded();
      await press("Create the webhook");
      const problem = page.getByRole("dialog").getByRole("alert");
      await eventually(async () => (await problem.boundingBox())!.y > 0);
      await expectAccessible(page, "the form");
      await page.getByLabel("Address of the receiver").fill(receiver.url);
      await press("Create the webhook");
      secret = await page.getByText(/^whsec_/).innerText();
      await press("Close");
      await expectCount(page.getByText(secret), 0);
      await page.getByText("Meeting opened · Comment posted").waitFor();
    });

    await step("the log shows a failure, also in Arabic on a phone", async () => {
      receiver.status = 410;
      await openRoundTable(conference, "africa", []);
      const { page: phone } = await environment.visit(code, `${path}/webhooks`, { language: "ar", width: 360 });
      await phone.locator(".webhook-delivery summary").click();
      await expectAccessible(phone, "the log");
      await expectNoSidewaysScroll(phone, "the log");
      await page.getByText("Response: 410").waitFor();
    });

    receiver.status = 204;
    await press("Send again");
    await page.getByText("Delivered").waitFor();
    expect(receiver.verified(secret)).toHaveLength(2);
    await press("Delete …");
    await press("Delete the webhook");
    await page.getByText("This conference has no webhooks.").waitFor();
    expect(environment.errors).toEqual([]);
  });
});
