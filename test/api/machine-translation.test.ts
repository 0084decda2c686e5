import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, beforeEach, expect, it } from "@jest/globals";
import { createTopic, openBreakout, postIdea, readNode } from "../support/breakout.js";
import { replaceWords } from "../support/drafting.js";
import { eventually } from "../support/eventually.js";
import { followRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { mutateTwice } from "../support/repeater.js";
import { type OpenServer, openServer } from "../support/server.js";
import { tablesWith } from "../support/stored-words.js";
import { recommendationOf } from "../support/texts.js";
import {
  type DeskRoundTable,
  listedTranslations,
  openDesk,
  taskFor,
  translateAt,
} from "../support/translation-desk.js";
import { pseudoTranslation, TranslationEngine } from "../support/translation-engine.js";

const INTERVALS = { translateByMachine: 20, retryMachineTranslations: 20 };

let engine: TranslationEngine;
let server: OpenServer;
let room: DeskRoundTable;
let breakoutId: string;

beforeAll(async () => {
  engine = await TranslationEngine.start();
  server = await openServer({ ...engine.environment, TRANSLATION_CONCURRENCY: "4" }, INTERVALS);
}, 60_000);
afterAll(async () => {
  await server?.close();
  await engine?.close();
});
beforeEach(async () => {
  if (room) await turn(null);
  Object.assign(engine, { state: "working", replyWith: () => undefined }).release();
  room = await openDesk(server);
  breakoutId = await openBreakout(room.chair, room.agendaItemId);
  engine.requests.length = 0;
});

const turn = (destination: string | null, client = room.secretariat): Promise<any> =>
  mutateTwice(client, "setMachineTranslation", { conferenceId: room.conference.id, destination });

const status = async (client = room.secretariat): Promise<any> =>
  (
    await readNode(
      client,
      room.conference.id,
      "Conference",
      "machineTranslation { isOn destination problem waitingCount }",
    )
  ).machineTranslation;

/** Waits until the server has seen all events, and the engine has no more work. */
const settled = (): Promise<void> =>
  eventually(async () => {
    const behind = await server.sql(
      `SELECT FROM round_table t JOIN live_topic l ON l.topic_id = t.id LEFT JOIN translation_scan s ON s.round_table_id = t.id
       WHERE t.conference_id = $1 AND (s.seq IS DISTINCT FROM l.last_seq
         OR EXISTS (SELECT FROM translation_job WHERE round_table_id = t.id AND due_at IS NOT NULL))`,
      [room.conference.id],
    );
    return behind.length === 0;
  }, 30_000);

async function turnOn(): Promise<void> {
  await expectSuccess(turn(engine.url));
  await settled();
}

const sent = (text: string): string[] => engine.requests.flatMap((one) => (one.text === text ? one.to : [])).sort();
const french = (text: string): string => pseudoTranslation({ text, to: "FR" });
const onItem = (): Promise<string[]> => listedTranslations(room.kenya, room.id, room.agendaItemId);
const edit = (ideaId: string, body: string, locale = "EN"): Promise<any> =>
  expectSuccess(room.zambia.mutate("editIdea", { ideaId, kind: "CHALLENGE", body, locale }));

it("sends nothing until the secretariat has agreed to this destination, and never a private draft or an author", async () => {
  await postIdea(room.zambia, breakoutId, "An idea from before.");
  await room.zambia.mutate("createPrivateDraft", {
    agendaItemId: room.agendaItemId,
    title: "Our secret",
    text: "Our secret words.",
    locale: "EN",
  });
  expect(await status()).toEqual({ isOn: false, destination: engine.url, problem: null, waitingCount: 0 });
  expect(await turn(engine.url, room.chair)).toMatchObject({ reason: "SECRETARIAT_ONLY" });
  expect(await turn("https://elsewhere.example")).toMatchObject({ reason: "OTHER_TRANSLATION_ENGINE" });
  expect(engine.requests).toEqual([]);

  await turnOn();
  expect(await onItem()).toEqual([`*${french("An idea from before.")}`]);
  expect(JSON.stringify(engine.bodies)).not.toMatch(/secret|Zambia|Head of/);
  expect(await status(room.kenya)).toEqual({ isOn: true, destination: null, problem: null, waitingCount: null });

  // The operator has pointed the server to another engine.
  await server.sql("UPDATE translation_consent SET destination = 'https://earlier.example' WHERE conference_id = $1", [
    room.conference.id,
  ]);
  await postIdea(room.zambia, breakoutId, "An idea for the earlier engine.");
  expect((await status()).isOn).toBe(false);
  await expectSuccess(turn(null));
  expect([sent("An idea for the earlier engine."), (await onItem()).length]).toEqual([[], 1]);
});

it("sends each wording once for each language, however many write or read it", async () => {
  await turnOn();
  const selection = "... on TranslationsChangedEvent { translations(locale: FR) { text isByMachine } }";
  const readers = await Promise.all([...room.heads.values()].map((head) => followRoundTable(head, room.id, selection)));
  const words = "Our posts are offline.";
  engine.hold();
  const ids = await Promise.all([room.zambia, room.kenya].map((head) => postIdea(head, breakoutId, words)));
  await eventually(() => sent(words).length >= 3);
  engine.release();
  await settled();
  await room.kenya.mutate("postComment", { recommendationId: room.recommendationId, body: words, locale: "EN" });
  await room.zambia.mutate("editIdea", { ideaId: ids[0], kind: "REQUEST", body: words, locale: "EN" });
  await settled();
  expect(await onItem()).toEqual([`*${french(words)}`, `*${french(words)}`]);
  expect(await listedTranslations(room.zambia, room.id, room.recommendationId)).toEqual([`*${french(words)}`]);
  expect(sent(words)).toEqual(["AR", "ES", "FR"]);
  for (const { messages } of readers)
    await eventually(() =>
      messages.some(({ data }) => data.roundTableEvents.translations?.[0]?.text === french(words)),
    );
});

it("follows an edit and a corrected language, and leaves what people have translated", async () => {
  await turnOn();
  const id = await postIdea(room.zambia, breakoutId, "Nous attendons six mois.");
  const topicId = await createTopic(room.chair, breakoutId, "Waiting for replies");
  await settled();
  expect(
    await readNode(room.kenya, topicId, "IdeaTopic", "title(locale: FR) translations(locale: FR) { text }"),
  ).toEqual({
    title: "Waiting for replies",
    translations: [{ text: french("Waiting for replies") }],
  });
  await translateAt(room, "Waiting for replies", "Attente des réponses");
  await edit(id, "Nous attendons six mois.", "FR");
  await settled();
  expect(
    engine.requests
      .filter(({ from }) => from === "FR")
      .map(({ to }) => to)
      .sort(),
  ).toEqual(["AR", "EN", "ES"]);
  expect(await onItem()).toEqual(["Attente des réponses"]);
  await edit(id, "We wait three months.");
  await settled();
  expect(await onItem()).toEqual([`*${french("We wait three months.")}`, "Attente des réponses"]);
});

it("keeps its words for a text and an amendment at the desk", async () => {
  await turnOn();
  const amendmentId = await replaceWords(room.kenya, room.recommendationId, "Grant", "Give");
  await settled();
  for (const words of ["Africa access", "Grant frontline officers access.", "Give frontline officers access."])
    expect(await taskFor(room.translator, room.id, words)).toMatchObject({
      state: "MISSING",
      machineText: french(words),
    });
  expect(
    await recommendationOf(
      room.kenya,
      room.recommendationId,
      "title(locale: FR) currentVersion { paragraphs(locale: FR) { text } }",
    ),
  ).toEqual({
    title: "Africa access",
    currentVersion: { paragraphs: [{ text: null }] },
  });
  expect(await server.sql("SELECT FROM amendment_text WHERE amendment_id = $1", [amendmentId])).toEqual([]);
  expect(await listedTranslations(room.kenya, room.id, room.recommendationId)).toEqual([]);
});

it.each([
  ["withdrawn", (ideaId: string) => room.zambia.mutate("withdrawIdea", { ideaId }), []],
  ["erased", (textId: string) => room.secretariat.mutate("eraseText", { textId }), []],
  ["edited", (ideaId: string) => edit(ideaId, "Other words now."), [`*${french("Other words now.")}`]],
])(
  "drops an answer for words that were %s while the engine worked, and lets nobody wait for it",
  async (name, change, expected) => {
    await turnOn();
    const words = `The ${name} words.`;
    engine.teach(words, { FR: `Les mots ${name} du tapir.` });
    engine.hold();
    const id = await postIdea(room.zambia, breakoutId, words);
    await eventually(() => sent(words).length === 3);
    await expectSuccess(change(id));
    if (name === "edited") await eventually(() => sent("Other words now.").length > 0);
    engine.release();
    // The answers to this later idea are stored after the late ones.
    await postIdea(room.kenya, breakoutId, "A later idea.");
    await settled();
    expect(await onItem()).toEqual([...expected, `*${french("A later idea.")}`]);
    expect(await tablesWith(server, `${name} du tapir`, ...(name === "erased" ? [words] : []))).toEqual([]);
  },
);

it("catches up when a dead engine is back, and tells the secretariat meanwhile without logging any words", async () => {
  await turnOn();
  engine.state = "dead";
  await postIdea(room.zambia, breakoutId, "Posted during the outage.");
  await eventually(async () => (await status()).problem === "UNAVAILABLE");
  expect([await onItem(), (await status()).waitingCount]).toEqual([[], 3]);
  engine.state = "working";
  await settled();
  expect([await onItem(), (await status()).problem]).toEqual([[`*${french("Posted during the outage.")}`], null]);
  expect(server.logged.join()).toContain("the translation engine cannot be used");
  expect(server.logged.join()).not.toContain("during the outage");
});

it("shows no babble and does not ask for it again at once, and leaves words on which the engine fails", async () => {
  await turnOn();
  engine.state = "babbling";
  await postIdea(room.zambia, breakoutId, "Answered with babble.");
  await settled();
  expect((await status()).problem).toBe("UNUSABLE_ANSWER");
  engine.state = "working";
  engine.replyWith = ({ text, to }) =>
    text === "Crashes the engine." && to === "FR" ? { status: 500, body: {} } : undefined;
  await postIdea(room.zambia, breakoutId, "Crashes the engine.");
  await postIdea(room.zambia, breakoutId, "Comes after them.");
  await settled();
  expect(await onItem()).toEqual([`*${french("Comes after them.")}`]);
  expect([sent("Answered with babble."), sent("Crashes the engine.")]).toEqual([
    ["AR", "ES", "FR"],
    ["AR", "ES", "FR", "FR", "FR"],
  ]);
  expect(await taskFor(room.translator, room.id, "Answered with babble.")).toMatchObject({ state: "MISSING" });
});

it("shows no answer with other figures, and asks again after pauses that double", async () => {
  await turnOn();
  const words = "Train 30 officers.";
  engine.teach(words, { FR: "Former 300 agents." });
  await postIdea(room.zambia, breakoutId, words);
  await settled();
  expect(await onItem()).toEqual([]);
  await server.advanceClock(301);
  await eventually(() => sent(words).length === 4);
  await settled();

  engine.teach(words, { FR: "Former 30 agents." });
  await server.advanceClock(301);
  await sleep(200); // to see that nothing happens
  expect(sent(words)).toEqual(["AR", "ES", "FR", "FR"]);
  await server.advanceClock(301);
  await eventually(async () => (await onItem()).length > 0);
  expect(await onItem()).toEqual(["*Former 30 agents."]);
});

it("sends nothing for as long as Retry-After says, although other requests succeed", async () => {
  await turnOn();
  const times: number[] = [];
  engine.replyWith = ({ text, to }) => {
    if (text !== "Too many requests." || to !== "FR") return undefined;
    return times.push(performance.now()) === 1 ? { status: 429, body: "", headers: { "retry-after": "2" } } : undefined;
  };
  await postIdea(room.zambia, breakoutId, "Too many requests.");
  await settled();
  expect(times).toHaveLength(2);
  expect(times[1]! - times[0]!).toBeGreaterThanOrEqual(2_000);
});

it("tries failed words again as soon as a node starts", async () => {
  await turnOn();
  engine.state = "babbling";
  await postIdea(room.zambia, breakoutId, "Posted before the repair.");
  await settled();
  engine.state = "working";
  const node = await openServer({ ...engine.environment, DATABASE_URL: server.databaseUrl, KEY_DIR: server.keyDir });
  try {
    await eventually(async () => (await onItem()).length > 0);
    await settled();
    expect(await onItem()).toEqual([`*${french("Posted before the repair.")}`]);
  } finally {
    await node.close();
  }
});
