// Covers: domain/recommendation/ features/delegation/place.ts features/pasting/ features/reading/ features/writing/
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { recommendationOf } from "../support/texts.js";
import { RESOLUTIONS, typed, wrap } from "../unit/resolutions.example.js";
import { DemoRoundTable } from "./demo-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
  type Visit,
} from "./environment.js";

const file = (name: string): string => readFileSync(new URL(`../inputs/${name}.txt`, import.meta.url), "utf8");

describeInBrowser("pasting a text", () => {
  let environment: TestEnvironment;
  let roundTable: DemoRoundTable;
  let page: Page;
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await DemoRoundTable.open(environment);
    await roundTable.start();
  });
  afterAll(() => environment?.close());

  const field = () => page.locator("form textarea");
  const row = (text: string) => page.locator(".read-row", { hasText: text });
  const send = () => page.locator("form button[type=submit]").click();
  const expectRows = (expected: readonly string[]) =>
    expectValue(
      () =>
        page
          .locator(".read-rows > li")
          .evaluateAll((rows) =>
            rows.map((one) => `${one.getAttribute("data-kind")![0]} ${one.querySelector("button")!.textContent}`),
          ),
      expected,
    );

  async function visit(options: Visit = {}): Promise<void> {
    await page?.context().close();
    ({ page } = await environment.visit("demo-delegate-zm", `/table/${roundTable.id}`, {
      width: 1280,
      context: { permissions: ["clipboard-write"] },
      ...options,
    }));
    await openForm();
  }

  async function openForm(): Promise<void> {
    await page.getByRole("button", { name: /^(Agenda|جدول الأعمال)$/ }).click();
    await page
      .locator(".agenda > li[aria-current]")
      .getByRole("button", { name: /Propose a text|اقتراح نص/ })
      .click();
  }

  /** Uses the clipboard, because `fill` inserts line by line, which takes minutes for a long text. */
  async function paste(text: string, title = "Gauges"): Promise<void> {
    await page.locator("form input:visible").fill(title);
    await page.evaluate((copied) => (navigator as any).clipboard.writeText(copied), text);
    await field().press("Control+a");
    await field().press("Control+v");
  }

  /** Sends the form, and returns the id of the text and its stored paragraphs. */
  async function propose(): Promise<{ id: string; rows: string[] }> {
    const response = page.waitForResponse(
      (one) => one.request().postData()?.includes("proposeRecommendation(") ?? false,
    );
    await send();
    const { id } = (await (await response).json()).data.proposeRecommendation.recommendation;
    await page.locator("#text-title").waitFor();
    return { id, rows: await storedRows(id) };
  }

  async function storedRows(id: string): Promise<string[]> {
    const { currentVersion } = await recommendationOf(
      roundTable.chair,
      id,
      "currentVersion { paragraphs { kind label text } }",
    );
    return currentVersion.paragraphs.map(
      ({ kind, label, text }: any) => `${kind[0]} ${label ? `${label} ` : ""}${text}`,
    );
  }

  it.each([
    [
      "word-single-breaks",
      ["P The Meeting,", "P Recalling its work,", "O 1. Urges members to act;", "O 2. Decides to meet."],
    ],
    [
      "word-typed-numbers",
      ["P The Meeting,", "O 1. Urges members:", "O (a) to act;", "O (b) to report;", "O 2. Decides to meet."],
    ],
    [
      "preamble-footnote",
      ["P The Meeting,", "P Recalling its resolution 70/1,[1]", "P Noting the report,", "O 1. Urges members to act."],
    ],
    ["table-with-tabs", ["O 1. Approves these contributions:\nZambia\t12\t500\nKenya\t7\t250\n•\tin time"]],
    ["word-line-break", ["O 1. Urges members\nto act."]],
    [
      "resolution-60-paragraphs",
      file("resolution-60-paragraphs")
        .split("\r\n\r\n")
        .map((text, index) => `O ${index + 1}. ${text}`),
    ],
  ])("shows and stores %s", async (name, expected) => {
    await visit();
    await paste(file(name));
    await expectRows(expected);
    expect((await propose()).rows).toEqual(expected);
  });

  it("keeps corrections by keyboard through typing, a reload and a revision", async () => {
    await visit();
    await paste("It rains.\n\nMoney\n\nPays the bills:\n\nFor water.");
    await row("It rains.").press("Enter");
    await page.getByRole("combobox", { name: "Kind" }).selectOption("PREAMBULAR");
    await expectRows(["P It rains.", "O 1. Money", "O 2. Pays the bills:", "O 3. For water."]);
    await row("It rains.").press("End");
    await page.keyboard.press("Enter");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Tab");
    await page.keyboard.press("ArrowDown");
    await expectRows(["P It rains.", "O 1. Money", "O 2. Pays the bills:", "O (a) For water."]);
    await row("Money").click();
    await page.getByRole("combobox", { name: "Level" }).selectOption("HEADING");
    await field().press("Control+End");
    await page.keyboard.type(" And gas.");
    await field().press("Control+Home");
    await page.keyboard.type("We meet.\n\n");
    await page.reload();
    const expected = ["P We meet.", "P It rains.", "O I. Money", "O 1. Pays the bills:", "O (a) For water. And gas."];
    await expectRows(expected);
    const { id, rows } = await propose();
    expect(rows).toEqual(expected);

    await page.getByRole("button", { name: "Write a new version" }).click();
    await field().fill((await field().inputValue()).replace("gas", "light"));
    const revised = expected.map((one) => one.replace("gas", "light"));
    await expectRows(revised);
    await send();
    await expectValue(() => storedRows(id), revised);
  });

  it.each(["EN", "AR"] as const)("reads a PDF on a phone, and names what to check: %s", async (locale) => {
    await visit({ language: locale === "AR" ? "ar" : "en", width: 360, height: 740 });
    const lines = RESOLUTIONS[locale].flatMap((one) => wrap(typed(one).replace(/^3/, "5"), 70));
    await paste(lines.toSpliced(2, 0, "- 2 -").join("\n"));
    await expectCount(page.locator(".read-note"), 2);
    await page.locator(".reading .notice button").first().click();
    await page.keyboard.press("Enter");
    await expectAccessible(page, "the reading");
    await expectNoSidewaysScroll(page, "the reading");
    await page.locator(".reading .notice button").nth(1).click();
    const expected = RESOLUTIONS[locale].map((one) => `${one[0]} ${typed(one)}`);
    await expectRows(expected);
    const { id, rows } = await propose();
    expect(rows).toEqual(expected);
    if (locale === "AR") return;

    const { data } = await roundTable.chair.send("{ conferences { nodes { id } } }");
    const path = `/conference/${data.conferences.nodes[0].id}/texts/${id}/ar`;
    const translation = await environment.visit("demo-secretariat", path, { width: 1280 });
    await translation.page.locator(".both[data-level=SUBPARAGRAPH] .both-open").first().click();
    await expectText(translation.page.locator(".both[data-open]"), /^\(a\) To read[^]*\(أ\)/);
    await translation.context.close();
  });

  it("cuts nothing, and names the limit, the character or the size that it refuses", async () => {
    await visit();
    const alert = page.locator(".slip [role=alert]");
    await paste("Urges care.", "x".repeat(301));
    await page.getByText("Too long: 301 characters. The limit is 300.").waitFor();
    expect(await page.locator("form").evaluate((form: any) => form.checkValidity())).toBe(false);
    await paste("Urges care.\nAnd \u0007more.");
    await send();
    await expectText(alert, /U\+0007\S? in line 2, at position 5, is not allowed.* Field: Text\./);
    await expectText(page.locator(".reading [role=alert]"), /U\+0007/);
    await paste("x\n\n".repeat(1_001));
    await send();
    await expectText(alert, /too many paragraphs\. The limit is 1,000\./);
    await paste("Urges care.");
    await page.route("**/graphql", (route) =>
      route.fulfill({ status: 413, contentType: "text/html", body: "<h1>413</h1>" }),
    );
    await send();
    await expectText(alert, /more than the 2 MB/);
  });

  it("keeps, corrects and proposes 1,000 paragraphs of Arabic", async () => {
    await visit({ language: "ar" });
    const texts = Array.from({ length: 1_000 }, (_, index) => `يحث ${index} ${"الدول على العمل ".repeat(18)}؛`);
    await paste(texts.join("\n\n"), "نص");
    await expectCount(page.locator(".read-row"), 1_000);
    await page.locator(".read-row").last().click();
    await page.locator(".read-choices select").last().selectOption("SUBPARAGRAPH");
    await page.reload();
    // A row outside of the window has no layout, and so no `innerText`.
    await expectCount(page.locator(".read-row", { hasText: /^\(أ\) يحث 999 / }), 1);
    const { rows } = await propose();
    expect([rows.length, rows.at(-1)]).toEqual([1_000, `O (أ) ${texts.at(-1)}`]);
  });
});
