import type { Context } from "../../platform/graphql/context.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { amendmentById, amendmentTextsOf } from "../recommendation/amendments/amendment.loaders.js";
import { type AmendmentChange, changesOf } from "../recommendation/amendments/change.rules.js";
import { inLanguage } from "../recommendation/amendments/adoption/merge-translations.js";
import { joinText } from "../recommendation/paragraphs.rules.js";
import { outdatedTextsOf } from "../recommendation/translations/outdated-translations.loaders.js";
import { paragraphsOf, type PlacedParagraph, recommendationById } from "../recommendation/recommendation.loaders.js";
import { PassageKind } from "../translation/translation.enums.js";
import { machinesTranslation, personsTranslation } from "../translation/translation.rules.js";
import type { DeskPassage, Task } from "./tasks.rules.js";

/** Words that are translated already, and from which the passage differs only in part. */
export interface StartingPoint {
  /** Null for a proposal to a paragraph that had no translation. */
  readonly original: string | null;
  /** Null if a paragraph that an amendment changes must be translated first. */
  readonly text: string | null;
}

/** Returns the translation of an earlier wording, or for an amendment that of the words which it changes. */
export async function startingPointOf(context: Context, { passage, locale }: Task): Promise<StartingPoint | null> {
  if (passage.kind === PassageKind.AMENDMENT) return changedBy(context, passage, locale);
  const { proposal } = passage;
  if (proposal) return proposal.paragraphId ? { original: proposal.startText, text: proposal.currentOriginal } : null;
  if (passage.inText) {
    const corrected = passage.inText.earlier?.[locale];
    if (corrected) return corrected;
    const outdated = await context.load(outdatedTextsOf, passage.inText.versionId);
    const id = passage.part || passage.subjectId;
    const found = outdated.find((one) => one.locale === locale && one.paragraphId === id);
    if (found) return found;
  }
  const machine = passage.inText ? null : machinesTranslation(passage, locale);
  return [personsTranslation(passage, locale), machine].find((one) => one?.isOutdated) ?? null;
}

/** Returns the paragraph of a task, or the first one that its amendment or proposal changes. */
export async function paragraphOf(
  context: Context,
  { kind, subjectId, part, inText, proposal }: DeskPassage,
): Promise<(PlacedParagraph & { readonly position: number }) | null> {
  if (!inText || kind === PassageKind.TITLE) return null;
  const amendment = kind === PassageKind.AMENDMENT ? await context.load(amendmentById, subjectId) : null;
  const paragraphs = await context.load(paragraphsOf, inText.versionId);
  const index = paragraphs.findIndex(
    ({ paragraphId }) => paragraphId === ((amendment ?? proposal)?.paragraphId ?? part),
  );
  return index < 0 ? null : { ...paragraphs[index]!, position: index + 1 };
}

async function changedBy(context: Context, passage: DeskPassage, locale: Locale): Promise<StartingPoint | null> {
  const changes = changesOf((await context.load(amendmentById, passage.subjectId))!).filter(
    ({ text }) => text !== null,
  );
  const targets = (await Promise.all(changes.map((change) => targetOf(context, passage, change, locale)))).filter(
    (one) => one !== null,
  );
  if (targets.length === 0) return null;
  const texts = targets.flatMap(({ text }) => text ?? []);
  return {
    original: joinText(targets.map(({ original }) => original!)),
    text: texts.length === targets.length ? joinText(texts) : null,
  };
}

async function targetOf(
  context: Context,
  passage: DeskPassage,
  change: AmendmentChange,
  locale: Locale,
): Promise<StartingPoint | null> {
  const { parentId } = (await context.load(amendmentById, passage.subjectId))!;
  if (parentId !== null) {
    const parent = (await context.load(amendmentById, parentId))!;
    const translated = inLanguage([parent], await context.load(amendmentTextsOf, parentId), locale);
    const textIn = (changes: readonly AmendmentChange[]): string | null =>
      changes.find(({ id }) => id === change.parentId)?.text ?? null;
    return { original: textIn(changesOf(parent)) ?? "", text: textIn(translated) };
  }
  if (change.paragraphId === passage.recommendationId) {
    const { title, titleTranslations } = (await context.load(recommendationById, change.paragraphId!))!;
    return { original: title, text: titleTranslations[locale.toLowerCase() as Lowercase<Locale>] ?? null };
  }
  const paragraphs = await context.load(paragraphsOf, passage.inText!.versionId);
  const texts = paragraphs.find(({ paragraphId }) => paragraphId === change.paragraphId)?.texts;
  const textIn = (wanted: Locale): string | null => texts?.find((one) => one.locale === wanted)?.text ?? null;
  return texts ? { original: textIn(passage.originalLocale)!, text: textIn(locale) } : null;
}
