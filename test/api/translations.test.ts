import { beforeAll, describe, expect, it } from "@jest/globals";
import { createTopic, openBreakout, postIdea, rankAndReport, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { delegationIdOf } from "../support/drafting.js";
import { eventsDuring } from "../support/events.js";
import { docxParagraphs } from "../support/file-contents.js";
import { download, downloadRows } from "../support/files.js";
import { expectSuccess, openPoll, openPresentation } from "../support/presentation.js";
import { mutateTwice } from "../support/repeater.js";
import { withLock } from "../support/round-table-lock.js";
import { useServer } from "../support/server.js";
import { tablesWith } from "../support/stored-words.js";
import {
  type DeskRoundTable,
  listedTranslations,
  openDesk,
  saveTask,
  taskFor,
  translateAt,
  translationToken,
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

  it("is outdated by an edit, and goes with removed words, until the translator has followed the changed ones", async () => {
    const id = await postIdea(room.zambia, breakoutId, "We wait six months.");
    await translateAt(room, "We wait six months.", "Nous attendons six mois.");
    await editIdea(id, "We wait six months.", { kind: "REQUEST" });
    expect(await translationsOf(id, "Idea")).toMatchObject([{ isOutdated: false }]);
    await editIdea(id, "We wait six months. Often more.");
    expect(await translationsOf(id, "Idea")).toMatchObject([
      { text: "Nous attendons six mois.", isOutdated: true, original: null },
    ]);
    expect(await listedTranslations(room.kenya, room.id, room.agendaItemId)).toContain("~Nous attendons six mois.");
    await editIdea(id, "We wait three months.");
    expect(await translationsOf(id, "Idea")).toEqual([]);
    expect((await listedTranslations(room.kenya, room.id, room.agendaItemId)).join()).not.toContain("six mois");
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
      translations: [{ part: "2", text: "Plus tard", isOutdated: false }],
    });
    expect(await taskFor(room.translator, room.id, "Which deadline?")).toMatchObject({ earlierText: "Quel délai ?" });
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
    expect(await translationsOf(topicId, "IdeaTopic")).toMatchObject([{ locale: "ES", isOutdated: true }]);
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
    expect(await translationsOf(breakoutId, "Breakout")).toEqual([]);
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

describe("the title of an agenda item", () => {
  const titlesOf = (id: string): Promise<any> =>
    readNode(room.kenya, id, "AgendaItem", "titleLocale EN: title(locale: EN) ES: title(locale: ES)");
  const change = (agendaItemId: string, more: object) =>
    expectSuccess(room.chair.mutate("changeAgendaItem", { agendaItemId, ...more }));
  const add = async (title: string, more = {}): Promise<string> =>
    (
      await expectSuccess(
        room.chair.mutate("addAgendaItem", { roundTableId: room.id, title, ...more }, "agendaItem { id }"),
      )
    ).agendaItem.id;

  it("is translated at the desk, and outdated like that of a topic", async () => {
    const id = await add("Vols de bétail", {
      titleLocale: "FR",
      titleTranslations: [{ locale: "ES", text: "Abigeato" }],
    });
    const version = async () => (await readNode(room.chair, room.id, "RoundTable", "agendaVersion")).agendaVersion;
    const before = await version();
    const events = await eventsDuring(room, () => translateAt(room, "Vols de bétail", "Cattle theft", "EN"));
    expect(events.map(({ __typename }) => __typename)).toEqual(["AgendaChangedEvent", "TranslationsChangedEvent"]);
    expect([await titlesOf(id), await version()]).toEqual([
      { titleLocale: "FR", EN: "Cattle theft", ES: "Abigeato" },
      before + 1,
    ]);
    const listed = await readNode(room.kenya, room.id, "RoundTable", `translations(parentId: "${id}") { totalCount }`);
    expect(listed.translations.totalCount).toBe(2);

    await change(id, { title: "Vols de bateaux" });
    expect(await titlesOf(id)).toMatchObject({ EN: "Vols de bateaux", ES: "Abigeato" });
    expect(await translationsOf(id, "AgendaItem")).toMatchObject([{ locale: "ES", isOutdated: true }]);
    for (const [locale, earlierText] of [
      ["EN", "Cattle theft"],
      ["ES", "Abigeato"],
    ])
      expect(await taskFor(room.translator, room.id, "Vols de bateaux", locale)).toMatchObject({
        state: "OUTDATED",
        earlierText,
      });
    await change(id, { title: "Vols de navires", titleTranslations: [{ locale: "ES", text: "Robo de buques" }] });
    expect(await translationsOf(id, "AgendaItem")).toMatchObject([{ text: "Robo de buques", isOutdated: false }]);
    await expectSuccess(room.chair.mutate("removeAgendaItem", { agendaItemId: id }));
    expect(await tablesWith(server, "Cattle theft")).toEqual([]);
  });

  it("is not taken for a language in which another title was typed", async () => {
    const id = await add("Puertos seguros", {
      titleTranslations: [
        { locale: "EN", text: "Safe ports" },
        { locale: "FR", text: "Ports sûrs" },
      ],
    });
    expect(await titlesOf(id)).toMatchObject({ titleLocale: "ES" });
  });
});

describe("the language of an original", () => {
  const correct = (subjectId: string, locale: string, client = room.translator): Promise<any> =>
    mutateTwice(client, "changeOriginalLanguage", { subjectId, locale });

  it.each([
    ["Idea", "locale", (words: string) => postIdea(room.zambia, breakoutId, words)],
    ["Comment", "locale", comment],
    ["IdeaTopic", "titles { locale }", (words: string) => createTopic(room.chair, breakoutId, words)],
  ])("is corrected at the desk for the type %s, and its tasks follow", async (type, field, write) => {
    const words = `Corruption ${type}`;
    const id = await write(words);
    await translateAt(room, words, "Corrupción", "ES");
    expect(await correct(id, "FR", room.kenya)).toMatchObject({ reason: "TRANSLATORS_ONLY" });
    await expectSuccess(correct(id, "FR"));
    const read = await readNode(room.kenya, id, type, field);
    expect(read.titles?.[0] ?? read).toEqual({ locale: "FR" });
    expect(await taskFor(room.translator, room.id, words, "FR")).toBeUndefined();
    expect(await taskFor(room.translator, room.id, words, "EN")).toMatchObject({ originalLocale: "FR" });
    expect(await translationsOf(id, type)).toMatchObject([{ locale: "ES", originalLocale: "FR", isOutdated: false }]);
  });

  it.each([
    ["idea", "withdrawIdea", "idea x JOIN breakout b ON b.id = x.breakout_id"],
    ["comment", "withdrawComment", "comment x"],
  ])("waits for the %s before it locks the translations, as a withdrawal does", async (kind, withdraw, rows) => {
    const id = await (kind === "idea" ? postIdea(room.zambia, breakoutId, "Contraband") : comment("Contraband"));
    const sent: Promise<any>[] = [];
    await withLock(server, `SELECT FROM ${rows} WHERE x.id = $1 FOR NO KEY UPDATE`, [id], async (statementWaits) => {
      sent.push(room.translator.mutate("changeOriginalLanguage", { subjectId: id, locale: "FR" }));
      await statementWaits();
      const isFree = "SELECT pg_try_advisory_xact_lock(hashtextextended('translations ' || $1, 0)) AS free";
      expect(await server.sql(isFree, [room.id])).toEqual([{ free: true }]);
      sent.push(room.zambia.mutate(withdraw, { [`${kind}Id`]: id }));
    });
    for (const result of sent) await expectSuccess(result);
  });

  it("is the author's again after an edit, and stays for a text", async () => {
    const id = await postIdea(room.zambia, breakoutId, "Fraude");
    await expectSuccess(correct(id, "FR"));
    expect(await readNode(room.kenya, id, "Idea", "editedAt")).toEqual({ editedAt: null });
    await editIdea(id, "Fraude", { locale: "ES" });
    expect(await readNode(room.kenya, id, "Idea", "locale")).toEqual({ locale: "ES" });
    expect(await correct(room.recommendationId, "FR")).toMatchObject({ reason: "VALUE_INVALID" });
  });
});

describe("a straw poll with typed translations", () => {
  const asked = { question: "Which one?", options: ["six months", "one year"], locale: "EN" };
  const ask = (...translations: object[]): Promise<any> =>
    room.chair.mutate("openStrawPoll", { agendaItemId: room.agendaItemId, ...asked, translations }, "strawPoll { id }");

  it("reaches readers at once, and leaves the rest to the desk", async () => {
    const french = { locale: "FR", question: "Lequel ?", options: ["six mois", "un an"] };
    const { strawPoll } = await expectSuccess(ask(french, { locale: "ES", question: "¿Cuál?" }));
    const texts = (await translationsOf(strawPoll.id, "StrawPoll")).map(({ part, text }) => `${part}${text}`);
    expect(texts).toEqual(["¿Cuál?", "Lequel ?", "1six mois", "2un an"]);
    expect(await taskFor(room.translator, room.id, "one year", "ES")).toMatchObject({ part: "2" });
    expect(await ask({ ...french, options: ["un", "deux", "trois"] })).toMatchObject({ reason: "VALUES_CONFLICT" });
    expect(await ask({ ...french, locale: "EN" })).toMatchObject({ code: "INVALID_INPUT" });
  });
});

describe("the files of the discussion", () => {
  it("have each translation beside its original, and say which are a machine's", async () => {
    const own = await openDesk(server);
    const id = await openBreakout(own.chair, own.agendaItemId);
    const engine = await translationToken(server, own, ["MACHINE_TRANSLATION"]);
    const byMachine = async (original: string, text: string) =>
      expectSuccess(saveTask(engine, await taskFor(engine, own.id, original), text));
    for (const body of ["By hand", "By machine", "By nobody"]) await postIdea(own.zambia, id, body);
    const topicIds = [await createTopic(own.chair, id, "Ports"), await createTopic(own.chair, id, "Weapons")];
    await translateAt(own, "By hand", "À la main");
    await translateAt(own, "Weapons", "Armes");
    await byMachine("By machine", "Par la machine");
    await byMachine("Ports", "Havres");
    const rows = (await downloadRows(own.chair, "breakout-report", id, "fr")).map((row: any) =>
      [row.record, row.text || row.topic, row.original, row.translation, row.is_machine_translation].join("|"),
    );
    expect(rows).toEqual([
      "QUESTION|Bases de données aux frontières|Africa: databases at borders|Bases de données aux frontières|false",
      "TOPIC|Ports|Ports|Havres|true",
      "TOPIC|Armes|Weapons|Armes|false",
      "IDEA|By hand|By hand|À la main|false",
      "IDEA|By machine|By machine|Par la machine|true",
      "IDEA|By nobody|By nobody||",
    ]);
    const file = await download(own.chair, `/files/breakout-report/${id}/fr.docx`);
    const pages = (await docxParagraphs(new Uint8Array(await file.arrayBuffer()))).join(" ");
    for (const line of [
      /By hand\W*Traduction\s:\W*À la main/u,
      /By machine\W*Traduction automatique\s:\W*Par la machine/u,
      /Weapons\W*Traduction\s:\W*Armes/u,
    ])
      expect(pages).toMatch(line);

    await expectSuccess(
      own.zambia.mutate("postComment", { recommendationId: own.recommendationId, body: "Too vague" }),
    );
    await translateAt(own, "Too vague", "Trop vague");
    expect(await downloadRows(own.chair, "internal-comments", own.recommendationId, "fr")).toMatchObject([
      { text: "Too vague", translation: "Trop vague" },
    ]);

    await rankAndReport(own.chair, [own.zambia], id, [topicIds]);
    const plenaryId = own.conference.roundTableIds.get("plenary")!;
    const fields = "priorityTable { rows { title(locale: FR) machineTitle(locale: FR) } }";
    expect((await readNode(own.kenya, plenaryId, "RoundTable", fields)).priorityTable.rows).toEqual([
      { title: "Ports", machineTitle: "Havres" },
      { title: "Armes", machineTitle: null },
    ]);
    const check = {
      recommendationId: own.recommendationId,
      expectedVersion: 1,
      locale: "FR",
      text: "Oui.",
      isConformed: true,
    };
    await expect(engine.mutate("fileTranslation", check)).rejects.toThrow("FORBIDDEN");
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

  it("delete the translations of a discarded or replaced straw poll, and of a deleted or merged topic", async () => {
    const poll = async (question: string): Promise<string> =>
      (await room.chair.mutate("openStrawPoll", { agendaItemId: room.agendaItemId, question }, "strawPoll { id }"))
        .strawPoll.id;
    const topic = (title: string): Promise<string> => createTopic(room.chair, breakoutId, title);
    const intoTopicId = await topic("Remaining");
    for (const [mutation, write, input] of [
      ["discardStrawPoll", poll, (strawPollId: string) => ({ strawPollId })],
      ["deleteIdeaTopic", topic, (topicId: string) => ({ topicId })],
      ["mergeIdeaTopics", topic, (topicId: string) => ({ topicId, intoTopicId })],
    ] as const) {
      const id = await write(`Ask ${mutation}`);
      await translateAt(room, `Ask ${mutation}`, `Demander à Quokka`);
      await expectSuccess(room.chair.mutate(mutation, input(id)));
      expect((await listedTranslations(room.kenya, room.id, room.agendaItemId)).join()).not.toContain("Quokka");
      expect(await server.sql("SELECT FROM translation WHERE subject_id = $1", [id])).toEqual([]);
    }
    const strawPollId = await poll("Ask again");
    await translateAt(room, "Ask again", "Redemander");
    await expectSuccess(room.chair.mutate("correctStrawPoll", { strawPollId, question: "Ask once more" }));
    expect(await server.sql("SELECT FROM translation WHERE subject_id = $1", [strawPollId])).toEqual([]);
  });

  it.each(KINDS)("leave no word of an erased %s in any table", async (name, write) => {
    const textId = await write(`${name} of Wombatson`);
    await translateAt(room, `${name} of Wombatson`, `${name} de Wombatson`);
    await expectSuccess(room.secretariat.mutate("eraseText", { textId }));
    expect(await tablesWith(server, `${name} of Wombatson`, `${name} de Wombatson`)).toEqual([]);
  });
});
