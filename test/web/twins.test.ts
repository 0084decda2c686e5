// Covers: domain/forwarding/ features/twins/ features/drafting/ pages/facilitator/text/ parts/ballot/meaning-of-votes
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import type { Client } from "../support/client.js";
import { agree, replaceWords } from "../support/drafting.js";
import { bringBack, declare, openMeeting, split, voteFor } from "../support/split.js";
import { change, read } from "../support/structure.js";
import { structured } from "../support/structured-text.js";
import { chooseAction, filledButton, findAction, named, showStep, takeStep, undo } from "./chair-page.js";
import { HALL, LAPTOP, PHONE } from "./drafting-round-table.js";
import {
  describeInBrowser,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectValue,
  openEnvironment,
  type TestEnvironment,
} from "./environment.js";

const within = (hours: number): string => `Urges bureaus to answer preservation requests within ${hours} hours.`;
const CONTACT = "Invites providers to name a contact.";
const TRAINING = "Calls for two trained investigators in every unit.";
const form = (words: string): string => `Asks the Secretariat for ${words} request form for all providers.`;

/** The country that speaks for each region. */
const COUNTRIES = { Africa: "KE", Americas: "PE", Europe: "FR" };
type Sent = Partial<Record<keyof typeof COUNTRIES, { lines: string[]; locale?: string }>>;

