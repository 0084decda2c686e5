import type { Page } from "playwright-core";
import { createTopic, openBreakout, postIdea, readNode } from "../support/breakout.js";
import { expectSuccess } from "../support/presentation.js";
import { DemoRoundTable } from "./demo-round-table.js";
import { expectAccessible, expectNoSidewaysScroll, type TestEnvironment, type Visit } from "./environment.js";
import { operationOf } from "./requests.js";

/** The African round table in session, with an agenda item of its own for each test. */
export class BreakoutRoundTable {
  /** The item under discussion, and its breakout once `openBreakout` was called. */
  itemId = "";
  breakoutId = "";
  private readonly pages: Page[] = [];

  private constructor(
    private readonly environment: TestEnvironment,
    readonly demo: DemoRoundTable,
    private readonly freeItemIds: string[],
  ) {}

  /** `countries`: the delegations that are present. */
  static async open(environment: TestEnvironment, countries: readonly string[]): Promise<BreakoutRoundTable> {
    const demo = await DemoRoundTable.open(environment);
    const read = () => readNode(demo.chair, demo.id, "RoundTable", "agendaVersion agendaItems { id title kind }");
    const { agendaVersion: expectedVersion, agendaItems } = await read();
    const added = Array.from({ length: 20 }, (_, index) => ({ title: `Challenges ${index + 1}`, kind: "DECISION" }));
    // With a title in each language, the agenda leaves the translation desk empty.
    const titlesOf = (text: string) => ["AR", "ES", "FR"].map((locale) => ({ locale, text }));
    const items = [...agendaItems, ...added].map((item) => ({ ...item, titleTranslations: titlesOf(item.title) }));
    await expectSuccess(demo.chair.mutate("changeAgenda", { roundTableId: demo.id, expectedVersion, items }));
    const ids = (await read()).agendaItems.slice(agendaItems.length).map(({ id }: any) => id);
    await demo.start(countries);
    return new BreakoutRoundTable(environment, demo, ids);
  }

  /** Closes the pages of the last test, and takes up an item without a text. */
  async nextItem(): Promise<void> {
    await Promise.all(this.pages.splice(0).map((page) => page.context().close()));
    await this.demo.closeAllBallots();
    this.itemId = this.freeItemIds.shift()!;
    await this.asChair("takeUpAgendaItem", { agendaItemId: this.itemId });
  }

  async openBreakout(settings: object = {}): Promise<void> {
    this.breakoutId = await openBreakout(this.demo.chair, this.itemId, settings);
  }

  asChair(name: string, input: object): Promise<any> {
    return expectSuccess(this.demo.chair.mutateAsRead(name, input));
  }

  async asDelegate(country: string, name: string, input: object): Promise<any> {
    return expectSuccess((await this.demo.delegate(country)).mutateAsRead(name, input));
  }

  async post(country: string, body: string, more: object = {}): Promise<string> {
    return postIdea(await this.demo.delegate(country), this.breakoutId, body, more);
  }

  createTopic(title: string, ideaIds: readonly string[] = []): Promise<string> {
    return createTopic(this.demo.chair, this.breakoutId, title, { ideaIds });
  }

  /** Returns fields of the breakout of the item, as the chair sees them. */
  async read(fields: string): Promise<any> {
    return (await readNode(this.demo.chair, this.itemId, "AgendaItem", `breakout { ${fields} }`)).breakout;
  }

  async readIdeas(fields: string): Promise<any[]> {
    return (await this.read(`ideas(first: 100) { edges { node { ${fields} } } }`)).ideas.edges.map(
      ({ node }: any) => node,
    );
  }

  /** Opens the page of the round table. `queries` gets the names of the queries that it sends. */
  async visit(code: string, visit: Visit): Promise<{ page: Page; frames: string[]; queries: string[] }> {
    const queries: string[] = [];
    const onRequest: Visit["onRequest"] = (request) => {
      const sent = operationOf(request);
      // Private drafts have no events, so the pages ask for them where they offer them.
      if (sent && !sent.isMutation && sent.name !== "PrivateDrafts") queries.push(sent.name);
    };
    const { page, frames } = await this.environment.visit(code, `/table/${this.demo.id}`, { ...visit, onRequest });
    this.pages.push(page);
    return { page, frames, queries };
  }
}

/** Expects that axe is clean in light and dark colours, and that the page fits its window. */
export async function expectUsable(page: Page, where: string): Promise<void> {
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme });
    await expectAccessible(page, `${where}, ${colorScheme}`);
  }
  await expectNoSidewaysScroll(page, where);
}
