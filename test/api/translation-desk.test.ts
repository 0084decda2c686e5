import { describe, expect, it } from "@jest/globals";
import { createClient } from "graphql-ws";
import { createLiveClient, overGraphqlWs } from "../../clients/sdk/graphql-ws.js";
import { followState } from "../../clients/sdk/live.js";
import { createTopic, openBreakout, openRanking, postIdea, readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { agree, delegationIdOf, replaceWords } from "../support/drafting.js";
import { eventually } from "../support/eventually.js";
import { keepAccess } from "../support/keep-access.js";
import { expectSuccess } from "../support/presentation.js";
import { mutateTwice } from "../support/repeater.js";
import { useServer } from "../support/server.js";
import { tablesWith } from "../support/stored-words.js";
import { recommendationOf } from "../support/texts.js";
import {
  addTranslator,
  type DeskRoundTable,
  listedTranslations,
  openDesk,
  saveTask,
  taskFor,
  tasksOf,
  translateAt,
  translationToken,
} from "../support/translation-desk.js";
import { endCodesOf } from "../support/viewers.js";

const server = useServer();

const URGES = "Urges States to reply within six months;";
const REPORT = "Requests a report.";
const EXHORTE = "Exhorte les États à répondre sous six mois ;";

async function propose(
  { zambia, agendaItemId }: DeskRoundTable,
  title = "Quick replies",
  text = `${URGES}\n\n${REPORT}`,
): Promise<string> {
  const input = { agendaItemId, title, text, locale: "EN" };
  return (await expectSuccess(zambia.mutate("proposeRecommendation", input, "recommendation { id }"))).recommendation
    .id;
}

async function frenchOf(client: Client, id: string): Promise<any> {
  const fields = "title(locale: FR) currentVersion { paragraphs(locale: FR) { text } languages { locale conformity } }";
  const { title, currentVersion } = await recommendationOf(client, id, fields);
  const { conformity } = currentVersion.languages.find(({ locale }: any) => locale === "FR");
  return { title, paragraphs: currentVersion.paragraphs.map(({ text }: any) => text), conformity };
}

const deskOf = async (client: Client, id: string, fields: string): Promise<any> =>
  (await client.send(`{ translationDesk(roundTableId: "${id}") { ${fields} } }`)).data.translationDesk;

describe("a translator", () => {
  it("has the desk of the round table and nothing else of it, until the assignment ends", async () => {
    const room = await openDesk(server);
    const { translator, id, secretariat, translatorId: participationId } = room;
    const breakoutId = await openBreakout(room.chair, room.agendaItemId, { hidesNames: true });
    const ideaId = await postIdea(room.zambia, breakoutId, "Nobody may know who we are.");
    await expectSuccess(
      room.zambia.mutate("createPrivateDraft", {
        agendaItemId: room.agendaItemId,
        title: "Ours",
        text: "Private words.",
        locale: "EN",
      }),
    );
    const { data } = await translator.send(
      `{ translationDesks { roundTableId title(locale: FR) isAssigned } roundTable(id: "${id}") { id } node(id: "${ideaId}") { id } }`,
    );
    expect(data).toEqual({
      translationDesks: [{ roundTableId: id, title: "Afrique", isAssigned: true }],
      roundTable: null,
      node: null,
    });
    expect((await tasksOf(translator, id)).map(({ original, delegation }) => [original, delegation])).toEqual([
      ["Africa access", null],
      ["Grant frontline officers access.", null],
      ["Nobody may know who we are.", null],
      ["Africa: partnerships", null],
    ]);
    expect(
      await translator.mutate("postComment", { recommendationId: room.recommendationId, body: "Hello" }),
    ).toMatchObject({ code: "NOT_FOUND" });
    expect(await translator.mutate("withdrawIdea", { ideaId })).toMatchObject({ code: "NOT_FOUND" });
    expect(await tasksOf(translator, room.conference.roundTableIds.get("americas")!)).toBeNull();
    expect((await readNode(secretariat, room.conference.id, "Conference", "staff { id }")).staff).toContainEqual({
      id: participationId,
    });

    const task = await taskFor(translator, id, "Nobody may know who we are.");
    await keepAccess(server, translator);
    const watch = translator.subscribe(`subscription { liveTranslationDesk(roundTableId: "${id}") { isOver } }`);
    await watch.until(1);
    await expectSuccess(
      secretariat.mutate("assignTranslator", { roundTableId: id, participationId, isAssigned: false }),
    );
    expect(await endCodesOf(watch)).toEqual(["REVOKED"]);
    expect(await saveTask(translator, task, "Trop tard.")).toMatchObject({ code: "NOT_FOUND" });
    await expectSuccess(mutateTwice(secretariat, "assignTranslator", { roundTableId: id, participationId }));
    expect(await readNode(room.chair, id, "RoundTable", "translators { displayName }")).toEqual({
      translators: [{ displayName: "Camille" }],
    });
    await expectSuccess(secretariat.mutate("removeStaff", { participationId }));
    expect(await readNode(room.chair, id, "RoundTable", "translators { id }")).toEqual({ translators: [] });
    expect(await readNode(room.zambia, id, "RoundTable", "isTranslated")).toEqual({ isTranslated: false });
  });

  it("is assigned only by the secretariat; the staff can translate too, and delegates and observers cannot", async () => {
    const room = await openDesk(server);
    const input = { roundTableId: room.id, participationId: room.translatorId };
    expect(await room.chair.mutate("assignTranslator", input)).toMatchObject({ reason: "SECRETARIAT_ONLY" });
    const [task] = await tasksOf(room.translator, room.id);
    for (const client of [room.zambia, await room.conference.as("observer-africa")]) {
      expect(await tasksOf(client, room.id)).toBeNull();
      expect(await saveTask(client, task, "Accès")).toMatchObject({ reason: "TRANSLATORS_ONLY" });
    }
    expect(await saveTask(await room.conference.as("head-ca"), task, "Accès")).toMatchObject({ code: "NOT_FOUND" });
    expect(await saveTask(await room.conference.as("rapporteur-africa"), task, "Accès")).toMatchObject({
      text: "Accès",
    });
  });

  it("follows the text into a drafting group, and is in the conference's file", async () => {
    const room = await openDesk(server);
    const { setUpFile } = await readNode(room.secretariat, room.conference.id, "Conference", "setUpFile");
    const file = JSON.parse(setUpFile);
    expect(file.staff.at(-1)).toMatchObject({ name: "Camille", roles: [{ role: "TRANSLATOR" }] });
    const copy = JSON.stringify({ ...file, conference: { ...file.conference, number: 900 } });
    const { conference } = await expectSuccess(
      (await server.administrator()).mutate("importConference", { file: copy }, "conference { id }"),
    );
    const sql = "SELECT code FROM translator JOIN round_table t ON t.id = round_table_id WHERE t.conference_id = $1";
    expect(await server.sql(sql, [conference.id])).toEqual([{ code: "AFR" }]);

    const delegationIds = [await delegationIdOf(room.zambia), await delegationIdOf(room.kenya)];
    await expectSuccess(
      room.chair.mutate("formDraftingGroup", { recommendationId: room.recommendationId, delegationIds }),
    );
    expect((await room.translator.send("{ translationDesks { isAssigned } }")).data.translationDesks).toHaveLength(2);
  });
});

describe("the queue", () => {
  it.each(["websocket", "sse"] as const)("can be followed with the SDK over %s", async (transport) => {
    const { id, translator, chair, agendaItemId } = await openDesk(server);
    const url = translator.url.replace(/^http/, "ws");
    const token = () => translator.token!;
    const sockets = createLiveClient(createClient, { url, token, transport });
    const counts: number[] = [];
    const live = followState<any>({
      subscribe: overGraphqlWs(sockets),
      query: `subscription { desk: liveTranslationDesk(roundTableId: "${id}") { tasks(locales: FR) { part } } }`,
      onEvent: ({ data }) => counts.push(data.desk.tasks.length),
    });
    await eventually(() => counts.length > 0);
    await openBreakout(chair, agendaItemId, { question: "What holds us back?" });
    await eventually(() => counts.at(-1) === counts[0]! + 1);
    live.stop();
    expect(await live.ended).toMatchObject({ reason: "STOPPED" });
    await sockets.dispose();
  });

  it("has what is on the screens first, then what readers ask for, and follows the room live", async () => {
    const room = await openDesk(server);
    const { chair, zambia, kenya, id } = room;
    const watch = room.translator.subscribe(
      `subscription { liveTranslationDesk(roundTableId: "${id}") { tasks(locales: FR) { original urgency requestCount } } }`,
    );
    const expectQueue = async (...originals: string[]): Promise<void> => {
      const latest = (): string[] =>
        watch.messages.at(-1)?.data.liveTranslationDesk.tasks.map(({ original }: any) => original);
      await eventually(() => latest()?.join() === originals.join()).catch(() => undefined);
      expect(latest()).toEqual(originals);
    };
    await translateAt(room, "Africa access", "Accès");
    await translateAt(room, "Grant frontline officers access.", "Donner accès aux agents.");
    await translateAt(room, "Africa: partnerships", "Afrique : partenariats");
    const breakoutId = await openBreakout(chair, room.agendaItemId);
    const ids = [];
    for (const body of ["First", "Second", "Third", "Fourth"]) ids.push(await postIdea(zambia, breakoutId, body));
    await createTopic(chair, breakoutId, "Topic");
    await expectQueue("First", "Second", "Third", "Fourth", "Topic");
    for (const [client, subjectId] of [
      [kenya, ids[1]],
      [kenya, ids[1]],
      [kenya, ids[2]],
      [chair, ids[2]],
    ] as const)
      await expectSuccess(mutateTwice(client, "requestTranslation", { subjectId, locale: "FR" }));
    await expectQueue("Third", "Second", "First", "Fourth", "Topic");
    await chair.mutate("showInBreakout", { breakoutId, ideaId: ids[3] });
    await expectQueue("Fourth", "Third", "Second", "First", "Topic");
    expect(watch.messages.at(-1).data.liveTranslationDesk.tasks.slice(0, 4)).toMatchObject([
      { urgency: "ON_SCREEN" },
      { urgency: "ASKED_FOR", requestCount: 2 },
      { urgency: "ASKED_FOR", requestCount: 1 },
      { urgency: "OTHER" },
    ]);
    await translateAt(room, "Third", "Troisième");
    await createTopic(chair, breakoutId, "Other topic");
    await openRanking(chair, breakoutId, 1);
    await expectQueue("Topic", "Other topic", "Second", "First", "Fourth");
  });

  it("shows who works on a task, and lets nobody overwrite words that they have not seen", async () => {
    const room = await openDesk(server);
    const { client: colleague } = await addTranslator(
      server,
      room.secretariat,
      room.conference.id,
      room.id,
      "Dominique",
    );
    const ideaId = await postIdea(room.zambia, await openBreakout(room.chair, room.agendaItemId), "Six months.");
    const task = await taskFor(room.translator, room.id, "Six months.");
    await expectSuccess(
      mutateTwice(colleague, "takeTranslationTask", {
        roundTableId: room.id,
        task: { subjectId: ideaId, locale: "FR" },
      }),
    );
    const takenBy = async (client: Client): Promise<string> => (await taskFor(client, room.id, "Six months.")).takenBy;
    expect([await takenBy(room.translator), await takenBy(colleague)]).toEqual(["Dominique", null]);
    await server.advanceClock(61);
    expect(await takenBy(room.translator)).toBeNull();

    const results = await Promise.all(
      [room.translator, colleague].map((client, index) =>
        saveTask(client, task, `Six mois ${index}`, { expectedText: "" }),
      ),
    );
    expect(results.map(({ reason }) => reason).sort()).toEqual(["TRANSLATED_MEANWHILE", undefined]);
    const [done] = await tasksOf(colleague, room.id, "FR", "DONE");
    expect(await saveTask(colleague, done, "Six mois.", { expectedText: done.text })).toMatchObject({
      text: "Six mois.",
    });
    expect(await saveTask(room.translator, task, "Six mois.", { expectedText: "" })).toMatchObject({
      text: "Six mois.",
    });
    expect(await saveTask(colleague, task, "x".repeat(401))).toMatchObject({ code: "INVALID_INPUT" });
    expect(await saveTask(colleague, { ...task, locale: "EN" }, "Six months")).toMatchObject({
      reason: "NOT_WORKING_LANGUAGE",
    });
    await room.zambia.mutate("editIdea", { ideaId, kind: "CHALLENGE", body: "Three months.", locale: "EN" });
    expect(await saveTask(colleague, task, "Six longs mois.")).toMatchObject({ reason: "ORIGINAL_CHANGED" });
  });

  it("tells the chair how many delegations read each language, and what they cannot read", async () => {
    const room = await openDesk(server, { furtherDelegates: ["ALTERNATE"] });
    const alternate = await room.conference.as("alternate-zm");
    for (const [client, locale] of [
      [room.zambia, "AR"],
      [room.zambia, "FR"],
      [alternate, "FR"],
      [room.kenya, "FR"],
      [room.chair, "ES"],
    ] as const)
      await expectSuccess(mutateTwice(client, "setReadingLanguage", { roundTableId: room.id, locale }));
    const id = await propose(room);
    await translateAt(room, URGES, EXHORTE);
    const { part } = await taskFor(room.chair, room.id, REPORT);
    const fields = `languages { locale readerCount text: unreadableCount(subjectIds: ["${id}"]) one: unreadableCount(subjectIds: ["${id}"], paragraphId: "${part}") }`;
    expect((await deskOf(room.chair, room.id, fields)).languages).toEqual([
      { locale: "AR", readerCount: 0, text: 3, one: 1 },
      { locale: "EN", readerCount: 0, text: 0, one: 0 },
      { locale: "FR", readerCount: 2, text: 2, one: 1 },
      { locale: "ES", readerCount: 0, text: 3, one: 1 },
    ]);
    // What nobody reads comes last.
    const locales = (await tasksOf(room.translator, room.id, null)).map(({ locale }) => locale);
    expect(locales.join(" ")).toMatch(/^(FR )+((AR|ES) ?)+$/);
  });
});

describe("a text at the desk", () => {
  it("reaches readers paragraph by paragraph, and is never checked there", async () => {
    const room = await openDesk(server);
    const id = await propose(room);
    await translateAt(room, URGES, `1. ${EXHORTE}`);
    expect(await frenchOf(room.kenya, id)).toEqual({
      title: "Quick replies",
      paragraphs: [EXHORTE, null],
      conformity: null,
    });
    expect(
      await saveTask(room.translator, await taskFor(room.translator, room.id, REPORT), "Deux\n\nparagraphes"),
    ).toMatchObject({ code: "INVALID_INPUT" });
    await translateAt(room, REPORT, "Demande un rapport.");
    await translateAt(room, "Quick replies", "Réponses rapides");
    expect(await frenchOf(room.kenya, id)).toEqual({
      title: "Réponses rapides",
      paragraphs: [EXHORTE, "Demande un rapport."],
      conformity: "DRAFT",
    });

    const [, report] = await tasksOf(room.translator, room.id, "FR", "DONE");
    await expectSuccess(saveTask(room.translator, report, "Prie de faire rapport."));
    await expectSuccess(
      room.secretariat.mutateAsRead("fileTranslation", {
        recommendationId: id,
        expectedVersion: 1,
        locale: "FR",
        paragraphs: [],
        isConformed: true,
      }),
    );
    expect(await saveTask(room.translator, report, "Autre chose.")).toMatchObject({ reason: "TRANSLATION_CONFORMED" });
    expect(await tasksOf(room.translator, room.id, "FR", "DONE")).toEqual([]);
    expect((await frenchOf(room.kenya, id)).paragraphs[1]).toBe("Prie de faire rapport.");
  });

  it("is no longer on the screens when the chair has gone to another item", async () => {
    const room = await openDesk(server);
    const recommendationId = await propose(room);
    const urgency = async (): Promise<string> => (await taskFor(room.translator, room.id, URGES)).urgency;
    const { part: paragraphId } = await taskFor(room.translator, room.id, URGES);
    await expectSuccess(room.chair.mutate("focusParagraph", { recommendationId, paragraphId }));
    expect(await urgency()).toBe("ON_SCREEN");
    await expectSuccess(room.chair.mutate("suspendAgendaItem", { agendaItemId: room.agendaItemId }));
    expect(await urgency()).toBe("OTHER");
  });

  it("leaves the title of a checked language to the secretariat", async () => {
    const room = await openDesk(server);
    const recommendationId = await propose(room);
    const title = await taskFor(room.translator, room.id, "Quick replies");
    const input = { recommendationId, expectedVersion: 1, locale: "FR", text: `${EXHORTE}\n\nDemande un rapport.` };
    await expectSuccess(room.secretariat.mutate("fileTranslation", { ...input, isConformed: true }));
    expect(await taskFor(room.translator, room.id, "Quick replies")).toBeUndefined();
    expect(await saveTask(room.translator, title, "Réponses")).toMatchObject({ reason: "TRANSLATION_CONFORMED" });
  });

  it("does not let an amendment's translation undo a colleague's correction of its paragraph", async () => {
    const room = await openDesk(server);
    await replaceWords(room.kenya, await propose(room), "six", "three");
    const paragraph = await taskFor(room.translator, room.id, URGES);
    await expectSuccess(saveTask(room.translator, paragraph, EXHORTE.replace("Exhorte", "Invite")));
    const amendment = (): Promise<any> => taskFor(room.translator, room.id, URGES.replace("six", "three"));
    const opened = await amendment();
    await translateAt(room, URGES, "Insta a los Estados a responder en seis meses;", "ES");
    expect((await amendment()).wordingHash).toBe(opened.wordingHash);
    await expectSuccess(saveTask(room.chair, paragraph, EXHORTE));
    const stale = opened.earlierText.replace("six", "trois");
    expect(await saveTask(room.translator, opened, stale)).toMatchObject({ reason: "ORIGINAL_CHANGED" });
    await expectSuccess(saveTask(room.translator, await amendment(), EXHORTE.replace("six", "trois")));
  });

  it("offers an amendment as a change of its paragraph's translation, and the changed paragraph after an agreement", async () => {
    const room = await openDesk(server);
    const id = await propose(room);
    const [invites, three] = [
      await replaceWords(room.kenya, id, "Urges", "Invites"),
      await replaceWords(room.kenya, id, "six", "three"),
    ];
    const amended = (before: string, after: string): Promise<any> =>
      taskFor(room.translator, room.id, URGES.replace(before, after));
    expect(await amended("Urges", "Invites")).toMatchObject({
      kind: "AMENDMENT",
      isBlocked: true,
      paragraphNumber: "1",
      delegation: { country: { code: "KE" } },
    });
    expect(await saveTask(room.translator, await amended("Urges", "Invites"), "Invite")).toMatchObject({
      reason: "TRANSLATION_MISSING",
    });
    await room.chair.mutate("focusParagraph", {
      recommendationId: id,
      paragraphId: (await taskFor(room.chair, room.id, URGES)).part,
    });
    const onScreen = (await tasksOf(room.translator, room.id)).filter(({ urgency }) => urgency === "ON_SCREEN");
    expect(onScreen.map(({ kind }) => kind)).toEqual(["TITLE", "PARAGRAPH", "AMENDMENT", "AMENDMENT"]);

    await translateAt(room, URGES, EXHORTE);
    const task = await amended("Urges", "Invites");
    expect(task).toMatchObject({
      isBlocked: false,
      earlierText: EXHORTE,
      state: "MISSING",
      symbol: expect.stringMatching(/A\.1$/),
    });
    expect(task.pieces.slice(0, 2)).toEqual([
      { op: "DELETE", text: "Urges" },
      { op: "INSERT", text: "Invites" },
    ]);
    const french = EXHORTE.replace("Exhorte", "Invite");
    await expectSuccess(saveTask(room.translator, task, french));
    await agree(room.chair, invites);
    expect((await frenchOf(room.kenya, id)).paragraphs[0]).toBe(french);

    await agree(room.chair, three);
    expect(await taskFor(room.translator, room.id, "Invites States to reply within three months;")).toMatchObject({
      kind: "PARAGRAPH",
      state: "OUTDATED",
      earlierText: french,
    });
  });

  it("takes a program's words as a draft only, shows those for an idea as a machine's, and forgets erased ones", async () => {
    const room = await openDesk(server);
    const program = await translationToken(server, room);
    const id = await propose(room, "Quokka", "Notes the dunnart.");
    const amendmentId = await replaceWords(room.kenya, id, "Notes", "Numbat sees");
    await room.zambia.mutate("postComment", { recommendationId: id, body: "A dunnart comment", locale: "EN" });
    await postIdea(room.zambia, await openBreakout(room.chair, room.agendaItemId), "An idea");
    const results = [];
    for (const task of await tasksOf(program, room.id, "FR", "FOR_MACHINE"))
      results.push([task.kind, (await saveTask(program, task, `FR ${task.original}`)).isDraft]);
    expect(Object.fromEntries(results)).toEqual({
      AGENDA_ITEM: false,
      TITLE: true,
      PARAGRAPH: true,
      AMENDMENT: true,
      COMMENT: false,
      IDEA: false,
    });
    expect(await tasksOf(program, room.id, "FR", "FOR_MACHINE")).toEqual([]);
    expect(await frenchOf(room.kenya, id)).toEqual({ title: "Quokka", paragraphs: [null], conformity: null });
    expect(await taskFor(room.translator, room.id, "Notes the dunnart.")).toMatchObject({
      state: "MISSING",
      machineText: "FR Notes the dunnart.",
    });
    expect(await listedTranslations(room.kenya, room.id, room.agendaItemId)).toEqual(["*FR An idea"]);
    expect(await listedTranslations(room.kenya, room.id, id)).toEqual(["*FR A dunnart comment"]);

    const idea = await taskFor(room.translator, room.id, "An idea");
    expect(idea.state).toBe("BY_MACHINE");
    await saveTask(room.translator, idea, "Une idée");
    await saveTask(program, idea, "Idée un");
    expect(await listedTranslations(room.kenya, room.id, room.agendaItemId)).toEqual(["Une idée"]);
    await expect(saveTask(await translationToken(server, room, ["IDEAS"]), idea, "Idée")).rejects.toThrow("FORBIDDEN");

    await expectSuccess(room.secretariat.mutate("eraseText", { textId: amendmentId }));
    expect(await tablesWith(server, "numbat")).toEqual([]);
    await expectSuccess(room.secretariat.mutate("eraseText", { textId: id }));
    expect(await tablesWith(server, "dunnart")).toEqual([]);
  });
});

it("refuses to turn machine translation on while the operator has connected no engine", async () => {
  const { secretariat, conference } = await openDesk(server);
  const input = { conferenceId: conference.id, destination: "http://127.0.0.1:1" };
  expect(await secretariat.mutate("setMachineTranslation", input)).toMatchObject({ reason: "NO_TRANSLATION_ENGINE" });
  expect(await readNode(secretariat, conference.id, "Conference", "machineTranslation { isOn destination }")).toEqual({
    machineTranslation: { isOn: false, destination: null },
  });
});
