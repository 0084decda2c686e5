// Covers: domain/conclusions/ domain/forwarding/ domain/recommendation/ features/text-file/ pages/conclusions/
// Covers: pages/secretariat/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { expectSuccess } from "../support/presentation.js";
import { step } from "../support/step.js";
import { recommendationOf } from "../support/texts.js";
import { DemoRoundTable } from "./demo-round-table.js";
import { openDeskPage } from "./desk-navigation.js";
import {
  type BrowserSession,
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { loadPlenary, openSitting } from "./hall-plenary.js";

const TITLE = "Shared training for border posts";
const TRANSLATIONS = {
  Arabic: ["تدريب مشترك للمراكز الحدودية", "توصي بما يرد في العنوان."],
  French: ["Formation commune des postes frontière", "Recommande ce que dit le titre."],
  Spanish: ["Formación conjunta de los puestos fronterizos", "Recomienda lo que dice el título."],
} as const;

describeInBrowser("texts on the secretariat page", () => {
  let environment: TestEnvironment;
  let africa: DemoRoundTable;
  let conferenceId: string;
  let itemId: string;
  let plenaryItem: string;
  let secretariat: BrowserSession;
  let page: Page;

  beforeAll(async () => {
    environment = await openEnvironment();
    africa = await DemoRoundTable.open(environment);
    const { data } = await africa.chair.send("query ($id: ID!) { roundTable(id: $id) { conference { id } } }", {
      id: africa.id,
    });
    conferenceId = data.roundTable.conference.id;
    ({ itemId } = await africa.start());
    const textId = await africa.propose(itemId, "gh", TITLE);
    const ballotId = await africa.openBallot(textId);
    await africa.castVotes(ballotId, ["ao", "bf", "bi"]);
    await africa.closeBallot(ballotId);
    await africa.declareDecision(ballotId);
    secretariat = await environment.visit("demo-secretariat", `/conference/${conferenceId}`);
    ({ page } = secretariat);
  });
  afterAll(() => environment?.close());

  /** The text in the list of a round table. */
  const textAt = (roundTable: "Africa" | "Plenary") =>
    page
      .getByRole("region", { name: roundTable })
      .getByRole("listitem")
      .filter({ has: page.getByRole("heading", { name: TITLE }) });
  const dialog = () => page.getByRole("dialog");
  const translate = async (language: keyof typeof TRANSLATIONS): Promise<void> => {
    for (const text of TRANSLATIONS[language]) {
      await page.locator(".translation textarea").fill(text);
      await page.keyboard.press("Tab");
      await page.keyboard.press("Enter"); // Next paragraph
    }
    await page.locator("button:focus", { hasText: "File the translation …" }).waitFor();
  };
  const file = async (): Promise<void> => {
    await page.getByRole("button", { name: "File the translation …" }).click();
    await dialog().getByRole("button", { name: "Yes, it is checked" }).click();
    await page.getByText("This translation is checked.").waitFor();
  };

  it("go from a region through the plenary to the published conclusions", async () => {
    await step("a text that a region has adopted goes to the plenary", async () => {
      await openDeskPage(page, "Documents", "Texts");
      await expectAccessible(page, "texts");
      await textAt("Africa").getByRole("button", { name: "Send it to the plenary" }).click();
      const send = dialog().getByRole("button", { name: "Send it to the plenary" });
      const item = dialog().getByRole("radio").last();
      await item.waitFor();
      expect(await send.isDisabled()).toBe(true);
      await item.check();
      plenaryItem = await item.locator("xpath=..").locator("bdi").innerText();
      await expectAccessible(page, "the choice of the plenary's item");
      await send.click();
      await textAt("Africa").getByText("Sent to the plenary").waitFor();
      await textAt("Plenary")
        .getByText(/cannot be voted on without a checked translation: Arabic, French and Spanish/)
        .waitFor();
    });

    await step("it is translated into Arabic, and what was typed survives a reload", async () => {
      await textAt("Plenary").getByRole("link", { name: "Translate into Arabic" }).click();
      await translate("Arabic");
      await page.getByText("To Arabic, 1 of 1 paragraphs done").waitFor();
      await page.reload();
      await page.getByText(TRANSLATIONS.Arabic[1]).waitFor();
      await file();
    });

    await step("the text is translated into the other languages", async () => {
      for (const language of ["French", "Spanish"] as const) {
        await page.getByRole("link", { name: `Translate into ${language}` }).click();
        await page.getByText(`To ${language}, 0 of 1 paragraphs done`).waitFor();
        await translate(language);
        await file();
      }
      await page.getByRole("link", { name: "All texts" }).click();
      await textAt("Plenary").getByText("Proposed · checked in all languages").waitFor();
    });

    await step("the plenary endorses it", endorse);

    await step("the secretariat publishes it in the conclusions", async () => {
      await page.getByRole("link", { name: "Conclusions", exact: true }).click();
      await page.getByRole("textbox", { name: "French" }).fill("La conférence,");
      await expectAccessible(page, "the draft of the conclusions");
      const save = page.getByRole("button", { name: "Save the draft" });
      environment.network.stall();
      await save.click();
      await page.getByRole("textbox", { name: "Spanish" }).fill("La conferencia,");
      environment.network.restore();
      await eventually("the first draft is saved", () => save.isEnabled());
      await expectValue(() => page.getByRole("textbox", { name: "Spanish" }).inputValue(), "La conferencia,");
      await expectCount(page.getByText("Somebody else has changed the draft meanwhile."), 0);
      await save.click();
      await page.getByRole("button", { name: "Publish the conclusions …" }).click();
      await dialog().getByText("All participants can then read 1 text.").waitFor();
      await dialog()
        .getByRole("list", { name: /still undecided/ })
        .getByText("One calendar of training")
        .first()
        .waitFor();
    });

    await step("but not a draft that somebody has changed since", async () => {
      const publish = dialog().getByRole("button", { name: /^Publish without/ });
      await changeConclusions();
      await publish.click();
      await dialog().getByText("Somebody else was faster", { exact: false }).waitFor();
      await dialog().getByRole("button", { name: "Back" }).click();
      await eventually("the page shows the other draft", async () => {
        return (await page.getByRole("textbox", { name: "French" }).inputValue()) === "La conférence conclut :";
      });
      await page.getByRole("button", { name: "Publish the conclusions …" }).click();
      await publish.click();
      await page.getByRole("link", { name: "Open the conclusions" }).waitFor();
    });

    await step("a delegate reads them in French", async () => {
      const delegate = await environment.visit("demo-delegate-zm", "/", { language: "fr", width: 360 });
      await delegate.page.getByRole("link", { name: /^Conclusions/ }).click();
      await delegate.page.getByText("La conférence conclut :").waitFor();
      await delegate.page.getByRole("heading", { name: TRANSLATIONS.French[0] }).waitFor();
      await delegate.page.getByText(TRANSLATIONS.French[1]).waitFor();
      await expectAccessible(delegate.page, "the conclusions");
      await expectNoSidewaysScroll(delegate.page, "the conclusions");
      await delegate.page.goto(delegate.page.url().replace("/fr/", "/en/"));
      await delegate.page.getByText("In the original language").first().waitFor();
      await delegate.page.getByText("La conférence conclut :").waitFor();
      await delegate.context.close();
    });
  }, 120_000);

  /** Another member of the secretariat changes the French preamble. */
  async function changeConclusions(): Promise<void> {
    const colleague = await environment.client("demo-secretariat");
    const query = `query ($id: ID!) { conference(id: $id) {
      recommendations(filterBy: { state: [ENDORSED] }) { nodes { id } } conclusionsDocument { version }
    } }`;
    const { recommendations, conclusionsDocument } = (await colleague.send(query, { id: conferenceId })).data
      .conference;
    await colleague.mutate("arrangeConclusions", {
      conferenceId,
      expectedVersion: conclusionsDocument.version,
      recommendationIds: recommendations.nodes.map(({ id }: any) => id),
      preamble: [{ locale: "FR", text: "La conférence conclut :" }],
    });
  }

  async function endorse(): Promise<void> {
    const plenary = await loadPlenary(environment);
    await openSitting(plenary);
    const { data } = await plenary.chair.send(
      "query ($id: ID!) { roundTable(id: $id) { agendaItems { id title recommendations { id title } } } }",
      { id: plenary.id },
    );
    const agendaItem = data.roundTable.agendaItems.find((one: any) =>
      one.recommendations.some(({ title }: any) => title === TITLE),
    );
    expect(agendaItem.title).toBe(plenaryItem);
    const text = agendaItem.recommendations.find(({ title }: any) => title === TITLE);
    await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId: agendaItem.id });
    const ballotId = await plenary.openBallot(text.id, { mode: "RECORDED" });
    await plenary.castVotes(ballotId, { ZM: "FOR", GH: "FOR", FR: "FOR" });
    await plenary.mutateAsChair("closeBallot", { ballotId });
    await plenary.mutateAsChair("declareDecision", { ballotId });
    await eventually("the page shows the decision", async () =>
      (await textAt("Plenary").innerText()).includes("Adopted"),
    );
  }

  it("are merged in the plenary, with identical paragraphs once", async () => {
    await page.goto(`${environment.origin}/en/conference/${conferenceId}/texts`);
    await page.getByRole("link", { name: "Merge texts" }).click();
    await page.getByRole("checkbox", { name: "Regional partnerships on an equal footing" }).check();
    await page.getByRole("checkbox", { name: "One calendar of training" }).check();
    await page.getByText("The same in One calendar of training").first().waitFor();
    const operative = page.locator(".merge-result li").filter({ hasText: /^\d/ });
    await operative.first().waitFor();
    const before = await operative.allInnerTexts();
    await page.getByRole("button", { name: "Move down: Paragraph 1" }).click();
    await eventually("the paragraphs have changed places", async () => {
      const [first] = await operative.allInnerTexts();
      return first === before[1]!.replace("2.", "1.");
    });
    await expectAccessible(page, "merging texts");
    await page.getByRole("textbox", { name: "Title" }).fill("Partnerships and training");
    const columns = page.locator(".merge-columns > section");
    const first = await operative.first().innerText();
    const third = page.getByRole("checkbox", { checked: false }).first();
    const symbol = await third.locator("xpath=..").locator("bdi").innerText();
    await third.check();
    await eventually("the third text is there", async () => (await columns.count()) === 3);
    expect(await operative.first().innerText()).toBe(first);
    await expectValue(() => page.getByRole("textbox", { name: "Title" }).inputValue(), "Partnerships and training");
    await page.getByRole("checkbox", { name: symbol }).uncheck();
    await eventually("it is no longer there", async () => (await columns.count()) === 2);
    await page.getByRole("button", { name: "Merge these texts …" }).click();
    await dialog().getByRole("radio").first().check(); // The two texts stand under different items.
    await dialog().getByRole("button", { name: "Merge them" }).click();
    await page
      .getByRole("listitem")
      .filter({ hasText: "Partnerships and training" })
      .getByText("the title is not translated")
      .waitFor();
    await page.getByRole("region", { name: "Plenary" }).getByText("Partnerships and training").waitFor();
    await expectCount(page.getByText("Merged into another text"), 2);
  });

  it("keep what was typed when somebody revises the text, and show what has changed", async () => {
    const textId = await africa.propose(itemId, "gh", "Mobile teams");
    await page.goto(`${environment.origin}/en/conference/${conferenceId}/texts/${textId}/ar`);
    await translate("Arabic");
    await page.getByText("To Arabic, 1 of 1 paragraphs done").waitFor();
    const revision = { recommendationId: textId, expectedVersion: 1, text: "Recommends all that “Mobile teams” says." };
    await (await africa.delegate("gh")).mutate("reviseRecommendation", revision);
    await page.getByText(/The original was revised after it was translated. Changed: Paragraph 1/).waitFor();
    const field = page.getByRole("textbox", { name: "Paragraph 1: Arabic" });
    await expectValue(() => field.inputValue(), TRANSLATIONS.Arabic[1]);
    expect(await field.getAttribute("dir")).toBe("rtl");
    await page.locator("ins", { hasText: "all" }).waitFor();
    await expectAccessible(page, "a translation");
    await page.getByRole("button", { name: "Next paragraph" }).click();
    await file();
    const amendment = { kind: "ADD", paragraphKind: "OPERATIVE", text: "Encourages joint exercises." };
    const proposal = { recommendationId: textId, expectedVersion: 2, ...amendment };
    await (await africa.delegate("ke")).mutate("proposeAmendment", proposal);
    await page.getByRole("textbox", { name: "Kenya adds a paragraph" }).fill("تشجّع التدريبات المشتركة.");
    await page.getByRole("button", { name: "File the translation" }).click();
    await page.getByRole("listitem").filter({ hasText: "Kenya adds" }).locator(".both-done svg").waitFor();
    await expectAccessible(page, "the translation of an amendment");
  });

  it("count the amendments that are not translated, and start a changed title from its earlier translation", async () => {
    const recommendationId = await africa.propose(itemId, "gh", "Shared lines");
    const [staff, kenya] = [await environment.client("demo-secretariat"), await africa.delegate("ke")];
    const { currentVersion } = await recommendationOf(
      staff,
      recommendationId,
      "currentVersion { paragraphs { paragraphId } }",
    );
    const paragraphs = currentVersion.paragraphs.map((one: object) => ({ ...one, text: "Texte." }));
    const ofText = { recommendationId, expectedVersion: 1 };
    const translation = { ...ofText, locale: "FR", title: "Lignes partagées", paragraphs, isConformed: true };
    await expectSuccess(staff.mutateAsRead("fileTranslation", translation));
    await page.goto(new URL(`/en/conference/${conferenceId}/texts`, page.url()).href);
    const line = page.getByRole("listitem").filter({ hasText: "Shared lines" }).locator("p");
    await line.waitFor();
    const retitle = async (title: string): Promise<string> =>
      (await expectSuccess(kenya.mutate("proposeAmendment", { ...ofText, title }, "amendment { id }"))).amendment.id;
    const [translated, amendmentId] = [await retitle("Shared cables"), await retitle("Common lines")];
    const words = { amendmentId: translated, locale: "FR", text: "Câbles partagés" };
    await expectSuccess(staff.mutateAsRead("fileAmendmentTranslation", words));
    await expectText(
      line,
      /^Proposed · 2 amendments are not translated: Arabic and Spanish · 1 amendment is not translated: French$/,
    );
    await expectSuccess(africa.chair.mutateAsRead("agreeAmendment", { amendmentId }));
    await page.getByRole("link", { name: "Translate into French: Common lines" }).click();
    await expectValue(() => page.getByRole("textbox", { name: "Title: French" }).inputValue(), "Lignes partagées");
    await expectText(page.locator("[data-title] ins"), "Common");
  });

  it("show both wordings if two people translate the same paragraph", async () => {
    const textId = await africa.propose(itemId, "gh", "Joint patrols");
    await page.goto(`${environment.origin}/en/conference/${conferenceId}/texts/${textId}/fr`);
    const [title, mine] = TRANSLATIONS.French;
    await translate("French");
    await page.getByText("Not filed yet.", { exact: false }).waitFor();
    const query = "query ($id: ID!) { recommendation(id: $id) { currentVersion { paragraphs { paragraphId } } } }";
    const colleague = await environment.client("demo-secretariat");
    const { currentVersion } = (await colleague.send(query, { id: textId })).data.recommendation;
    const [{ paragraphId }] = currentVersion.paragraphs;
    const theirs = "Recommande des patrouilles communes.";
    const translation = { recommendationId: textId, expectedVersion: 1, locale: "FR", isConformed: false, title };
    await colleague.mutateAsRead("fileTranslation", { ...translation, paragraphs: [{ paragraphId, text: theirs }] });
    await page.getByText(theirs).waitFor();
    await expectValue(() => page.getByRole("textbox", { name: "Paragraph 1: French" }).inputValue(), mine);
    await expectAccessible(page, "two translations of one paragraph");
    await page.getByRole("button", { name: "Use this one" }).click();
    await page.getByRole("button", { name: "Next paragraph" }).click();
    await file();
    await page.getByText(theirs).waitFor();
    await expectCount(page.getByText(mine), 0);
  });
});
