import type { Person } from "../person.js";
import { type Locale, textIn } from "../phrases.js";
import type { Translations } from "../regions.js";
import { QUESTION } from "../script-breakout.js";
import type { Action, Activity, Scene } from "./scene.js";
import { type Part, REPLY } from "./script.js";
import { isUndecided, nodesOf, type Text } from "./state.js";

interface Task {
  readonly subjectId: string;
  readonly part: string;
  readonly locale: Locale;
  readonly original: string;
  readonly originalLocale: Locale;
  readonly wordingHash: string;
}

interface Languages {
  readonly currentVersion: {
    readonly languages: readonly { locale: string; conformity: string | null; missingParagraphs: readonly object[] }[];
  };
}

/** How long readers see that a translation is waiting, in seconds. */
const DELAY = 2.5;

/** Works at the desk of a round table, and saves the prepared translations. What a visitor writes has none, and stays there. */
export class Translator {
  private readonly prepared: readonly Translations[];
  /** The ideas and comments whose tasks it has looked for. */
  private readonly knownIds = new Set<string>();
  private readonly found: { readonly action: Action; readonly at: number }[] = [];

  constructor(
    private readonly person: Person,
    parts: readonly Part[],
  ) {
    const ideas = parts.flatMap((part) => part.ideas).map(({ body }) => body);
    const reasons = parts
      .flatMap(({ text }) => [text.change, text.objection])
      .flatMap((demand) => demand?.reason ?? []);
    this.prepared = [...ideas, ...reasons, REPLY, QUESTION];
  }

  /** Reads the desk if the item has new ideas, topics or comments. Times are seconds of the simulation. */
  async look(scene: Scene, now: number): Promise<void> {
    const { simulation, roundTableId, item } = scene;
    const ideas = item?.breakout ? [...nodesOf(item.breakout.ideas), ...item.breakout.topics] : [];
    const written = [...ideas, ...(item?.recommendations.flatMap(({ comments }) => nodesOf(comments)) ?? [])];
    if (written.every(({ id }) => this.knownIds.has(id))) return;
    type Desk = { translationDesk: Record<string, readonly Task[]> | null };
    const desk = await simulation.query<Desk>(this.person, "DemoTasks", { roundTableId });
    if (!desk) return;
    const tasks = Object.values(desk.translationDesk ?? {}).flat();
    for (const [subjectId, own] of this.preparedAmong(tasks)) {
      const run = async (): Promise<boolean> => {
        for (const input of own) await simulation.mutate(this.person, "SaveTranslation", input);
        return true;
      };
      this.found.push({ action: { key: `translations ${subjectId}`, run }, at: now });
    }
    for (const id of [...written.map((one) => one.id), ...tasks.map((one) => one.subjectId)]) this.knownIds.add(id);
  }

  /** Returns the translations that are ready by now, and the checks of the plenary's texts. */
  activity(scene: Scene, now: number): Activity {
    const actions = this.found.filter(({ at }) => now - at >= DELAY).map(({ action }) => action);
    const texts = scene.item?.regionalItems.length ? scene.item.recommendations.filter(isUndecided) : [];
    return { name: "translations", seconds: 0.3, actions: [...texts.map((text) => checking(scene, text)), ...actions] };
  }

  /** Returns the inputs for each new idea or comment. With `expectedText`, none replaces the translation of a visitor. */
  private preparedAmong(tasks: readonly Task[]): Map<string, object[]> {
    const inputs = new Map<string, object[]>();
    for (const { original, originalLocale, ...task } of tasks) {
      const words = this.prepared.find((one) => textIn(one, originalLocale) === original);
      if (!words || this.knownIds.has(task.subjectId)) continue;
      const input = { ...task, text: textIn(words, task.locale), expectedText: "" };
      inputs.set(task.subjectId, [...(inputs.get(task.subjectId) ?? []), input]);
    }
    return inputs;
  }
}

/** An adopted amendment makes translations drafts again, and the report would mark them as unchecked. */
function checking({ simulation }: Scene, { id, currentVersion: { number } }: Text): Action {
  const secretariat = simulation.person("secretariat");
  const run = async (): Promise<unknown> => {
    const found = await simulation.query<{ recommendation: Languages }>(secretariat, "DemoLanguages", { id });
    for (const { locale, conformity, missingParagraphs } of found?.recommendation.currentVersion.languages ?? []) {
      const input = { recommendationId: id, expectedVersion: number, locale, paragraphs: [], isConformed: true };
      if (conformity === "DRAFT" && missingParagraphs.length === 0)
        await simulation.mutate(secretariat, "FileTranslation", input);
    }
    return found;
  };
  return { key: `check ${id} ${number}`, run };
}
