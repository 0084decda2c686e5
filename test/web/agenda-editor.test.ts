// Covers: domain/programme/ features/planning/ pages/agenda/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { openAgenda } from "./chair-page.js";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectNoSidewaysScroll,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("the page on which the chair changes the agenda", () => {
  let environment: TestEnvironment;
  let roundTableId: string;
  let page: Page;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTableId = await environment.roundTableId("AFR");
    // The whole agenda is visible, so the bar at the bottom covers no button.
    const visit = { width: 1280, height: 2400 };
    ({ page } = await environment.visit("demo-facilitator-africa", `/table/${roundTableId}`, visit));
  });
  afterAll(() => environment?.close());

  const readAgenda = async (): Promise<{ agendaVersion: number; agendaItems: any[] }> => {
    const client = await environment.client("demo-secretariat");
    const query = `query A($id: ID!) { roundTable(id: $id) { agendaVersion
      agendaItems { id title french: title(locale: FR) kind plannedMinutes } } }`;
    return (await client.send(query, { id: roundTableId })).data.roundTable;
  };
  const titles = async (): Promise<string[]> => (await readAgenda()).agendaItems.map(({ title }) => title);
  const row = (position: number): Locator => page.locator(".agenda-items > li").nth(position - 1);
  const save = (options?: { timeout: number }): Promise<void> =>
    page.getByRole("button", { name: "Save the agenda" }).click(options);

  it("adds, renames and moves items, and delegates see it at once", async () => {
    const delegate = await environment.visit("demo-delegate-zm", `/table/${roundTableId}`, { width: 360, height: 640 });
    await delegate.page.getByRole("button", { name: "Agenda" }).click();
    const [first, second] = await titles();
    await (await openAgenda(page)).getByRole("link", { name: "Change the agenda" }).click();
    await row(1).getByLabel("Title in English").fill("Opening of the round table");
    await row(1).getByText("Title in other languages").click();
    await row(1).getByLabel("Title in French").fill("Ouverture de la table ronde");
    await row(1).getByLabel("Minutes").fill("15");
    await row(1).getByRole("button", { name: "Move down" }).click();
    await page.getByRole("button", { name: "Add an item" }).click();
    await page.keyboard.type("Any other business");
    await expectAccessible(page, "the agenda");
    await save();
    await page.getByText("The agenda is saved.", { exact: false }).waitFor();
    const { agendaItems } = await readAgenda();
    expect(agendaItems[1]).toMatchObject({
      title: "Opening of the round table",
      french: "Ouverture de la table ronde",
      plannedMinutes: 15,
    });
    expect(await titles()).toEqual([
      second,
      "Opening of the round table",
      expect.anything(),
      ...(await titles()).slice(3),
    ]);
    expect((await titles()).at(-1)).toBe("Any other business");
    expect(await titles()).not.toContain(first);
    await delegate.page.getByText("Any other business").waitFor();
    await delegate.context.close();
  });

  it("keeps what was typed when somebody else was faster, and says what was changed", async () => {
    await row(1).getByLabel("Minutes").fill("47");
    const { agendaVersion: expectedVersion, agendaItems } = await readAgenda();
    const items = agendaItems.map(({ id, title, kind, plannedMinutes }) => ({ id, title, kind, plannedMinutes }));
    const theirs = [{ title: "Sent by the secretariat", kind: "INFORMATION" }, ...items];
    const secretariat = await environment.client("demo-secretariat");
    await secretariat.mutate("changeAgenda", { roundTableId, expectedVersion, items: theirs });
    await save();
    await page
      .getByText("Others have changed the agenda meanwhile: Sent by the secretariat", { exact: false })
      .waitFor();
    await save();
    await eventually("both changes are there", async () => {
      const [first, second] = (await readAgenda()).agendaItems;
      return first.title === "Sent by the secretariat" && second.plannedMinutes === 47;
    });
  });

  it("disables the fields while saving", async () => {
    const field = row(1).getByLabel("Minutes");
    await field.fill("20");
    const wasDisabled = new Promise<boolean>((resolve) => {
      void page.route("**/graphql", async (route) => {
        if (route.request().postData()?.includes("changeAgenda")) resolve(await field.isDisabled());
        await route.continue();
      });
    });
    await save();
    expect(await wasDisabled).toBe(true);
    await page.getByText("The agenda is saved.", { exact: false }).waitFor();
    await page.unroute("**/graphql");
  });

  it("adds a new item once, although the response was lost and its title has changed since", async () => {
    await page.getByRole("button", { name: "Add an item" }).click();
    await page.keyboard.type("Thanks");
    await page.route("**/graphql", async (route) => {
      if (route.request().postData()?.includes("changeAgenda")) await route.fetch();
      await route.abort("connectionreset");
    });
    await save();
    await page.getByText("No answer from the server.", { exact: false }).waitFor();
    await page.unroute("**/graphql");
    await row(await page.locator(".agenda-items > li").count())
      .getByLabel("Title in English")
      .fill("Thanks to the hosts");
    // The first attempt can fail if the page has not loaded the agenda again yet. The button disappears after the second.
    await eventually("the new title is saved", async () => {
      if ((await titles()).at(-1) === "Thanks to the hosts") return true;
      await save({ timeout: 1_000 });
      return false;
    });
    expect(await titles()).not.toContain("Thanks");
  });

  it("asks before it discards changes", async () => {
    const field = row(1).getByLabel("Minutes");
    const discard = page.getByRole("button", { name: "Discard" });
    const before = await field.inputValue();
    await field.fill("33");
    await discard.click();
    await expectAccessible(page, "the question");
    await page.getByRole("button", { name: "Cancel" }).click();
    await expectValue(() => field.inputValue(), "33");
    await discard.click();
    await discard.click(); // the button of the confirmation
    await discard.waitFor({ state: "detached" });
    await expectValue(() => field.inputValue(), before);
  });

  it("lets an item name a conclusion of an earlier conference as its origin, and keeps other changes", async () => {
    const field = row(1).getByLabel("Minutes");
    await field.fill("34");
    await row(1).getByRole("button", { name: "Origin" }).click();
    const conclusion = page.getByRole("dialog").getByLabel("HNCB/12/PLEN/R.1", { exact: false });
    await conclusion.check();
    await expectAccessible(page, "the origin of an item");
    await page.getByRole("button", { name: "Save the origin" }).click();
    await row(1).getByText("Originates from HNCB/12/PLEN/R.1").waitFor();
    await expectValue(() => field.inputValue(), "34");
    await save();
    await page.getByText("The agenda is saved.", { exact: false }).waitFor();
    await row(1).getByText("Originates from HNCB/12/PLEN/R.1").waitFor();
    const { page: phone, context } = await environment.visit("demo-delegate-zm", `/table/${roundTableId}`);
    await phone.getByRole("button", { name: "Agenda" }).click();
    await phone.getByText("Originates from HNCB/12/PLEN/R.1").waitFor();
    await context.close();
  });

  it("fits on a phone in Arabic", async () => {
    const phone = await environment.visit("demo-secretariat", `/table/${roundTableId}/agenda`, {
      language: "ar",
      width: 360,
      height: 640,
      context: { colorScheme: "dark" },
    });
    await phone.page.locator(".agenda-items").waitFor();
    await expectAccessible(phone.page, "the agenda on a phone");
    await expectNoSidewaysScroll(phone.page, "the agenda on a phone");
    await phone.context.close();
  });

  it("is not for delegates", async () => {
    const { page: other, context } = await environment.visit("demo-delegate-zm", `/table/${roundTableId}/agenda`);
    await other.getByText("You are not entitled to do this.").waitFor();
    await context.close();
  });
});
