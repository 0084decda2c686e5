import type { Locator, Page } from "playwright-core";
import { readNode } from "../support/breakout.js";
import { BreakoutRoundTable } from "./breakout-round-table.js";
import { chooseAction, filledButton } from "./chair-page.js";
import { AFRICAN_COUNTRIES } from "./demo-round-table.js";
import type { TestEnvironment, Visit } from "./environment.js";

export const PHONE = { width: 390, height: 844 };
export const LAPTOP = { width: 1440, height: 900 };
export const HALL = { width: 1920, height: 1080 };
export const PRESENT = [...AFRICAN_COUNTRIES.slice(0, 32), "sn", "zm"];

export const TITLE = "Connecting border posts";
export const PARAGRAPHS = [
  "Notes that many border posts cannot search the databases;",
  "Welcomes the progress of the last two years;",
  "Asks each bureau to list its busiest posts;",
  "Encourages neighbours to share one line where they share a post;",
  "Asks the General Secretariat to advise on power and network for remote posts;",
  "Urges bureaus to connect their busiest border posts to the network within six months;",
  "Recommends that officers are trained before their post is connected;",
  "Proposes that the costs of the equipment are met from national budgets;",
  "Welcomes mobile kits for posts without a fixed line;",
  "Calls for a yearly count of the searches at each post;",
  "Thanks the host country for its hospitality;",
  "Decides to review the matter at its next meeting.",
];

export const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole("button", { name, exact: true });
/** Agrees the only change on its card, as a chair does who has heard no objection. The filled button offers a vote. */
export async function agreeAloud(chair: Page, change: string): Promise<void> {
  await filledButton(chair, new RegExp(`^Vote on .*${change}`)).waitFor();
  await chooseAction(chair, /A\.\d/, "Agree");
}
/** The row of a change on a phone. */
export const changeOn = (phone: Page, words: string): Locator =>
  phone.getByRole("group", { name: new RegExp(`^${words}`) });

/** The African round table with one text that the room goes through. */
export class DraftingRoundTable {
  textId = "";

  private constructor(
    private readonly environment: TestEnvironment,
    readonly table: BreakoutRoundTable,
  ) {}

  static async open(environment: TestEnvironment): Promise<DraftingRoundTable> {
    return new DraftingRoundTable(environment, await BreakoutRoundTable.open(environment, PRESENT));
  }

  /** Takes up a new item, under which Kenya proposes a text. */
  async nextText(paragraphs: readonly string[] = PARAGRAPHS, title = TITLE): Promise<void> {
    await this.table.nextItem();
    const input = { agendaItemId: this.table.itemId, title, text: paragraphs.join("\n\n") };
    const kenya = await this.table.demo.delegate("ke");
    this.textId = (await kenya.mutate("proposeRecommendation", input, "recommendation { id }")).recommendation.id;
  }

  read(fields: string): Promise<any> {
    return readNode(this.table.demo.chair, this.textId, "Recommendation", fields);
  }

  /** Returns the current version, and its paragraph with this number. */
  async paragraph(number: number): Promise<{ paragraphId: string; text: string; expectedVersion: number }> {
    const { currentVersion } = await this.read("currentVersion { number paragraphs { paragraphId text } }");
    return { ...currentVersion.paragraphs[number - 1], expectedVersion: currentVersion.number };
  }

  async focus(number: number): Promise<void> {
    const { paragraphId } = await this.paragraph(number);
    await this.table.asChair("focusParagraph", { recommendationId: this.textId, paragraphId });
  }

  /** Proposes an amendment and returns its id. */
  async amend(country: string, change: object): Promise<string> {
    const { expectedVersion } = await this.paragraph(1);
    const input = { recommendationId: this.textId, expectedVersion, ...change };
    const result = await (
      await this.table.demo.delegate(country)
    ).mutate("proposeAmendment", input, "amendment { id }");
    if (!result.amendment) throw new Error(JSON.stringify(result));
    return result.amendment.id as string;
  }

  async replace(country: string, number: number, before: string, after: string): Promise<string> {
    const { paragraphId, text } = await this.paragraph(number);
    return this.amend(country, { kind: "REPLACE", paragraphId, text: text.replace(before, after) });
  }

  async takePositions(amendmentId: string, stance: string | null, countries: readonly string[]): Promise<void> {
    for (const country of countries) await this.table.asDelegate(country, "takePosition", { amendmentId, stance });
  }

  async openHall(visit: Visit = HALL): Promise<Page> {
    const { id, chair } = this.table.demo;
    const { accessCode } = await chair.mutate("openHallScreen", { roundTableId: id }, "accessCode");
    return (await this.environment.visit(accessCode, `/hall/${id}`, visit)).page;
  }
}
