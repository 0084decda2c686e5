import type { Locale } from "../../../platform/graphql/locale.js";
import { AmendmentKind } from "../amendments/amendment.enums.js";
import { type AmendmentChange, paragraphsWrittenBy } from "../amendments/change.rules.js";
import { consequences } from "../amendments/adoption/consequences.rules.js";
import { applyEdits, editsBetween } from "../amendments/word-edits.rules.js";
import { joinText, type Paragraph } from "../paragraphs.rules.js";
import type { Rewording } from "./brackets.rules.js";

/** The changes of the open amendments to a text, in the order of their numbers. */
export interface OpenChanges {
  readonly locale: Locale;
  readonly changes: readonly AmendmentChange[];
}

/** What exists in the reader's language. */
export interface Translation extends OpenChanges {
  /** By the id of the paragraph. The title has the id of the recommendation. */
  readonly texts: ReadonlyMap<string, string>;
}

/** A paragraph in the language in which it is shown, with what amendments do to its words. */
export interface Wording {
  readonly locale: Locale;
  readonly text: string;
  readonly rewordings: readonly Rewording[];
  /** Numbers of amendments. */
  readonly deletedBy: readonly number[];
  readonly untranslated: readonly number[];
}

/** Finds the wordings of paragraphs: in the reader's language where they have one, and otherwise in the original. */
export class Wordings {
  /** By the id of the paragraph. */
  private readonly replacements: ReadonlyMap<string | null, readonly AmendmentChange[]>;
  /** By the id of the change that they amend. */
  private readonly subChanges: ReadonlyMap<string | null, readonly AmendmentChange[]>;
  private readonly translated: ReadonlyMap<string, AmendmentChange>;

  constructor(
    private readonly original: OpenChanges,
    private readonly translation: Translation | null,
  ) {
    const replacements = original.changes.filter(({ kind }) => kind === AmendmentKind.REPLACE);
    this.replacements = Map.groupBy(replacements, ({ paragraphId }) => paragraphId);
    this.subChanges = Map.groupBy(replacements, ({ parentId }) => parentId);
    this.translated = new Map(translation?.changes.map((change) => [change.id, change]));
  }

  /** Returns a paragraph of the text. With `only`, all amendments but that one and those to it are left out. */
  ofPresent(paragraph: Pick<Paragraph, "id" | "text">, only?: number): Wording {
    const translatedText = this.translation?.texts.get(paragraph.id);
    const [text, isTranslated] = [translatedText ?? paragraph.text, translatedText !== undefined];
    const rewordings: Rewording[] = [];
    const untranslated: number[] = [];
    for (const change of this.replacements.get(paragraph.id) ?? []) {
      if (only !== undefined && change.number !== only) continue;
      const own = this.shown(change, isTranslated);
      // A translation that was made for another wording of the paragraph would undo what has changed since.
      const isUsable = own !== undefined && (!isTranslated || fits(text, own));
      for (const one of [change, ...(this.subChanges.get(change.id) ?? [])]) {
        const shown = isUsable ? this.shown(one, isTranslated) : undefined;
        if (shown) rewordings.push(rewordingOf(text, shown));
        else untranslated.push(one.number);
      }
    }
    return { locale: this.localeOf(isTranslated), text, rewordings, deletedBy: [], untranslated };
  }

  /** Returns the paragraphs that a change adds to `paragraphs`, with what the amendments to it do to them. */
  ofAdded(change: AmendmentChange, paragraphs: readonly Paragraph[]): Wording[] {
    const translated = this.translated.get(change.id);
    const isTranslated = translated !== undefined && textsOf(translated).length === textsOf(change).length;
    const texts = textsOf(isTranslated ? translated : change);
    const subs = (this.subChanges.get(change.id) ?? []).map((sub) => {
      // The addition lapses if this amendment makes it equal to a paragraph of the text.
      if (consequences(paragraphs, [change], sub).get(change.id)?.effect === "LAPSES")
        return { number: sub.number, texts: texts.map(() => null) };
      const shown = this.shown(sub, isTranslated);
      return { number: sub.number, texts: shown && align(texts, textsOf({ ...change, ...shown })) };
    });
    return texts.map((text, index) => ({
      locale: this.localeOf(isTranslated),
      text,
      rewordings: subs.flatMap(({ number, texts: own }) => {
        const wanted = own?.[index] ?? text;
        return wanted === text ? [] : { number, edits: editsBetween(text, wanted, number) };
      }),
      deletedBy: subs.filter((sub) => sub.texts?.[index] === null).map(({ number }) => number),
      untranslated: subs.filter((sub) => !sub.texts).map(({ number }) => number),
    }));
  }

  private shown(change: AmendmentChange, isTranslated: boolean): AmendmentChange | undefined {
    return isTranslated ? this.translated.get(change.id) : change;
  }

  private localeOf(isTranslated: boolean): Locale {
    return isTranslated ? this.translation!.locale : this.original.locale;
  }
}

/** The stored edits of an amendment to an amendment refer to that one, so its text is compared with the paragraph. */
function rewordingOf(text: string, change: AmendmentChange): Rewording {
  const { number, edits } = change;
  return { number, edits: fits(text, change) ? edits! : editsBetween(text, change.text!, number) };
}

function fits(before: string, { parentId, edits, text }: AmendmentChange): boolean {
  return parentId === null && edits !== null && applyEdits(before, edits) === text;
}

function textsOf(change: AmendmentChange): string[] {
  return paragraphsWrittenBy(change).map(({ text }) => text);
}

/** Returns what each paragraph of `before` becomes in `after`: null if it is left out, or several with blank lines. */
function align(before: readonly string[], after: readonly string[]): (string | null)[] {
  const shorter = Math.min(before.length, after.length);
  // Further paragraphs need one of `before` to which they are joined.
  const mostKept = after.length > before.length ? shorter - 1 : shorter;
  let kept = 0;
  while (kept < mostKept && before.at(-1 - kept) === after.at(-1 - kept)) kept += 1;
  const [count, changed] = [before.length - kept, after.slice(0, after.length - kept)];
  return before.map((text, index) => {
    if (index >= count) return text;
    if (index >= changed.length) return null;
    return index === count - 1 ? joinText(changed.slice(index)) : changed[index]!;
  });
}
