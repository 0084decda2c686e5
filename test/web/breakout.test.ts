// Covers: domain/breakout/ features/breakout/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page, Request } from "playwright-core";
import { step } from "../support/step.js";
import { messagesOf } from "../support/web-catalogues.js";
import { BreakoutRoundTable } from "./breakout-round-table.js";
import { chooseAction, showStep, takeStep } from "./chair-page.js";
import { AFRICAN_COUNTRIES } from "./demo-round-table.js";
import {
  describeInBrowser,
  expectCount,
  expectText,
  expectTexts,
  openEnvironment,
  type TestEnvironment,
  type Visit,
} from "./environment.js";
import { loadPlenary, openSitting } from "./hall-plenary.js";
import { operationOf } from "./requests.js";

const PHONE = { width: 360, height: 740 };
const LAPTOP = { width: 1440, height: 900 };
const HALL = { width: 1280, height: 720 };
const ARABIC = messagesOf("pages", "ar");
const [OFFLINE, TRAINING, IN_ARABIC] = ["Our posts are offline", "We train in one class", "ينقطع الاتصال في معابرنا"];

const button = (within: Page | Locator, name: string): Locator => within.getByRole("button", { name, exact: true });
const stage = (hall: Page): Locator => hall.locator(".hall-stage");
const idea = (page: Page, words: string): Locator => page.getByRole("listitem").filter({ hasText: words });

/** Everything that a page has requested from the server, except its scripts, styles, fonts and pictures. */
class Requests {
  /** How often each page or query was requested, except during a mutation: the cache may send such a query again. */
  readonly loads = new Map<string, number>();
  readonly mutations: string[] = [];
  private unanswered = 0;

  readonly record = (request: Request): void => {
    const { pathname } = new URL(request.url());
    const sent = operationOf(request);
    if (pathname.startsWith("/web/") || (pathname === "/graphql" && !sent)) return;
    const load = sent ? `${sent.name} ${JSON.stringify(sent.variables)}` : pathname;
    if (sent?.isMutation) void this.recordMutation(sent.name, request);
    else if (!sent || this.unanswered === 0) this.loads.set(load, (this.loads.get(load) ?? 0) + 1);
  };

  private async recordMutation(name: string, request: Request): Promise<void> {
    this.mutations.push(name);
    this.unanswered += 1;
    await request
      .response()
      .then((response) => response?.finished())
      .catch(() => null);
    this.unanswered -= 1;
  }
}

/**
 * A loaded page replaces its placeholder. This cancels the queries of the placeholder's header if they are still under way,
 * and the page's own header sends them again. Only that one repetition is discounted, so any later one counts.
 */
async function discountCancelledHeader(page: Page, { loads }: Requests): Promise<void> {
  await page.locator(".desk-groups").waitFor();
  await page.locator(".menu-person").filter({ hasNotText: "…" }).waitFor();
  for (const [load, count] of loads) if (load.startsWith("Frame") && count === 2) loads.set(load, 1);
}

