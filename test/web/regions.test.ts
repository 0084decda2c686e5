// Covers: domain/split/ pages/facilitator/regions/ features/wall/ features/moving/ pages/hall/scenes/split-scene pages/round-table-page
import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Browser, Locator, Page } from "playwright-core";
import { createTopic, openRanking, postIdea } from "../support/breakout.js";
import { Client } from "../support/client.js";
import { joiningAt } from "../support/joining.js";
import { endMeetings } from "../support/meeting.js";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";
import { askToReturn, chooseAction, named, takeStep } from "./chair-page.js";
import { choose, send } from "./delegate-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  launchBrowser,
} from "./environment.js";
import { Room } from "./four-steps/room.js";

/** With the four phones, these are 30 countries. */
const OTHERS = "GH NG SN UG AR BR CA CL MX PE AU IN JP TH FJ AT BE ES IT PL EG JO LB MA OM TN".split(" ");
const QUESTION = "What stops you from recovering stolen vehicles?";
const TYPED = "Half a thought about ports";

describeInBrowser("regions, from an empty meeting", () => {
  let browser: Browser;
  beforeAll(async () => void (browser = await launchBrowser()));
  afterAll(async () => {
    await browser?.close();
    await endMeetings();
  });

  it("splits 30 countries, watches them, brings them back and splits again", async () => {
    const room = new Room(browser, { language: "en", viewport: { width: 1366, height: 768 }, isByKeyboard: false });
    const chair = await room.start();
    const staff = new Client(room.meeting.url);
    chair.on("request", (request) => (staff.token = request.headers()["authorization"]?.slice(7) ?? staff.token));
    const people = new Map<string, Client>();
    const dialog = chair.getByRole("dialog");
    const cardOf = (name: string): Locator => chair.getByRole("region", { name, exact: true });
    const expectIn = (phone: Page, title: RegExp): Promise<void> => expectText(phone.locator(".strip-place"), title);
    const clicksOn = (page: Page): Promise<number> => page.evaluate<number>("counts.clicks");
    const resetClicks = (): Promise<unknown> =>
      Promise.all([chair, ...room.phones].map((page) => page.evaluate("counts.clicks = 0")));
    const inspect = async (page: Page, where: string): Promise<void> => {
      await expectAccessible(page, where);
      await expectNoSidewaysScroll(page, where);
    };
    let [plenaryId, conferenceId] = ["", ""];
    let hall!: Page;
    const regionOf = async (client: Client): Promise<{ id: string; itemId: string; breakoutId: string }> => {
      const fields = "myRoundTable { id splitItem { id breakout { id } } }";
      const { id, splitItem } = (await read(client, "conference", conferenceId, fields)).myRoundTable;
      return { id, itemId: splitItem.id, breakoutId: splitItem.breakout.id };
    };
    const propose = async (client: Client, title: string, text: string): Promise<string> => {
      const input = { agendaItemId: (await regionOf(client)).itemId, title, text };
      return (await change(client, "proposeRecommendation", input, "recommendation { id }")).recommendation.id;
    };
    const voteThroughApi = async (countries: readonly string[], roundTableId: string): Promise<void> => {
      const { openBallots } = await read(staff, "roundTable", roundTableId, "openBallots { id }");
      for (const country of countries)
        await change(people.get(country)!, "castVote", { ballotId: openBallots[0].id, choice: "FOR" });
    };

    await step("30 countries join", async () => {
      await chair.getByLabel(room.t("start.name")).first().fill("Heads of Bureaus");
      await chair.locator("main textarea").fill("Stolen vehicles\nForged papers");
      await chair.getByLabel(room.t("start.chairName")).fill("Ada Banda");
      await chair
        .getByRole("group", { name: room.t("start.how") })
        .getByRole("radio")
        .nth(1)
        .check();
      await chair.getByRole("button", { name: room.t("start.send") }).click();
      for (const country of ["KE", "ZM", "FR", "DE"]) await room.join(country);
      plenaryId = /table\/([\w-]+)/.exec(chair.url())![1]!;
      conferenceId = (await read(staff, "roundTable", plenaryId, "conference { id }")).conference.id;
      const joining = await joiningAt(room.meeting, staff, conferenceId);
      const secrets = [];
      for (const country of OTHERS) secrets.push((await joining.ask(country)).secret);
      await takeStep(chair, "Admit 30");
      await takeStep(chair, "Open the meeting");
      for (const [index, secret] of secrets.entries())
        people.set(OTHERS[index]!, await new Client(room.meeting.url).signIn(secret));
      const { accessCode } = await change(staff, "openHallScreen", { roundTableId: plenaryId }, "accessCode");
      const address = new URL(`/en/hall/${plenaryId}#code=${accessCode}`, room.meeting.link).href;
      hall = await room.open(address, { width: 1920, height: 1080 });
      await chair.locator(".new-question").waitFor();
    });
    const [kenya, zambia, france, germany] = room.phones as [Page, Page, Page, Page];

    await step("three clicks split, and phones move by themselves with what was typed", async () => {
      await chair.locator(".new-question input").fill(QUESTION);
      await takeStep(chair, "Ask for ideas");
      await zambia.locator("textarea[name^=idea]").fill(TYPED);
      // One phone sleeps, and the browser of another has discarded the page.
      const sleeper = await germany.context().newCDPSession(germany);
      await resetClicks();
      await sleeper.send("Page.setWebLifecycleState", { state: "frozen" });
      await france.goto("about:blank");
      await chooseAction(chair, "Item", "Split by region …");
      await dialog.getByRole("button", { name: /Zambia/ }).waitFor();
      await inspect(chair, "the split");
      await room.confirm("Split into 5 regions");
      await expectCount(chair.locator("section.wall-card"), 5);
      expect(await clicksOn(chair)).toBe(3);
      await expectText(chair.locator(".split-wall > header"), /recovering stolen vehicles[^]*45 minutes left/);
      await sleeper.send("Page.setWebLifecycleState", { state: "active" });
      await france.goBack();
      for (const phone of [kenya, zambia]) await expectIn(phone, /Africa\s+4\d min left/);
      for (const phone of [france, germany]) await expectIn(phone, /Europe/);
      for (const phone of room.phones) expect(await clicksOn(phone)).toBe(0);
      await expectText(zambia.locator(".unsent-words"), TYPED);
      await zambia.getByText(QUESTION).first().waitFor();
      await inspect(zambia, "a phone in its region");
      await expectText(hall.locator(".hall-split"), /Africa[^]*Ghana[^]*Zambia[^]*Americas/);
      await inspect(hall, "the hall");
    });

    await step("a latecomer arrives in the region, and a message reaches all", async () => {
      await room.join("BW");
      await chair.getByRole("button", { name: "1 person is waiting" }).click();
      await room.confirm("Admit 1");
      await dialog.waitFor({ state: "detached" });
      await expectIn(room.phones[4]!, /Africa/);
      await expectText(cardOf("Africa"), /7\D+of\D+7\D+present/);
      await room.phones.pop()!.close();
      await room.join("GL");
      await chair.getByRole("button", { name: "1 person is waiting" }).click();
      await room.confirm("Admit 1");
      await dialog.waitFor({ state: "detached" });
      await expectText(chair.locator(".split-wall > .notice"), /In no region that meets: \W*Greenland/);
      await expectText(room.phones[4]!.locator("main"), /Your delegation has no region/);
      await room.phones.pop()!.close();
      await chair.locator(".split-time summary").click();
      await chair.getByLabel("Minutes left").fill("50");
      await chair.keyboard.press("Enter");
      await expectIn(france, /Europe\s+(49|50) min left/);
      await chair.getByLabel("Message to all regions").fill("Africa meets in room A.");
      await chair.keyboard.press("Enter");
      await expectText(germany.locator(".latest-notice"), /room A/);
    });

    await step("the wall shows ideas, priorities, a paragraph and its comments", async () => {
      await france.locator("textarea[name^=idea]").fill("Courts release the car too early.");
      await france.getByRole("button", { name: /^Post/ }).click();
      await expectText(cardOf("Europe"), /1 idea[^]*France[^]*Courts release the car too early/);
      await postIdea(people.get("EG")!, (await regionOf(people.get("EG")!)).breakoutId, "Border posts cannot search.");
      const { breakoutId } = await regionOf(people.get("BR")!);
      const topicIds = [
        await createTopic(staff, breakoutId, "slow replies"),
        await createTopic(staff, breakoutId, "Cost"),
      ];
      const rankingId = await openRanking(staff, breakoutId);
      await change(people.get("BR")!, "namePriorities", { rankingId, topicIds });
      await change(people.get("PE")!, "namePriorities", { rankingId, topicIds: topicIds.slice(0, 1) });
      await change(staff, "closeRanking", { rankingId });
      await expectText(cardOf("Americas").locator(".wall-topics"), /slow replies\s*2[^]*Cost\s*1/);
      const recommendationId = await propose(
        people.get("JP")!,
        "Port checks",
        "Calls on ports to check chassis numbers.",
      );
      await change(people.get("FJ")!, "postComment", { recommendationId, body: "Small ports have no staff for this." });
      await expectText(cardOf("Asia and South Pacific"), /Calls on ports[^]*Fiji[^]*Small ports/);
      expect(await hall.locator("body").innerText()).not.toMatch(/Courts|Port checks|slow replies/);
    });

    await step("the chair enters a region for its vote", async () => {
      await propose(people.get("IT")!, "Shared register", "Recommends one register of stolen cars.");
      await cardOf("Europe").getByRole("link").click();
      await chair.locator(".stages").getByRole("button", { name: "Text" }).click();
      await takeStep(chair, /^Discuss/);
      await france
        .getByRole("button", { name: /^Comment/ })
        .first()
        .click();
      await france.locator("textarea[name^=comment]").fill("We have doubts");
      await takeStep(chair, /^Agree on paragraph/);
      await takeStep(chair, "Vote on the text");
      for (const phone of [france, germany]) {
        await choose(phone, "FOR");
        await send(phone);
      }
      await voteThroughApi(["AT", "BE", "ES", "IT", "PL"], (await regionOf(people.get("IT")!)).id);
      await expectText(chair.locator("#delegations-title"), /7\D+of\D+7\D+have voted/);
      await takeStep(chair, room.t("close.now"));
      await takeStep(chair, room.t("steps.announce"));
      await takeStep(chair, "All regions");
      await expectText(cardOf("Europe"), /Adopted[^]*7 yes, 0 no[^]*Ready for the plenary/);
    });

    await step("a delegate leads and votes from one phone", async () => {
      await cardOf("Africa").getByRole("button", { name: "Choose a lead" }).click();
      await dialog.getByRole("combobox").selectOption({ label: "Kenya, Delegate of KE" });
      await room.confirm("Let this person lead");
      const africa = await regionOf(people.get("GH")!);
      for (const title of ["Slow replies", "Database access"]) {
        const ideaIds = [await postIdea(people.get("GH")!, africa.breakoutId, `We suffer from this: ${title}.`)];
        await createTopic(staff, africa.breakoutId, title, { ideaIds });
      }
      await kenya.locator(".lead-strip summary").click();
      await kenya.getByRole("button", { name: "Chair’s page" }).click();
      await expectText(kenya.locator(".facilitator .latest-notice"), /room A/);
      await takeStep(kenya, "Ask for priorities");
      await expectText(kenya.locator(".own-seat[data-asked]"), /has not chosen its priorities/);
      await inspect(kenya, "the phone of a lead");
      await kenya.getByRole("button", { name: "Answer" }).click();
      await kenya.getByRole("checkbox", { name: "Slow replies" }).check();
      await kenya.getByRole("button", { name: /^Send/ }).click();
      await expectText(cardOf("Africa"), /1\D+of\D+7\D+have chosen/);
      await kenya.locator(".lead-strip summary").click();
      await kenya.getByRole("button", { name: "Chair’s page" }).click();
      await takeStep(kenya, /^Close the ranking/);
      await kenya
        .getByRole("dialog")
        .getByRole("button", { name: /^Close the ranking/ })
        .click();
      await propose(people.get("GH")!, "Fast answers", "Urges bureaus to answer within three days.");
      await kenya.locator(".stages").getByRole("button", { name: "Text" }).click();
      await takeStep(kenya, /^Discuss/);
      await takeStep(kenya, /^Agree on paragraph/);
      await takeStep(kenya, "Vote on the text");
      await kenya.locator(".own-seat").getByRole("button", { name: "Vote" }).click();
      for (const [phone, choice] of [
        [kenya, "FOR"],
        [zambia, "AGAINST"],
      ] as const) {
        await choose(phone, choice);
        await send(phone);
      }
      await voteThroughApi(["GH", "NG", "SN", "UG"], africa.id);
      await expectText(cardOf("Africa").locator(".tally"), /Yes\s*5\s*No\s*1/);
      await inspect(chair, "the wall");
    });

    await step("the return asks what becomes of a vote, and lists what stays", async () => {
      await askToReturn(chair);
      await expectText(dialog, /still under way\s*Africa.*6 of 7[^]*Port checks\W* is not decided/);
      await room.confirm("Bring everybody back");
      await expectCount(dialog.locator("input[type=radio]:focus"), 1);
      await inspect(chair, "the return");
      await room.confirm("Cancel");
      const { id } = await regionOf(people.get("GH")!);
      const { openBallots } = await read(staff, "roundTable", id, "openBallots { id }");
      await change(staff, "closeBallot", { ballotId: openBallots[0].id });
      await kenya
        .locator(".lead-strip")
        .getByRole("button", { name: room.t("steps.announce") })
        .click();
      await expectText(kenya.locator(".lead-strip"), "Waiting for the other regions");
    });

    await step("two clicks bring everybody back", async () => {
      await resetClicks();
      await askToReturn(chair);
      await expectText(dialog, /Fast answers/);
      await room.confirm("Bring everybody back");
      await expectText(chair.locator(".brought-cards"), /Africa[^]*Fast answers[^]*Europe[^]*Shared register/);
      expect(await clicksOn(chair)).toBe(2);
      await takeStep(chair, /how the table$/);
      await expectText(chair.locator("table.regions tbody tr").first(), /slow replies[^]*3$/i);
      await expectText(chair.locator(".text-list"), /2 texts[^]*Fast answers\s*Africa[^]*Shared register\s*Europe/);
      for (const phone of room.phones) {
        await expectIn(phone, /Heads of Bureaus/);
        await phone.locator("table.regions").waitFor();
        expect(await clicksOn(phone)).toBe(0);
      }
      expect(await kenya.locator("#say-politely").textContent()).not.toMatch(/quorum is lost/);
      await expectText(zambia.locator(".unsent-words"), TYPED);
      await expectText(france.locator(".unsent-words"), "We have doubts");
      await expectCount(germany.locator(".latest-notice"), 0);
      await hall.locator("table.regions").waitFor();
      await inspect(chair, "the plenary after the return");
      await inspect(france, "a phone after the return");
      await kenya.goBack();
      await expectText(kenya.locator(".moved"), /The plenary is meeting/);
      await takeStep(kenya, "Go to the plenary");
    });

    await step("the plenary votes on both texts at once, and the endorsed one becomes a conclusion", async () => {
      await takeStep(chair, "Endorse 2 texts");
      for (const phone of room.phones)
        for (const [title, choice] of [
          ["Fast answers", "Yes"],
          ["Shared register", "No"],
        ]) {
          const row = phone.getByRole("region", named(title!));
          await row.getByRole("radio", named(choice!)).check();
          await row.locator("[type=submit]").click();
          await row.locator(".recorded").waitFor();
        }
      await takeStep(chair, "Close 2 votes …");
      await room.confirm("Close 2 votes");
      await expectText(
        hall.locator(".hall-list"),
        /Africa\s*Adopted. Yes 4, no 0[^]*Europe\s*Not adopted. Yes 0, no 4/,
      );
      await germany.goto(new URL(`/en/conference/${conferenceId}/files`, germany.url()).href);
      const download = germany.waitForEvent("download");
      await germany.getByRole("button", named("Download as CSV: Conclusions")).click();
      const conclusions = await readFile(await (await download).path(), "utf8");
      expect(conclusions).toMatch(/Fast answers[^]*within three days/);
      expect(conclusions).not.toContain("Shared register");
      await germany.goBack();
    });

    await step("the next item is split again, with a country in another region", async () => {
      await chooseAction(chair, "Item", room.t("action.finishItem"));
      await chair.locator(".ways").getByRole("button", { name: "Split by region" }).click();
      await dialog.getByRole("button", { name: /^Europe \d/ }).click();
      await dialog.locator("summary", { hasText: "France" }).click();
      await dialog.getByRole("button", named("Americas")).click();
      await expectText(dialog, /can read the earlier work of its new region/);
      await room.confirm("Split into 5 regions");
      await expectText(chair.locator(".split-wall h1"), "Forged papers");
      await expectIn(france, /Americas/);
      await expectIn(germany, /Europe/);
      await expectText(cardOf("Africa"), /0 ideas[^]*Kenya/);
      await expectText(kenya.locator(".lead-strip"), "Priorities need at least two ideas");
    });

    await step("the end shows what each split has brought", async () => {
      await askToReturn(chair);
      await expectText(dialog, /No region has ideas, priorities/);
      await room.confirm("Bring everybody back");
      await expectIn(kenya, /Heads of Bureaus/);
      await change(staff, "closeRoundTable", { roundTableId: plenaryId });
      await expectText(
        chair.locator(".facilitator-main"),
        /Fast answers[^]*The regions on \W*Stolen vehicles[^]*slow replies/,
      );
      await kenya.goto(new URL("/en/", kenya.url()).href);
      await expectText(kenya.locator(".home-agreed"), /Fast answers[^]*Report/);
      await expectAccessible(kenya, "the home page after the meeting");
      await kenya.locator("summary", { hasText: "Round tables" }).click();
      await expectText(kenya.locator(".lobby-tables"), /Heads of Bureaus[^]*Africa\s*Meets only while/);
    });
    expect(room.errors).toEqual([]);
  }, 420_000);
});
