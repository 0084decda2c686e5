// Covers: domain/split/ domain/breakout/ pages/facilitator/regions/ features/wall/ features/region-step/ pages/hall/scenes/split-scene features/report-back/ features/twins/ pages/facilitator/endorsement/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Browser, Page } from "playwright-core";
import { postIdea, readNode } from "../support/breakout.js";
import { Client } from "../support/client.js";
import { eventually } from "../support/eventually.js";
import { joiningAt } from "../support/joining.js";
import { databaseOf, endMeetings } from "../support/meeting.js";
import { endTimeOf, type RegionalItem, waitForStep } from "../support/split.js";
import { step } from "../support/step.js";
import { change, read } from "../support/structure.js";
import { filledButton, named } from "./chair-page.js";
import { choose, send } from "./delegate-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  launchBrowser,
} from "./environment.js";
import { AfterReturn } from "./four-steps/after-return.js";
import { Room, type Way } from "./four-steps/room.js";

const SIZES = { AFRICA: 37, AMERICAS: 22, ASIA_SOUTH_PACIFIC: 20, EUROPE: 49, MIDDLE_EAST_NORTH_AFRICA: 17 };
const SENTENCES = Object.entries({
  EN: "Providers take months to answer our requests, and the evidence is gone by then. ",
  FR: "Les fournisseurs mettent des mois à répondre, et les preuves ont alors disparu. ",
  ES: "Los proveedores tardan meses en responder, y para entonces las pruebas ya no existen. ",
  AR: "يستغرق مقدمو الخدمات شهوراً للرد على طلباتنا، فتضيع الأدلة قبل أن تصل إلينا. ",
});
/** Those of the regions but Africa, whose text Kenya writes. */
const TEXTS = [
  "Urges bureaus to answer preservation requests within 48 hours.",
  "Recommends that each region trains its own trainers.",
  "Asks the Secretariat for one request form for all providers.",
  "Calls for a joint operation against scam centres every six months.",
];
const QUESTION = "What stops you from acting on cybercrime requests?";
const viewport = { width: 1366, height: 768 };

interface Region extends RegionalItem {
  readonly heads: readonly Client[];
}

