// Covers: domain/corrigenda/ features/corrigenda/ pages/facilitator/text/
import { afterAll, beforeAll, expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { ENGLISH, FRENCH, issueCorrigendum, MONTHS, proposeCorrigendum, wordsOf } from "../support/corrigenda.js";
import { agree } from "../support/drafting.js";
import { toFirstItem } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { step } from "../support/step.js";
import { expectUsable } from "./breakout-round-table.js";
import { openNotices } from "./chair-page.js";
import { button, DraftingRoundTable, LAPTOP, PHONE } from "./drafting-round-table.js";
import { describeInBrowser, expectCount, expectText, openEnvironment, type TestEnvironment } from "./environment.js";

describeInBrowser("corrigenda", () => {
  let environment: TestEnvironment;
  let room: DraftingRoundTable;
  let secretariat: Client;
  let conferenceId: string;

  beforeAll(async () => {
    environment = await openEnvironment();
    room = await DraftingRoundTable.open(environment);
    secretariat = await environment.client("demo-secretariat");
    conferenceId = (await readNode(secretariat, room.table.demo.id, "RoundTable", "conference { id }")).conference.id;
  });
  afterAll(() => environment?.close());

  /** Has Africa adopt a text whose French has a slip. Returns the id of the ballot. */
  async function adopt(): Promise<string> {
    await room.nextText(ENGLISH);
    const french = { locale: "FR", title: "Réponses", text: FRENCH.join("\n\n"), isConformed: true };
    await expectSuccess(
      secretariat.mutateAsRead("fileTranslation", { recommendationId: room.textId, expectedVersion: 1, ...french }),
    );
    const { demo } = room.table;
    const ballotId = await demo.openBallot(room.textId);
    await demo.castVotes(ballotId, ["ao", "bf", "bi"]);
    await demo.closeBallot(ballotId);
    await demo.declareDecision(ballotId);
    return ballotId;
  }

  const visit = async (code: string, path: string, screen: object = LAPTOP): Promise<Page> =>
    (await environment.visit(code, path, screen)).page;
  const atText = (): string => `/table/${room.table.demo.id}/text/${room.textId}`;
  const mark = (page: Page, name = "Corr.1") => page.getByRole("group", { name });

  it("are proposed on the translation page, and reach the chair, the phone and the hall without a reload", async () => {
    await adopt();
    const desk = await visit("demo-secretariat", `/conference/${conferenceId}/texts/${room.textId}/fr`);
    const chair = await visit("demo-facilitator-africa", atText());
    const phone = await visit("demo-delegate-sn", atText(), { ...PHONE, language: "fr" });
    const hall = await room.openHall();
    await phone.getByText(FRENCH[0]!).waitFor();

    await step("the form asks for a change, and keeps what was typed", async () => {
      await button(desk, "Propose a correction after adoption …").click();
      await desk.getByLabel("Reason").fill("Misread");
      await desk.getByLabel("Paragraph 1").waitFor();
      await button(desk, "Send for confirmation").click();
      await desk.getByText("Nothing is changed yet.").waitFor();
      await desk.getByLabel("Paragraph 1").fill(FRENCH[0]!.replace("six", "trois"));
      await desk.getByRole("dialog").getByLabel("Title").fill("Les réponses");
      await expectUsable(desk, "the form of a corrigendum");
      await desk.reload();
      await button(desk, "Propose a correction after adoption …").click();
      await expectText(desk.getByRole("dialog").locator("del").last(), "six");
      await button(desk, "Send for confirmation").click();
    });

    await step("only the other person can confirm it", async () => {
      await button(desk, "Withdraw").waitFor();
      await expectCount(button(desk, "Issue the correction"), 0);
      await button(chair, "Decline").waitFor();
      await expectUsable(chair, "a proposed corrigendum");
      await button(chair, "Issue the correction").click();
    });

    await step("all screens list it", async () => {
      for (const page of [desk, chair, phone, hall]) await expectText(mark(page).locator("ins").last(), "trois");
      await phone.getByRole("heading", { name: "Les réponses" }).waitFor();
      await expectText(phone.locator("article .paragraphs"), /dans les trois mois/);
      await expectText(desk.locator(".translation"), /Les réponses.*dans les trois mois/s);
      await expectUsable(phone, "a corrigendum on the phone");
      const record = await visit("demo-delegate-ke", `/conference/${conferenceId}/record/${room.table.demo.id}`);
      await record.getByText("In paragraph 1, for “dans les six mois ;” read “dans les trois mois ;”.").waitFor();
      await record.getByRole("heading", { name: /\(Corr\.1\)$/ }).waitFor();
    });

    await step("one to the original outdates the French, until the secretariat confirms its words", async () => {
      await issueCorrigendum(secretariat, room.table.demo.chair, room.textId, { words: ["every", "every 2nd"] });
      await expectText(phone.locator("article"), "cette traduction n’a pas été vérifiée depuis");
      await chair.getByText("French: translation out of date").waitFor();
      await button(desk, "The translation is still right …").waitFor();
      await expectUsable(desk, "an outdated translation of an adopted text");
      await expectUsable(phone, "an outdated translation on the phone");
      await button(desk, "The translation is still right …").click();
      await expectText(desk.getByRole("dialog"), "A figure differs. Only the original says 2");
      await expectUsable(desk, "differing figures before a check");
      await button(desk, "Yes, it is checked").click();
      await expectCount(phone.getByText("cette traduction n’a pas été vérifiée depuis"), 0);
    });

    await step("another one is declined", async () => {
      await proposeCorrigendum(secretariat, room.textId);
      await mark(desk, "Proposed correction").waitFor();
      await button(chair, "Decline").click();
      for (const page of [desk, chair]) await expectCount(mark(page, "Proposed correction"), 0);
    });
  });

  it("tell the chair of the plenary what could not be carried into its text", async () => {
    await adopt();
    const recommendationId = room.textId;
    const { forwarded } = await expectSuccess(
      secretariat.mutate("forwardRecommendation", await toFirstItem(secretariat, recommendationId), "forwarded { id }"),
    );
    const other = { locale: "FR", text: `Prie de répondre dans les six mois ;\n\n${FRENCH[1]}`, isConformed: false };
    const copy = { recommendationId: forwarded.id, replacesConformed: true };
    await expectSuccess(secretariat.mutateAsRead("fileTranslation", { ...copy, ...other, expectedVersion: 1 }));
    const chair = await visit("demo-facilitator-plenary", `/table/${await environment.roundTableId("PLEN")}`);
    await issueCorrigendum(secretariat, room.table.demo.chair, recommendationId, MONTHS);
    await openNotices(chair);
    await chair.getByRole("link", { name: /^A correction could not be carried/ }).click();
    await expectText(mark(chair), /Check them, and correct them here/);
    const text = other.text.replace("six", "trois");
    await expectSuccess(secretariat.mutateAsRead("fileTranslation", { ...copy, ...other, text, expectedVersion: 2 }));
    await expectText(mark(chair), /no longer has the mistake/);
  });

  it("an annulment is offered only to the second person, who gets a notice", async () => {
    const ballotId = await adopt();
    await room.table.asChair("proposeAnnulment", { ballotId, reason: "Miscounted" });
    const chair = await visit("demo-facilitator-africa", atText());
    await button(chair, "Withdraw the request").waitFor();
    await expectCount(button(chair, "Annul the vote"), 0);
    const desk = await visit("demo-secretariat", `/conference/${conferenceId}`);
    await desk.locator(".bell").click();
    await desk.getByRole("link", { name: "The annulment of a vote waits for your confirmation" }).click();
    await button(desk, "Annul the vote").click();
    await expectCount(button(chair, "Withdraw the request"), 0);

    // The ballot of an agreement is otherwise folded away.
    await room.nextText(ENGLISH);
    const agreedId = await agree(room.table.demo.chair, await room.replace("ke", 1, "three", "four"));
    await desk.goto(`${environment.origin}/en${atText()}`);
    await desk.locator(".connection[data-phase=live]").waitFor({ state: "attached" });
    await room.table.asChair("proposeAnnulment", { ballotId: agreedId, reason: "Misheard" });
    await openNotices(desk);
    await desk.getByRole("link", { name: "The annulment of a vote waits for your confirmation" }).first().click();
    await button(desk, "Annul the vote").click();
    await expectCount(button(desk, "Annul the vote"), 0);
    expect(await wordsOf(secretariat, room.textId, "EN")).toEqual(ENGLISH);
  });

  it("reach an open record, and warn before anything is typed if nobody could confirm them", async () => {
    await adopt();
    const record = await visit("demo-delegate-ke", `/conference/${conferenceId}/record/${room.table.demo.id}`);
    await record.getByRole("button", { name: "Print" }).waitFor();
    await issueCorrigendum(secretariat, room.table.demo.chair, room.textId, { title: "Prompt replies" });
    await record.getByText("Prompt replies").first().waitFor();

    await step("the record and the text warn if a corrigendum was changed in the database", async () => {
      const warning = (page: Page) => page.locator(".notice.is-wrong", { hasText: "was changed in the database" });
      await expectCount(warning(record), 0);
      await environment.server.sql(`DO $$ BEGIN SET LOCAL session_replication_role = replica;
        UPDATE corrigendum SET reason = 'Forged' WHERE recommendation_id = '${room.textId}'; END $$`);
      await record.reload();
      await warning(record).waitFor();
      await warning(await visit("demo-delegate-ke", atText(), PHONE)).waitFor();
    });

    const desk = await visit("demo-secretariat", `/conference/${conferenceId}/texts/${room.textId}/fr`);
    expect(await readNode(secretariat, room.textId, "Recommendation", "lacksSecondPerson")).toMatchObject({
      lacksSecondPerson: false,
    });
    const chairs = "SELECT id FROM appointment WHERE round_table_id = $1 AND role IN ('FACILITATOR', 'VICE_CHAIR')";
    for (const { id: appointmentId } of await environment.server.sql(chairs, [room.table.demo.id]))
      await expectSuccess(secretariat.mutate("endAppointment", { appointmentId }));
    await desk.locator(".corrigendum-offer button").click();
    await expectText(desk.getByRole("dialog"), "Nobody could confirm yours yet.");
    await expectUsable(desk, "the form without a second person");
    await desk.getByRole("link", { name: "Add a second person …" }).click();
    await desk.waitForURL(/add-staff/);
  });
});
