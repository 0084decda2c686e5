import { beforeAll, describe, expect, it } from "@jest/globals";
import { createTopic, openBreakout, postIdea, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { delegationIdOf } from "../support/drafting.js";
import { eventsDuring } from "../support/events.js";
import { expectSuccess, openPoll, openPresentation } from "../support/presentation.js";
import { useServer } from "../support/server.js";
import { tablesWith } from "../support/stored-words.js";
import {
  type DeskRoundTable,
  listedTranslations,
  openDesk,
  saveTask,
  taskFor,
  translateAt,
} from "../support/translation-desk.js";

const server = useServer();
let room: DeskRoundTable;
let observer: Client;
let breakoutId: string;
beforeAll(async () => {
  room = await openDesk(server);
  observer = await room.conference.as("observer-africa");
  breakoutId = await openBreakout(room.chair, room.agendaItemId, { question: "What holds us back?", locale: "EN" });
});

const FIELDS = "locale text original originalLocale isOutdated isByMachine part";
const CHANGED = `... on TranslationsChangedEvent { translations(locale: FR) { subjectId text } actor { id } }`;

const translationsOf = async (id: string, type: string, client = room.kenya): Promise<any[]> =>
  (await readNode(client, id, type, `translations { ${FIELDS} }`)).translations;

const editIdea = (ideaId: string, body: string, more = {}, client = room.zambia): Promise<any> =>
  expectSuccess(client.mutate("editIdea", { ideaId, kind: "CHALLENGE", body, locale: "EN", ...more }, "idea { id }"));

async function comment(body: string, more = {}): Promise<string> {
  const input = { recommendationId: room.recommendationId, body, locale: "EN", ...more };
  return (await expectSuccess(room.zambia.mutate("postComment", input, "comment { id }"))).comment.id;
}

describe("a translation", () => {
  it("reaches readers live and as text, while the released fields keep the original", async () => {
    const id = await postIdea(room.zambia, breakoutId, "Our posts are offline.");
    const french = `<b>Nos postes</b> sont "hors ligne" ; '); DROP TABLE idea; --`;
    const events = await eventsDuring(
      room,
      () => translateAt(room, "Our posts are offline.", french),
      CHANGED,
      room.kenya,
    );
    expect(events).toEqual([
      { __typename: "TranslationsChangedEvent", translations: [{ subjectId: id, text: french }], actor: null },
    ]);
    expect(await readNode(room.kenya, id, "Idea", `body locale translations { ${FIELDS} }`)).toEqual({
      body: "Our posts are offline.",
      locale: "EN",
      translations: [
        {
          locale: "FR",
          text: french,
          original: "Our posts are offline.",
          originalLocale: "EN",
          isOutdated: false,
          isByMachine: false,
          part: "",
        },
      ],
    });
  });

  it("is outdated by an edit, without the earlier words, until the translator has followed the changed ones", async () => {
    const id = await postIdea(room.zambia, breakoutId, "We wait six months.");
    await translateAt(room, "We wait six months.", "Nous attendons six mois.");
    await editIdea(id, "We wait six months.", { kind: "REQUEST" });
    expect(await translationsOf(id, "Idea")).toMatchObject([{ isOutdated: false }]);
    await editIdea(id, "We wait three months.");
    expect(await translationsOf(id, "Idea")).toMatchObject([
      { text: "Nous attendons six mois.", isOutdated: true, original: null },
    ]);
    const task = await taskFor(room.translator, room.id, "We wait three months.");
    expect(task).toMatchObject({ state: "OUTDATED", earlierText: "Nous attendons six mois.", text: null });
    expect(task.pieces.filter(({ op }: any) => op !== "EQUAL")).toEqual([
      { op: "DELETE", text: "six" },
      { op: "INSERT", text: "three" },
    ]);
    await saveTask(room.translator, task, "Nous attendons trois mois.");
    expect(await translationsOf(id, "Idea")).toMatchObject([{ text: "Nous attendons trois mois.", isOutdated: false }]);
  });

  it("stays with an idea that gets another delegation, and with a straw poll that is corrected", async () => {
    const id = await postIdea(room.chair, breakoutId, "Said aloud.", {
      delegationId: await delegationIdOf(room.zambia),
    });
    await translateAt(room, "Said aloud.", "Dit à voix haute.");
    const { idea } = await editIdea(id, "Said aloud.", { delegationId: await delegationIdOf(room.kenya) }, room.chair);
    expect(await translationsOf(idea.id, "Idea")).toMatchObject([{ text: "Dit à voix haute.", isOutdated: false }]);

    const asked = {
      agendaItemId: room.agendaItemId,
      question: "Which dedline?",
      options: ["Soon", "Later"],
      locale: "EN",
    };
    const { strawPoll } = await expectSuccess(room.chair.mutate("openStrawPoll", asked, "strawPoll { id }"));
    await translateAt(room, "Which dedline?", "Quel délai ?");
    await translateAt(room, "Later", "Plus tard");
    const corrected = await room.chair.mutate(
      "correctStrawPoll",
      { strawPollId: strawPoll.id, question: "Which deadline?" },
      "strawPoll { id }",
    );
    expect(
      await readNode(
        room.kenya,
        corrected.strawPoll.id,
        "StrawPoll",
        "question(locale: FR) translations { part text isOutdated }",
      ),
    ).toEqual({
      question: "Which deadline?",
      translations: [
        { part: "", text: "Quel délai ?", isOutdated: true },
        { part: "2", text: "Plus tard", isOutdated: false },
      ],
    });
  });

  it("of an option follows its words when a straw poll is corrected, and never stands for another option", async () => {
    const asked = { agendaItemId: room.agendaItemId, question: "When?", options: ["One month", "Three months"] };
    const { strawPoll } = await expectSuccess(room.chair.mutate("openStrawPoll", asked, "strawPoll { id }"));
    await translateAt(room, "One month", "Un mois");
    await translateAt(room, "Three months", "Trois mois");
    const input = { strawPollId: strawPoll.id, question: "When?", options: ["Three months", "Six months"] };
    const corrected = await expectSuccess(room.chair.mutate("correctStrawPoll", input, "strawPoll { id }"));
    expect(await readNode(room.kenya, corrected.strawPoll.id, "StrawPoll", "translations { part text }")).toEqual({
      translations: [{ part: "1", text: "Trois mois" }],
    });
  });

  it("of a topic or a question is also its title in that language, and typed titles are outdated like others", async () => {
    const topicId = await createTopic(room.chair, breakoutId, "Seized assets");
    const rename = (title: string, locale: string): Promise<any> =>
      expectSuccess(room.chair.mutate("renameIdeaTopic", { topicId, title, locale }));
    await translateAt(room, "Seized assets", "Avoirs saisis");
    await rename("Bienes incautados", "ES");
    expect(await readNode(room.kenya, topicId, "IdeaTopic", "title(locale: FR)")).toEqual({ title: "Avoirs saisis" });
    expect(await taskFor(room.translator, room.id, "Seized assets", "ES")).toBeUndefined();
    await rename("Frozen assets", "EN");
    expect(await translationsOf(topicId, "IdeaTopic")).toMatchObject([
      { locale: "ES", isOutdated: true },
      { locale: "FR", isOutdated: true },
    ]);
    // A report cannot mark a title as outdated, so only the one that staff have typed stays a title.
    expect(await readNode(room.kenya, topicId, "IdeaTopic", "FR: title(locale: FR) ES: title(locale: ES)")).toEqual({
      FR: "Frozen assets",
      ES: "Bienes incautados",
    });
    await rename("Bienes congelados", "ES");
    await translateAt(room, "Frozen assets", "Avoirs saisis"); // the translator may find that the words still fit
    expect(await translationsOf(topicId, "IdeaTopic")).toMatchObject([
      { text: "Bienes congelados", isOutdated: false },
      { isOutdated: false },
    ]);

    await translateAt(room, "What holds us back?", "Qu’est-ce qui nous freine ?");
    expect(await readNode(room.kenya, breakoutId, "Breakout", "question(locale: FR)")).toEqual({
      question: "Qu’est-ce qui nous freine ?",
    });
    await room.chair.mutate("changeBreakout", { breakoutId, question: "What helps us?", locale: "EN" });
    expect(await translationsOf(breakoutId, "Breakout")).toMatchObject([{ isOutdated: true }]);
  });

  it("is listed once on the pages of its agenda item, from either end", async () => {
    await postIdea(room.zambia, breakoutId, "Two languages.");
    await translateAt(room, "Two languages.", "Deux langues.");
    await translateAt(room, "Two languages.", "Dos idiomas.", "ES");
    const page = async (args: string): Promise<any> =>
      (
        await readNode(
          room.kenya,
          room.id,
          "RoundTable",
          `translations(parentId: "${room.agendaItemId}", ${args}) { totalCount nodes { text } pageInfo { endCursor hasNextPage } }`,
        )
      ).translations;
    const all = await page("first: 100");
    const walked = [];
    for (let one = await page("first: 1"); ; one = await page(`first: 1, after: "${one.pageInfo.endCursor}"`)) {
      walked.push(...one.nodes);
      if (!one.pageInfo.hasNextPage) break;
    }
    expect([walked, all.totalCount]).toEqual([all.nodes, all.nodes.length]);
    expect((await page("last: 2")).nodes).toEqual([{ text: "Dos idiomas." }, { text: "Deux langues." }]);
  });

  it("takes words without a language for Arabic by their script, and otherwise for English", async () => {
    await comment("من يتحمل التكاليف؟", { locale: null });
    await comment("Who pays for it?", { locale: null });
    expect(await taskFor(room.translator, room.id, "من يتحمل التكاليف؟")).toMatchObject({ originalLocale: "AR" });
    expect(await taskFor(room.translator, room.id, "Who pays for it?")).toMatchObject({ originalLocale: "EN" });
  });
});

describe("who reads a translation", () => {
  it("is who reads its comment, in lists, events and filters", async () => {
    await comment("Among ourselves.");
    await comment("For everybody.", { audience: "PUBLIC" });
    const { liveCursor: after } = await readNode(observer, room.id, "RoundTable", "liveCursor");
    const work = async (): Promise<void> => {
      await translateAt(room, "Among ourselves.", "Entre nous.");
      await translateAt(room, "For everybody.", "Pour tous.");
    };
    const events = await eventsDuring(room, work, CHANGED, observer);
    expect(events.map(({ translations }) => translations.map(({ text }: any) => text))).toEqual([[], ["Pour tous."]]);
    expect(await listedTranslations(observer, room.id, room.recommendationId)).toEqual(["Pour tous."]);
    expect(await listedTranslations(room.kenya, room.id, room.recommendationId)).toEqual(["Entre nous.", "Pour tous."]);
    const filtered = observer.subscribe(
      `subscription { roundTableEvents(roundTableId: "${room.id}", after: "${after}",
        filterBy: { kinds: [TRANSLATIONS_CHANGED], recommendationIds: ["${room.recommendationId}"] }) { ${CHANGED} } }`,
    );
    await filtered.until(1);
    expect(filtered.messages[0].data.roundTableEvents.translations).toMatchObject([{ text: "Pour tous." }]);
    const americas = room.conference.roundTableIds.get("americas")!;
    expect(await listedTranslations(await room.conference.as("head-ca"), americas, room.recommendationId)).toEqual([]);
  });

  it("is who reads its question from the floor, and nobody before a poll is opened", async () => {
    const presentationId = await openPresentation(room.chair, room.agendaItemId);
    const asked = { presentationId, text: "Qui paie ?", locale: "FR", isNamed: false };
    const questionId = (await room.zambia.mutate("askQuestion", asked, "question { id }")).question.id;
    await translateAt(room, "Qui paie ?", "Who pays?", "EN");
    const english = (client: Client): Promise<string[]> => listedTranslations(client, room.id, room.agendaItemId, "EN");
    expect(await english(room.kenya)).toEqual(["Who pays?"]);
    await expectSuccess(room.chair.mutate("setQuestionAside", { questionId, reason: "Not now" }));
    expect([await english(room.kenya), await english(room.chair)]).toEqual([[], ["Who pays?"]]);
    expect(await taskFor(room.translator, room.id, "Qui paie ?", "ES")).toBeUndefined();

    await room.chair.mutate("preparePoll", { presentationId, kind: "WORDS", question: "Still secret", locale: "EN" });
    const pollId = await openPoll(room.chair, presentationId, {
      question: "¿De acuerdo?",
      options: ["Sí", "Nunca"],
      locale: "ES",
    });
    expect(await taskFor(room.translator, room.id, "Still secret")).toBeUndefined();
    await translateAt(room, "Nunca", "Jamais");
    expect(await translationsOf(pollId, "Poll")).toMatchObject([{ part: "2", text: "Jamais", originalLocale: "ES" }]);
  });
});

describe("withdrawal and erasure", () => {
  const ask = async (text: string): Promise<string> => {
    const { presentation } = await readNode(room.chair, room.agendaItemId, "AgendaItem", "presentation { id }");
    const presentationId = presentation?.id ?? (await openPresentation(room.chair, room.agendaItemId));
    return (
      await room.zambia.mutate("askQuestion", { presentationId, text, locale: "EN", isNamed: true }, "question { id }")
    ).question.id;
  };
  const KINDS = [
    ["Idea", (words: string) => postIdea(room.zambia, breakoutId, words), "ideaId"],
    ["Comment", comment, "commentId"],
    ["Question", ask, "questionId"],
  ] as const;

  it.each(KINDS)("delete the translation of a withdrawn %s, and refuse a late one", async (name, write, key) => {
    const id = await write(`${name} to withdraw`);
    const late = await taskFor(room.translator, room.id, `${name} to withdraw`, "ES");
    await translateAt(room, `${name} to withdraw`, `${name} ornithorynque`);
    await expectSuccess(room.zambia.mutate(`withdraw${name}`, { [key]: id }));
    expect(await saveTask(room.translator, late, `${name} ornithorynque`)).toMatchObject({ code: "NOT_FOUND" });
    expect(await tablesWith(server, `${name} ornithorynque`)).toEqual([]);
  });

  it.each(KINDS)("leave no word of an erased %s in any table", async (name, write) => {
    const textId = await write(`${name} of Wombatson`);
    await translateAt(room, `${name} of Wombatson`, `${name} de Wombatson`);
    await expectSuccess(room.secretariat.mutate("eraseText", { textId }));
    expect(await tablesWith(server, `${name} of Wombatson`, `${name} de Wombatson`)).toEqual([]);
  });
});
