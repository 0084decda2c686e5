// Covers: domain/comments/ domain/recommendation/ parts/ features/comments/ features/unread/ pages/facilitator/text/
import { afterAll, afterEach, beforeAll, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import type { Client } from "../support/client.js";
import { runCommand } from "../support/command.js";
import { buildConference } from "../support/conference.js";
import { openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { step } from "../support/step.js";
import { PARAGRAPHS, proposeText, recommendationOf, type TestText } from "../support/texts.js";
import { type DelegateRoundTable, openDelegateRoundTable } from "./delegate-round-table.js";
import {
  describeInBrowser,
  eventually,
  expectAccessible,
  expectCount,
  expectNoSidewaysScroll,
  expectText,
  expectTexts,
  expectValue,
  openEnvironment,
  type TestEnvironment,
  type Visit,
} from "./environment.js";

const PHONE: Visit = { width: 390, height: 780, context: { hasTouch: true } };
const LAPTOP: Visit = { width: 1440, height: 900 };

/** Selects words of a paragraph, as dragging over them does. The paragraph must have no marked words. */
async function select(page: Page, paragraphId: string, words: string): Promise<void> {
  await page.locator(`#words-${paragraphId}`).waitFor();
  await page.evaluate(`{
    const node = document.getElementById("words-${paragraphId}").firstChild;
    const start = node.data.indexOf(${JSON.stringify(words)});
    getSelection().setBaseAndExtent(node, start, node, start + ${words.length});
  }`);
}

const button = (place: Page | Locator, name: string | RegExp): Locator =>
  place.getByRole("button", { name, exact: true });

describeInBrowser("comments", () => {
  let environment: TestEnvironment;
  let roundTable: DelegateRoundTable;
  let [ghana, kenya, zambia] = [] as Client[];
  const pages: Page[] = [];
  beforeAll(async () => {
    environment = await openEnvironment();
    roundTable = await openDelegateRoundTable(environment);
    [ghana, kenya, zambia] = await Promise.all(
      ["gh", "ke", "zm"].map((one) => environment.client(`demo-delegate-${one}`)),
    );
  });
  afterEach(async () => {
    for (const page of pages.splice(0)) await page.context().close();
    expect(environment.errors).toEqual([]);
  });
  afterAll(() => environment?.close());

  async function visit(code: string, path: string, options: Visit): Promise<Page> {
    const { page } = await environment.visit(`demo-${code}`, path, options);
    pages.push(page);
    return page;
  }
  const pathOf = (text: TestText): string => `/table/${roundTable.id}/text/${text.id}`;
  const post = async (client: Client, text: TestText, body: string, more = {}): Promise<string> =>
    (await expectSuccess(client.mutate("postComment", { recommendationId: text.id, body, ...more }, "comment { id }")))
      .comment.id;

  it("are stored in the language of their words, unless the author chooses another", async () => {
    const text = await proposeText(ghana!, roundTable.itemId, "On languages");
    const page = await visit("delegate-zm", pathOf(text), PHONE);
    const field = page.locator(".remark-form textarea").last();
    const language = page.getByRole("combobox", { name: "Written in" });
    const stored = async (): Promise<string[]> => {
      const query = "query($id: ID!) { recommendation(id: $id) { comments { nodes { locale body } } } }";
      const { data } = await ghana!.send(query, { id: text.id });
      return data.recommendation.comments.nodes.map(({ locale, body }: any) => `${locale} ${body}`);
    };
    await field.pressSequentially("Nous soutenons @Congo DR");
    await page.getByRole("option", { name: "Democratic Republic of the Congo" }).tap();
    await button(page, "Post the comment").last().tap();
    await expectValue(() => field.inputValue(), "");
    await field.fill("Apoyamos");
    await language.selectOption("FR");
    await field.fill("Apoyamos la propuesta");
    await button(page, "Post the comment").last().tap();
    await expectValue(stored, ["FR Nous soutenons @Democratic Republic of the Congo", "FR Apoyamos la propuesta"]);
    await expectValue(() => field.inputValue(), "");
    await field.fill("We agree");
    await expectValue(() => language.inputValue(), "EN");
  });

  it("go from selected words on a phone to the panel of the chair, and follow the text", async () => {
    const text = await proposeText(ghana!, roundTable.itemId, "On access");
    const paragraphId = text.paragraphIds[2]!;
    const phone = await visit("delegate-zm", pathOf(text), PHONE);
    const chair = await visit("facilitator-africa", pathOf(text), LAPTOP);
    const laptop = await visit("delegate-ke", pathOf(text), { ...LAPTOP, language: "ar" });

    await step("a delegate quotes words and mentions two delegations, by keyboard and by touch", async () => {
      await select(phone, paragraphId, "frontline officers");
      await button(phone, "Comment on paragraph 1").tap();
      const field = phone.getByRole("textbox", { name: "Comment on paragraph 1" });
      await field.pressSequentially("Who is meant, @nig");
      await expectTexts(phone.getByRole("listbox").getByRole("option"), ["Niger", "Nigeria"]);
      await expectAccessible(phone, "a comment with a mention");
      await expectNoSidewaysScroll(phone, "a comment with a mention");
      await field.press("ArrowDown");
      await field.press("Enter");
      await field.pressSequentially("and @ke");
      await phone.getByRole("option", { name: "Kenya" }).tap();
      await button(phone, "Post the comment").first().tap();
    });

    await step("laptops show it beside the marked words", async () => {
      await button(chair, "1 comment").click();
      for (const page of [phone, chair, laptop]) {
        await expectTexts(page.locator(".commented mark"), ["frontline officers"]);
        await expectTexts(page.locator(".thread .mention"), ["@Nigeria", "@Kenya"]);
      }
      for (const page of [chair, laptop]) {
        const words = (await page.locator(`#words-${paragraphId}`).boundingBox())!;
        const thread = (await page.locator(".thread").boundingBox())!;
        expect(page === chair ? thread.x - words.x - words.width : words.x - thread.x - thread.width).toBeGreaterThan(
          0,
        );
        if (page === laptop) expect(Math.abs(thread.y - words.y)).toBeLessThan(20);
      }
    });

    await step("it is supported and edited", async () => {
      await button(laptop, "تأييد").click();
      await chair.getByText("Supported by Kenya").waitFor();
      await button(phone, "Edit").tap();
      await phone.getByRole("textbox", { name: "New wording" }).fill("Also customs, @Kenya?");
      await button(phone, "Save the change").tap();
      await expectText(chair.locator(".paragraph-comments .comment"), /edited[^]*Also customs, @Kenya\?/);
      await button(phone, "Edit").waitFor();
      const tops = await Promise.all(
        ["Reply", "Withdraw"].map(async (name) => (await button(phone, name).boundingBox())!.y),
      );
      expect(tops[0]).toBe(tops[1]);
      for (const page of [phone, chair, laptop]) await expectAccessible(page, "a comment on a paragraph");
      await chair.emulateMedia({ colorScheme: "dark" });
      await expectAccessible(chair, "a comment on a paragraph, dark");
    });

    await step("a resolved thread folds, and its author reopens it", async () => {
      await button(chair, "Resolve").click();
      for (const page of [phone, chair, laptop]) await expectCount(page.locator(".comment, .commented mark"), 0);
      await button(phone, /^Resolved: Zambia, 1 comment/).tap();
      await button(phone, "Reopen").tap();
      await expectCount(chair.locator(".comment"), 1);
    });

    await step("it keeps its quotation when the words go, and a draft when the paragraph goes", async () => {
      const revise = (expectedVersion: number, paragraphs: readonly object[]) =>
        expectSuccess(
          ghana!.mutate("reviseRecommendation", { recommendationId: text.id, expectedVersion, paragraphs }),
        );
      const changed = { kind: "OPERATIVE", text: "Recommends that all officers have access to the databases." };
      await revise(1, PARAGRAPHS.with(2, changed as never));
      await expectText(
        chair.locator(".paragraph-comments .comment"),
        /frontline officers\s*The paragraph no longer has these words/,
      );
      await button(phone, "Comment on paragraph 1").tap();
      await phone.getByRole("textbox", { name: "Comment on paragraph 1" }).fill("Half a thought");
      await revise(2, PARAGRAPHS.toSpliced(2, 1));
      await expectText(
        chair.locator("#comments .comment"),
        /frontline officers\s*The text no longer has this paragraph/,
      );
      expect(await phone.getByRole("textbox", { name: /no longer has/ }).inputValue()).toBe("Half a thought");
    });
  });

  it("count as new in the agenda, with ideas, until they are read, also on a second device", async () => {
    const text = await proposeText(ghana!, roundTable.itemId, "On reading");
    const paragraphId = text.paragraphIds[4]!;
    await post(kenya!, text, "First.", { paragraphId });
    const sent: string[] = [];
    const phone = await visit("alternate-zm", roundTable.path, PHONE);
    await button(phone, "Agenda").tap();
    const link = phone.getByRole("button", { name: /On reading/ });
    await expectText(link, "1 new");
    const ofItem = phone.locator(".agenda > li[aria-current] > p .unread");
    const before = parseInt(await ofItem.innerText());
    phone.on("request", (request) => void sent.push(request.postDataJSON()?.operationName));

    await kenya!.mutate("withdrawComment", { commentId: await post(kenya!, text, "Never mind.") });
    const device = await environment.client("demo-alternate-zm");
    await post(device, text, "My own.", { paragraphId });
    await post(kenya!, text, "Second.", { paragraphId });
    const opening = roundTable.chair.mutate("openBreakout", { agendaItemId: roundTable.itemId }, "breakout { id }");
    const idea = {
      breakoutId: (await expectSuccess(opening)).breakout.id,
      kind: "REQUEST",
      body: "Training.",
      locale: "EN",
    };
    for (const client of [zambia!, kenya!]) await expectSuccess(client.mutate("postIdea", idea));
    await post(ghana!, text, "Third.", { paragraphId });
    await expectText(link, "3 new");
    await expectTexts(ofItem, [`${before + 3} new`]);
    expect(sent.filter((name) => /Unread|Comments/.test(name))).toEqual([]);
    await expectAccessible(phone, "an agenda with unread things");
    await button(phone, "Now").tap();
    await eventually("that the server has the read mark of the ideas", async () => {
      await phone.getByText("Training.").first().tap();
      const query = "query ($id: ID!) { node(id: $id) { ... on Breakout { unreadIdeaCount } } }";
      return (await device.send(query, { id: idea.breakoutId })).data.node.unreadIdeaCount === 0;
    });
    await button(phone, "Agenda").tap();
    await expectTexts(ofItem, [`${before + 2} new`]);
    await expectSuccess(roundTable.chair.mutate("closeBreakout", { breakoutId: idea.breakoutId }));

    await link.tap();
    await expectText(button(phone, /^4 comments/), "3 new");
    await button(phone, "3 new comments").tap();
    await expectText(phone.locator(".comment:focus"), /New\s*First\./);
    await expectCount(phone.locator(".comment .unread"), 3);
    await eventually("that the server has the read mark", async () => {
      await phone.getByText("Third.").tap();
      return (await recommendationOf(device, text.id, "unreadCommentCount")).unreadCommentCount === 0;
    });
    await expectCount(button(phone, /new comment/), 0);
  });

  it("are shown by their address, also in a resolved thread on a later page, and from inside the app", async () => {
    const [text, other] = [await proposeText(ghana!, roundTable.itemId), await proposeText(ghana!, roundTable.itemId)];
    const parentId = await post(kenya!, text, "Settled?", { paragraphId: text.paragraphIds[3] });
    for (let number = 1; number <= 50; number += 1) await post(ghana!, text, `Remark ${number}`);
    const replyId = await post(ghana!, text, "Settled.", { parentId });
    await expectSuccess(kenya!.mutate("resolveComment", { commentId: parentId }));
    const otherId = await post(kenya!, other, "Elsewhere, @Zambia.", { paragraphId: other.paragraphIds[0] });
    for (const [code, options] of [
      ["delegate-zm", PHONE],
      ["facilitator-africa", LAPTOP],
    ] as const) {
      const page = await visit(code, pathOf(other), options);
      await page.locator(".commented").waitFor();
      await page.goto(new URL(`/en${pathOf(text)}#comment-${replyId}`, page.url()).href);
      const expectShown = async (id: string, body: string): Promise<void> => {
        await expectText(page.locator(`#comment-${id}:focus`), body);
        const { y, height } = (await page.locator(`#comment-${id}`).boundingBox())!;
        expect(y > 0 && y + height < options.height!).toBe(true);
      };
      await expectShown(replyId, "Settled.");
      if (options !== PHONE) continue;
      await page.locator(".bell-place button").click();
      await page.locator(`a[href$="#comment-${otherId}"]`).first().click();
      await expectShown(otherId, "Elsewhere");
    }
  });

  it("cannot be written once the audit trail is closed", async () => {
    const own = await buildConference(environment.server);
    const { id, recommendationId, chair } = await openRoundTable(own);
    await expectSuccess(chair.mutate("postComment", { recommendationId, body: "Last words." }));
    const { page } = await environment.visit(own.codes.get("head-zm")!, `/table/${id}/text/${recommendationId}`, PHONE);
    pages.push(page);
    const writing = page.getByRole("button", { name: /^(Comment|Reply)/ });
    await writing.first().waitFor();
    const [{ number }] = await environment.server.sql("SELECT number FROM conference WHERE id = $1", [own.id]);
    const closing = await runCommand(environment.server, "admin", [
      "close-trail",
      "--conference",
      `${own.series}/${number}`,
    ]);
    expect(closing.code).toBe(0);
    await page.reload();
    await page
      .getByText(/Last words\.|1 comment/)
      .first()
      .waitFor();
    await expectCount(writing, 0);
  });
});
