import { beforeAll, describe, expect, it } from "@jest/globals";
import { readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference, type TestConference } from "../support/conference.js";
import { eventsDuring } from "../support/events.js";
import { proposeStructuredText } from "../support/motions.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { proposeText } from "../support/texts.js";

describe("a straw poll", () => {
  const server = useServer();
  let conference: TestConference;
  let africa: OpenRoundTable;
  let heads: [Client, Client, Client];
  beforeAll(async () => {
    conference = await buildConference(server, { africanDelegations: 3, furtherDelegates: ["ALTERNATE", "ADVISER"] });
    africa = await openRoundTable(conference);
    heads = [...africa.heads.values()] as typeof heads;
  });
  const tryToOpen = (input = {}, client = africa.chair) =>
    client.mutate("openStrawPoll", { agendaItemId: africa.agendaItemId, ...input }, "strawPoll { id }");
  const open = async (input = {}): Promise<string> => (await expectSuccess(tryToOpen(input))).strawPoll.id;
  const answer = (client: Client, strawPollId: string, option: number) =>
    client.mutate("answerStrawPoll", { strawPollId, option });
  const openId = async () =>
    (await readNode(heads[0], africa.id, "RoundTable", "openStrawPoll { id }")).openStrawPoll?.id;

  it("takes one answer from each delegation, shows it live to everybody, and changes nothing else", async () => {
    const observer = await conference.as("observer-africa");
    let id = "";
    const work = async () => {
      id = await open({ idempotencyKey: "once" });
      expect(await open({ idempotencyKey: "once" })).toBe(id);
      for (const [client, option] of [
        [heads[0], 2],
        [await conference.as("alternate-zm"), 1],
        [heads[0], 1],
        [heads[1], 3],
      ] as const)
        await expectSuccess(answer(client, id, option));
      for (const client of [observer, africa.chair, await conference.as("adviser1-ng")])
        expect(await answer(client, id, 1)).toMatchObject({ code: "NOT_ENTITLED" });
      expect(await answer(await conference.as("head-ca"), id, 1)).toMatchObject({ code: "NOT_FOUND" });
      expect(await answer(heads[2], id, 4)).toMatchObject({ reason: "VALUE_OUT_OF_RANGE" });
      for (const _repeated of [1, 2]) await expectSuccess(africa.chair.mutate("closeStrawPoll", { strawPollId: id }));
      for (const client of [heads[0], heads[2]])
        expect(await answer(client, id, 2)).toMatchObject({ reason: "POLL_STATE" });
      await expectSuccess(answer(heads[0], id, 1)); // the retry of an answer that was recorded
    };
    const events = await eventsDuring(
      africa,
      work,
      "... on StrawPollAnsweredEvent { option delegation { country { code } } }",
      observer,
    );
    expect(
      events.map(({ __typename, delegation, option }) =>
        option ? `${delegation.country.code} ${option}` : __typename,
      ),
    ).toEqual(["StrawPollOpenedEvent", "ZM 2", "ZM 1", "KE 3", "StrawPollClosedEvent"]);
    expect(
      await readNode(
        heads[1],
        id,
        "StrawPoll",
        "question(locale: ES) options(locale: ES) counts ourAnswer answers { option }",
      ),
    ).toEqual({
      question: "¿Quién puede aceptar lo que se acaba de proponer?",
      options: ["Sí", "No", "Sin decidir"],
      counts: [1, 0, 1],
      ourAnswer: 3,
      answers: [{ option: 3 }, { option: 1 }],
    });
    const { summaryRecord } = await readNode(
      observer,
      africa.id,
      "RoundTable",
      "summaryRecord { sections { sentences { text } } }",
    );
    expect(summaryRecord.sections[1].sentences).toContainEqual({
      text: "In a straw poll, which is not binding, the chair asked: “Who can live with what was just proposed?” Yes: 1. No: 0. Undecided: 1.",
    });
  });

  it("is recorded as one on the preamble only if its paragraph is in the preamble", async () => {
    const { id: recommendationId, paragraphIds } = await proposeStructuredText(africa);
    for (const paragraphId of paragraphIds.slice(0, 3)) {
      const strawPollId = await open({ paragraph: { recommendationId, expectedVersion: 1, paragraphId } });
      await expectSuccess(africa.chair.mutate("closeStrawPoll", { strawPollId }));
    }
    const { summaryRecord } = await readNode(
      africa.chair,
      africa.id,
      "RoundTable",
      "summaryRecord { sections { sentences { text } } }",
    );
    const subjects = summaryRecord.sections[1].sentences.flatMap(
      ({ text }: any) => /\(\S+R\.\d+(.*?)\) Yes/.exec(text)?.[1] ?? [],
    );
    expect(subjects.slice(-3)).toEqual([", preamble", "", ", paragraph 1"]);
  });

  it("keeps the wording of its paragraph, but not of a text that was removed", async () => {
    const text = await proposeText(heads[0], africa.agendaItemId);
    const paragraph = { recommendationId: text.id, expectedVersion: 1, paragraphId: text.paragraphIds[2] };
    const id = await open({ paragraph });
    const read = () =>
      readNode(heads[1], id, "StrawPoll", "question wording(locale: AR) paragraphNumber recommendation { id }");
    const before = await read();
    expect(before).toMatchObject({
      question: "Who can live with this wording?",
      wording: expect.any(String),
      recommendation: { id: text.id },
    });
    await expectSuccess(
      heads[0].mutate("reviseRecommendation", { recommendationId: text.id, expectedVersion: 1, text: "Other words." }),
    );
    expect(await read()).toEqual(before);
    expect(await tryToOpen({ paragraph })).toMatchObject({ code: "STALE_VERSION" });
    await expectSuccess(africa.chair.mutate("removeRecommendation", { recommendationId: text.id }));
    expect(await read()).toMatchObject({ wording: null, recommendation: null });
  });

  it("has the chair's own question and options, and ends with the next one or with its item", async () => {
    expect(await tryToOpen({}, heads[0])).toMatchObject({ reason: "CHAIR_ONLY" });
    for (const [input, reason] of [
      [{ question: "When?", options: ["Now"] }, "VALUE_OUT_OF_RANGE"],
      [{ question: "When?", options: ["Now", "Now "] }, "VALUE_REPEATED"],
      [{ options: ["Now", "Later"] }, "VALUE_MISSING"],
    ] as const)
      expect(await tryToOpen(input)).toMatchObject({ reason });
    const first = await open({ question: "Quand ?", options: ["Trois mois", "Six mois"], locale: "FR" });
    const second = await open();
    expect(await openId()).toBe(second);
    const undone = await africa.chair.mutate("undoRoundTableOpening", { roundTableId: africa.id });
    expect(undone).toMatchObject({ reason: "ROUND_TABLE_STATE" });
    expect(await readNode(heads[0], first, "StrawPoll", "question questionLocale options counts closedAt")).toEqual({
      question: "Quand ?",
      questionLocale: "FR",
      options: ["Trois mois", "Six mois"],
      counts: [0, 0],
      closedAt: expect.any(String),
    });
    await expectSuccess(africa.chair.mutate("closeAgendaItem", { agendaItemId: africa.agendaItemId }));
    expect(await openId()).toBeUndefined();
  });
});
