// Covers: pages/facilitator/ features/chair/ features/breakout/board features/ending/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Browser } from "playwright-core";
import { endMeetings } from "../support/meeting.js";
import { step } from "../support/step.js";
import { filledButton, named } from "./chair-page.js";
import { choose, send } from "./delegate-round-table.js";
import { describeInBrowser, expectCount, expectText, expectValue, launchBrowser } from "./environment.js";
import { Room, type Way } from "./four-steps/room.js";
import { countInSight, isWhollyInSight } from "./in-sight.js";

const WORDS = {
  en: {
    item: "Stolen vehicles",
    question: "What stops you from recovering stolen vehicles?",
    ideas: [
      "Our requests go unanswered for weeks.",
      "Border posts cannot search at night.",
      "Courts release the car before the proof arrives.",
      "Recovered cars stay listed as stolen.",
    ],
    topics: ["Slow replies", "Database access"],
    sentences: [
      "Urges bureaus to answer requests within ten days;",
      "Recommends that border posts can search the database at all hours.",
    ],
    numbers: ["ten", "twenty", "five"],
  },
  ar: {
    item: "المركبات المسروقة",
    question: "ما الذي يمنعكم من استعادة المركبات المسروقة؟",
    ideas: [
      "تبقى طلباتنا دون رد لأسابيع.",
      "لا تستطيع المعابر البحث ليلًا.",
      "تفرج المحاكم عن السيارة قبل وصول الدليل.",
      "تبقى السيارات المستعادة مسجلة كمسروقة.",
    ],
    topics: ["بطء الردود", "قاعدة البيانات"],
    sentences: [
      "يحث المكاتب على الرد على الطلبات خلال عشرة أيام؛",
      "يوصي بتمكين المعابر من البحث في قاعدة البيانات في كل وقت.",
    ],
    numbers: ["عشرة", "تسعة", "خمسة"],
  },
} as const;

const WAYS: [string, Way][] = [
  ["with a mouse", { language: "en", viewport: { width: 1366, height: 768 }, isByKeyboard: false }],
  ["by keyboard, in Arabic, at 200 %", { language: "ar", viewport: { width: 683, height: 384 }, isByKeyboard: true }],
];

