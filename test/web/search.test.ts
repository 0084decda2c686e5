// Covers: extensions/search/ pages/search/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import { agendaItemIds, createTopic, openBreakout, postIdea } from "../support/breakout.js";
import { expectSuccess } from "../support/presentation.js";
import { proposeText } from "../support/texts.js";
import { type DelegateRoundTable, openDelegateRoundTable } from "./delegate-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

describeInBrowser("the search", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
    const [chair, kenya] = [
      await environment.client("demo-facilitator-africa"),
      await environment.client("demo-delegate-ke"),
    ];
    const agendaItemId = (await agendaItemIds(chair, roundTable.id)).at(-1)!;
    const breakoutId = await openBreakout(chair, agendaItemId, { hidesNames: true });
    await postIdea(kenya, breakoutId, "Our border posts have no line at night. <img src=x onerror=alert(1)>");
    await postIdea(kenya, breakoutId, "لا تصل الكهرباء إلى مكاتبنا الحدودية ليلاً.", { locale: "AR" });
    const topicId = await createTopic(chair, breakoutId, "Voitures volées", { locale: "FR" });
    await expectSuccess(chair.mutate("renameIdeaTopic", { topicId, locale: "ES", title: "Coches robados" }));
    const { id: recommendationId } = await proposeText(kenya, agendaItemId);
    for (let n = 1; n <= 22; n++)
      await expectSuccess(kenya.mutate("postComment", { recommendationId, body: `Lighthouse number ${n}` }));
  });
  afterAll(() => environment?.close());

  it("is reached from the menu, marks the matches, has pages, and leads to the comment and back", async () => {
    const { page } = await environment.visit("demo-delegate-zm", `/table/${roundTable.id}`, {
      width: 390,
      height: 800,
    });
    await page.locator(".strip .menu").getByText("Zambia").click();
    await page.getByRole("link", { name: "Search" }).click();
    const search = async (text: string) => {
      await page.getByRole("searchbox").fill(text);
      await page.keyboard.press("Enter");
    };
    const results = page.locator(".search-results > .panel");

    await search("nights border");
    await expectText(results, "Our border posts have no line at night. <img src=x onerror=alert(1)>");
    expect(await results.locator("mark").allInnerTexts()).toEqual(["border", "night"]);
    expect(await results.innerText()).not.toContain("Kenya");
    await search("coche robado");
    await expectText(results, /Topic[^]*Voitures volées[^]*Coches robados/);
    await search("Kenya");
    await expectText(results.first(), /Text · Kenya/);
    await search("a b c d e f g h i j k l m");
    await expectText(page.locator("main").getByRole("alert"), "12 words");
    await search("penguins");
    await expectText(page.locator("main"), "Nothing has all these words");

    await search("lighthouses");
    await expectCount(results, 20);
    await page.getByRole("button", { name: "Show more results" }).click();
    await expectCount(results, 22);
    await results.last().getByRole("link").click();
    await expectText(page.locator(`[id="${new URL(page.url()).hash.slice(1)}"]`), "Lighthouse number 1");
    await page.goBack();
    await expectText(page.locator("main"), "22 results");
    expect(environment.errors).toEqual([]);
  });

  it.each(["demo-delegate-ng", "demo-facilitator-africa"])("leads %s to the breakout of an idea", async (code) => {
    const { page } = await environment.visit(code, "/search");
    await page.getByRole("searchbox").fill("posts line night");
    await page.keyboard.press("Enter");
    await page.locator(".search-results").getByRole("link").click();
    await expectCount(page.locator(".search"), 0);
    await page.getByText("Our border posts have no line at night.").waitFor();
  });

  it.each([
    ["en", "light", "border", 1440],
    ["ar", "dark", "الحدود", 390],
    ["fr", "light", "base de donnees", 390],
    ["es", "dark", "datos", 1440],
  ] as const)("is accessible in %s, %s", async (language, colorScheme, words, width) => {
    const { page } = await environment.visit("demo-delegate-zm", "/search", {
      language,
      context: { colorScheme },
      width,
      height: 900,
    });
    await page.getByRole("searchbox").fill(words);
    await page.keyboard.press("Enter");
    await page.locator(".search-results mark").first().waitFor();
    await expectNoSidewaysScroll(page, language);
    await expectAccessible(page, language);
  });
});
