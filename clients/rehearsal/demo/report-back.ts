import { textIn } from "../phrases.js";
import { again, amendmentSteps, LIVE_VOTE, PATIENCE, sittingSteps, step, type Steps, together } from "./chair.js";
import type { Scene } from "./scene.js";
import { says, textTitled } from "./script.js";
import { asRead, isObjected, isOpen, isUndecided, type Item, operativeOf, type Text } from "./state.js";

/** In seconds: how long the room reads the cards, the table, and a text on the screens. */
const READING_TIME = 14;
const TEXT_TIME = 7;

/** Returns the chair's steps after the return: priorities, twins, open changes, the endorsement, and the end. */
export function* plenarySteps(scene: Scene): Steps {
  const { roundTableId, state, splitItem, ballots, item } = scene;
  if (splitItem) return;
  yield* sittingSteps(scene);
  if (state !== "OPEN" || ballots.length > 0) return;
  if (item) {
    const texts = item.recommendations.filter(isUndecided);
    if (item.recommendations.every((text) => text.state === "PROPOSED")) yield* prioritySteps(scene, item);
    yield* twinSteps(scene, item, texts);
    for (const text of texts) yield* changeSteps(scene, item, text);
    yield* endorsingSteps(scene, texts);
  }
  yield step(scene, "CloseRoundTable", { roundTableId }, 4);
}

function* prioritySteps(scene: Scene, { id: agendaItemId, priorityTable, showsPriorityTable }: Item): Steps {
  if (!priorityTable || showsPriorityTable) return;
  const { roundTableId, parts } = scene;
  const ideas = parts.flatMap((part) => part.ideas);
  const loose = priorityTable.rows.filter(({ isArranged }) => !isArranged);
  const wait = loose.length === priorityTable.rows.length ? READING_TIME : 5;
  for (const meaning of new Set(ideas.flatMap((idea) => idea.meaning ?? []))) {
    const topicIds = priorityTable.reports
      .flatMap(({ topics }) => topics)
      .filter(({ title }) => ideas.some((idea) => idea.meaning === meaning && says(idea.body, title)))
      .flatMap(({ id }) => (loose.some((row) => row.id === id) ? id : []));
    if (topicIds.length > 1)
      yield step(scene, "CreatePriorityRow", { roundTableId, topicIds, titleFromId: topicIds[0] }, wait);
  }
  yield { ...step(scene, "ShowPriorityTable", { agendaItemId, isShown: true }, 5), rest: READING_TIME };
}

/** The room sees both texts. The first gives the wording, and the other figure becomes an amendment. */
function* twinSteps(scene: Scene, item: Item, texts: readonly Text[]): Steps {
  const twins = texts.filter((text) => textTitled(scene.parts, text.title)?.isTwin && operativeOf(text));
  const [first, second] = twins;
  // The server merges only texts without open changes.
  if (!first || !second || twins.some(({ amendments }) => amendments.some(isOpen))) return;
  for (const text of [first, second]) yield* showingSteps(scene, item, text);
  const locale = first.currentVersion.originalLocale;
  const paragraphs = [first, second].flatMap(({ currentVersion }) => currentVersion.paragraphs);
  const input = {
    agendaItemId: item.id,
    recommendationIds: [first.id, second.id],
    expectedVersions: [first.currentVersion.number, second.currentVersion.number],
    locale,
    title: textIn(textTitled(scene.parts, first.title)!.title, locale),
    paragraphIds: ["PREAMBULAR", "OPERATIVE"]
      .flatMap((kind) => paragraphs.filter((paragraph) => paragraph.kind === kind))
      .flatMap(({ paragraphId }) => (paragraphId === operativeOf(second) ? [] : paragraphId)),
    alternatives: [{ paragraphId: operativeOf(second), insteadOfId: operativeOf(first) }],
  };
  yield again(again(step(scene, "MergeRecommendations", input, 0), first), second);
}

function* changeSteps(scene: Scene, item: Item, text: Text): Steps {
  const open = text.amendments.find(isOpen);
  if (!open) return;
  yield* showingSteps(scene, item, text, open.paragraph?.paragraphId);
  yield* amendmentSteps(scene, text);
}

/** Puts a paragraph on all screens, in the place of the table. */
function* showingSteps(scene: Scene, item: Item, text: Text, paragraphId = operativeOf(text)): Steps {
  const hide = step(scene, "ShowPriorityTable", { agendaItemId: item.id, isShown: false }, 0);
  const show = again(step(scene, "FocusParagraph", { recommendationId: text.id, paragraphId }, 0), text);
  const { run } = together(item.showsPriorityTable ? [show, hide] : [show]);
  yield { ...show, run, rest: TEXT_TIME, isUrgent: true };
}

/** One press asks for consensus on all texts. One that was taken out and has not changed since gets a vote. */
function* endorsingSteps(scene: Scene, texts: readonly Text[]): Steps {
  const { roundTableId, focus } = scene;
  const opening = (text: Text, terms: object, after: number) =>
    again(step(scene, "OpenBallot", { ...asRead(text), ...terms }, after), text);
  const ready = texts.filter((text) => !isObjected(text)).map((text) => opening(text, { mode: "CONSENSUS" }, 0));
  const ending = focus ? [step(scene, "EndFocus", { roundTableId }, 0)] : [];
  if (ready.length > 0) yield { key: together(ready).key, run: together([...ending, ...ready]).run, after: 2 };
  for (const text of texts.filter(isObjected)) yield opening(text, LIVE_VOTE, PATIENCE);
}
