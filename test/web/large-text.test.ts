// Covers: parts/ features/comments/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { issueCorrigendum } from "../support/corrigenda.js";
import { step } from "../support/step.js";
import { structured } from "../support/structured-text.js";
import { filledButton, showStep } from "./chair-page.js";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { loadPlenary, openSitting, type Plenary } from "./hall-plenary.js";

const PARAGRAPHS = Number(process.env["LARGE_TEXT_PARAGRAPHS"] ?? 300);
const AMENDMENTS = 200;
const TITLE = "Programme of work";
const PROPOSERS = ["GH", "KE", "NG", "SN"];
const CHAIR = "demo-facilitator-plenary";

const PARAGRAPH_FIELDS = "recommendation { id currentVersion { paragraphs { paragraphId text } } }";

const BEGINNING = [
  "Recalling the last programme,",
  "# Contributions",
  "Approves these contributions:\nZambia\t12\t500\nKenya\t7\t250",
  "- in quarterly instalments;",
  `-- to the account ${"X".repeat(200)};`,
];
const END = ["@ Timetable", "~ The dates below may change.", "Meets in Windhoek."];
/** 1,000 of them nearly reach the limit of 300,000 characters. */
const sentence = (index: number): string =>
  `Invites working group ${index} to report within six months${" on the training that its members have given".repeat(PARAGRAPHS / 200)} at the border posts;`;
const MIDDLE = Array.from({ length: PARAGRAPHS - BEGINNING.length - END.length }, (_, index) => sentence(index));

