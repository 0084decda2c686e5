// Covers: extensions/consultation/ domain/conference/checks/consultation
// Covers: features/consultation/ pages/consultation/ pages/secretariat/consultation/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { buildConference } from "../support/conference.js";
import { importConsultation, KNOWN_ANSWERS } from "../support/consultation-world.js";
import { expectSuccess } from "../support/presentation.js";
import { step } from "../support/step.js";
import { answerConsultation, askConsultation, pressFilled } from "./consultation-page.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectTexts,
  expectValue,
  openEnvironment,
  type TestEnvironment,
  type Visit,
} from "./environment.js";

const PHONE = { width: 360 };
const ARABIC = { width: 360, language: "ar" } as const;

describeInBrowser("the consultation page", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterEach(() => expect(environment.errors).toEqual([]));
  afterAll(() => environment?.close());

  const visitor = (id: string, codes: ReadonlyMap<string, string>) => async (ref: string, visit?: Visit) =>
    (await environment.visit(codes.get(ref)!, `/conference/${id}/consultation`, visit)).page;
  const press = (page: Page, name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
  const box = (page: Page, name: string): Locator => page.getByRole("textbox", { name, exact: true });
  const expectFocus = (target: Locator): Promise<void> => expectCount(target.and(target.page().locator(":focus")), 1);
  const expectUsable = async (page: Page, where: string): Promise<void> => {
    await expectAccessible(page, where);
    await expectNoSidewaysScroll(page, where);
  };

  it("leads the secretariat to each field that is wrong, by keyboard, and keeps what was written", async () => {
    const { id, codes } = await buildConference(environment.server);
    const desk = await visitor(id, codes)("secretariat", PHONE);
    const save = (): Promise<void> => desk.getByRole("button", { name: "Save the consultation" }).press("Enter");
    await desk.getByRole("button", { name: "Prepare a consultation" }).press("Enter");
    await expectFocus(box(desk, "Title"));
    await expectCount(desk.locator("textarea:visible"), 1);
    await desk.getByLabel("How delegations answer").selectOption("CHOICE");
    await save();
    await expectCount(desk.locator('[aria-invalid="true"]'), 4);
    await expectUsable(desk, "the form with problems");
    for (const [field, value] of [
      [box(desk, "Title"), "Wishes"],
      [desk.getByLabel("Answer by"), "2001-01-01"],
      [desk.getByLabel("Answer by"), "2099-03-15"],
      [box(desk, "Question 1"), "How often?"],
      [box(desk, "Options (one per line)"), "Yearly\nMonthly"],
    ] as const) {
      await save();
      await expectFocus(field);
      await field.fill(value);
    }

    const fold = desk.locator("summary", { hasText: "Question 1" });
    const french = box(desk, "Options (one per line) in French");
    await fold.press("Enter");
    await french.fill("Chaque mois");
    await fold.press("Enter");
    await save();
    await expectFocus(french);
    await desk.getByText("Write as many lines as the original has (2)").waitFor();
    await french.fill("Chaque année\nChaque mois");
    await desk.getByRole("button", { name: "Add a question" }).press("Enter");
    await expectFocus(box(desk, "Question 2"));
    await desk.keyboard.type("How useful?");
    await desk.getByLabel("How delegations answer").last().selectOption("SCALE");
    await save();
    await desk.getByText("1 is the lowest, 5 the highest.").waitFor();
    await expectUsable(desk, "the prepared consultation");

    await press(desk, "Change the questions");
    await fold.click();
    await expectValue(() => french.inputValue(), "Chaque année\nChaque mois");
    await expectValue(() => box(desk, "What 1 means (optional)").inputValue(), "");
    const arabic = await visitor(id, codes)("secretariat", ARABIC);
    await press(arabic, "تغيير الأسئلة");
    await arabic.locator("summary", { hasText: "السؤال 1" }).click();
    await expectUsable(arabic, "the form in Arabic");
  }, 90_000);

  it("submits what a delegation has typed, and loses no word of anybody", async () => {
    const conference = await buildConference(environment.server, { furtherDelegates: ["ADVISER"] });
    const visit = visitor(conference.id, conference.codes);
    const desk = await visit("secretariat");
    const [EXPECT, MATTERS, USEFUL] = ["What do you expect?", "What matters most?", "How useful?"];

    await step("the secretariat asks by the filled button, and gives more time", async () => {
      await askConsultation(desk, {
        title: "The next conference",
        answerBy: "2099-12-31",
        questions: [
          { text: EXPECT },
          { text: MATTERS, kind: "RANK", options: ["Speed", "Trust"] },
          { text: USEFUL, kind: "SCALE", options: ["Not at all", "Very"] },
        ],
      });
      await press(desk, "Give more time");
      await press(desk, "Give more time");
      await desk.getByText("Choose a later time than before.").waitFor();
      await desk.getByLabel("Answer by").fill("2100-12-31");
      await press(desk, "Give more time");
      await desk.getByText("Answer by 31 Dec 2100").waitFor();
      await expectTexts(desk.locator(".button.is-main"), ["Back to the overview"]);
      await expectUsable(desk, "the open consultation");
    });

    await step("a head submits with one tap", async () => {
      const page = await visit("head-ke", PHONE);
      await answerConsultation(page, { [EXPECT]: "Contacts. ", [MATTERS]: ["Speed"], [USEFUL]: ["4"] });
      await expectTexts(page.locator(".consultation-answer"), ["Contacts.", "1. Speed", "4 / 5"]);
      await expectUsable(page, "the submitted answer");
      const arabic = await visit("head-ng", ARABIC);
      await box(arabic, EXPECT).waitFor();
      await expectUsable(arabic, "the questions in Arabic");
    });

    const phone = await visit("head-zm", PHONE);
    const laptop = await visit("adviser-zm");
    const submit = phone.getByRole("button", { name: "Submit the answer" });
    const saveOnLaptop = async (): Promise<void> => {
      await pressFilled(laptop, "Save for my colleagues");
      await laptop.getByText("Saved. Your colleagues see it").waitFor();
    };

    await step("an adviser, who sees who submits, is faster with the same question", async () => {
      await laptop.getByText(/Who can submit .*Head of ZM/).waitFor();
      await box(phone, EXPECT).fill("Training for officers.");
      await box(laptop, EXPECT).fill("Better databases.");
      await saveOnLaptop();
      await submit.press("Enter");
      const notice = phone.getByRole("alert").filter({ hasText: "A colleague has changed this answer" });
      await notice.getByText("Better databases.").waitFor();
      await expectFocus(notice);
      await expectValue(() => box(phone, EXPECT).inputValue(), "Training for officers.");
      await expectUsable(phone, "the notice about a colleague");
      await box(phone, EXPECT).fill("Better databases. Training for officers.");
      await press(phone, "Continue with my version");
    });

    await step("the head does not submit what the adviser writes under another question at that moment", async () => {
      const held = Promise.withResolvers<void>();
      const sent = Promise.withResolvers<void>();
      await phone.route("**/graphql", async (route) => {
        if (route.request().postData()?.includes("DelegateSaveAnswerPart")) {
          sent.resolve();
          await held.promise;
        }
        await route.continue();
      });
      await submit.click();
      await sent.promise;
      await press(laptop, "2");
      await saveOnLaptop();
      held.resolve();
      await expectCount(phone.getByRole("button", { name: "2", pressed: true }), 1);
      await phone.getByText("Not sent, because a colleague has changed the answer.").waitFor();
      await phone.unrouteAll({ behavior: "wait" });
    });

    await step("a response is lost, and the second tap submits", async () => {
      await press(phone, "Trust");
      await box(laptop, EXPECT).fill("A late idea.");
      await phone.route("**/graphql", async (route) => {
        if (!route.request().postData()?.includes("DelegateSaveAnswerPart")) return route.continue();
        await route.fetch();
        await route.abort();
      });
      await submit.click();
      await phone.getByText("No answer from the server.").waitFor();
      await phone.unrouteAll({ behavior: "wait" });
      await answerConsultation(phone, {});
      await laptop.reload();
      await laptop.getByText("You had not saved these words").waitFor();
      await laptop.getByText("A late idea.").waitFor();
      await press(laptop, "Delete these words");
      await laptop.getByText("A late idea.").waitFor({ state: "detached" });
    });

    await step(
      "changes that are not submitted at the close do not count, and what was not saved stays readable",
      async () => {
        await press(phone, "Change the answer");
        await box(phone, EXPECT).fill("Second thoughts.");
        await press(phone, "Save for my colleagues");
        await phone.getByText("Saved. Your colleagues see it").waitFor();
        await box(phone, EXPECT).fill("Third thoughts.");
        await press(desk, "Close the consultation …");
        await pressFilled(desk, "Close the consultation");
        await desk.getByText("2 delegations have answered.").waitFor();
        await phone.getByText("Its later changes were not submitted").waitFor();
        await phone.getByText("Third thoughts.").waitFor();
        await desk.getByText("Zambia").click();
        await expectTexts(desk.locator("details[open] dd"), [
          "Better databases. Training for officers.",
          "1. Trust",
          "2 / 5",
        ]);
      },
    );

    await step("two colleagues file themes at the same time, and no theme is lost", async () => {
      await press(desk, "Add a theme");
      await pressFilled(desk, "Save the themes");
      await desk.getByText("Write a title, or remove the theme.").waitFor();
      await box(desk, "Theme 1").fill("Training");
      await desk.getByRole("checkbox", { name: "Training" }).check();
      const colleague = await conference.as("secretariat");
      const { data } = await colleague.send(`{ conference(id: "${conference.id}") { consultations { id version } } }`);
      const { id: consultationId, version: expectedVersion } = data.conference.consultations[0];
      await colleague.mutate("fileThemes", {
        consultationId,
        expectedVersion,
        themes: [{ title: "Databases", delegationIds: [] }],
      });
      await pressFilled(desk, "Save the themes");
      await desk.getByText("A colleague has saved themes since you began.").waitFor();
      await expectUsable(desk, "the themes");
      await pressFilled(desk, "Save the themes");
      await expectBars(desk, "Themes", ["Training 1", "Databases 0"]);
      await expectTexts(desk.locator(".button.is-main"), ["Publish the results …"]);
    });
  }, 180_000);

  it("proposes totals, which readers get as bars without regions, and the secretariat keeps its view", async () => {
    const { conferenceId, codes } = await importConsultation(environment.server, KNOWN_ANSWERS);
    const visit = visitor(conferenceId, codes);
    const desk = await visit("secretariat");
    await pressFilled(desk, "Publish the results …");
    await expectBars(desk, "How often?", ["Yearly 15", "Monthly 17"]);
    await expectUsable(desk, "the choice of figures");
    await desk.getByRole("radio", { name: "Totals, without regions" }).press("ArrowDown");
    await expectBars(desk, "How often?", ["Yearly at least 12", "Monthly not shown"]);
    await desk.keyboard.press("ArrowUp");
    await pressFilled(desk, "Publish the results");
    await desk.getByText("The participants see: Totals, without regions.").waitFor();
    await expectTexts(question(desk, "How often?").locator(".consultation-regions").first().locator("li"), [
      "Africa 12",
      "Europe 3",
    ]);
    await desk.getByText("Canada").click();
    await desk.getByText("Wishes of CA").waitFor();
    await expectUsable(desk, "the view of the secretariat");
    await desk.getByLabel("Show what the participants see").check();
    await expectBars(desk, "Themes", ["Training 15", "Databases 6"]);

    const phone = await visit("head-zm", ARABIC);
    await expectBars(phone, "How often?", ["Yearly 15", "Monthly 17"]);
    await expectCount(phone.locator(".consultation-regions"), 0);
    const bar = question(phone, "How often?").locator(".consultation-bar").first();
    const [whole, part] = [(await bar.boundingBox())!, (await bar.locator("i").boundingBox())!];
    expect(part.width / whole.width).toBeCloseTo(15 / 32);
    await expectUsable(phone, "the results in Arabic");

    for (const page of [desk, phone]) {
      await page.emulateMedia({ media: "print", colorScheme: "dark" });
      await expectCount(page.locator(":is(button, a, input, summary, nav):visible"), 0);
      await expectCount(page.locator(".consultation-bars:visible"), 4);
    }
  }, 90_000);

  it("marks regional figures “at least”, and names other regions only beside a region", async () => {
    const { conferenceId, consultationId, codes, as } = await importConsultation(environment.server, KNOWN_ANSWERS);
    await expectSuccess(
      (await as("secretariat")).mutate("publishThemes", { consultationId, expectedVersion: 1, figures: "REGIONS" }),
    );
    const page = await visitor(conferenceId, codes)("head-org", PHONE);
    await expectBars(page, "Themes", ["Training at least 12", "Databases at least 6"]);
    await expectTexts(question(page, "Themes").locator(".consultation-regions li"), ["Africa 12"]);
    await expectUsable(page, "the regional figures");
  }, 60_000);
});

const question = (page: Page, name: string): Locator =>
  page.locator(".consultation-results > div").filter({ has: page.getByRole("heading", { name }) });

/** Expects the label and the number of each bar. */
const expectBars = (page: Page, name: string, bars: readonly string[]): Promise<void> =>
  expectValue(
    async () =>
      (await question(page, name).locator(".consultation-figure").allTextContents()).join().replaceAll(/ +/g, " "),
    bars.join(),
  );
