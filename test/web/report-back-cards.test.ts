// Covers: features/report-back/ features/priority-table/ pages/hall/scenes/cards-scene pages/hall/scenes/regions-scene pages/facilitator/regions/regions-results
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { createTopic, openBreakout, openRanking, postIdea, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { declare, openMeeting, proposeText, type RegionalItem, split, voteFor } from "../support/split.js";
import { step } from "../support/step.js";
import { change, idsByCode } from "../support/structure.js";
import { messagesOf } from "../support/web-catalogues.js";
import { askToReturn, filledButton, takeStep } from "./chair-page.js";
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

const LAPTOP = { width: 1366, height: 768 };
const HALL = { width: 1920, height: 1080 };
const PHONE = { width: 360, height: 740 };

const priority = (page: Page, title: string): Locator => page.locator("button.brought-priority", { hasText: title });
const card = (page: Page, name: string): Locator =>
  page.locator(".brought-card, .hall-card").filter({ has: page.getByRole("heading", { name }) });

async function press(page: Page, ...titles: string[]): Promise<void> {
  for (const title of titles) await priority(page, title).click();
}

describeInBrowser("what the regions bring back", () => {
  let environment: TestEnvironment;
  const pages: Page[] = [];
  beforeAll(async () => void (environment = await openEnvironment({ DEMO: "off" })));
  afterEach(async () => void (await Promise.all(pages.splice(0).map((page) => page.context().close()))));
  afterAll(() => environment?.close());

  async function meetingOf(countries: string) {
    const meeting = await openMeeting(environment.server, countries, { workingLanguages: ["EN", "FR", "ES", "AR"] });
    const { chair, heads, roundTableId } = meeting;
    const visit = async (code: string, path: string, options: Visit): Promise<Page> => {
      pages.push((await environment.visit(code, `/${path}/${roundTableId}`, options)).page);
      return pages.at(-1)!;
    };
    const codeOf = async (person: Client): Promise<string> => {
      const { participations } = (await person.send("{ viewer { participations { id } } }")).data.viewer;
      return (await change(chair, "issueAccessCode", { participationId: participations[0].id }, "accessCode"))
        .accessCode;
    };
    const hallCode = async () => (await change(chair, "openHallScreen", { roundTableId }, "accessCode")).accessCode;
    return {
      ...meeting,
      laptop: (language: Visit["language"] = "en") => visit(meeting.accessCode, "table", { ...LAPTOP, language }),
      hall: async (language: Visit["language"] = "en") => visit(await hallCode(), "hall", { ...HALL, language }),
      pageOf: async (country: string, options: Visit): Promise<Page> => {
        const page = await visit(await codeOf(heads[country]), "table", options);
        await page
          .getByRole("button", { name: messagesOf("pages", options.language ?? "en")["newCodes.continue"] })
          .click();
        return page;
      },
    };
  }

  /** Each answer names topics by their place. The first topic gets `ideas`. */
  async function rank(
    chair: Client,
    { breakoutId }: RegionalItem,
    titles: string[],
    answers: [Client, number[]][],
    ideas: string[] = [],
  ) {
    const ideaIds: string[] = [];
    for (const body of ideas) ideaIds.push(await postIdea(answers[0]![0], breakoutId, body));
    const ids: string[] = [];
    for (const title of titles) ids.push(await createTopic(chair, breakoutId, title, ids.length ? {} : { ideaIds }));
    const rankingId = await openRanking(chair, breakoutId);
    for (const [head, places] of answers)
      await change(head, "namePriorities", { rankingId, topicIds: places.map((place) => ids[place]) });
    return ids;
  }

  /** Five regions meet. Three rank, one only has an idea, and one brings nothing. */
  async function fiveRegions() {
    const meeting = await meetingOf("ZM KE BR JP FR EG");
    const { chair, heads, agendaItemId } = meeting;
    await openBreakout(chair, agendaItemId);
    const regions = await split(chair, agendaItemId);
    const { AFRICA: africa, AMERICAS: americas, EUROPE: europe } = regions;
    const african = ["Slow providers", "Staff move on", "Old laws", "No laboratory", "Chosen by nobody"];
    const ideas = ["Platforms ignore preservation orders for months", "Evidence is deleted before platforms reply"];
    const [slowId] = await rank(
      chair,
      africa,
      african,
      [
        [heads.ZM, [0, 1, 2]],
        [heads.KE, [0, 1, 3]],
      ],
      ideas,
    );
    await change(chair, "renameIdeaTopic", { topicId: slowId, title: "Fournisseurs lents", locale: "FR" });
    const alike = ["Preservation orders are ignored by platforms", "Platforms reply when the evidence is deleted"];
    await rank(chair, americas, ["Late answers", "Old laws", "Fuel"], [[heads.BR, [0, 1]]], alike);
    await rank(chair, europe, ["Waiting for data", "Forensic tools", "Retention"], [[heads.FR, [0, 1, 2]]]);
    await postIdea(heads.JP, regions.ASIA_SOUTH_PACIFIC.breakoutId, "Scam centres cross borders");
    await declare(
      chair,
      await voteFor(chair, [heads.ZM, heads.KE], await proposeText(heads.ZM, africa, "Fast replies")),
    );
    await proposeText(heads.FR, europe, "Undecided in Europe");
    const joinedRows = async (): Promise<string[]> => {
      const fields = "priorityTable { rows { title isArranged cells { id } } }";
      const { rows } = (await readNode(chair, agendaItemId, "AgendaItem", fields)).priorityTable;
      return rows
        .flatMap(({ title, isArranged, cells }) => (isArranged ? `${title}: ${cells.filter(Boolean).length}` : []))
        .sort();
    };
    return { ...meeting, joinedRows };
  }

  it("stands on all screens, where the chair joins priorities before the room sees the table", async () => {
    const meeting = await fiveRegions();
    const [laptop, hall, phone] = [await meeting.laptop(), await meeting.hall(), await meeting.pageOf("EG", PHONE)];
    const offer = (title: string): Locator => laptop.locator(".brought-offers > li", { hasText: title });

    await step("the return shows a card for each region, and no table", async () => {
      await askToReturn(laptop);
      await laptop.getByText("This goes to the plenary").waitFor();
      await laptop.getByRole("dialog").getByRole("button", { name: "Bring everybody back" }).click();
      for (const page of [laptop, hall, phone]) {
        await expectText(card(page, "Middle East"), "No result");
        await expectText(card(page, "Asia"), /No ranking[^]*Scam centres cross borders/);
        await expectText(card(page, "Africa").first(), /Slow providers[^]*Staff move on[^]*Old laws[^]*Fast replies/);
        await expectCount(page.getByText(/Chosen by nobody|Fuel|Undecided in Europe/), 0);
        await expectCount(page.getByRole("table"), 0);
        await expectAccessible(page, "the cards");
      }
      await expectText(card(hall, "Africa").first(), /Fournisseurs lents[^]*1 more has the same rank/);
      await expectNoSidewaysScroll(phone, "the cards");
    });

    await step("a suggestion comes from the ideas, and waits for its tick", async () => {
      await expectText(offer("Slow providers"), "suggested");
      await filledButton(laptop, /^Show the table/).waitFor();
      await offer("Slow providers").getByRole("checkbox").check();
      await filledButton(laptop, "Join and show the table").waitFor();
    });

    await step("presses join a third and a later priority, and a slip is taken back", async () => {
      await press(laptop, "Late answers", "Retention", "Slow providers", "Waiting for data");
      await expectText(laptop.locator(".brought-hint"), "only one priority of each region");
      await press(laptop, "Retention");
      await laptop.getByRole("button", { name: "Take it out of" }).click();
      await press(laptop, "Waiting for data", "Slow providers");
      await laptop.getByRole("button", { name: "Show 1 more" }).click();
      await press(laptop, "No laboratory", "Forensic tools");
      await offer("Slow providers").locator("summary").click();
      await offer("Slow providers").getByRole("button", { name: "Late answers" }).click();
      await expectAccessible(laptop, "the joins");
    });

    await step("a reload keeps the choices, and nothing is joined yet", async () => {
      await laptop.reload();
      await offer("Late answers").getByRole("checkbox", { checked: true }).waitFor();
      await expectCount(laptop.locator("[data-joined]"), 7);
      expect(await meeting.joinedRows()).toEqual(["Old laws: 2"]);
    });

    await step("after a lost response, the same button finishes the rest", async () => {
      let created = 0;
      await laptop.route("**/graphql*", async (route) => {
        if (!route.request().postData()?.includes("createPriorityRow") || ++created > 1) return route.continue();
        await route.fetch();
        return route.abort();
      });
      await takeStep(laptop, "Join and show the table");
      await laptop.locator(".steps .last-change", { hasText: /\S/ }).waitFor();
      await expectValue(async () => (await meeting.joinedRows()).length, 2);
      await expectCount(hall.getByRole("table"), 0);
      await takeStep(laptop, "Join and show the table");
      for (const page of [laptop, hall, phone]) {
        await page.getByRole("rowheader", { name: "Late answers" }).waitFor();
        await page.getByText(/No priorities from: .?Middle East and North Africa/).waitFor();
      }
      expect([created, await meeting.joinedRows()]).toEqual([
        2,
        ["Late answers: 3", "No laboratory: 2", "Old laws: 2"],
      ]);
    });

    await step("the chair goes back to the cards, undoes one join and adds to another", async () => {
      await laptop.getByRole("button", { name: "Back to the cards" }).click();
      for (const page of [hall, phone]) await card(page, "Europe").waitFor();
      await offer("No laboratory").getByRole("checkbox").uncheck();
      await filledButton(laptop, "Separate and show the table").waitFor();
      await press(laptop, "Scam centres", "Late answers");
      await takeStep(laptop, "Join and show the table");
      await hall.getByRole("table").waitFor();
      expect(await meeting.joinedRows()).toEqual(["Late answers: 4", "Old laws: 2"]);
    });

    await step("a text opens from its card, and a ballot takes the place of the cards", async () => {
      await laptop.getByRole("button", { name: "Back to the cards" }).click();
      await card(laptop, "Africa").getByRole("button", { name: "Fast replies" }).click();
      await laptop.getByText("Urges members to check cars at ports").first().waitFor();
      await card(phone, "Europe").waitFor();
      const { recommendations } = await readNode(
        meeting.chair,
        meeting.agendaItemId,
        "AgendaItem",
        "recommendations { id }",
      );
      await change(meeting.chair, "openBallot", { recommendationId: recommendations[0].id });
      for (const page of [hall, phone]) await expectCount(card(page, "Europe"), 0);
    });
  }, 240_000);

  it("is read and shown, but not joined, by a chair outside the secretariat", async () => {
    const { chair, heads, conferenceId, roundTableId, agendaItemId } = await meetingOf("ZM FR");
    const { AFRICA: africa, EUROPE: europe } = await split(chair, agendaItemId);
    await rank(chair, africa, ["Water", "Money"], [[heads.ZM, [0]]]);
    await rank(chair, europe, ["Wells", "Fuel"], [[heads.FR, [0]]]);
    await change(chair, "returnToPlenary", { agendaItemId, showsTable: false });
    const staff = { conferenceId, name: "Vera", appointments: [{ roundTableId, role: "VICE_CHAIR" }] };
    const { participation } = await change(chair, "addStaff", staff, "participation { id }");
    const { accessCode } = await change(chair, "issueAccessCode", { participationId: participation.id }, "accessCode");
    const { page } = await environment.visit(accessCode, `/table/${roundTableId}`, LAPTOP);
    pages.push(page);
    await page.getByText("Only the secretariat can join priorities.").waitFor();
    await expectText(card(page, "Europe"), "Wells");
    await expectCount(priority(page, "Wells"), 0);
    await takeStep(page, "Show the table");
    await page.getByRole("table").waitFor();
  });

  it("is whole on three pages of the hall with eight regions and ideas of 300 characters, and follows an erasure", async () => {
    const countries = "ZM KE BR PE JP TH FR EG".split(" ");
    const meeting = await meetingOf(countries.join(" "));
    const { chair, heads, conferenceId, agendaItemId } = meeting;
    const idOf = await idsByCode(environment.server, conferenceId);
    const regions = countries.map((code) => ({ name: `The neighbours of ${code}`, code, delegationIds: [idOf(code)] }));
    const copies = await split(chair, agendaItemId, { regions });
    const ideaIds: string[] = [];
    for (const code of countries) {
      const { breakoutId } = copies[code];
      const sentence =
        code === "EG"
          ? "يستغرق مقدمو الخدمات شهوراً للرد على طلباتنا، فتضيع الأدلة قبل أن تصل إلينا. "
          : "Providers take months to answer our requests, and the evidence is gone by then. ";
      for (const place of [1, 2, 3])
        ideaIds.push(
          await postIdea(heads[code], breakoutId, `${code}${place} ${sentence.repeat(5)}`.slice(0, 300).trim()),
        );
      await declare(
        chair,
        await voteFor(
          chair,
          [heads[code]],
          await proposeText(heads[code], copies[code], "Faster answers from providers"),
        ),
      );
    }
    await change(chair, "returnToPlenary", { agendaItemId, showsTable: false, bringsIdeas: true });
    for (const language of ["en", "ar"] as const) {
      const hall = await meeting.hall(language);
      await expectCount(hall.locator(".hall-card .brought-priority"), 24);
      await expectText(hall.locator(".hall-page"), /3\u2069?$/);
      const cut = `[...document.querySelectorAll(".hall-card")].filter((card) => card.scrollHeight > card.clientHeight + 1).length`;
      await expectValue(() => hall.evaluate(cut), 0);
    }
    const [laptop, phone] = [await meeting.laptop("ar"), await meeting.pageOf("EG", { ...PHONE, language: "ar" })];
    for (const page of [laptop, phone]) {
      await expectCount(page.locator(".brought-card"), 8);
      await expectNoSidewaysScroll(page, "eight cards");
    }
    await change(chair, "eraseText", { textId: ideaIds[0] });
    for (const page of pages) await expectCount(page.getByText("ZM1"), 0);
    await change(chair, "showPriorityTable", { agendaItemId, isShown: true });
    const hall = pages[0]!;
    await expectText(hall.locator(".hall-stage"), /7 more rows are on the phones[^]*Page \d of 4/);
    const overflow = `document.querySelector(".hall-regions table").getBoundingClientRect().bottom - document.querySelector(".hall-key").getBoundingClientRect().top`;
    expect(await hall.evaluate(overflow)).toBeLessThanOrEqual(1);
  }, 240_000);
});
