// Covers: domain/recommendation/ pages/secretariat/texts/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { openTexts } from "./chair-page.js";
import { DemoRoundTable } from "./demo-round-table.js";
import { describeInBrowser, openEnvironment, type TestEnvironment } from "./environment.js";

describeInBrowser("titles of texts in the web app", () => {
  let environment: TestEnvironment;
  let roundTable: DemoRoundTable;
  let textId: string;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await DemoRoundTable.open(environment);
    ({ textId } = await roundTable.start());
  });
  afterAll(() => environment?.close());

  it.each([
    ["facilitator-africa", ".text-choice"],
    ["delegate-zm", "main"],
  ])("are in the reader's language, also after a revision and a new translation: %s", async (ref, list) => {
    const path = `/table/${roundTable.id}/text/${textId}`;
    const { page, context } = await environment.visit(`demo-${ref}`, path, { language: "fr" });
    const heading = page.locator("#text-title");
    const { title: before, currentVersion } = await readText();
    await heading.waitFor();
    expect(await heading.innerText()).toBe(before);
    if (list === ".text-choice") await openTexts(page);
    await page.locator(list).getByText(before).first().waitFor();
    const title = `Checks at borders, for ${ref}`;
    const proposer = await roundTable.delegate("gh");
    const revision = {
      recommendationId: textId,
      expectedVersion: currentVersion.number,
      title,
      text: "Members check.",
    };
    await proposer.mutate("reviseRecommendation", revision);
    await page.locator(list).getByText(title).first().waitFor();
    const translation = { locale: "FR", expectedVersion: currentVersion.number + 1, isConformed: true };
    const french = { text: "Les membres contrôlent.", title: `Contrôles aux frontières, pour ${ref}` };
    const secretariat = await environment.client("demo-secretariat");
    await secretariat.mutateAsRead("fileTranslation", { recommendationId: textId, ...translation, ...french });
    await page.locator(list).getByText(french.title).first().waitFor();
    expect(await heading.innerText()).toBe(french.title);
    await context.close();
  });

  const readText = async (): Promise<any> => {
    const query = "query T($id: ID!) { recommendation(id: $id) { title(locale: FR) currentVersion { number } } }";
    return (await roundTable.chair.send(query, { id: textId })).data.recommendation;
  };
});