describeInBrowser("145 countries in five regions, from an empty meeting", () => {
  let browser: Browser;
  beforeAll(async () => void (browser = await launchBrowser()));
  afterEach(async () => {
    await Promise.all(browser.contexts().map((context) => context.close()));
    await endMeetings();
  });
  afterAll(() => browser?.close());

  it.each<Way & { hasTwins: boolean; presses: number }>([
    { language: "en", viewport, isByKeyboard: false, hasTwins: false, presses: 14 },
    { language: "ar", viewport, isByKeyboard: true, hasTwins: true, presses: 32 },
  ])(
    "reach endorsed texts and the report in $presses presses: $language, by keyboard: $isByKeyboard, twins: $hasTwins",
    async (way) => {
      const room = new Room(browser, way);
      const { t } = room;
      const chair = await room.start();
      const database = databaseOf(room.meeting);
      const staff = new Client(room.meeting.url);
      chair.on("request", (request) => (staff.token = request.headers()["authorization"]?.slice(7) ?? staff.token));
      const heads = new Map<string, Client[]>();
      const clicks = (): Promise<number> => chair.evaluate<number>("counts.clicks");
      const take = (label: string): Promise<void> => room.press(filledButton(chair, label));
      const inspect = async (page: Page, where: string): Promise<void> => {
        await expectAccessible(page, where);
        await expectNoSidewaysScroll(page, where);
      };
      let itemIds: string[] = [];
      let hall!: Page;
      let regions: Region[] = [];
      let plenary!: AfterReturn;

      await step("145 countries join, Kenya on a phone and the others through the API", async () => {
        await chair.getByLabel(t("start.name")).first().fill("Heads of Bureaus");
        await chair.locator("main textarea").fill(`${QUESTION}\nForged papers`);
        await chair.getByLabel(t("start.chairName")).fill("Ada Banda");
        for (const box of await chair
          .getByRole("group", { name: t("start.languages") })
          .getByRole("checkbox")
          .all())
          await box.check();
        await chair.getByRole("button", { name: t("start.send") }).click();
        await room.join("KE");
        const roundTableId = /table\/([\w-]+)/.exec(chair.url())![1]!;
        const { conference, agendaItems } = await read(
          staff,
          "roundTable",
          roundTableId,
          "conference { id } agendaItems { id }",
        );
        itemIds = agendaItems.map(({ id }: any) => id);
        const joining = await joiningAt(room.meeting, staff, conference.id);
        const { suggestedRegions } = (await staff.send("{ suggestedRegions { code countryCodes } }")).data;
        const secrets: [string, string][] = [];
        for (const [region, size] of Object.entries(SIZES)) {
          const others = suggestedRegions
            .find(({ code }: any) => code === region)
            .countryCodes.filter((code: string) => code !== "KE");
          for (const country of others.slice(0, region === "AFRICA" ? size - 1 : size))
            secrets.push([region, (await joining.ask(country)).secret]);
        }
        for (const label of [t("joining.admit", { count: 145 }), t("action.openMeeting")])
          await filledButton(chair, label).click();
        for (const [region, secret] of secrets)
          heads.set(region, [...(heads.get(region) ?? []), await new Client(room.meeting.url).signIn(secret)]);
        const { accessCode } = await change(staff, "openHallScreen", { roundTableId }, "accessCode");
        const address = new URL(`/${way.language}/hall/${roundTableId}#code=${accessCode}`, room.meeting.link).href;
        hall = await room.open(address, { width: 1920, height: 1080 });
        plenary = new AfterReturn(room, hall, roundTableId, [...heads.values()].flat());
      });
      const kenya = room.phones[0]!;

      async function splitItem(agendaItemId: string, bringsBack: "priorities" | "text"): Promise<void> {
        await chair.evaluate("presses = counts.clicks = 0");
        await room.press(chair.locator(".ways").getByRole("button", { name: t("split.title") }));
        const choice = chair.getByRole("dialog").getByRole("radio", named(t(`split.bringsBack.${bringsBack}`)));
        if (!(await choice.isChecked())) await choice.check();
        await inspect(chair, "the split");
        await room.confirm(t("split.send", { count: 5 }));
        await expectCount(chair.locator("section.wall-card"), 5);
        const fields = "regionalItems { id breakout { id } roundTable { id region { code } } }";
        regions = (await readNode(staff, agendaItemId, "AgendaItem", fields)).regionalItems.map((copy: any) => ({
          agendaItemId: copy.id,
          breakoutId: copy.breakout.id,
          roundTableId: copy.roundTable.id,
          heads: heads.get(copy.roundTable.region.code)!,
        }));
      }

      /** Posts 150 ideas, lets their time run out, and names priorities. Europe's time runs out before all have answered. */
      async function shareAndRank(next: "TEXT" | null): Promise<void> {
        await kenya.locator("textarea[name^=idea]").fill("Our law does not accept digital evidence.");
        await kenya.getByRole("button", { name: t("breakout.post.CHALLENGE") }).click();
        await Promise.all(regions.map(shareIdeas));
        await expectText(chair.locator("section.wall-card").first(), /38/);
        await inspect(chair, "the wall with ideas");
        await inspect(kenya, "a phone with ideas");
        await inspect(hall, "the hall");
        await endTimeOf(database, ...regions);
        await expectCount(kenya.getByRole("checkbox"), 12);
        await kenya.getByRole("checkbox").first().check();
        await inspect(kenya, "a phone with priorities");
        await kenya.getByRole("button", named(t("breakout.rank.send", { count: 1 }))).click();
        await Promise.all(regions.map((region) => namePriorities(region, region.heads.slice(0, 40))));
        const europe = regions.find((region) => region.heads.length > 40)!;
        for (const region of regions) if (region !== europe) await waitForStep(staff, region, next);
        await expectText(hall.locator(".hall-split-progress"), /4\D+5/);
        await inspect(chair, "the wall with priorities");
        await endTimeOf(database, europe);
        await waitForStep(staff, europe, next);
      }

      async function bringBack(agendaItemId: string, joins = 0): Promise<void> {
        await take(`${t("split.bringBack")} …`);
        await chair.getByRole("dialog").getByText(t("return.results")).waitFor();
        await inspect(chair, "the return");
        await room.confirm(t("split.bringBack"));
        await plenary.showTable(joins);
        const fields = "priorityTable { answerCount reports { isBySupport topics { count } } }";
        const { answerCount, reports } = (await readNode(staff, agendaItemId, "AgendaItem", fields)).priorityTable;
        expect(answerCount).toBe(145 - 9);
        expect(reports.map(({ isBySupport, topics }: any) => [isBySupport, topics[0].count])).toEqual(
          [37, 22, 20, 40, 17].map((count) => [false, count]),
        );
      }

      await step("with no click between split and return, all five regions bring back priorities", async () => {
        await splitItem(itemIds[0]!, "priorities");
        const before = await clicks();
        await expectText(hall.locator("h2"), QUESTION);
        await shareAndRank(null);
        await kenya.getByText(t("inRegion.done")).waitFor();
        expect(await clicks()).toBe(before);
        await bringBack(itemIds[0]!);
        await change(staff, "closeAgendaItem", { agendaItemId: itemIds[0] });
        await change(staff, "takeUpAgendaItem", { agendaItemId: itemIds[1] });
      });

      await step("with a text and a vote in each, the chair stays at the wall", async () => {
        await splitItem(itemIds[1]!, "text");
        const visited = new Set([new URL(chair.url()).pathname]);
        chair.on("framenavigated", (frame) => visited.add(new URL(frame.url()).pathname));
        await shareAndRank("TEXT");
        await inspect(kenya, "a phone with the result");
        await kenya.getByRole("button", { name: t("inRegion.writeOnThis") }).click();
        await kenya.locator("form").getByRole("textbox").first().fill("Digital evidence");
        await kenya.locator("form textarea").last().fill("Urges members to accept digital evidence in court.");
        await kenya.locator("form [type=submit]").click();
        for (const [index, { agendaItemId, heads }] of regions.slice(1).entries()) {
          const text = {
            agendaItemId,
            title: `Text ${index}`,
            text: way.hasTwins && index === 1 ? TEXTS[0]!.replace("48", "72") : TEXTS[index],
          };
          await change(heads[0]!, "proposeRecommendation", text);
        }
        // Only the screens act on this deadline, so they need its event.
        for (const { breakoutId } of regions) await change(staff, "setBreakoutTimer", { breakoutId, seconds: 1 });
        await expectCount(chair.locator(".wall-step[data-waiting]"), 5);
        await inspect(chair, "the wall with texts");
        await take(t("wall.all.voteOnTexts", { count: 5 }));
        await choose(kenya, "FOR");
        await inspect(kenya, "a phone with the vote");
        await send(kenya);
        await Promise.all(regions.map(voteFor));
        const closing = t("wall.all.end", { count: 5 });
        await filledButton(chair, `${closing} …`).waitFor();
        await inspect(chair, "the wall with votes");
        await take(`${closing} …`);
        await room.confirm(closing);
        await bringBack(itemIds[1]!, way.hasTwins ? 3 : 0);
        expect(visited.size).toBe(1);
        const { recommendations } = await readNode(staff, itemIds[1]!, "AgendaItem", "recommendations { title }");
        expect(recommendations).toHaveLength(5);
      });

      await step("the plenary settles what differs, endorses the texts, and has its report", async () => {
        const count = way.hasTwins ? 4 : 5;
        if (way.hasTwins) await plenary.mergeTwins();
        await plenary.endorse(count, way.hasTwins ? "Text 3" : undefined);
        if (way.hasTwins) await plenary.changeAndAskAgain(TEXTS[3]!.replace("six", "twelve"));
        await plenary.downloadReport(count);
        expect([await chair.evaluate("presses"), await clicks()]).toEqual([
          way.presses,
          way.isByKeyboard ? 0 : way.presses,
        ]);
      });
      expect(room.errors).toEqual([]);
    },
    600_000,
  );
});