describeInBrowser("a whole breakout", () => {
  let environment: TestEnvironment;
  const requests = new Map<string, Requests>();
  beforeAll(async () => {
    environment = await openEnvironment();
  });
  afterAll(() => environment?.close());

  async function open(who: string, code: string, path: string, visit: Visit): Promise<Page> {
    const recorded = new Requests();
    requests.set(who, recorded);
    const { page } = await environment.visit(code, path, { ...visit, onRequest: recorded.record });
    return page;
  }

  it("goes from the first idea to the plenary's table, and no page polls or reloads", async () => {
    const africa = await BreakoutRoundTable.open(environment, [...AFRICAN_COUNTRIES.slice(0, 28), "sd", "zm"]);
    await africa.nextItem();
    const { id } = africa.demo;
    const { accessCode } = await africa.demo.chair.mutate("openHallScreen", { roundTableId: id }, "accessCode");
    const chair = await open("chair", "demo-facilitator-africa", `/table/${id}`, LAPTOP);
    const rapporteur = await open("rapporteur", "demo-rapporteur-africa", `/table/${id}`, LAPTOP);
    const zambia = await open("Zambia", "demo-delegate-zm", `/table/${id}`, PHONE);
    const sudan = await open("Sudan", "demo-delegate-sd", `/table/${id}`, { ...PHONE, language: "ar" });
    const hall = await open("hall", accessCode, `/hall/${id}`, HALL);
    const { data } = await africa.demo.chair.send(`{ roundTable(id: "${id}") { conference { id } } }`);
    const deskPath = `/conference/${data.roundTable.conference.id}/priorities`;
    const desk = await open("secretariat", "demo-secretariat", deskPath, LAPTOP);
    await desk.getByRole("heading", { name: "Europe" }).waitFor();
    await discountCancelledHeader(desk, requests.get("secretariat")!);
    for (const page of [rapporteur, zambia, sudan, hall]) await page.getByText("Challenges 1").first().waitFor();

    await step("the chair asks for ideas", async () => {
      await chair.getByLabel("What do you want to ask?").fill("What holds us back?");
      await chair.keyboard.press("Enter");
      await expectText(stage(hall), /What holds us back\?[^]*Post your ideas from your phone/);
    });

    await step("two delegations post and support ideas", async () => {
      for (const words of [OFFLINE, TRAINING]) {
        await zambia.locator(".breakout-bottom textarea").fill(words);
        await button(zambia, "Post this challenge").click();
        await idea(zambia, words).getByText("Our idea").waitFor();
        await zambia.getByPlaceholder("Posted.").waitFor();
      }
      await sudan.locator(".breakout-bottom textarea").fill(IN_ARABIC);
      await button(sudan, ARABIC["breakout.post.CHALLENGE"]!).click();
      await button(idea(sudan, OFFLINE), ARABIC["breakout.support"]!).click();
      await expectTexts(hall.locator(".hall-idea"), [IN_ARABIC, TRAINING, OFFLINE]);
      await expectText(idea(hall, OFFLINE), /Zambia\s+Challenge\s+1 has this too/);
      expect(await hall.getByText(IN_ARABIC).getAttribute("dir")).toBe("rtl");
    });

    await step("the chair and the rapporteur group at the same time", async () => {
      const move = async (page: Page, words: string, topic: string): Promise<void> => {
        await page.getByText(words, { exact: true }).click();
        await page.getByRole("combobox", { name: "Find or name a topic" }).fill(topic);
        await page.keyboard.press("Enter");
        await page.getByRole("list", { name: topic, exact: true }).getByText(words).waitFor();
      };
      await Promise.all([move(chair, OFFLINE, "Borders"), move(rapporteur, TRAINING, "Training")]);
      await rapporteur.getByRole("heading", { name: "Borders" }).waitFor();
      await move(rapporteur, IN_ARABIC, "Borders");
      await expectText(idea(hall, "Borders"), "2 ideas");
      await expectText(idea(hall, "Training"), "1 idea");
    });

    await step("the delegations name their priorities", async () => {
      await takeStep(chair, "Ask for priorities");
      await expectText(stage(hall), /Choose your priorities[^]*0 of 30 delegations answered/);
      for (const page of [zambia, sudan]) await page.getByRole("checkbox", { name: "Borders" }).check();
      await button(zambia, "Send 1 priority").click();
      await button(sudan, "إرسال أولوية واحدة").click();
      await expectText(stage(hall), "2 of 30 delegations answered");
      await takeStep(chair, "Close the ranking");
      await button(chair.getByRole("dialog"), "Close the ranking").click();
      await expectText(hall.locator(".hall-ranking"), /1\s+Borders\s+2\s+of 2\s+Training\s+0\s+of 2/);
      await expectText(sudan.locator(".ranked"), /1\s+Borders\s+2 من 2/);
    });

    await step("the chair reports, and the secretariat makes a row", async () => {
      await takeStep(chair, "Send to the plenary …");
      await button(chair, "Send the report").click();
      await button(desk, "Put into a row … Borders").click();
      await button(desk, "Put into this row").click();
      await button(desk.getByRole("region", { name: "Borders", exact: true }), "Rename or translate …").click();
      await desk.getByLabel("English").fill("Border posts");
      await desk.getByLabel("Arabic").fill("المعابر الحدودية");
      await button(desk, "Save the titles").click();
      await expectCount(desk.getByRole("dialog"), 0);
      await button(desk, "Put into a row … Training").click();
      await desk.getByRole("combobox").selectOption({ label: "Training of officers" });
      await button(desk, "Put into this row").click();
      await expectText(desk.getByRole("row", { name: "Training of officers" }), /officers\s+0 of 2[^]*49$/);
    });

    await step("the plenary sees the table, and follows the secretariat", async () => {
      const plenary = await loadPlenary(environment);
      await openSitting(plenary);
      await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId: plenary.items.at(-1)!.id });
      const president = await open("president", "demo-facilitator-plenary", `/table/${plenary.id}`, LAPTOP);
      const screen = await open("plenary's hall", "demo-observer", `/hall/${plenary.id}`, HALL);
      const phone = await open("plenary's phone", "demo-delegate-sd", `/table/${plenary.id}`, {
        ...PHONE,
        language: "ar",
      });
      await stage(screen).getByText(plenary.items.at(-1)!.title).waitFor();
      await phone.locator(".asked").waitFor();
      await showStep(president, "Priorities");
      await chooseAction(president, "Priorities", "Show the regions on all screens");
      const lastRow = (page: Page): Locator => page.getByRole("rowheader").last();
      for (const page of [president, screen]) await expectText(lastRow(page), "Border posts");
      await expectText(stage(screen), /The priorities of five regions[^]*121\s+delegations answered/);
      await expectText(screen.getByRole("row", { name: "Border posts" }).last(), /Rank\s+1\s+2 of 2\s+–[^]*2$/);
      await expectText(lastRow(phone), "المعابر الحدودية");
      await button(desk, "Take out: Borders (Africa)").click();
      for (const page of [president, screen, phone]) await expectText(lastRow(page), "Borders");
    });

    // Read marks follow what the user does, after a delay.
    const actions = ({ mutations }: Requests): string[] => mutations.filter((name) => name !== "UnreadMarkIdeas");
    expect(Object.fromEntries([...requests].map(([who, sent]) => [who, actions(sent)]))).toEqual({
      chair: [
        "BoardOpenBreakout",
        "BoardSetBreakoutTimer",
        "BoardCreateIdeaTopic",
        "BoardOpenRanking",
        "BoardCloseRanking",
        "BoardReportPriorities",
      ],
      rapporteur: ["BoardCreateIdeaTopic", "BoardMoveIdea"],
      Zambia: ["DelegateSetLanguage", "BreakoutPostIdea", "BreakoutPostIdea", "BreakoutNamePriorities"],
      Sudan: ["DelegateSetLanguage", "BreakoutPostIdea", "BreakoutSupportIdea", "BreakoutNamePriorities"],
      hall: [],
      secretariat: [
        "PriorityCreateRow",
        "PriorityRenameRow",
        "PriorityRenameRow",
        "PriorityPlaceTopic",
        "PriorityPlaceTopic",
      ],
      president: ["FacilitatorShowPriorityTable"],
      "plenary's hall": [],
      "plenary's phone": ["DelegateSetLanguage"],
    });
    for (const [who, { loads }] of requests) {
      // Private drafts have no events, so the chair's page asks for them where it offers them.
      const live = [...loads].filter(([load]) => !load.startsWith("PrivateDrafts "));
      const repeated = live.filter(([, count]) => count > 1);
      expect([who, repeated]).toEqual([who, []]);
    }
    expect(environment.errors).toEqual([]);
  }, 180_000);
});
