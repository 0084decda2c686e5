// Covers: domain/split/ pages/delegate/ pages/round-table-page features/moving/ features/breakout/ features/drafting/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { agendaItemIds, postIdea, readNode } from "../support/breakout.js";
import { rulesWith } from "../support/rules.js";
import { bringBack, declare, proposeText, type RegionalItem, split, voteFor } from "../support/split.js";
import { step } from "../support/step.js";
import { buildStructure, change, read } from "../support/structure.js";
import { expectUsable } from "./breakout-round-table.js";
import { choose, send } from "./delegate-round-table.js";
import {
  describeInBrowser,
  expectCount,
  expectText,
  expectTexts,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";
import { openPhoneMeeting } from "./phone-meeting.js";

const LONG_NAME = "Working group on river patrols and landlocked countries";
const PLAN = { ideaMinutes: 15, priorityMinutes: 5, textMinutes: 20 };
const SENTENCES = [
  ["EN", "Providers take months to answer our requests. "],
  ["FR", "Les agents formés partent au bout d’un an. "],
  ["ES", "Nuestra ley no admite las pruebas digitales. "],
  ["AR", "انقطاع الكهرباء يوقف عمليات البحث لدينا. "],
] as const;

const button = (within: Page | Locator, name: string): Locator => within.getByRole("button", { name, exact: true });

describeInBrowser("phones while the regions meet", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment({ DEMO: "off" })));
  afterAll(() => environment?.close());

  const endStep = ({ breakoutId }: RegionalItem): Promise<unknown> =>
    environment.server.sql("UPDATE breakout SET timer_ends_at = clock_timestamp() WHERE id = $1", [breakoutId]);

  it("are called from every page, and say where their delegation stands", async () => {
    const meeting = await openPhoneMeeting(environment, "ZM KE CA US");
    const { conferenceId, chair, heads, agendaItemId, idOf, visit } = meeting;
    const kenya = await visit("KE", { path: "/" });
    await kenya.locator(".lobby-tables").waitFor();
    const call = kenya.locator(".call-elsewhere");
    const zambia = heads["ZM"]!;
    const regions = [
      { name: LONG_NAME, code: "RIVERS", delegationIds: [idOf("ZM"), idOf("KE")] },
      { name: "North", code: "NORTH", delegationIds: [idOf("CA"), idOf("US")] },
    ];
    const { RIVERS: rivers } = await split(chair, agendaItemId, { minutes: 45, regions });

    await step("the home page calls to the region, whose name is cut but not its minutes", async () => {
      await expectText(call, "Your region is meeting.");
      await expectUsable(kenya, "the call on the home page");
      await call.getByRole("link").click();
      const minutes = kenya.locator(".strip-place").getByText(/4\d min left/);
      const [{ x, width }, bell] = [(await minutes.boundingBox())!, (await kenya.locator(".bell").boundingBox())!];
      expect(x + width).toBeLessThan(bell.x);
      expect(await minutes.evaluate((element) => element.scrollWidth <= element.clientWidth)).toBe(true);
    });

    await step("a point of order leaves the ideas usable, and can be taken back", async () => {
      await button(kenya, "Speakers").click();
      await kenya.getByText("Point of order, right of reply").click();
      await kenya.getByRole("combobox").selectOption("POINT_OF_ORDER");
      await button(kenya, "Request the floor").click();
      await button(kenya, "Now").click();
      await expectText(kenya.locator(".own-request"), "waits for the chair’s ruling");
      await kenya.locator("textarea[name^=idea]").fill("Nobody hears us");
      await button(kenya, "Post this challenge").click();
      await expectText(kenya.locator(".idea-words"), "Nobody hears us");
      await expectUsable(kenya, "a point of order");
      await button(kenya, "Take it back").press("Enter");
      await expectCount(kenya.locator(".own-request"), 0);
    });

    await step("a delegation whose region does not meet is told so", async () => {
      const { region } = await change(chair, "createRegion", { conferenceId, name: "Islands" }, "region { id }");
      const canada = await visit("CA");
      await canada.locator(".participation").waitFor();
      await change(chair, "changeDelegation", { delegationId: idOf("CA"), regionId: region.id });
      await expectText(canada.locator("main"), /Your region, \W*Islands\W*, is not meeting/);
      await expectCount(canada.getByText("Everybody is back together", { exact: true }), 0);
      await canada.close();
    });

    await bringBack(chair, agendaItemId);
    const plenary = { agendaItemId, roundTableId: meeting.roundTableId, breakoutId: "" };
    await kenya.waitForURL(`**/table/${meeting.roundTableId}`);

    await step("“Now” counts the comments on the text", async () => {
      const recommendationId = await proposeText(zambia, plenary, "Ports");
      await change(chair, "showPriorityTable", { agendaItemId, isShown: false });
      await button(kenya, "Read the text").waitFor();
      await change(zambia, "postComment", { recommendationId, body: "On the whole, yes." });
      await expectText(kenya.locator(".asked"), /1 comment/);
    });

    await step("the old region leads to the plenary, and asks for no check-in", async () => {
      await kenya.goto(`${environment.origin}/en/table/${rivers!.roundTableId}`);
      await expectText(kenya.locator("main .is-main"), /^Go to/);
      await expectCount(button(kenya, "Check in"), 0);
    });

    for (const path of [`/table/${rivers!.roundTableId}`, `/conference/${conferenceId}/programme`])
      await step(`${path} calls to a ballot of the plenary`, async () => {
        await kenya.goto(`${environment.origin}/en${path}`);
        await kenya.locator(".bell").waitFor();
        const ballotId = await voteFor(chair, [zambia], await proposeText(zambia, plenary, path));
        await expectText(call, "A vote is open");
        await call.getByRole("link").click();
        await choose(kenya, "FOR");
        await send(kenya);
        await expectCount(call, 0);
        await declare(chair, ballotId);
        expect((await read(chair, "ballot", ballotId, "tally { for }")).tally.for).toBe(2);
      });
  }, 180_000);

  it("lead through a plan that nobody operates", async () => {
    const meeting = await openPhoneMeeting(environment, "ZM KE EG NG", { workingLanguages: ["EN", "FR", "ES", "AR"] });
    const { chair, heads, agendaItemId, idOf, visit } = meeting;
    const zambia = await visit("ZM");
    const egypt = await visit("EG", { language: "ar" });
    const nigeria = await visit("NG", { width: 1366, height: 768 });
    const kenya = heads["KE"]!;
    const regions = [{ name: "Africa", code: "AFRICA", delegationIds: ["ZM", "KE", "EG", "NG"].map(idOf) }];
    const africa = (await split(chair, agendaItemId, { minutes: 45, plan: PLAN, regions })).AFRICA!;
    const inspect = async (where: string): Promise<void> => {
      for (const page of [zambia, egypt, nigeria]) await expectUsable(page, where);
    };
    const expectAt = (words: RegExp) => expectText(zambia.locator(".pace [aria-current=step]"), words);
    const ideaIds: string[] = [];

    await step("ideas have their minutes, and are not ordered by support", async () => {
      for (let index = 0; index < 12; index += 1) {
        const [locale, sentence] = SENTENCES[index % 4]!;
        const body = `Idea ${index}. ${sentence.repeat(20)}`.slice(0, index < 8 ? 500 : 60).trim();
        ideaIds.push(await postIdea(index % 2 ? kenya : heads["NG"]!, africa.breakoutId, body, { locale }));
      }
      await change(kenya, "supportIdea", { ideaId: ideaIds[0], isSupported: true });
      await expectAt(/^Ideas · 1\d min$/);
      await expectTexts(zambia.locator(".pace > :not([aria-current=step])"), ["Priorities", "Text", "Vote"]);
      await zambia.getByText("Leading ideas reach the plenary, without names.").waitFor();
      for (const page of [zambia, nigeria]) await expectText(page.locator(".idea-words").first(), "Idea 11.");
      await inspect("ideas");
    });

    await step("a call outlasts a reload, and pressing again takes it back", async () => {
      const calls = async () =>
        (await read(chair, "roundTable", africa.roundTableId, "chairCalls { reason }")).chairCalls;
      await zambia.locator(".strip summary").press("Enter");
      await button(zambia, "Call the chair").press("Enter");
      await expectText(zambia.locator(".own-request"), "Your delegation has called the chair.");
      await zambia.reload();
      await zambia.locator(".strip summary").click();
      expect(await calls()).toEqual([{ reason: "HELP" }]);
      await zambia.getByRole("button", { name: "Call the chair", pressed: true }).click();
      await expectCount(zambia.locator(".own-request"), 0);
      expect(await calls()).toEqual([]);
    });

    await step("the clock takes nothing from somebody who is typing", async () => {
      await zambia.locator("textarea[name^=idea]").fill("Half a");
      await endStep(africa);
      await expectAt(/^Priorities · \d min$/);
      await zambia.keyboard.type(" thought");
      expect(await zambia.locator("textarea[name^=idea]").inputValue()).toBe("Half a thought");
      await button(zambia, "Choose your priorities").and(zambia.locator(".is-main")).click();
    });

    await step("twelve long ideas are folded, and can be read and chosen", async () => {
      await expectCount(zambia.getByRole("checkbox"), 12);
      const pick = zambia.locator(".pick", { hasText: "Idea 0." });
      const folded = (await pick.boundingBox())!.height;
      expect(folded).toBeLessThan(200);
      await button(pick, "Read all").press("Enter");
      await button(pick, "Show less").waitFor();
      expect((await pick.boundingBox())!.height).toBeGreaterThan(folded);
      for (const name of ["Idea 0.", "Idea 3.", "Idea 9."]) await zambia.getByRole("checkbox", { name }).press("Space");
      await inspect("priorities");
      await button(zambia, "Send 3 priorities").press("Enter");
      await button(zambia, "Recorded").waitFor();
      await endStep(africa);
    });

    await step("all that tie invite a text, and an erased idea vanishes", async () => {
      await zambia.getByRole("heading", { name: /^What \W*Africa\W* chose$/ }).waitFor();
      await expectAt(/^Text · \d+ min$/);
      const invitations = zambia.getByRole("button", { name: /^Write a recommendation on this/ });
      await expectCount(invitations, 3);
      await change(chair, "withdrawIdea", { ideaId: ideaIds[3] });
      for (const page of [zambia, egypt, nigeria]) await expectCount(page.locator(".ranked > li"), 11);
      await expectCount(zambia.getByText("Idea 3."), 0);
      await expectCount(invitations, 2);
      await inspect("result");
      await invitations.first().click();
    });

    await step("the form has no title from the idea, and stays when another text arrives", async () => {
      const title = zambia.getByRole("textbox", { name: "Title" });
      expect(await title.inputValue()).toBe("");
      await title.fill("Faster replies");
      await proposeText(kenya, africa, "Ports");
      await expectText(nigeria.locator(".drafting-sheet h2"), "Ports");
      await inspect("one text");
      const words = "Asks for one request form.\n\nUrges bureaus to answer within five days.";
      await zambia.getByRole("textbox", { name: "Text" }).fill(words);
      await zambia.locator("form [type=submit]").click();
      await expectText(zambia.locator(".drafting-phone h2"), "Faster replies");
      await expectText(nigeria.locator(".drafting-sheet h2"), "Ports");
    });

    await step("all texts take comments, changes and positions", async () => {
      const long = "Invites members to share what they know about stolen cars. ".repeat(15);
      for (const title of ["Courts", "Training", "Money"]) {
        const input = { agendaItemId: africa.agendaItemId, title, text: `${long}The end of ${title}.` };
        await change(kenya, "proposeRecommendation", input);
      }
      await zambia.getByRole("button", { name: /^Paragraph 2/ }).click();
      await button(zambia, "Propose a change").click();
      await zambia.locator(".amendment-form textarea").first().fill("Urges bureaus to answer within 48 hours.");
      await button(zambia, "Propose the change").click();
      await nigeria.getByRole("button", { name: /^Faster replies.*1 change/ }).press("Enter");
      await button(nigeria, "Support").click();
      await egypt.getByRole("button", { name: /^Faster replies/ }).click();
      await egypt.locator(".drafting-change button").last().click();
      await expectText(zambia.locator(".drafting-change"), /2 support.*1 oppose/);
      await inspect("five texts");
      await zambia.getByRole("button", { name: /^Ports/ }).click();
      await button(zambia, "Comment").click();
      await zambia.locator("textarea[name^=comment]").fill("Which ports?");
      await zambia.locator(".drafting-phone [type=submit]").click();
      await expectText(nigeria.getByRole("button", { name: /^Ports/ }), /1 new/);
      await button(zambia, "Show the priorities").click();
      await zambia.locator(".ranked").waitFor();
      await expectCount(zambia.getByRole("button", { name: /^Write a recommendation/ }), 0);
      await button(zambia, "Show the texts").click();
    });

    await step("five ballots at once each have their words and their vote", async () => {
      const fields = "recommendations { id amendments { id } }";
      const { recommendations } = await readNode(chair, africa.agendaItemId, "AgendaItem", fields);
      await change(heads["ZM"]!, "withdrawAmendment", { amendmentId: recommendations[1].amendments[0].id });
      const ballotIds: string[] = [];
      for (const { id } of recommendations) ballotIds.push(await voteFor(chair, [kenya, heads["NG"]!], id));
      await expectCount(zambia.locator(".ballot .voted-text"), 5);
      await expectAt(/^Vote$/);
      await expectText(zambia.getByRole("region", { name: /^Vote 5 of 5/ }), "The end of Money.");
      await inspect("five ballots");
      for (const [index, ballotId] of ballotIds.entries()) {
        const card = zambia.locator(`[data-id="${ballotId}"]`);
        // The first cards have become short, so only the last ones are out of sight.
        if (index > 2) await zambia.locator(".open-bar").click();
        await card.locator(".choice").first().click();
        await card.getByRole("button", { name: /^Send vote/ }).click();
        await card
          .getByText(/Recorded/)
          .first()
          .waitFor();
        expect((await read(heads["ZM"]!, "ballot", ballotId, "myVote { choice }")).myVote).toEqual({ choice: "FOR" });
        await zambia.evaluate("scrollTo(0, 0)");
      }
      for (const ballotId of ballotIds) await declare(chair, ballotId);
      await expectText(zambia.locator(".region-waits"), "Your region has finished. Please wait for the others.");
      await inspect("the end");
    });
  }, 300_000);

  it("give a lead one strip, from the appointment to the return", async () => {
    const meeting = await openPhoneMeeting(environment, "ZM KE EG CA");
    const { chair, heads, agendaItemId, idOf, personOf, visit } = meeting;
    const [zambia, egypt] = [await visit("ZM"), await visit("EG", { language: "ar" })];
    const regions = [
      { name: "Africa", code: "AFRICA", delegationIds: ["ZM", "KE", "EG"].map(idOf) },
      { name: "North", code: "NORTH", delegationIds: [idOf("CA")] },
    ];
    const africa = (await split(chair, agendaItemId, { minutes: 45, plan: PLAN, regions, hidesNames: true })).AFRICA!;
    const { roundTableId } = africa;
    const kenya = heads["KE"]!;
    const strip = zambia.getByRole("region", { name: "You lead" });
    const appoint = async (country: string): Promise<string> => {
      const input = { roundTableId, participationId: await personOf(country), role: "VICE_CHAIR" };
      return (await change(chair, "appoint", input, "appointment { id }")).appointment.id;
    };
    const takeStep = async (name: string | RegExp): Promise<void> => {
      await strip.getByRole("button", { name, disabled: false }).press("Enter");
    };
    const inspect = async (where: string): Promise<void> => {
      for (const page of [zambia, egypt]) await expectUsable(page, where);
    };

    await step("an appointment keeps the page and what is typed, and so does its end", async () => {
      await zambia.locator("textarea[name^=idea]").fill("Half a thought");
      await change(heads["ZM"]!, "callChair", { roundTableId, reason: "OFFER_TO_LEAD" });
      await expectText(zambia.locator(".own-request"), "Your delegation has offered to lead.");
      const appointmentId = await appoint("ZM");
      await strip.waitFor();
      await expectCount(zambia.locator(".own-request"), 0);
      expect(await zambia.evaluate("document.activeElement.value")).toBe("Half a thought");
      await change(chair, "endAppointment", { appointmentId });
      await expectCount(strip, 0);
      expect(await zambia.evaluate("document.activeElement.value")).toBe("Half a thought");
      await button(zambia, "Post this challenge").click();
      await expectText(zambia.locator(".idea-words"), "Half a thought");
      for (const country of ["ZM", "EG"]) await appoint(country);
    });

    await step("the button is quiet until the lead has chosen", async () => {
      await postIdea(kenya, africa.breakoutId, "Ports have no scanners.");
      await expectText(zambia.locator(".idea-feed"), "Ports have no scanners.");
      expect(await zambia.locator(".idea-feed").innerText()).not.toContain("Kenya");
      await strip.locator("summary").press("Enter");
      await button(zambia, "Chair’s page").click();
      await expectText(zambia.locator(".lead-note"), /2 ideas\./); // with hidden names, it cannot count the delegations
      await button(zambia.locator(".facilitator"), "My delegation").click();
      await takeStep("Ask for priorities now");
      await zambia.getByRole("checkbox", { name: "Ports" }).check();
      await strip.getByRole("button", { name: "Close the ranking now" }).waitFor();
      await expectCount(strip.locator(".is-main"), 0);
      await inspect("a lead chooses");
      await button(zambia, "Send 1 priority").click();
      await expectCount(strip.locator(".is-main"), 1);
    });

    await step("the menu leads to the chair's page, and a reload stays on either", async () => {
      await strip.locator("summary").press("Enter");
      await button(zambia, "Chair’s page").click();
      await zambia.reload();
      await button(zambia.locator(".facilitator"), "My delegation").click();
      await zambia.reload();
      await takeStep("Close the ranking now");
      await expectText(zambia.getByRole("dialog"), "1 of 3 have chosen");
      await button(zambia.getByRole("dialog"), "Close the ranking now").click();
    });

    await step("the strip agrees a change and takes the text through its vote", async () => {
      await zambia.getByRole("button", { name: /^Write a recommendation on this/ }).waitFor();
      await inspect("a lead at the result");
      await proposeText(kenya, africa, "Ports");
      await button(zambia, "Propose a change").click();
      await zambia.locator(".amendment-form textarea").first().fill("Urges members to check cars at borders.");
      await button(zambia, "Propose the change").click();
      await strip.getByRole("button", { name: /^Agree on .*borders/ }).waitFor();
      await inspect("a lead at the text");
      await takeStep(/^Agree on/);
      await expectText(zambia.getByRole("dialog"), /Ports[^]*borders/);
      await zambia
        .getByRole("dialog")
        .getByRole("button", { name: /^Agree on/ })
        .click();
      await takeStep("Vote on the text");
      await zambia.locator(".choice").first().waitFor();
      const [{ id: ballotId }] = (await read(chair, "roundTable", roundTableId, "openBallots { id }")).openBallots;
      await expectCount(strip.locator(".is-main"), 0);
      await inspect("a lead votes");
      const place = await zambia.locator(".choice").first().boundingBox();
      const texts = [{ locale: "EN", text: "Please vote now." }];
      await change(chair, "makeAnnouncement", { conferenceId: meeting.conferenceId, texts, endsWithSplit: true });
      await expectText(zambia.locator(".latest-notice"), "Please vote now.");
      expect(await zambia.locator(".choice").first().boundingBox()).toEqual(place);
      await inspect("a message during a vote");
      await choose(zambia, "FOR");
      await send(zambia);
      for (const head of [kenya, heads["EG"]!]) await change(head, "castVote", { ballotId, choice: "FOR" });
      await takeStep("Close the vote …");
      await button(zambia.getByRole("dialog"), "Close the vote").click();
      await expectText(strip, "Waiting for the other regions");
      await expectText(zambia.locator(".region-waits"), "Your region has finished");
      await inspect("a lead waits");
    });

    await step("a region that is suspended or closed waits, and the return ends the strip", async () => {
      await change(heads["ZM"]!, "suspendRoundTable", { roundTableId });
      await expectText(zambia.locator(".region-waits"), "Your region has paused");
      await change(heads["ZM"]!, "resumeRoundTable", { roundTableId });
      await change(heads["ZM"]!, "closeRoundTable", { roundTableId });
      await zambia.locator(".ended").waitFor();
      await expectText(zambia.locator(".region-waits"), "Please wait for the others");
      await inspect("a closed region");
      await bringBack(chair, agendaItemId);
      await zambia.waitForURL(`**/table/${meeting.roundTableId}`);
      await zambia.getByText("Everybody is back together", { exact: true }).waitFor();
      await expectCount(strip, 0);
    });
  }, 180_000);

  it("say what is true without answers, without a quorum, and at the end of a plan without a text", async () => {
    const quorum = { numerator: 1, denominator: 2, strict: true, at: ["OPEN_SITTING"] };
    const options = { furtherItems: 2, rules: rulesWith({ code: "OPENING", quorum }) };
    const { conference, secretariat, tables } = await buildStructure(environment.server, options);
    const [, firstId, secondId] = (await agendaItemIds(secretariat, tables.plenary)) as [string, string, string];
    const zambia = await conference.as("head-zm");
    for (const head of ["zm", "ca", "us"])
      await change(await conference.as(`head-${head}`), "checkIn", { roundTableId: tables.plenary });
    await change(secretariat, "openRoundTable", { roundTableId: tables.plenary });
    const { page } = await environment.visit(conference.codes.get("head-zm")!, `/table/${tables.plenary}`, {
      width: 360,
    });
    const rankUnanswered = async (agendaItemId: string, plan: object): Promise<RegionalItem> => {
      const africa = (await split(secretariat, agendaItemId, { plan })).AFRICA!;
      for (const body of ["Ports", "Courts"]) await postIdea(zambia, africa.breakoutId, body);
      await endStep(africa);
      await page.getByRole("checkbox", { name: "Ports" }).waitFor();
      await endStep(africa);
      await page.getByRole("heading", { name: "Nobody named priorities" }).waitFor();
      return africa;
    };

    const africa = await rankUnanswered(firstId, PLAN);
    await expectText(page.locator(".region-waits"), /lacks its quorum \(1 of 2\).*only once the chair has opened/);
    await expectUsable(page, "no answers and no quorum");
    await button(page, "Write a recommendation").click();
    await page.getByRole("textbox", { name: "Title" }).fill("Scanners");
    await page.getByRole("textbox", { name: "Text" }).fill("Asks for scanners.");
    await button(page, "Save as a private draft").click();
    await page.getByRole("heading", { name: "Private draft" }).waitFor();
    await change(await conference.as("head-ke"), "checkIn", { roundTableId: africa.roundTableId });
    await change(secretariat, "openRoundTable", { roundTableId: africa.roundTableId });
    await change(secretariat, "takeUpAgendaItem", { agendaItemId: africa.agendaItemId });
    await button(page, "Propose the text").click();
    await expectText(page.locator(".drafting-phone h2"), "Scanners");

    await bringBack(secretariat, firstId);
    await rankUnanswered(secondId, { ideaMinutes: 5, priorityMinutes: 5 });
    await expectTexts(page.locator(".pace > li"), ["Ideas", "Priorities"]);
    await expectText(page.locator(".region-waits"), "Please wait for the others");
    await expectCount(page.getByRole("button", { name: /recommendation|Draft a text/ }), 0);
  }, 120_000);
});
