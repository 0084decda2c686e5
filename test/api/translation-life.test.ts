/**
 * Mixes every way in which an original or a translation changes. Each wording of an original has a number of its own, which its
 * translations repeat, so the test can tell which words a translation was made for.
 */
import { expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { publishConclusions } from "../support/corrigenda.js";
import { agree } from "../support/drafting.js";
import { openRoundTable } from "../support/open-round-table.js";
import { adopt, forward, propose } from "../support/plenary.js";
import { expectSuccess } from "../support/presentation.js";
import { recountAfter } from "../support/recount.js";
import { rulesWith } from "../support/rules.js";
import { random } from "../support/seed.js";
import { useServer } from "../support/server.js";
import { recommendationOf } from "../support/texts.js";
import { saveTask, tasksOf } from "../support/translation-desk.js";
import { verifiedTrail } from "../support/verified-trail.js";

const server = useServer();
const LOCALES = ["FR", "ES"];
const [TEXTS, STEPS] = [4, 30];

const FIELDS = `state ballots { id state amendment { id } } proposedCorrigenda { id locale } currentVersion { number
  correctedParagraphs { paragraphId texts { locale text } }
  languages { locale conformity correctedConformity isChecked correctedTitle keptAfterCorrection { paragraphId } outdatedTitle { text } } }`;

let count = 0;
const newWords = (): string => `Decides on measure ${(count += 1)}`;
const numberIn = (words: string): string => /\d+/.exec(words)![0];
const translate = (original: string, locale: string): string =>
  `Mesure ${numberIn(original)} ${locale} ${"x".repeat(1 + (count++ % 50))}`;

async function openRooms() {
  const rules = rulesWith({ code: "LIFE", languageGate: false });
  const conference = await buildConference(server, { africanDelegations: 3, rules });
  const africa = await openRoundTable(conference);
  const plenary = await openRoundTable(conference, "plenary", [...conference.africanHeads, "head-ca"]);
  return { conference, africa, plenary, secretariat: await conference.as("secretariat") };
}

type Rooms = Awaited<ReturnType<typeof openRooms>>;

/** A text as it is now, with what people can do to it. The title is the place null. */
async function look({ secretariat }: Rooms, room: Rooms["africa"], id: string) {
  const { state, ballots, proposedCorrigenda, currentVersion } = await recommendationOf(secretariat, id, FIELDS);
  const { number, correctedParagraphs, languages } = currentVersion;
  const language = (locale: string) => languages.find((one: any) => one.locale === locale);
  const places: (string | null)[] = [null, ...correctedParagraphs.map(({ paragraphId }: any) => paragraphId)];
  const wordsAt = (place: string | null, locale = "EN"): string | undefined =>
    place === null
      ? (language(locale).correctedTitle ?? undefined)
      : correctedParagraphs
          .find((one: any) => one.paragraphId === place)
          .texts.find((one: any) => one.locale === locale)?.text;
  const fits = (place: string | null, locale: string): boolean =>
    numberIn(wordsAt(place, locale) ?? "0") === numberIn(wordsAt(place)!);
  const isAdopted = !["PROPOSED", "UNDER_CONSIDERATION"].includes(state);
  const about = { recommendationId: id, expectedVersion: number };
  const isVoted = (locale: string): boolean => isAdopted && language(locale).conformity === "CONFORMED";
  const waiting = (locale: string) => proposedCorrigenda.find((one: any) => one.locale === locale);
  const proposeCorrigendum = async (locale: string, changes: object[]): Promise<string> => {
    const input = { recommendationId: id, locale, changes, reason: "A slip" };
    return (await expectSuccess(secretariat.mutateAsRead("proposeCorrigendum", input, "corrigendum { id }")))
      .corrigendum.id;
  };
  const confirm = (corrigendumId: string) => expectSuccess(room.chair.mutate("confirmCorrigendum", { corrigendumId }));
  return {
    id,
    room,
    state,
    ballots,
    places,
    about,
    isAdopted,
    language,
    wordsAt,
    fits,
    isVoted,
    waiting,
    proposeCorrigendum,
    confirm,
  };
}

type Text = Awaited<ReturnType<typeof look>>;

/** A careful secretariat mends what does not fit, in the one way that the language allows, and checks the rest. */
async function complete(rooms: Rooms, seen: Text, locale: string): Promise<void> {
  if (seen.waiting(locale)) await seen.confirm(seen.waiting(locale).id);
  let text = await look(rooms, seen.room, seen.id);
  const changes = text.places
    .filter((place) => !text.fits(place, locale))
    .map((paragraphId) => ({ paragraphId, text: translate(text.wordsAt(paragraphId)!, locale) }));
  const file = (more: object) =>
    expectSuccess(
      rooms.secretariat.mutateAsRead("fileTranslation", {
        ...text.about,
        locale,
        paragraphs: [],
        isConformed: true,
        ...more,
      }),
    );
  if (text.isVoted(locale) && changes.length > 0) await text.confirm(await text.proposeCorrigendum(locale, changes));
  else if (changes.length > 0) {
    const title = changes.find(({ paragraphId }) => paragraphId === null)?.text;
    await file({
      title,
      paragraphs: changes.filter(({ paragraphId }) => paragraphId),
      isConformed: false,
      replacesConformed: true,
    });
  }
  text = await look(rooms, seen.room, seen.id);
  await file({});
}

/** Each returns false if it is not possible now. */
const STEP_BY_NAME: Record<string, (rooms: Rooms, text: Text) => Promise<unknown>> = {
  async amendment(_, { isAdopted, room, about, places }) {
    if (isAdopted) return false;
    const input = { ...about, kind: "REPLACE", paragraphId: random.pick(places.slice(1)), text: newWords() };
    const { amendment } = await expectSuccess(
      room.heads.get("head-ke")!.mutate("proposeAmendment", input, "amendment { id }"),
    );
    return agree(room.chair, amendment.id);
  },
  async correction(_, { isAdopted, room, about, places }) {
    const paragraphId = random.pick(places);
    const words = paragraphId ? { paragraphId, text: newWords() } : { title: newWords() };
    return !isAdopted && expectSuccess(room.chair.mutate("correctText", { ...about, ...words }));
  },
  adoption: async (_, { isAdopted, room, id }) => !isAdopted && adopt(room, id),
  corrigendum: async (_, text) =>
    text.isAdopted &&
    text.confirm(await text.proposeCorrigendum("EN", [{ paragraphId: random.pick(text.places), text: newWords() }])),
  async "corrigendum to a translation"(_, text) {
    const [locale, paragraphId] = [random.pick(LOCALES), random.pick(text.places)];
    if (!text.isAdopted || text.language(locale).correctedConformity === null) return false;
    // It waits for a later step, so the original can change in between.
    if (text.waiting(locale)) return text.confirm(text.waiting(locale).id);
    return text.proposeCorrigendum(locale, [{ paragraphId, text: translate(text.wordsAt(paragraphId)!, locale) }]);
  },
  async annulment({ secretariat }, { state, room, ballots }) {
    if (state !== "ADOPTED" && state !== "ENDORSED") return false;
    const ballotId = ballots.findLast((ballot: any) => !ballot.amendment).id;
    await expectSuccess(room.chair.mutate("proposeAnnulment", { ballotId, reason: "Miscounted" }));
    return expectSuccess(secretariat.mutate("confirmAnnulment", { ballotId }));
  },
  async desk({ secretariat }, text) {
    const locale = random.pick(LOCALES);
    const tasks = (await tasksOf(secretariat, text.room.id, locale)).filter(({ subjectId }) => subjectId === text.id);
    if (tasks.length === 0 || text.waiting(locale)) return false;
    for (const task of random.sample(tasks))
      await expectSuccess(saveTask(secretariat, task, translate(task.original, locale)));
    return true;
  },
  check: (rooms, text) => complete(rooms, text, random.pick(LOCALES)),
};

function expectHonestLabels(text: Text, history: readonly string[]): void {
  for (const locale of LOCALES) {
    const { isChecked, correctedConformity, keptAfterCorrection, outdatedTitle } = text.language(locale);
    const unfit = text.places.filter((place) => text.wordsAt(place, locale) !== undefined && !text.fits(place, locale));
    const marked = [
      ...(outdatedTitle ? [null] : []),
      ...keptAfterCorrection.map(({ paragraphId }: any) => paragraphId),
    ];
    const wrong = {
      checkedWithOtherWords: isChecked && unfit.length > 0,
      conformedWithOtherWords: correctedConformity === "CONFORMED" && unfit.some((place) => place !== null),
      unmarked: unfit.some((place) => !marked.includes(place)),
    };
    const faults = Object.entries(wrong).flatMap(([fault, isSo]) =>
      isSo ? `${locale} ${fault} after ${history.join(", ")}` : [],
    );
    expect(faults).toEqual([]);
  }
}

it("never counts a translation of changed words as checked, and lets each language be completed", async () => {
  const rooms = await openRooms();
  const { conference, africa, plenary } = rooms;
  const done = new Set<string>();
  const endorsedIds: string[] = [];
  for (let number = 0; number < TEXTS; number += 1) {
    const paragraphs = [newWords(), newWords()].map((text) => ({ kind: "OPERATIVE", text }));
    const pair = [[africa, await propose(africa, "head-zm", { title: newWords(), paragraphs })]] as [
      Rooms["africa"],
      string,
    ][];
    const lookAtAll = () => Promise.all(pair.map(([room, id]) => look(rooms, room, id)));
    const history: string[] = [];
    let texts = await lookAtAll();
    for (const locale of LOCALES.slice(number % 2)) await complete(rooms, texts[0]!, locale);
    for (texts = await lookAtAll(); history.length < STEPS;) {
      const text = random.pick(texts);
      let name = random.pick(Object.keys(STEP_BY_NAME));
      if (pair.length === 1 && history.length >= STEPS / 3) {
        if (!text.isAdopted) await adopt(africa, text.id);
        pair.push([plenary, await forward({ plenaryId: plenary.id, plenaryChair: plenary.chair }, africa, text.id)]);
        name = "forwarding";
      } else if ((await STEP_BY_NAME[name]!(rooms, text)) === false) continue;
      done.add(name);
      history.push(`${name} in ${text.room === africa ? "the region" : "the plenary"}`);
      texts = await lookAtAll();
      for (const one of texts) expectHonestLabels(one, history);
    }
    if (!texts[1]!.isAdopted) await adopt(plenary, texts[1]!.id);
    for (const [room, id] of pair) {
      for (const locale of LOCALES) await complete(rooms, await look(rooms, room, id), locale);
      const text = await look(rooms, room, id);
      expectHonestLabels(text, history);
      expect(LOCALES.map((locale) => text.language(locale).isChecked)).toEqual([true, true]);
    }
    endorsedIds.push(texts[1]!.id);
  }
  expect([...done].sort()).toEqual([...Object.keys(STEP_BY_NAME), "forwarding"].sort());
  await publishConclusions(conference, endorsedIds);
  expect((await verifiedTrail(server, conference.id)).findings).toEqual([]);
  expect((await recountAfter(server, conference.id)).findings).toEqual([]);
}, 180_000);