describeInBrowser(`a text of ${PARAGRAPHS} paragraphs with ${AMENDMENTS} amendments`, () => {
  let environment: TestEnvironment;
  let plenary: Plenary;
  let conferenceId: string;
  let recommendationId: string;
  let paragraphs: { paragraphId: string; text: string }[];
  const amendmentIds: string[] = [];

  const mutate = async (code: string, name: string, input: object, fields?: string): Promise<any> => {
    const answer = await (await environment.client(`demo-${code}`)).mutate(name, input, fields);
    if (answer.code) throw new Error(`${name}: ${answer.message}`);
    return answer;
  };

  const translate = async (id: string, expectedVersion: number, originals: typeof paragraphs): Promise<void> => {
    for (const locale of ["AR", "FR", "ES"]) {
      const translated = originals.map((one) => ({ ...one, text: locale === "AR" ? arabic(one.text) : one.text }));
      const input = { recommendationId: id, expectedVersion, locale, isConformed: true, paragraphs: translated };
      await mutate("secretariat", "fileTranslation", input);
    }
  };

  beforeAll(async () => {
    environment = await openEnvironment();
    plenary = await loadPlenary(environment);
    const query = "query ($id: ID!) { roundTable(id: $id) { conference { id } } }";
    conferenceId = (await plenary.chair.send(query, { id: plenary.id })).data.roundTable.conference.id;
    await openSitting(plenary);
    const agendaItemId = plenary.items.findLast(({ texts }) => texts.length === 0)!.id;
    await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId });
    const text = { agendaItemId, title: TITLE, paragraphs: structured(...BEGINNING, ...MIDDLE, ...END) };
    const { recommendation } = await mutate("delegate-zm", "proposeRecommendation", text, PARAGRAPH_FIELDS);
    recommendationId = recommendation.id;
    paragraphs = recommendation.currentVersion.paragraphs;
    await translate(recommendationId, 1, paragraphs);
    for (const [index, { paragraphId, text: words }] of paragraphs.slice(5, 5 + AMENDMENTS).entries()) {
      const change = {
        recommendationId,
        expectedVersion: 1,
        kind: "REPLACE",
        paragraphId,
        text: words.replace("six", "two"),
      };
      const proposer = `delegate-${PROPOSERS[index % PROPOSERS.length]!.toLowerCase()}`;
      amendmentIds.push((await mutate(proposer, "proposeAmendment", change, "amendment { id }")).amendment.id);
    }
  }, 300_000);
  afterAll(() => environment?.close());

  /** Opens a page, checks it and closes it. */
  const look = (name: string, code: string, path: string, check: (page: Page) => Promise<void>, visit = {}) =>
    step(name, async () => {
      const { page, context } = await environment.visit(code, path, visit);
      await check(page);
      await expectNoSidewaysScroll(page, name);
      await context.close();
    });

  const expectWholeText = async (page: Page, labels = ["I.", "1.", "(a)", "(i)"]): Promise<void> => {
    const lines = page.locator(".paragraph-line");
    await expectCount(lines, PARAGRAPHS);
    expect((await lines.locator("> .number").allTextContents()).slice(0, 4).map((one) => one.trim())).toEqual(labels);
    expect(await lines.nth(2).innerText()).toContain("\t12\t500\n");
    const indents = await lines.evaluateAll((all) =>
      all.slice(2, 5).map((one) => parseFloat(getComputedStyle(one).paddingInlineStart)),
    );
    expect(indents.map((one) => Math.round(one / indents[0]!))).toEqual([1, 2, 3]);
  };
  const ARABIC_LABELS = ["أولا -", "1 -", "(أ)", "’1‘"];

  it("works on the pages of the round table and of the secretariat", async () => {
    const table = `/table/${plenary.id}/text/${recommendationId}`;
    const texts = `/conference/${conferenceId}/texts`;
    await look("facilitator", CHAIR, table, async (page) => {
      await expectWholeText(page);
      await expectCount(page.locator(".change"), AMENDMENTS);
      await showStep(page, "Vote");
      await filledButton(page, "Vote on amendment A.1").waitFor();
    });
    await look("a warning before the limit of characters", CHAIR, table, async (page) => {
      const warning = page.getByText("With this change, the text would be too long.");
      await expectCount(page.locator(".change"), AMENDMENTS);
      await expectCount(warning, 0);
      await page.route("**/graphql", async (route) => {
        if (route.request().postDataJSON().operationName !== "FacilitatorText") return route.continue();
        const json = await (await route.fetch()).json();
        json.data.recommendation.currentVersion.original[0].text = "word ".repeat(120_000);
        return route.fulfill({ json });
      });
      await page.reload();
      await warning.first().waitFor();
    });
    await look("facilitator in Arabic", CHAIR, table, (page) => expectWholeText(page, ARABIC_LABELS), {
      language: "ar",
    });
    await look("delegate in Arabic", "demo-delegate-gh", table, (page) => expectWholeText(page, ARABIC_LABELS), {
      language: "ar",
      width: 360,
    });
    await look("hall", "demo-observer", `/hall/${plenary.id}`, async (page) => {
      await page.clock.install();
      await page.reload();
      await page.getByText(/^Part 1 of \d+ · Page 1 of/).waitFor();
      await page.getByText("(a) in quarterly instalments;").waitFor();
      await eventually("the second part is shown", async () => {
        await page.clock.fastForward(15_000);
        return page.getByText(/^Part 2 of/).isVisible();
      });
      await page.getByText("37. Invites working group 35 ").waitFor();
    });
    await look("texts", "demo-secretariat", texts, (page) =>
      page.getByRole("listitem").filter({ hasText: TITLE }).getByText("the title is not translated").waitFor(),
    );
    await look("translation", "demo-secretariat", `${texts}/${recommendationId}/fr`, async (page) => {
      await page.getByText(`To French, ${PARAGRAPHS} of ${PARAGRAPHS} paragraphs done`).waitFor();
      await expectCount(page.locator("ins"), AMENDMENTS);
    });
    await look("merge", "demo-secretariat", `${texts}/merge`, async (page) => {
      await page.getByRole("checkbox", { name: TITLE }).check();
      await page.getByRole("checkbox", { name: "One calendar of training" }).check();
      await page.locator(".merge-result").getByRole("heading", { name: "I. Contributions" }).waitFor();
      await page.locator(".merge-result").getByText("quarterly instalments").first().waitFor();
    });
    await look("search", "demo-delegate-zm", "/search", async (page) => {
      await page.getByRole("searchbox").fill("quarterly instalments");
      await page.keyboard.press("Enter");
      await page.getByText("paragraph 1 (a)").waitFor();
    });
  }, 300_000);

  it("lets its sponsor accept an amendment once it is admissible, and has one number for it", async () => {
    await look("delegate", "demo-delegate-zm", `/table/${plenary.id}/text/${recommendationId}`, async (page) => {
      await expectWholeText(page);
      await expectCount(page.locator(".amendment"), AMENDMENTS);
      const second = page.locator(`#change-${amendmentIds[1]}`);
      await second.getByText("A.2", { exact: true }).waitFor();
      const accept = second.getByRole("button", { name: "Accept without a vote" });
      expect(await accept.isDisabled()).toBe(true);
      await plenary.mutateAsChair("ruleOnAmendment", { amendmentId: amendmentIds[1], isInOrder: true });
      await accept.click();
      await second.getByText("This cannot be undone").waitFor();
      await accept.click();
      await second.getByText("accepted by the sponsors").waitFor();
    });
  }, 120_000);

  it("can still be read and translated after all its paragraphs were revised", async () => {
    const agendaItemId = plenary.items.at(-1)!.id;
    const text = { agendaItemId, title: "Second programme", paragraphs: structured(...MIDDLE) };
    const { recommendation } = await mutate("delegate-zm", "proposeRecommendation", text, PARAGRAPH_FIELDS);
    const { id, currentVersion } = recommendation;
    await translate(id, 1, currentVersion.paragraphs);
    const revised = structured(...MIDDLE.map((one) => one.replace("six", "ten")));
    await mutate("delegate-zm", "reviseRecommendation", {
      recommendationId: id,
      expectedVersion: 1,
      paragraphs: revised,
    });
    const expectChanges = (page: Page): Promise<void> => expectCount(page.locator("ins"), MIDDLE.length);
    await look("outdated text", "demo-delegate-gh", `/table/${plenary.id}/text/${id}`, expectChanges, {
      language: "fr",
    });
    await look("outdated translation", "demo-secretariat", `/conference/${conferenceId}/texts/${id}/fr`, expectChanges);
  }, 120_000);

  it("is adopted and published with its structure", async () => {
    for (const [index, amendmentId] of amendmentIds.entries())
      if (index !== 1)
        await plenary.mutateAsChair("ruleOnAmendment", { amendmentId, isInOrder: false, reason: "Late" });
    await translate(recommendationId, 2, [paragraphs[6]!]);
    const ballotId = await plenary.openBallot(recommendationId, { mode: "RECORDED" });
    await look("open ballot", CHAIR, `/table/${plenary.id}`, (page) => page.getByText(TITLE).first().waitFor());
    await plenary.castVotes(ballotId, { ZM: "FOR", GH: "FOR", FR: "FOR" });
    await plenary.mutateAsChair("closeBallot", { ballotId });
    await plenary.mutateAsChair("declareDecision", { ballotId });
    const draft = { conferenceId, expectedVersion: 0, preamble: [], recommendationIds: [recommendationId] };
    await mutate("secretariat", "arrangeConclusions", draft);
    await mutate("secretariat", "publishConclusions", { conferenceId });
    const conference = `/conference/${conferenceId}`;
    await look("conclusions", "demo-delegate-zm", `${conference}/conclusions`, async (page) => {
      await expectWholeText(page);
      await page.getByRole("heading", { name: "Annex Timetable" }).waitFor();
      await expectAccessible(page, "the conclusions");
      for (const format of ["PDF", "DOCX", "CSV"]) {
        const download = page.waitForEvent("download");
        await page.getByRole("button", { name: format }).click();
        expect(await (await download).failure()).toBeNull();
      }
    });
    await look("follow-up", "demo-delegate-zm", `${conference}/follow-up`, async (page) => {
      await page.locator("summary", { hasText: TITLE }).click();
      await expectWholeText(page);
      const secretariat = await environment.client("demo-secretariat");
      await issueCorrigendum(secretariat, plenary.chair, recommendationId, { title: `${TITLE} for 2020` });
      await page.getByRole("heading", { name: `${TITLE} for 2020` }).waitFor();
    });
    await look("record", CHAIR, `${conference}/record/${plenary.id}`, (page) =>
      page
        .getByText(/A\.200\b/)
        .first()
        .waitFor(),
    );
    await look("result sheet", CHAIR, `/ballot/${ballotId}`, (page) => page.getByText(TITLE).first().waitFor());
    expect(environment.errors).toEqual([]);
  }, 300_000);
});

/** Keeps the tabs, digits and long runs of a paragraph. */
function arabic(text: string): string {
  return text.replace(/\b[A-Z]?[a-z]+\b/g, (word) =>
    word === "six" ? "ستة" : "اللجنة".slice(0, Math.max(2, word.length)),
  );
}
