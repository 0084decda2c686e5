import type { Locale } from "../../../platform/graphql/locale.js";
import { findReferences, type Reference } from "./find-references.rules.js";
import { countParagraphs } from "../numbering.rules.js";
import { ParagraphKind, ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import type { Paragraph } from "../paragraphs.rules.js";
import { depthOf } from "../structure.rules.js";

/** What a reference meant, stored with a version in which its number leads elsewhere. */
export interface MeantTarget {
  readonly paragraphId: string;
  /** Counts the references of the paragraph from 0. */
  readonly index: number;
  readonly targetId: string;
}

export interface RecordedCorrection {
  readonly paragraphId: string;
  readonly cited: string;
  readonly corrected: string;
}

/** A text in its original language. */
export interface CitingText {
  readonly paragraphs: readonly Paragraph[];
  readonly locale: `${Locale}`;
  readonly meant: readonly MeantTarget[];
}

/** A reference with the paragraph that it means; null if its number has never led to one. */
export interface BoundReference {
  readonly reference: Reference;
  readonly targetId: string | null;
}

/** The references of a text, by the id of the paragraph in which they stand. */
export type Bindings = ReadonlyMap<string, readonly BoundReference[]>;

/** The targets of the references in an amendment, by `keyOf()`, as the text was numbered when it was proposed. */
export type CitedTargets = Readonly<Record<string, string>>;

export interface ShiftedReference extends MeantTarget {
  readonly paragraph: Paragraph;
  readonly reference: Reference;
  /** The ordinals that it should have; null if no number leads to its target any more. */
  readonly ordinals: readonly number[] | null;
}

export function bindingsOf({ paragraphs, locale, meant }: CitingText): Bindings {
  const outline = new Outline(paragraphs);
  const stored = new Map(meant.map(({ paragraphId, index, targetId }) => [`${paragraphId} ${index}`, targetId]));
  const bind = (paragraph: Paragraph): BoundReference[] =>
    referencesIn(paragraph, locale).map((reference, index) => {
      return { reference, targetId: stored.get(`${paragraph.id} ${index}`) ?? outline.find(reference, paragraph.id) };
    });
  return new Map(paragraphs.map((paragraph) => [paragraph.id, bind(paragraph)]));
}

/**
 * Returns what the references of a changed text mean, where their numbers say otherwise. A reference that the change
 * has left as it was keeps its target, also in a paragraph that was split off. A new one means what `cited` says.
 */
export function carryReferences(
  before: Bindings,
  paragraphs: readonly Paragraph[],
  locale: `${Locale}`,
  cited: CitedTargets = {},
): MeantTarget[] {
  const outline = new Outline(paragraphs);
  /** The references of the last reworded paragraph that no new one has matched yet, the last one first. */
  let unmatched = new Map<string, BoundReference[]>();
  return paragraphs.flatMap((paragraph) => {
    const references = referencesIn(paragraph, locale);
    const old = before.get(paragraph.id);
    // Somebody who renumbers "2 and 3" to "1 and 2" does not mean the former 2.
    const isAligned = old?.length === references.length;
    if (old) unmatched = Map.groupBy(isAligned ? [] : old.toReversed(), (one) => keyOf(one.reference));
    return references.flatMap((reference, index) => {
      const key = keyOf(reference);
      const kept = isAligned ? [old[index]!].find((one) => keyOf(one.reference) === key) : unmatched.get(key)?.pop();
      const targetId = kept ? kept.targetId : cited[key];
      if (!targetId || targetId === outline.find(reference, paragraph.id)) return [];
      return { paragraphId: paragraph.id, index, targetId };
    });
  });
}

/** Returns the targets of the references in some paragraphs of a text; null if they have none. */
export function citedBy(text: CitingText, ids: ReadonlySet<string>): CitedTargets | null {
  const bound = [...bindingsOf(text)].flatMap(([id, references]) => (ids.has(id) ? references : []));
  const targets = bound.flatMap(({ reference, targetId }) => (targetId ? [[keyOf(reference), targetId] as const] : []));
  return targets.length > 0 ? Object.fromEntries(targets) : null;
}

/** Returns the references whose number must change, or whose target is gone. */
export function shiftedReferences({ paragraphs, locale, meant }: CitingText): ShiftedReference[] {
  if (meant.length === 0) return [];
  const outline = new Outline(paragraphs);
  const byId = new Map(paragraphs.map((one) => [one.id, one]));
  return meant.flatMap((one) => {
    const paragraph = byId.get(one.paragraphId)!;
    const reference = referencesIn(paragraph, locale)[one.index];
    if (!reference) return [];
    const ordinals = outline.ordinalsFor(reference, paragraph.id, one.targetId);
    const isRight = ordinals?.every((ordinal, index) => ordinal === reference.numerals[index]!.ordinal);
    return isRight ? [] : { ...one, paragraph, reference, ordinals };
  });
}

/** Writes other ordinals into references of a text, and changes nothing else. */
export function renumber(text: string, corrections: readonly (readonly [Reference, readonly number[]])[]): string {
  const numerals = corrections.flatMap(([reference, ordinals]) =>
    reference.numerals.map(({ start, end, write }, index) => ({ start, end, written: write(ordinals[index]!) })),
  );
  let [result, at] = ["", 0];
  for (const { start, end, written } of numerals.sort((one, other) => one.start - other.start))
    [result, at] = [result + text.slice(at, start) + written, end];
  return result + text.slice(at);
}

/** Returns how one reference reads with other ordinals. */
export function rewritten(text: string, reference: Reference, ordinals: readonly number[]): string {
  const { start, end } = reference;
  const numerals = reference.numerals.map((one) => ({ ...one, start: one.start - start, end: one.end - start }));
  return renumber(text.slice(start, end), [[{ ...reference, numerals }, ordinals]]);
}

/** Equal for references that cite the same number, in any language. */
export function keyOf({ kind, depth, numerals }: Reference): string {
  return `${kind} ${depth} ${numerals.map(({ ordinal }) => ordinal).join(".")}`;
}

/** Unchanged paragraphs are the same objects in the previews of all amendments. */
const found = new WeakMap<Paragraph, readonly Reference[]>();

export function referencesIn(paragraph: Paragraph, locale: `${Locale}`): readonly Reference[] {
  if (!found.has(paragraph)) found.set(paragraph, paragraph.isTitle ? [] : findReferences(paragraph.text, locale));
  return found.get(paragraph)!;
}

/** The ordinals of the annex (0 for the main text), and of the section or the paragraph and its sub-paragraphs. */
type Path = readonly number[];

/** Finds paragraphs by their numbers, and numbers by their paragraphs. */
export class Outline {
  private readonly paths = new Map<string, { readonly kind: Reference["kind"]; readonly path: Path }>();
  private readonly ids = new Map<string, string>();

  constructor(paragraphs: readonly Paragraph[]) {
    let path: Path = [0];
    for (const [index, { level, ordinal }] of countParagraphs(paragraphs).entries()) {
      const { id, kind: part } = paragraphs[index]!;
      // Nobody can cite a paragraph without a number, but its sub-paragraphs cite each other.
      path = [...path.slice(0, depthOf(level)), ordinal ?? -1 - index];
      const kind =
        level === ParagraphLevel.ANNEX ? "ANNEX" : level === ParagraphLevel.HEADING ? "SECTION" : "PARAGRAPH";
      this.paths.set(id, { kind, path });
      if (part === ParagraphKind.OPERATIVE || path.length > 2 || kind === "SECTION")
        this.ids.set(`${kind} ${path.join()}`, id);
    }
  }

  /** Returns the paragraph to which a reference in the paragraph `inId` leads as it is written. */
  find(reference: Reference, inId: string): string | null {
    return this.ids.get(`${reference.kind} ${this.pathOf(reference, inId).join()}`) ?? null;
  }

  /** Returns the ordinals with which a reference leads to a target; null if that needs other words. */
  ordinalsFor(reference: Reference, inId: string, targetId: string): number[] | null {
    const [written, target] = [this.pathOf(reference, inId), this.paths.get(targetId)];
    if (target?.kind !== reference.kind || target.path.length !== written.length) return null;
    const omitted = written.length - reference.numerals.length;
    // What a reference leaves to its context is corrected there.
    const isNear = reference.context !== null || written.slice(0, omitted).every((one, at) => one === target.path[at]);
    const ordinals = target.path.slice(omitted);
    return isNear && ordinals.every((ordinal) => ordinal > 0) ? ordinals : null;
  }

  private pathOf({ kind, numerals, depth, context, part }: Reference, inId: string): Path {
    const ordinals = numerals.map(({ ordinal }) => ordinal);
    if (kind === "ANNEX") return ordinals;
    const own = this.paths.get(inId)!.path;
    const annex = part === "MAIN" ? 0 : part === "ANNEX" ? Math.max(1, own[0]!) : own[0]!;
    const around = context ? this.pathOf(context, inId) : [annex, ...own.slice(1)];
    return [...around.slice(0, depth + 1), ...ordinals];
  }
}
