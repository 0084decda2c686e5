// Covers: domain/split/ pages/facilitator/regions/ features/wall/ features/region-step/
import { setupI18n } from "@lingui/core";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { postIdea, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { replaceWords } from "../support/drafting.js";
import { endTimeOf, openMeeting, PLAN, type RegionalItem, split, waitForStep } from "../support/split.js";
import { step } from "../support/step.js";
import { change, idsByCode, read } from "../support/structure.js";
import { compiled, messagesOf } from "../support/web-catalogues.js";
import { filledButton, named } from "./chair-page.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

const REGIONS = { Silent: "AR BR PE", Busy: "KE ZM GH", Mixed: "FR DE IT", Few: "JP TH FJ" };
type Name = keyof typeof REGIONS;
const LONG = "Requests for data reach the wrong office, and nobody tells us. ".repeat(8).slice(0, 500).trim();
const WORDS = [
  "Urges bureaus to answer requests to preserve data within 72 hours.",
  "Urges bureaus to answer requests to preserve data within 48 hours.",
  "Calls for a joint operation against scam centres every year.",
  "Invites ports to share their scanners.",
  "Recommends one register of stolen cars.",
];

describeInBrowser("the wall of a split with a plan", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment({ DEMO: "off" })));
  afterAll(() => environment?.close());

  /** Splits a meeting into four regions, and opens its wall. */
  async function openWall(language: "en" | "ar", before?: (meeting: any) => Promise<unknown>) {
    const { server } = environment;
    const meeting = await openMeeting(server, Object.values(REGIONS).join(" "));
    const { chair, heads, conferenceId, roundTableId, agendaItemId } = meeting;
    await before?.(meeting);
    const idOf = await idsByCode(server, conferenceId);
    const input = Object.entries(REGIONS).map(([name, codes]) => ({
      name,
      code: name.toUpperCase(),
      delegationIds: codes.split(" ").map(idOf),
    }));
    const copies = await split(chair, agendaItemId, {
      regions: input,
      question: "What stops you?",
      locale: "EN",
      minutes: 45,
      plan: PLAN,
    });
    const visit = async (): Promise<Page> =>
      (await environment.visit(meeting.accessCode, `/table/${roundTableId}`, { language, width: 1366, height: 768 }))
        .page;
    const page = await visit();
    await expectCount(page.locator("section.wall-card"), 4);
    const i18n = setupI18n({ locale: language, messages: { [language]: compiled(messagesOf("pages", language)) } });
    const at = (name: Name): RegionalItem => copies[name.toUpperCase()]!;
    const headsOf = (name: Name): Client[] => REGIONS[name].split(" ").map((code) => heads[code]!);
    return {
      ...meeting,
      page,
      visit,
      idOf,
      at,
      headsOf,
      t: (key: string, values: Record<string, unknown> = {}): string => i18n._(key, values),
      card: (name: string): Locator => page.getByRole("region", named(name)),
      propose: async (name: Name, title: string, text: string): Promise<string> => {
        const proposed = { agendaItemId: at(name).agendaItemId, title, text, locale: "EN" };
        return (await change(headsOf(name)[0]!, "proposeRecommendation", proposed, "recommendation { id }"))
          .recommendation.id;
      },
      vote: async (name: Name, count = 3): Promise<void> => {
        const { openBallots } = await read(chair, "roundTable", at(name).roundTableId, "openBallots { id }");
        for (const { id: ballotId } of openBallots)
          for (const head of headsOf(name).slice(0, count)) await change(head, "castVote", { ballotId, choice: "FOR" });
      },
      inspect: async (where: string): Promise<void> => {
        await expectAccessible(page, where);
        await expectNoSidewaysScroll(page, where);
      },
    };
  }

  /** Goes to a control with Tab, and presses Enter. */
  async function press(control: Locator, key = "Enter"): Promise<void> {
    const page = control.page();
    await control.and(page.locator(':not([aria-disabled="true"])')).waitFor();
    for (let tabs = 0; (await control.and(page.locator(":focus")).count()) === 0; tabs += 1) {
      expect(tabs).toBeLessThan(80);
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press(key);
  }

  const button = (within: Locator, name: string | RegExp): Locator => within.getByRole("button", named(name));

  it("leads regions at the edges to their results, by keyboard and in Arabic", async () => {
    const wall = await openWall("ar", async ({ chair, conferenceId, roundTableId, heads }) => {
      await change(chair, "changeRules", { conferenceId, quorum: { at: ["OPEN_SITTING"] } });
      await change(chair, "changeConference", { conferenceId, workingLanguages: ["EN", "FR", "AR"] });
      for (const country of ["TH", "FJ"]) await change(heads[country], "checkOut", { roundTableId });
    });
    const { page, chair, heads, t, card, at, headsOf, propose, vote, inspect } = wall;
    const dialog = page.getByRole("dialog");
    const says = (name: Name, key: string, values?: Record<string, unknown>): Promise<void> =>
      expectValue(
        async () => (await card(name).innerText()).replace(/[\u2068\u2069]/g, ""),
        expect.stringContaining(t(key, values)),
      );
    const working: Name[] = ["Busy", "Mixed", "Few"];

    await step("ideas without supports are ranked, also without the quorum", async () => {
      await expectText(page.locator(".next-step"), t("regionStep.await.ideas"));
      for (const name of working)
        for (const body of [LONG, "لا توجد نقطة اتصال في الليل", "Les délais sont trop longs."])
          await postIdea(headsOf(name)[0]!, at(name).breakoutId, body);
      await says("Silent", "regionStep.note.tooFewIdeas");
      await says("Few", "regionStep.note.quorum", { count: 1 });
      await inspect("the ideas");
      await press(filledButton(page, t("wall.all.ask", { count: 3 })));
      await expectCount(page.locator('[data-card="ranking"] .wall-titles > li'), 9);
      const { ranking, topics } = await read(chair, "breakout", at("Busy").breakoutId, "ranking { id } topics { id }");
      await change(heads["KE"]!, "namePriorities", { rankingId: ranking.id, topicIds: topics.map(({ id }) => id) });
      await inspect("the priorities");
      await press(filledButton(page, `${t("wall.all.closeRanking", { count: 3 })} …`));
      await expectCount(dialog.locator(".is-warning"), 3);
      await press(button(dialog, t("wall.all.closeRanking", { count: 3 })));
      await says("Busy", "regionStep.note.noText");
      await says("Mixed", "regionStep.note.noAnswers");
      await button(card("Mixed"), t("regionStep.do.askAgain")).waitFor();
      await inspect("the results");
    });

    await step("five texts, a change in another language, and a region that cannot decide", async () => {
      for (const [index, words] of WORDS.entries()) await propose("Busy", `Text ${index + 1}`, words);
      const recommendationId = await propose("Mixed", "Scam centres", WORDS[2]!);
      const proposal = {
        recommendationId,
        expectedVersion: 1,
        locale: "FR",
        paragraphKind: "OPERATIVE",
        text: "Demande un rapport.",
      };
      await change(heads["DE"]!, "proposeInOwnLanguage", proposal);
      await says("Busy", "wall.similar", { first: "Text 1", second: "Text 2" });
      await says("Mixed", "regionStep.note.needsWording", { count: 1 });
      await expectCount(page.locator(".wall-step[data-waiting]"), 0);
      for (const name of working)
        await change(chair, "setBreakoutTimer", { breakoutId: at(name).breakoutId, seconds: 1 });
      await expectCount(page.locator(".wall-step[data-waiting]"), 3);
      await says("Busy", "wall.time.up");
      await expectText(card("Few").locator(".wall-step > button"), t("regionStep.do.askAgain"));
      await inspect("the texts");
      await press(filledButton(page, t("wall.all.voteOnTexts", { count: 1 })));
      await says("Busy", "wall.votes", { count: 5 });
      await expectText(page.locator(".next-step"), t("regionStep.await.votes"));
    });

    await step("a region opens when it has its quorum", async () => {
      await change(heads["TH"]!, "checkIn", { roundTableId: at("Few").roundTableId });
      await press(button(card("Few"), t("regionStep.do.open")));
      await expectValue(
        async () => (await read(chair, "roundTable", at("Few").roundTableId, "splitItem { state }")).splitItem.state,
        "UNDER_DISCUSSION",
      );
      await propose("Few", "Ports", WORDS[3]!);
      await press(button(card("Few"), t("regionStep.do.vote", { count: 1 })));
      await says("Few", "wall.voteOpen");
      await expectValue(() => card("Few").locator(":focus").count(), 1);
    });

    await step("one confirmation closes the votes that can end", async () => {
      await vote("Busy");
      await vote("Few", 1);
      await says("Busy", "regionStep.note.canEnd", { count: 5 });
      await inspect("the votes");
      const label = t("wall.all.end", { count: 1 });
      await press(filledButton(page, `${label} …`));
      await inspect("the confirmation");
      await press(button(dialog, label));
      await says("Busy", "wall.adopted", { count: 5, of: 5 });
      await says("Few", "wall.voteOpen");
    });

    await step("a text waits until its proposal is worded or declined", async () => {
      await card("Mixed")
        .getByRole("link", { name: t("obstacle.proposals.do") })
        .waitFor();
      const fields = "recommendations { waitingProposals { id } }";
      const { recommendations } = await read(chair, "roundTable", at("Mixed").roundTableId, fields);
      for (const { id } of recommendations.flatMap(({ waitingProposals }) => waitingProposals))
        await change(chair, "declineProposal", { proposalId: id });
      await press(button(card("Mixed"), t("regionStep.do.vote", { count: 1 })));
      await says("Mixed", "wall.voteOpen");
      await vote("Mixed");
    });

    await step("the return closes one vote, cancels another, and brings ideas without a ranking", async () => {
      await filledButton(page, `${t("wall.all.end", { count: 1 })} …`).waitFor();
      await press(button(page.locator(".steps"), `${t("split.bringBack")} …`));
      await expectText(dialog.locator("li", { hasText: "Silent" }), t("return.nothing"));
      await expectText(dialog.locator("li", { hasText: "Mixed" }).last(), t("return.bySupport"));
      await inspect("the return");
      await press(button(dialog, t("split.bringBack")));
      // The form asks for the choice.
      await expectCount(dialog.locator("input[type=radio]:focus"), 1);
      await page.keyboard.press("ArrowDown");
      await press(button(dialog, t("split.bringBack")));
      await expectCount(page.locator(".split-wall"), 0);
      const fields = "recommendations { title } priorityTable { rows { cells { count } } }";
      const { recommendations, priorityTable } = await readNode(chair, wall.agendaItemId, "AgendaItem", fields);
      expect(recommendations.map(({ title }) => title).sort()).toEqual([
        "Scam centres",
        ...WORDS.map((_, index) => `Text ${index + 1}`),
      ]);
      expect(priorityTable.rows[0].cells).toHaveLength(3);
      const { ballots } = await read(
        chair,
        "roundTable",
        at("Few").roundTableId,
        "ballots(first: 2) { nodes { state } }",
      );
      expect(ballots.nodes).toEqual([{ state: "CANCELLED" }]);
    });
  }, 240_000);

  it("answers calls, changes the split, and takes the changes of all regions together", async () => {
    const wall = await openWall("en", ({ chair, conferenceId }) =>
      change(chair, "changeRules", {
        conferenceId,
        quorum: { at: ["OPEN_BALLOT"] },
        bodies: [{ kind: "REGIONAL", mode: "CONSENSUS", majority: "CONSENSUS" }],
      }),
    );
    const { page, chair, heads, conferenceId, card, at, headsOf, propose, vote, inspect } = wall;
    const dialog = page.getByRole("dialog");
    const header = page.locator(".split-wall > header");
    const timeOf = (name: Name): Locator => card(name).locator(".wall-time");
    const chooseTime = async (menu: Locator, name: string): Promise<void> => {
      await press(menu.locator("summary"));
      await press(button(menu, name));
    };

    await step("the pen corrects the question everywhere", async () => {
      await press(button(header, "Correct the question"));
      await page.getByLabel("Question for all regions").fill("What slows you down?");
      await inspect("the question");
      await page.keyboard.press("Enter");
      await expectText(header.locator("h1"), "What slows you down?");
      await expectValue(() => page.locator(".split-pen:focus").count(), 1);
      expect((await read(chair, "breakout", at("Few").breakoutId, "question")).question).toBe("What slows you down?");
    });

    await step("the time changes in one region, in all, and for the split", async () => {
      await chooseTime(timeOf("Silent"), "Stop the clock");
      await expectText(timeOf("Silent"), "Clock stopped");
      await chooseTime(header, "2 minutes more");
      await expectText(timeOf("Few"), /Priorities in \W*1[56]:/);
      await chooseTime(timeOf("Few"), "2 minutes less");
      await expectText(timeOf("Few"), /Priorities in \W*1[34]:/);
      await chooseTime(timeOf("Silent"), "Start the clock again");
      await expectText(timeOf("Silent"), /Priorities in \W*1[345]:/);
      await press(header.locator("summary"));
      await page.getByLabel("Minutes left").fill("0");
      await page.keyboard.press("Enter");
      await expectCount(header.locator("input:invalid:focus"), 1);
      await page.getByLabel("Minutes left").fill("2");
      await inspect("the time");
      await page.keyboard.press("Enter");
      await expectText(header, /\b2 minutes left/);
      await chooseTime(header, "No time limit");
      await expectText(header.locator("summary"), "No time limit");
    });

    await step("another laptop withdraws a message", async () => {
      await page.getByLabel("Message to all regions").fill("Five minutes left");
      await page.keyboard.press("Enter");
      await expectText(page.locator(".split-standing"), /On the phones: \W*Five minutes left/);
      const other = await wall.visit();
      await chooseTime(other.locator(".split-standing"), "Withdraw");
      await expectCount(other.locator(".split-standing"), 0);
      await other.close();
      await expectCount(page.locator(".split-standing"), 0);
      await page.getByLabel("Message to all regions").fill("Lunch is served in the garden, behind the main building");
      await page.keyboard.press("Enter");
    });

    await step("a call, an offer and a point of order end on the card", async () => {
      const { roundTableId, agendaItemId } = at("Busy");
      await change(heads["KE"]!, "callChair", { roundTableId, reason: "HELP" });
      await change(heads["GH"]!, "callChair", { roundTableId, reason: "OFFER_TO_LEAD" });
      await change(heads["ZM"]!, "requestFloor", { agendaItemId, kind: "POINT_OF_ORDER" });
      await expectCount(card("Busy").locator(".wall-calls > li"), 3);
      await expectText(card("Busy"), /Waiting for you[^]*Zambia\W* raises a point of order/);
      await inspect("the calls");
      await press(button(card("Busy"), "Done (Kenya)"));
      await press(button(card("Busy"), "Accept (Ghana)"));
      await expectText(card("Busy").locator("footer"), /Lead: \W*Ghana/);
      await press(button(card("Busy"), "Uphold (Zambia)"));
      await dialog.getByRole("textbox").fill("You are right.");
      await press(button(dialog, "Give the ruling"));
      await expectCount(card("Busy").locator("[data-waiting]"), 0);
    });

    await step("an offer to lead can be declined", async () => {
      await change(heads["FJ"]!, "callChair", { roundTableId: at("Few").roundTableId, reason: "OFFER_TO_LEAD" });
      await press(button(card("Few"), "Decline (Fiji)"));
      await expectCount(card("Few").locator("[data-waiting]"), 0);
    });

    await step("a region that gains a member starts from its card", async () => {
      const { region } = await change(chair, "createRegion", { conferenceId, name: "Andes" }, "region { id }");
      await change(chair, "changeDelegation", { delegationId: wall.idOf("PE"), regionId: region.id });
      await expectText(card("Andes"), /Not meeting yet[^]*Peru/);
      await inspect("a late region");
      await press(button(card("Andes"), "Start this region"));
      await expectText(card("Andes"), /0 ideas[^]*Priorities in/);
    });

    await step("the comments are those on the paragraph in focus", async () => {
      const recommendationId = await propose("Silent", "Two parts", `${WORDS[3]}\n\n${WORDS[4]}`);
      const { currentVersion } = await read(
        chair,
        "recommendation",
        recommendationId,
        "currentVersion { paragraphs { paragraphId } }",
      );
      const [first, second] = currentVersion.paragraphs;
      await change(chair, "focusParagraph", { recommendationId, ...first });
      await expectText(card("Silent"), /Paragraph/);
      for (const [index, paragraph] of [first, second, second, second, second, second].entries())
        await change(heads[index % 2 ? "AR" : "BR"]!, "postComment", {
          recommendationId,
          ...paragraph,
          body: `Remark ${index}`,
        });
      await change(heads["AR"]!, "postComment", { recommendationId, body: "On all of it" });
      await expectValue(
        () => card("Silent").locator(".wall-said .wall-words").allTextContents().then(String),
        "On all of it,Remark 0",
      );
      await change(chair, "suspendRoundTable", { roundTableId: at("Silent").roundTableId });
      await button(card("Silent"), "Resume").waitFor();
    });

    await step("changes are agreed or voted on, before the texts", async () => {
      const working: Name[] = ["Busy", "Mixed", "Few"];
      for (const name of working)
        for (const body of ["Cost", LONG]) await postIdea(headsOf(name)[0]!, at(name).breakoutId, body);
      for (const next of ["PRIORITIES", "TEXT"]) {
        await endTimeOf(environment.server, ...working.map(at));
        for (const name of working) await waitForStep(chair, at(name), next);
      }
      for (const name of working) {
        const amendmentId = await replaceWords(
          headsOf(name)[1]!,
          await propose(name, "Scam centres", WORDS[2]!),
          "year",
          "six months",
        );
        await expectText(card(name), "Delegations have a minute to answer");
        const [head, stance] = name === "Mixed" ? [heads["IT"]!, "OPPOSE"] : [headsOf(name)[0]!, "SUPPORT"];
        await change(head, "takePosition", { amendmentId, stance });
        await change(chair, "setBreakoutTimer", { breakoutId: at(name).breakoutId, seconds: 1 });
      }
      await expectText(
        card("Few"),
        /1 change[^]*Waiting for you[^]*Nobody opposes[^]*Thailand[^]*Agree on[^]*six months/,
      );
      await inspect("the changes");
      await press(filledButton(page, "Agree on changes in 2 regions"));
      await press(filledButton(page, "Vote on changes in 1 region"));
      await expectText(card("Mixed"), "Vote open");
      await vote("Mixed");
      await press(filledButton(page, "Vote on the texts in 2 regions"));
      // Only the region with a lead is asked for a consensus.
      await expectText(card("Few"), "Vote open");
      await expectText(card("Busy"), /Consensus[^]*Nobody has objected/);
      const { openBallots } = await read(chair, "roundTable", at("Busy").roundTableId, "openBallots { id }");
      await change(heads["KE"]!, "objectToConsensus", { ballotId: openBallots[0].id });
      await expectText(card("Busy"), "A delegation has objected");
      await press(filledButton(page, "Close the votes in 2 regions"));
      await expectText(card("Busy"), "The last attempt decided nothing");
      await expectText(
        card("Mixed"),
        /every six months[^]*The last change was adopted[^]*The text is ready for the vote/,
      );
    });

    await step("a refusal stands on its card, and keeps no other region waiting", async () => {
      const { roundTableId } = at("Mixed");
      // The quorum is lost while the request is under way.
      let leaving: Promise<unknown> | undefined;
      await page.route("**/graphql*", async (route) => {
        if (route.request().postData()?.includes("StepOpenBallot"))
          await (leaving ??= Promise.all(
            ["DE", "IT"].map((code) => change(heads[code]!, "checkOut", { roundTableId })),
          ));
        await route.continue();
      });
      await press(filledButton(page, "Vote on the texts in 2 regions"));
      await expectText(card("Busy"), "Vote open");
      await expectText(card("Mixed"), /1 more delegation is needed[^]*Too few to decide/);
      await page.unrouteAll({ behavior: "wait" });
      await inspect("a refusal");
      await vote("Few");
      await press(filledButton(page, "Close the votes in 1 region …"));
      await press(button(dialog, "Close the votes in 1 region"));
      await expectText(card("Few"), "Ready for the plenary");
      await change(heads["DE"]!, "checkIn", { roundTableId });
      await press(filledButton(page, "Vote on the texts in 1 region"));
      await expectText(card("Mixed"), "Vote open");
      await page.setViewportSize({ width: 360, height: 740 });
      await inspect("a narrow wall");
    });
  }, 300_000);
});
