// Covers: domain/personal-data/ pages/own-data/ pages/secretariat/personal-data/
// Covers: extensions/search/erasable-texts
import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { expectSuccess } from "../support/presentation.js";
import { DemoRoundTable } from "./demo-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectNoSidewaysScroll,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("personal data", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterAll(() => environment?.close());

  it("lets a delegate download their data, and the secretariat correct, erase and anonymise", async () => {
    const roundTable = await DemoRoundTable.open(environment);
    const zambia = await environment.client("demo-delegate-zm");
    const { data } = await zambia.send(
      `{ viewer { displayName participations { conference { id } } } roundTable(id: "${roundTable.id}") { agendaItems { recommendations { id } } } }`,
    );
    const [{ id: recommendationId }] = data.roundTable.agendaItems.flatMap((item: any) => item.recommendations);
    await expectSuccess(zambia.mutate("postComment", { recommendationId, body: "Call me on 555 0142" }));

    const { page: phone } = await environment.visit("demo-delegate-zm", `/table/${roundTable.id}`, { width: 390 });
    await phone.locator(".connection[data-phase=live]").waitFor({ state: "attached" });
    await phone.locator(".strip .menu summary").last().click();
    await phone.getByRole("link", { name: "My data" }).click();
    const download = phone.waitForEvent("download");
    await phone.getByRole("button", { name: "Download my data" }).click();
    expect(await readFile(await (await download).path(), "utf8")).toContain("Call me on 555 0142");
    await expectAccessible(phone, "my data");
    await phone.close();

    const path = `/conference/${data.viewer.participations[0].conference.id}/personal-data`;
    const { page } = await environment.visit("demo-secretariat", path);
    await page.getByLabel("Name of the person").fill(data.viewer.displayName);
    await page
      .getByRole("listitem")
      .filter({ hasText: "Zambia" })
      .getByRole("button", { name: "Correct the name" })
      .click();
    await page.getByLabel("Right name").fill("Mutinta Quill");
    await page.getByRole("button", { name: "Save the name" }).click();
    const person = page.getByRole("listitem", { name: "Mutinta Quill" });
    await person.getByRole("button", { name: "Show texts" }).click();
    const text = page.getByRole("listitem").filter({ hasText: "555 0142" });
    await text.getByRole("button", { name: "Erase …" }).click();
    await expectAccessible(page, "before an erasure");
    await text.getByRole("button", { name: "Erase for good" }).click();
    await text.waitFor({ state: "detached" });
    await person.getByRole("button", { name: "Anonymise …" }).click();
    await person.getByRole("button", { name: "Anonymise for good" }).click();
    await page.getByText("Nobody has this name.").waitFor();
    const steps = page.getByRole("region", { name: "What was done" }).getByRole("listitem");
    await steps.nth(2).waitFor();
    expect((await steps.allInnerTexts()).map((one) => one.split("\n")[0])).toEqual([
      expect.stringMatching(/^A person was anonymised\. [\da-f-]{36}$/),
      expect.stringMatching(/^A comment was erased\. [\da-f-]{36}$/),
      expect.stringMatching(/^A name was corrected\. [\da-f-]{36}$/),
    ]);

    const { page: arabic } = await environment.visit("demo-secretariat", path, { language: "ar", width: 360 });
    await arabic.getByLabel("كلمات من النص").fill("border");
    await arabic.getByLabel("كلمات من النص").press("Enter");
    await arabic.getByRole("button", { name: "محو …" }).first().click();
    await expectAccessible(arabic, "personal data in Arabic");
    await expectNoSidewaysScroll(arabic, "personal data in Arabic");
    expect(environment.errors).toEqual([]);
  });
});