describeInBrowser("the chair's four steps, from an empty meeting", () => {
  let browser: Browser;
  beforeAll(async () => void (browser = await launchBrowser()));
  afterEach(async () => {
    for (const context of browser.contexts()) await context.close();
    await endMeetings();
  });
  afterAll(() => browser?.close());

  it.each(WAYS)(
    "lead from ideas to the report %s",
    async (_, way) => {
      const room = new Room(browser, way);
      const chair = await room.start();
      const { t, phones } = room;
      const { item, question, ideas, topics, sentences, numbers } = WORDS[way.language];
      const locale = way.language.toUpperCase();
      const isLaptop = !way.isByKeyboard;
      const expectStep = async (name: string): Promise<void> => {
        await expectText(chair.locator(".stages [aria-current=step]"), t(`stage.${name}`));
        await room.expectHelp(name);
      };
      const vote = async (where: string): Promise<void> => {
        for (const [index, phone] of phones.entries()) {
          await choose(phone, index < 2 ? "FOR" : "AGAINST");
          await send(phone);
        }
        await chair
          .locator("#delegations-title", { hasText: named(t("tally.voted", { voted: 3, eligible: 3 })).name })
          .waitFor({ state: "attached" });
        await room.inspect(where);
        await room.takeStep(t("close.now"));
        await room.takeStep(t("steps.announce"));
      };
      let adopted = "";

      await step("three countries join", async () => {
        await chair.getByLabel(t("start.name")).first().fill(item);
        await chair.locator("main textarea").fill(item);
        await chair.getByLabel(t("start.chairName")).fill("Ada Banda");
        await chair
          .getByRole("group", { name: t("start.how") })
          .getByRole("radio")
          .nth(1)
          .check();
        await room.press(chair.getByRole("button", { name: t("start.send") }));
        for (const country of ["SN", "ZM", "KE"]) await room.join(country);
        await filledButton(chair, t("joining.admit", { count: 3 })).waitFor();
        await room.inspect("the lobby");
        await room.expectHelp("open-the-meeting");
        await room.takeStep(t("joining.admit", { count: 3 }));
        await room.takeStep(t("action.openMeeting"));
        await chair.evaluate("counts = { clicks: 0, dialogs: 0 }");
      });

      await step("ideas", async () => {
        await chair.locator(".new-question input:focus").waitFor();
        await chair.keyboard.insertText(question);
        await room.inspect("a new item");
        await room.takeStep(t("board.ask.title"));
        for (const phone of phones) await phone.getByText(question).first().waitFor();
        const breakoutId = (await room.item("breakout { id }")).breakout.id;
        for (const [index, body] of ideas.entries())
          await room.asDelegate(index % 3, "postIdea", { breakoutId, body, locale, kind: "CHALLENGE" });
        const loose = chair.locator(".ungrouped .idea");
        for (const index of ideas.keys()) {
          await expectCount(loose, ideas.length - index);
          await room.press(loose.first());
          await chair.locator(".move-menu input:focus").waitFor();
          await chair.keyboard.type(`${topics[(index + 1) % 2]}\n`);
        }
        await chair.locator(".ungrouped > p:focus").waitFor();
        await room.inspect("the ideas");
      });

      await step("priorities", async () => {
        await room.takeStep(t("board.step.askForPriorities"));
        await expectStep("priorities");
        const { breakout } = await room.item("breakout { ranking { id } topics { id } }");
        for (const index of phones.keys())
          await room.asDelegate(index, "namePriorities", {
            rankingId: breakout.ranking.id,
            topicIds: [breakout.topics[(index + 1) % 2].id],
          });
        await expectText(chair.locator(".board-ranking .figures"), /3.*3/);
        await room.takeStep(t("board.closeRanking"));
        await filledButton(chair, t("steps.writeText")).waitFor();
        await room.inspect("the priorities");
      });

      await step("Back shows the step before, also after a reload", () =>
        room.withoutCounting(async () => {
          await chair.goBack();
          await chair.reload();
          await filledButton(chair, t("steps.backTo", { step: t("stage.priorities") })).waitFor();
          await expectStep("ideas");
          await chair.goForward();
          await expectStep("priorities");
        }),
      );

      await step("two sentences", async () => {
        await room.takeStep(t("steps.writeText"));
        const editor = chair.locator("main textarea:focus");
        await editor.waitFor();
        await filledButton(chair, t("steps.typeText")).waitFor();
        await chair.keyboard.insertText(sentences.join("\n\n"));
        await filledButton(chair, `${t("steps.showText")} …`).waitFor();
        // Undo would discard these words. It also ends by itself, so the test waits only for the effects of this frame.
        await chair.evaluate(
          "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done))))",
        );
        expect(await chair.locator(".last-change button").count()).toBe(0);
        if (isLaptop) {
          const lines = await editor.evaluate((field: any) => (field.clientHeight - 16) / 24);
          expect([lines >= 12, await isWhollyInSight(editor)]).toEqual([true, true]);
        }
        await room.inspect("the editor");
        await room.withoutCounting(async () => {
          await room.showStep("vote");
          await expectText(chair.locator("main"), t("text.onlyDraft"));
          await room.showStep("text");
          await expectValue(() => chair.locator("main textarea").inputValue(), sentences.join("\n\n"));
        });
        await room.takeStep(`${t("steps.showText")} …`);
        await room.confirm(t("steps.showText"));
        await expectText(chair.locator(".in-focus"), sentences[0]);
      });

      await step("two rival changes", async () => {
        const [text] = (await room.item("recommendations { id currentVersion { paragraphs { paragraphId } } }"))
          .recommendations;
        const change = {
          recommendationId: text.id,
          expectedVersion: 1,
          kind: "REPLACE",
          ...text.currentVersion.paragraphs[0],
        };
        for (const index of [0, 1])
          await room.asDelegate(index, "proposeAmendment", {
            ...change,
            text: sentences[0].replace(numbers[0], numbers[index + 1]!),
          });
        await expectCount(chair.locator(".change-card"), 2);
        adopted = await chair.locator("[data-next] .change-card-words > bdi").innerText();
        const label = t("drafting.step.vote", { change: t("drafting.quoted", { words: adopted }) });
        await filledButton(chair, label).waitFor();
        await room.inspect("the changes");
        const { controls, words } = await countInSight(chair);
        // Each country in the list of people also has its menu.
        expect(controls).toBeLessThanOrEqual(26 + room.phones.length);
        expect(words).toBeLessThanOrEqual(140);
        await room.takeStep(label);
        await vote("the vote on a change");
        await expectStep("text");
        const rival = numbers.slice(1).find((number) => number !== adopted);
        await room.takeStep(`${t("drafting.step.drop", { change: t("drafting.quoted", { words: rival }) })} …`);
        await room.confirm(t("deciding.lapse"));
        for (const number of [1, 2]) await room.takeStep(t("drafting.step.mark", { number }));
      });

      await step("the vote", async () => {
        await room.takeStep(t("steps.voteOnText"));
        await expectStep("vote");
        await expectText(phones[0]!.locator("main"), sentences[1]);
        await vote("the vote on the text");
        await expectCount(chair.locator(".stages [data-finished]"), 4);
        await room.inspect("the result");
        expect(await chair.evaluate("counts")).toEqual({ clicks: isLaptop ? 20 : 0, dialogs: 2 });
      });

      await step("the ending", async () => {
        await room.takeStep(t("action.endMeeting"));
        await room.confirm(t("closeSitting.send"));
        await expectText(chair.locator(".ending"), sentences[0].replace(numbers[0], adopted));
        for (const page of [chair, phones[0]!]) await expectText(page.locator(".ending"), topics[1]);
        await room.inspect("the ending");
        await room.expectHelp("end-the-meeting");
        const [download] = await Promise.all([chair.waitForEvent("download"), room.press(filledButton(chair))]);
        expect(download.suggestedFilename()).toMatch(/\.pdf$/);
        await room.showStep("vote");
        await expectText(chair.locator(".after-result"), t("annulment.ended"));
      });

      expect([...room.places]).toHaveLength(1);
      expect(room.errors).toEqual([]);
    },
    300_000,
  );
});
