import { expect } from "@jest/globals";
import type { Page } from "playwright-core";
import { readNode } from "../../support/breakout.js";
import { ENGLISH, FRENCH, wordsOf } from "../../support/corrigenda.js";
import { expectSuccess } from "../../support/presentation.js";
import { step } from "../../support/step.js";
import { openNotices } from "../chair-page.js";
import { button, LAPTOP, PHONE, PRESENT } from "../drafting-round-table.js";
import { expectCount, expectText } from "../environment.js";
import { loadPlenary, openSitting, type Plenary } from "../hall-plenary.js";
import { mend, type Sitting, typeInto } from "./sitting.js";

const THREE_MONTHS = FRENCH[0]!.replace("six", "trois");
/** Nobody notices this one before the conclusions are published. */
const EVERY_MONTH = FRENCH[1]!.replace("année", "mois");

/** A checked translation has two slips. One is found before the vote, and one in the published conclusions. */
export async function playTranslations(sitting: Sitting): Promise<void> {
  const { environment, room } = sitting;
  await room.nextText(ENGLISH);
  const { demo } = room.table;
  const secretariat = await environment.client("demo-secretariat");
  const conferenceId = (await readNode(secretariat, demo.id, "RoundTable", "conference { id }")).conference.id;
  for (const [locale, texts] of [
    ["FR", [FRENCH[0], EVERY_MONTH]],
    ["ES", ["Pide tres meses;", "Decide reunirse."]],
    ["AR", ["يطلب ثلاثة أشهر؛", "يقرر الاجتماع."]],
  ] as const) {
    const translation = { locale, title: `Title ${locale}`, text: texts.join("\n\n"), isConformed: true };
    await expectSuccess(
      secretariat.mutateAsRead("fileTranslation", {
        recommendationId: room.textId,
        expectedVersion: 1,
        ...translation,
      }),
    );
  }
  const phone = (
    await environment.visit("demo-delegate-sn", `/table/${demo.id}/text/${room.textId}`, { ...PHONE, language: "fr" })
  ).page;
  await phone.getByText(FRENCH[0]!).waitFor();

  const desk = (
    await environment.visit("demo-secretariat", `/conference/${conferenceId}/texts/${room.textId}/fr`, LAPTOP)
  ).page;
  await mend("“six mois” was checked too early", desk, async () => {
    await desk.getByRole("button", { name: FRENCH[0]! }).click();
    await typeInto(desk.getByRole("dialog").getByRole("textbox"), THREE_MONTHS);
    await button(desk, "Replace the translation").click();
    await button(desk, "Yes, it is checked").click();
    await expectCount(desk.getByRole("dialog"), 0);
    await desk.getByText("This translation is checked.").waitFor();
    await phone.getByText(THREE_MONTHS).waitFor();
  });
  await Promise.all([desk, phone].map((page) => page.context().close()));

  const plenary = await loadPlenary(environment);
  let textId = "";
  await step("the text is adopted, forwarded, endorsed and published", async () => {
    textId = await publish(sitting, plenary, conferenceId);
  });
  const readHash = async () =>
    (await readNode(secretariat, conferenceId, "Conference", "conclusionsDocument { hash }")).conclusionsDocument.hash;
  const hash = await readHash();
  const visitConclusions = async (code: string): Promise<Page> =>
    (await environment.visit(code, `/conference/${conferenceId}/conclusions`, { ...LAPTOP, language: "fr" })).page;
  const chair = (await environment.visit("demo-facilitator-plenary", `/table/${plenary.id}`, LAPTOP)).page;
  const conclusions = await visitConclusions("demo-secretariat");
  await mend("the published conclusions say “chaque mois”", conclusions, async () => {
    await button(conclusions, "Proposer une correction après adoption … Title FR").click();
    await typeInto(conclusions.getByLabel("Motif"), "Erreur de traduction");
    await typeInto(conclusions.getByLabel("Paragraphe 2"), FRENCH[1]!);
    await button(conclusions, "Envoyer pour confirmation").click();
    await button(conclusions, "Retirer").waitFor();
    await expectCount(button(conclusions, "Publier la correction"), 0);
  });
  await mend(
    "the second person is told, and confirms",
    chair,
    async () => {
      await openNotices(chair);
      await chair.getByRole("link", { name: "A correction after adoption waits for your confirmation" }).click();
      await button(chair, "Issue the correction").click();
      for (const page of [chair, conclusions]) await page.getByRole("group", { name: "Corr.1" }).waitFor();
    },
    4,
  );
  await step("delegates read the corrected words, and the hash is the same", async () => {
    const page = await visitConclusions("demo-delegate-sn");
    await page.locator(".paragraphs").getByText(FRENCH[1]!).waitFor();
    await expectText(page.getByRole("group", { name: "Corr.1" }).locator("del"), "mois");
    await page.getByText(hash).waitFor();
    expect(await wordsOf(secretariat, textId, "FR", "paragraphs")).toEqual([THREE_MONTHS, EVERY_MONTH]);
  });
}

/** Returns the id of the text in the plenary. */
async function publish({ environment, room }: Sitting, plenary: Plenary, conferenceId: string): Promise<string> {
  const { demo } = room.table;
  const voters = PRESENT.slice(0, 3);
  const regionalId = await demo.openBallot(room.textId);
  await demo.castVotes(regionalId, voters);
  await demo.closeBallot(regionalId);
  await demo.declareDecision(regionalId);
  const secretariat = await environment.client("demo-secretariat");
  const agendaItemId = plenary.items.at(-1)!.id;
  const input = { recommendationId: room.textId, agendaItemId };
  const { forwarded } = await expectSuccess(secretariat.mutate("forwardRecommendation", input, "forwarded { id }"));
  await openSitting(plenary);
  await plenary.mutateAsChair("takeUpAgendaItem", { agendaItemId });
  const ballotId = await plenary.openBallot(forwarded.id, { mode: "CONSENSUS" });
  for (const name of ["closeBallot", "declareDecision"]) await plenary.mutateAsChair(name, { ballotId });
  const draft = { conferenceId, expectedVersion: 0, recommendationIds: [forwarded.id], preamble: [] };
  await expectSuccess(secretariat.mutate("arrangeConclusions", draft));
  await expectSuccess(secretariat.mutate("publishConclusions", { conferenceId }));
  return forwarded.id as string;
}
