import { textIn } from "../phrases.js";
import { QUESTION } from "../script-breakout.js";
import { step, type Step, type Steps, workSteps } from "./chair.js";
import type { Scene } from "./scene.js";
import { type Meeting, Sitting } from "./sitting.js";
import { type Opening, Split } from "./split.js";
import { isUndecided, type Item, type Text } from "./state.js";
import { playYear } from "./year.js";

interface Plenary {
  readonly state: string;
  readonly splitItem: { readonly id: string } | null;
}

interface Languages {
  readonly currentVersion: {
    readonly languages: readonly { locale: string; conformity: string | null; missingParagraphs: readonly object[] }[];
  };
}

/** What the timer of a split shows. The regions need about half of it. */
const MINUTES = 3;
/** In seconds: how long the plenary reads the regions' priorities, and how long a visitor has to split it first. */
const READING_TIME = 10;
const VISITORS_TIME = 12;
const YEAR_DELAY = 12;

/**
 * Plays the meeting until the plenary is closed or the process stops. A new meeting has `onOpening`, which is called when
 * visitors can enter.
 */
export async function playPlenary(
  meeting: Meeting,
  conferenceId: string,
  onOpening: ((opening: Opening) => void) | null,
): Promise<void> {
  const { simulation, plenaryId } = meeting;
  const chair = simulation.person("facilitator-plenary");
  const plenary = new Sitting(meeting, { roundTableId: plenaryId, chair, steps: plenarySteps, topic: 0, tempo: 1 });
  const read = async (): Promise<Plenary> =>
    (await chair.query<{ roundTable: Plenary }>("DemoSplit", { id: plenaryId })).roundTable;
  const playSplit = (split: Split): Promise<void> => split.play(async () => (await read()).splitItem?.id);
  if (!(await plenary.open())) return;
  if (onOpening) {
    await simulation.mutate(chair, "TakeChair", { roundTableId: plenaryId });
    await plenary.skipTo(({ splitItem }) => splitItem !== null);
    const split = await Split.open(meeting, (await read()).splitItem!.id);
    onOpening(await split.skipToOpening());
    // The regions need the processor first.
    const year = simulation.pace
      .pause(YEAR_DELAY)
      .then(() => playYear(simulation, conferenceId, plenary.delegationIds, meeting.audience().locale));
    await Promise.all([playSplit(split), year]);
  }
  while (!meeting.isStopping()) {
    const { state, splitItem } = await read();
    if (state === "CLOSED") return;
    if (splitItem) await playSplit(await Split.open(meeting, splitItem.id));
    else await plenary.turn();
    await simulation.pace.pause(0.3);
  }
}

/** Each item is split. After the return, the plenary reads the priorities, merges equal texts and votes on them. */
function* plenarySteps(scene: Scene): Steps {
  const { roundTableId, state, splitItem, ballot, item, agendaItems, locale } = scene;
  if (splitItem) return;
  if (state !== "OPEN" || ballot) return yield* workSteps(scene);
  if (item && item.regionalItems.length === 0 && !item.breakout && item.recommendations.length === 0) {
    const input = { agendaItemId: item.id, question: textIn(QUESTION, locale), locale, minutes: MINUTES };
    yield step(scene, "DemoSplitByRegion", input, scene.hasSecretariat ? VISITORS_TIME : 2);
  }
  if (item && item.regionalItems.length > 0) {
    for (const text of item.recommendations.filter(isUndecided)) yield checking(scene, text);
    if (item.recommendations.every(({ ballots }) => ballots.length === 0))
      yield { name: "read", key: `read ${item.id}`, run: () => Promise.resolve(true), after: READING_TIME };
    yield* mergeSteps(scene, item);
  }
  yield* workSteps(scene);
  if (item) yield step(scene, "CloseAgendaItem", { agendaItemId: item.id }, 1);
  for (const { id: agendaItemId, state } of agendaItems)
    if (state === "PENDING") yield step(scene, "TakeUpAgendaItem", { agendaItemId }, 0);
  yield step(scene, "CloseRoundTable", { roundTableId }, 3);
}

/** The plenary votes only on checked translations, and an adopted amendment makes them drafts again. */
function checking({ simulation, chair }: Scene, { id, currentVersion: { number } }: Text): Step {
  const run = async (): Promise<unknown> => {
    const found = await simulation.query<{ recommendation: Languages }>(chair, "DemoLanguages", { id });
    for (const { locale, conformity, missingParagraphs } of found?.recommendation.currentVersion.languages ?? []) {
      const input = { recommendationId: id, expectedVersion: number, locale, paragraphs: [], isConformed: true };
      if (conformity === "DRAFT" && missingParagraphs.length === 0)
        await simulation.mutate(chair, "FileTranslation", input);
    }
    return found;
  };
  return { name: "FileTranslation", key: `check ${id} ${number}`, run, after: 0 };
}

function* mergeSteps(scene: Scene, { id: agendaItemId, recommendations }: Item): Steps {
  for (const { text } of scene.story.topics) {
    const equal = recommendations.filter((other) => isUndecided(other) && other.title === text.title.en);
    if (equal.length < 2) continue;
    const locale = equal[0]!.currentVersion.originalLocale;
    const recommendationIds = equal.map(({ id }) => id);
    const input = { agendaItemId, recommendationIds, locale, title: textIn(text.title, locale) };
    yield step(scene, "MergeRecommendations", input, 1);
  }
}
