import { type Context, joinKey } from "../../../platform/graphql/context.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import type { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { AmendmentKind } from "../../recommendation/amendments/amendment.enums.js";
import { amendmentTextsOf } from "../../recommendation/amendments/amendment.loaders.js";
import { amendmentSymbol, isInText, isUnsettled } from "../../recommendation/amendments/amendment.rules.js";
import { paragraphBefore } from "../../recommendation/amendments/adoption/apply-amendment.rules.js";
import { type AmendmentChange, changesOf } from "../../recommendation/amendments/change.rules.js";
import { inLanguage } from "../../recommendation/amendments/adoption/merge-translations.js";
import { applyEdits, editsBetween } from "../../recommendation/amendments/word-edits.rules.js";
import { ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import type { RecommendationVersion } from "../../recommendation/versions/recommendation-version.entity.js";
import type { Wording } from "../wording.js";
import { type Outline, outlinesOf, paragraphWordsOf } from "./amendment-change.loaders.js";
import { NEW_WORDS, OLD_WORDS, rewordingPhrase, shortened } from "./changed-words.rules.js";

/** Further changes of one amendment are only counted. */
const MAX_CHANGES = 8;
/** A paragraph without a number is named by so many characters. */
const NAMING_WORDS = 60;

export interface ChangeSource {
  readonly amendment: Amendment;
  /** Its `baseVersion`, which has the words and numbers of the time when it was settled. */
  readonly version: RecommendationVersion;
  /** The symbol of the text. */
  readonly textSymbol: string;
  /** For an amendment to an amendment: that one, and whether a decision on another had changed it before this one was settled. */
  readonly parent: { readonly amendment: Amendment; readonly wasAmended: boolean } | null;
}

/** Returns what follows "proposed" in the sentence on an amendment; empty if it changes nothing any more. */
export async function changesPhrase(context: Context, wording: Wording, source: ChangeSource): Promise<string> {
  const { amendment, version } = source;
  const [outline, texts] = await Promise.all([
    context.load(outlinesOf, version.id),
    context.load(amendmentTextsOf, amendment.id),
  ]);
  const writer = new ChangeWriter(context, wording, source, outline);
  const original = changesOf(amendment);
  const translated = inLanguage([amendment], texts, wording.locale).slice(0, MAX_CHANGES);
  const fitting = await Promise.all(translated.map((change) => writer.fitsTranslation(change)));
  const isTranslated = translated.length > 0 && fitting.every(Boolean);
  const phrases = await Promise.all(
    isTranslated
      ? translated.map((change) => writer.phrase(change, wording.locale))
      : original.slice(0, MAX_CHANGES).map((change) => writer.phrase(change, version.originalLocale)),
  );
  if (original.length > MAX_CHANGES)
    phrases.push(wording.text("change.more", { count: original.length - MAX_CHANGES }));
  return phrases.join(wording.text("change.separator"));
}

class ChangeWriter {
  constructor(
    private readonly context: Context,
    private readonly wording: Wording,
    private readonly source: ChangeSource,
    private readonly outline: Outline,
  ) {}

  /** Whether the translated phrases belong to the translation that the paragraph had in this version. */
  async fitsTranslation({ kind, paragraphId, edits, text }: AmendmentChange): Promise<boolean> {
    if (kind !== AmendmentKind.REPLACE || !this.outline.byId.has(paragraphId!)) return true;
    const before = await this.wordsOf(paragraphId!, this.wording.locale);
    return before !== undefined && edits !== null && applyEdits(before, edits) === text;
  }

  /** `locale` is the language of the words of the change. */
  async phrase(change: AmendmentChange, locale: Locale): Promise<string> {
    const { wording, source } = this;
    const { kind, paragraphId, text } = change;
    const words = shortened(text ?? "", NEW_WORDS);
    if (source.parent) {
      const symbol = amendmentSymbol(source.textSymbol, source.parent.amendment.number);
      return this.rewording(change, this.parentWords(change, locale), wording.text("place.amendment", { symbol }));
    }
    if (paragraphId === source.amendment.recommendationId)
      return wording.text("change.reword", { place: wording.text("place.title"), words });
    if (kind === AmendmentKind.ADD) return wording.text("change.add", { where: await this.destination(change), words });
    const place = await this.name(paragraphId!);
    if (kind === AmendmentKind.MOVE)
      return wording.text("change.move", { place, where: await this.destination(change) });
    if (kind === AmendmentKind.REPLACE) return this.rewording(change, await this.wordsOf(paragraphId!, locale), place);
    if (!this.numberedName(paragraphId!)) return wording.text("change.deleteNamed", { place });
    return wording.text("change.delete", { place, former: shortened(await this.quoted(paragraphId!), OLD_WORDS) });
  }

  private rewording({ text, edits, number }: AmendmentChange, before: string | undefined, place: string): string {
    const after = text!;
    if (before === undefined) return this.wording.text("change.reword", { place, words: shortened(after, NEW_WORDS) });
    const quotesOriginal = !isInText(this.source.amendment.state);
    // Early releases stored no edits.
    const phrases = edits ?? editsBetween(before, after, number);
    return rewordingPhrase(this.wording, { before, after, edits: phrases, place, quotesOriginal });
  }

  /** Only the first and the last wording of an amendment are stored, so the one that a change amended can be unknown. */
  private parentWords({ parentId, edits, text }: AmendmentChange, locale: Locale): string | undefined {
    const { amendment, version, parent } = this.source;
    if (locale !== version.originalLocale || !edits) return undefined;
    const present = changesOf(parent!.amendment).find(({ id }) => id === parentId)?.text;
    const before = isUnsettled(amendment.state) ? present : parent!.wasAmended ? null : parent!.amendment.text;
    return before && applyEdits(before, edits) === text ? before : undefined;
  }

  private async destination({ kind, place, paragraphKind, paragraphId }: AmendmentChange): Promise<string> {
    const part = paragraphKind ?? this.outline.byId.get(paragraphId!)!.kind;
    const previous = paragraphBefore(this.outline.paragraphs, part, place!, paragraphId);
    if (previous) return this.wording.text("place.after", { place: await this.name(previous) });
    return this.wording.text(kind === AmendmentKind.MOVE ? `place.toStart.${part}` : `place.atStart.${part}`);
  }

  private async name(paragraphId: string): Promise<string> {
    const numbered = this.numberedName(paragraphId);
    if (numbered) return numbered;
    const { level } = this.outline.byId.get(paragraphId) ?? {};
    const key = level === ParagraphLevel.HEADING || level === ParagraphLevel.ANNEX ? "place.heading" : "place.quoted";
    return this.wording.text(key, { words: shortened(await this.quoted(paragraphId), NAMING_WORDS) });
  }

  private numberedName(paragraphId: string): string | null {
    const { number, inPreamble } = this.outline.byId.get(paragraphId) ?? {};
    if (number) return this.wording.text("place.paragraph", { number });
    return inPreamble ? this.wording.text("place.preamble", { number: inPreamble }) : null;
  }

  private async quoted(paragraphId: string): Promise<string> {
    const translated = await this.wordsOf(paragraphId, this.wording.locale);
    return translated ?? (await this.wordsOf(paragraphId, this.source.version.originalLocale)) ?? "";
  }

  private async wordsOf(paragraphId: string, locale: Locale): Promise<string | undefined> {
    const texts = await this.context.load(paragraphWordsOf, joinKey(this.source.version.id, paragraphId));
    return texts.find((one) => one.locale === locale)?.text;
  }
}