/** Each head posts an idea, and the first one two. They have 40 to 500 characters. The first ideas get support. */
async function shareIdeas({ breakoutId, heads }: Region, regionIndex: number): Promise<void> {
  const ids: string[] = [];
  for (const [index, head] of [...heads, heads[0]!].entries()) {
    const [locale, sentence] = SENTENCES[(index + regionIndex) % 4]!;
    const body = `${regionIndex}.${index} ${sentence.repeat(7)}`.slice(0, [500, 40, 160][index % 3]);
    ids.push(await postIdea(head, breakoutId, body, { locale }));
  }
  for (const [index, head] of heads.slice(4).entries())
    await change(head, "supportIdea", { ideaId: ids[index % 2 === 0 ? 0 : (index % 3) + 1], isSupported: true });
}

async function namePriorities(region: Region, heads: readonly Client[]): Promise<void> {
  await waitForStep(heads[0]!, region, "PRIORITIES");
  const { ranking, topics } = await read(heads[0]!, "breakout", region.breakoutId, "ranking { id } topics { id }");
  for (const [index, head] of heads.entries()) {
    const topicIds = [0, 1 + (index % 2), 3 + (index % 7)].map((place) => topics[place].id);
    await change(head, "namePriorities", { rankingId: ranking.id, topicIds });
  }
}

async function voteFor({ roundTableId, heads }: Region): Promise<void> {
  const openBallots = async () => (await read(heads[0]!, "roundTable", roundTableId, "openBallots { id }")).openBallots;
  await eventually(async () => (await openBallots()).length > 0);
  const [{ id: ballotId }] = await openBallots();
  for (const head of heads) await change(head, "castVote", { ballotId, choice: "FOR" });
}