describeInBrowser("twins in the plenary", () => {
  let environment: TestEnvironment;
  beforeAll(async () => void (environment = await openEnvironment()));
  afterAll(() => environment?.close());

  /** Starts a meeting whose regions adopt these texts and come back, and opens the chair's page. */
  async function afterReturn(sent: Sent, input: object = {}) {
    const meeting = await openMeeting(environment.server, Object.values(COUNTRIES).join(" "), input);
    const { chair, heads, agendaItemId, roundTableId } = meeting;
    const regions = Object.values(await split(chair, agendaItemId));
    for (const [name, { lines, locale = "EN" }] of Object.entries(sent)) {
      const head = heads[COUNTRIES[name as keyof Sent]]!;
      const { myRoundTable } = await read(head, "conference", meeting.conferenceId, "myRoundTable { id }");
      const region = regions.find((candidate) => candidate.roundTableId === myRoundTable.id)!;
      const text = {
        agendaItemId: region.agendaItemId,
        title: `Replies in ${name}`,
        paragraphs: structured(...lines),
        locale,
      };
      const { recommendation } = await change(head, "proposeRecommendation", text, "recommendation { id }");
      await declare(chair, await voteFor(chair, [head], recommendation.id));
    }
    await bringBack(chair, agendaItemId);
    const { page } = await environment.visit(meeting.accessCode, `/table/${roundTableId}`, LAPTOP);
    const texts = async (): Promise<any[]> => {
      const fields = "id title state amendments { state } currentVersion { paragraphs { text } }";
      const item = await read(chair, "agendaItem", agendaItemId, `recommendations { ${fields} }`);
      return item.recommendations.filter(({ state }: any) => state !== "MERGED");
    };
    const wordings = async (): Promise<string[][]> =>
      (await texts()).map(({ currentVersion }) => currentVersion.paragraphs.map(({ text }: any) => text));
    const vote = async (choice: string, voters: readonly Client[] = Object.values(heads)): Promise<void> => {
      await filledButton(page, /^Close/).waitFor();
      const [{ id: ballotId }] = (await read(chair, "roundTable", roundTableId, "openBallots { id }")).openBallots;
      for (const head of voters) await change(head, "castVote", { ballotId, choice });
    };
    const focus = async (): Promise<unknown> =>
      (await read(chair, "roundTable", roundTableId, "focus { paragraphId }")).focus;
    return { ...meeting, page, texts, wordings, vote, focus };
  }

  const beside = (page: Page, name: string | RegExp) => page.locator(".step-note").getByRole("button", named(name));
  const plainText = async (page: Page, selector: string): Promise<string> =>
    (await page.locator(selector).allInnerTexts())
      .join(" ")
      .replace(/[\u2068\u2069]/g, "")
      .replace(/\s+/g, " ");

  it("are merged in five clicks, and hall and phones say which figure Yes and No stand for", async () => {
    const meeting = await afterReturn({
      Africa: { lines: [form("one"), within(48)] },
      Americas: { lines: [form("one"), within(72), CONTACT] },
    });
    const { page, chair, roundTableId } = meeting;
    const { accessCode } = await change(chair, "openHallScreen", { roundTableId }, "accessCode");
    const { page: hall } = await environment.visit(accessCode, `/hall/${roundTableId}`, HALL);
    const request = await meeting.ask("GH");
    await meeting.admit([request], { checkInAt: roundTableId });
    const { page: phone } = await environment.visit(request.secret, `/table/${roundTableId}`, PHONE);

    await takeStep(page, "Compare similar texts");
    await page.getByText("The figures differ: the room chooses").waitFor();
    await page.reload();
    await expectValue(() => plainText(page, ".comparison"), expect.stringContaining("Added from Americas"));
    expect(await plainText(page, ".comparison td.is-merged .words")).toBe(
      [form("one"), within(48).replace("48", "[48] [72]"), CONTACT].join(" "),
    );
    await expectAccessible(page, "two similar texts");
    await takeStep(page, "Merge");

    for (const screen of [page, hall, phone]) {
      await screen.getByText(named("Merged from Africa and Americas").name).waitFor();
      await expectValue(() => plainText(screen, ".bracket"), "[48] [72 (Americas)]");
      await expectCount(screen.getByText("Nobody opposes"), 0);
    }
    await expectValue(() => plainText(page, ".text-choice"), "Text 1 of 1");
    await takeStep(page, "Let the room choose");
    for (const screen of [page, hall, phone])
      await expectValue(() => plainText(screen, ".meaning-of-votes"), "Yes 72 hours Americas No 48 hours Africa");
    await expectAccessible(phone, "a choice between figures");
    await expectNoSidewaysScroll(phone, "a choice between figures");
    await meeting.vote("FOR", [...Object.values(meeting.heads), await environment.server.signIn(request.secret)]);
    await takeStep(page, "Close and announce");
    for (const screen of [page, hall]) await screen.getByText(named("The room has chosen “72 hours”.").name).waitFor();
    await page.goto(`${environment.origin}/en/table/${roundTableId}/text/${(await meeting.texts())[0].id}`);
    await takeStep(page, "Take off all screens");
    await filledButton(page, "Endorse 1 text").waitFor();
    await expectValue(meeting.focus, null);
    expect(await meeting.wordings()).toEqual([[form("one"), within(72), CONTACT]]);
  });

  it("keep other words on the record, never by agreement, and three are merged pair by pair", async () => {
    const { page, heads, texts, wordings, vote } = await afterReturn({
      Africa: { lines: [form("one"), TRAINING, within(48)] },
      Americas: { lines: [form("a single"), within(72), CONTACT] },
      Europe: { lines: [within(24)] },
    });
    await takeStep(page, "Compare similar texts");
    await page.getByText("The words differ").waitFor();
    await takeStep(page, "Merge");
    await beside(page, "Vote on “a single” …").waitFor();
    const { amendments } = await read(
      heads["PE"]!,
      "recommendation",
      (await texts())[1].id,
      "amendments { id wordingHash }",
    );
    const { id: amendmentId, wordingHash } = amendments[0];
    await change(heads["PE"]!, "takePosition", { amendmentId, wordingHash, stance: "SUPPORT" });
    await page
      .locator(".change-card")
      .getByText(/1.* support/)
      .waitFor();
    await takeStep(page, "Keep this wording");
    await takeStep(page, "Let the room choose");
    await vote("FOR");
    await takeStep(page, "Close and announce");
    await filledButton(page, "Compare similar texts").waitFor();
    expect((await texts())[1].amendments).toEqual([{ state: "WITHDRAWN" }, { state: "ADOPTED" }]);

    await takeStep(page, "Compare similar texts");
    await takeStep(page, "Merge");
    await takeStep(page, "Let the room choose");
    await vote("AGAINST");
    await takeStep(page, "Close and announce");
    await filledButton(page, "Take off all screens").waitFor();
    expect(await wordings()).toEqual([[form("one"), TRAINING, within(72), CONTACT]]);
  });

  it("stay apart for these versions, and each ballot names the other one, also when that is adopted", async () => {
    const { page, chair, heads, texts, roundTableId } = await afterReturn({
      Africa: { lines: [within(48)] },
      Americas: { lines: [within(72)] },
    });
    const [africa, americas] = await texts();
    const keepApart = async (): Promise<void> => {
      await takeStep(page, "Compare similar texts");
      await beside(page, "Keep apart").click();
    };
    await keepApart();
    await undo(page);
    await keepApart();
    await page.goto(`${environment.origin}/en/table/${roundTableId}/text/${americas.id}?step=vote`);
    await expectValue(() => plainText(page, ".twin-note"), "Similar to “Replies in Africa”");
    await expectCount(filledButton(page, "Compare similar texts"), 0);

    await agree(chair, await replaceWords(heads["KE"]!, africa.id, "48", "36"));
    await showStep(page, "Text");
    await filledButton(page, "Compare similar texts").waitFor();
    await declare(chair, await voteFor(chair, Object.values(heads), africa.id));
    await page.goto(`${environment.origin}/en/table/${roundTableId}/text/${americas.id}?step=vote`);
    await expectValue(() => plainText(page, ".twin-note"), "Similar to “Replies in Africa” (adopted)");
  });

  it("in two languages are not compared, until one is translated and checked", async () => {
    const french = "Demande aux bureaux de répondre aux demandes de conservation sous 72 heures.";
    const { page, chair, texts, wordings, roundTableId } = await afterReturn(
      { Africa: { lines: [within(48)] }, Europe: { lines: [french], locale: "FR" } },
      { workingLanguages: ["EN", "FR"] },
    );
    const [africa, europe] = await texts();
    await page.goto(`${environment.origin}/en/table/${roundTableId}/text/${africa.id}?step=vote`);
    await page.getByText("Not compared").waitFor();
    await findAction(page, "combine");
    await filledButton(page, "Translations").waitFor();
    await page.getByText(french).waitFor();
    const translation = {
      recommendationId: europe.id,
      expectedVersion: 1,
      locale: "EN",
      title: "Replies",
      text: within(72),
    };
    await change(chair, "fileTranslation", { ...translation, isConformed: false });
    await page.getByRole("heading", { name: "Two similar texts" }).waitFor();
    await filledButton(page, "Check the translation").waitFor();
    await change(chair, "fileTranslation", { ...translation, isConformed: true });
    await takeStep(page, "Merge");
    await filledButton(page, "Let the room choose").waitFor();
    expect(await wordings()).toEqual([[within(48)]]);
  });

  it("are not needed: the chair merges any two texts, in the words of either, with a new title", async () => {
    const { page, texts, wordings, focus } = await afterReturn({
      Africa: { lines: [TRAINING] },
      Americas: { lines: [within(72)] },
      Europe: { lines: [CONTACT] },
    });
    await showStep(page, "Text");
    await chooseAction(page, "Text", "Compare and merge with another text");
    await page.getByRole("combobox", { name: "Compare with" }).selectOption({ index: 1 });
    await expectValue(() => plainText(page, ".comparison"), expect.stringContaining("Added from Europe"));
    await page.getByRole("button", { name: "Swap" }).click();
    await expectValue(() => plainText(page, ".comparison"), expect.stringContaining("In the words of Europe"));
    await page.getByRole("button", { name: "Change the title" }).click();
    await page.getByRole("textbox", { name: "Title" }).fill("Contacts and training");
    await takeStep(page, "Merge");
    await expectValue(wordings, [[within(72)], [CONTACT, TRAINING]]);
    await expectCount(page.locator(".comparison"), 0);
    expect([(await texts())[1].title, await focus()]).toEqual(["Contacts and training", null]);
  });
});
