import { visibleText } from "../../../platform/kernel/text.js";
import { AmendmentKind } from "../../../domain/recommendation/amendments/amendment.enums.js";
import { indexOf } from "../../../domain/recommendation/amendments/paragraph-index.rules.js";
import type { ParagraphLevel } from "../../../domain/recommendation/paragraphs/paragraph.enums.js";
import { joinText, type Paragraph, splitText } from "../../../domain/recommendation/paragraphs.rules.js";
import { depthOf, type Structured, withDescendants } from "../../../domain/recommendation/structure.rules.js";
import { unmovedIds } from "../../../domain/recommendation/versions/version-diff.rules.js";
import { type Carried, carryWords } from "./carry-words.js";
import type { Step } from "./comparison.js";
import { partsOf } from "./match-rows.rules.js";
import type { Plan } from "./plan-steps.js";
import { textAfter } from "./steps.js";
import { successorsOf, variantsAmong } from "./successors.rules.js";

/** Carries steps from the downloaded text over to the current one, unless they would undo what has changed between them. */
export class CarryOver {
  private readonly unmoved: ReadonlySet<string>;
  private readonly texts: readonly string[];
  /** The paragraphs that are new since the download, by their words. */
  private readonly added: ReadonlyMap<string, readonly Paragraph[]>;
  private readonly successors: ReadonlyMap<string, Paragraph>;

  constructor(
    private readonly downloaded: readonly Paragraph[],
    private readonly current: readonly Paragraph[],
    private readonly edited: Plan["rows"],
  ) {
    const indexes = new Map(downloaded.map(({ id }, index) => [id, index]));
    this.unmoved = unmovedIds(
      current.flatMap(({ id }) => (indexes.has(id) ? id : [])),
      indexes,
    );
    this.successors = successorsOf(downloaded, current);
    this.texts = current.map(({ text }) => text);
    this.added = Map.groupBy(
      current.filter(({ id }) => !indexes.has(id)),
      ({ text }) => visibleText(text),
    );
  }

  carry(step: Step): Carried {
    const old = indexOf(this.downloaded).get(step.paragraphId);
    const parts = old ? this.presentParts(old) : [];
    let steps: Step[] | null = null;
    if (!old) steps = this.addition(step);
    else if (step.kind === AmendmentKind.DELETE) steps = this.deletion(step, old);
    else if (parts.length > 0 && this.isSplitSo(step, parts[0]!)) steps = [];
    else if (parts.length > 0 && step.kind === AmendmentKind.REPLACE) return carryWords(step, old, parts);
    else if (parts.length > 0) steps = this.move(step, old, parts);
    return steps ? { steps } : { steps: [], overtaken: step };
  }

  /** Returns what a downloaded paragraph is now: nothing, itself, or the parts into which it was split. */
  presentParts(old: Paragraph): Paragraph[] {
    const now = indexOf(this.current).get(old.id);
    if (!now || now.isTitle || now.text === old.text) return now ? [now] : [];
    const isNew = (index: number): boolean => !indexOf(this.downloaded).get(this.current[index]!.id);
    return partsOf(old.text, this.texts, this.current.indexOf(now), isNew).map((index) => this.current[index]!);
  }

  /** Returns the other paragraphs in which the words of a new paragraph, or of one that is gone, stand now. */
  counterparts(step: Step): Paragraph[] {
    if (step.paragraphId === null) return this.variantsOf(step).flatMap((one) => one ?? []);
    if (indexOf(this.current).get(step.paragraphId)) return [];
    const family = withDescendants(this.downloaded, step.paragraphId);
    const touched = step.kind === AmendmentKind.DELETE ? family : family.slice(0, 1);
    return [...new Set(touched.flatMap(({ id }) => this.holderOf(id) ?? []))];
  }

  private holderOf(id: string): Paragraph | undefined {
    return indexOf(this.current).get(id) ?? this.successors.get(id);
  }

  /** Returns for each paragraph of an ADD a similar one that was added at its place since the download. */
  private variantsOf(step: Step): (Paragraph | undefined)[] {
    const after = this.placeFor(step, { kind: step.paragraphKind!, level: step.levels![0]! });
    if (after === undefined) return [];
    const later = this.current
      .slice(this.current.findIndex(({ id }) => id === after) + 1)
      .filter(({ kind }) => kind === step.paragraphKind);
    const end = later.findIndex(({ id }) => this.unmoved.has(id));
    const added = later.slice(0, end === -1 ? undefined : end).filter(({ id }) => !indexOf(this.downloaded).get(id));
    return variantsAmong(splitText(step.text!), added);
  }

  /** Returns null if the step is overtaken, as `move()` and `addition()` do. */
  private deletion(step: Step, { id }: Paragraph): Step[] | null {
    const [then, now] = [withDescendants(this.downloaded, id), withDescendants(this.current, id)];
    if (now.length === 0) return then.some((one) => this.holderOf(one.id) && !this.isRewritten(one.id)) ? null : [];
    const seen = new Map(then.map((one) => [one.id, one.text]));
    return now.every((one) => seen.get(one.id) === one.text && this.unmoved.has(one.id)) ? [step] : null;
  }

  private isSplitSo({ text }: Step, first: Paragraph): boolean {
    const [wanted, start] = [splitText(text ?? ""), this.current.indexOf(first)];
    return wanted.length > 1 && wanted.every((part, nth) => part === this.texts[start + nth]);
  }

  private isRewritten(id: string): boolean {
    return this.edited.some(({ sources }) => sources.some((one) => one.id === id));
  }

  private move(step: Step, old: Paragraph, parts: readonly Paragraph[]): Step[] | null {
    const before = (text: readonly { readonly id: string }[]): Set<string> =>
      new Set(
        text
          .slice(
            0,
            text.findIndex(({ id }) => id === old.id),
          )
          .map(({ id }) => id),
      );
    const [then, now, wanted] = [before(this.downloaded), before(this.current), before(this.edited)];
    const common = this.edited.map(({ id }) => id).filter((id) => indexOf(this.current).get(id));
    const passed = common.filter((id) => then.has(id) !== now.has(id));
    if (passed.length > 0 && common.every((id) => now.has(id) === wanted.has(id))) {
      const last = (ids: ReadonlySet<string>): string | undefined => [...ids].findLast((id) => common.includes(id));
      return last(now) === last(wanted) ? [] : null;
    }
    const afterParagraphId = this.placeFor(step, old);
    if (afterParagraphId === undefined || !this.unmoved.has(old.id)) return null;
    const steps = parts
      .filter(({ level }) => level === parts[0]!.level)
      .map(({ id }) => ({ ...step, paragraphId: id, afterParagraphId }));
    if (passed.length === 0) return steps;
    const result = before(textAfter(this.current, steps) ?? this.current);
    return passed.every((id) => result.has(id) === now.has(id)) ? steps : null;
  }

  /** Leaves out the paragraphs that the text has got since. What follows one of them is put behind it. */
  private addition(step: Step): Step[] | null {
    const runs: { after: string | null | undefined; texts: string[]; levels: ParagraphLevel[] }[] = [
      { after: this.placeFor(step, { kind: step.paragraphKind!, level: step.levels![0]! }), texts: [], levels: [] },
    ];
    const variants = this.variantsOf(step);
    for (const [index, text] of splitText(step.text!).entries()) {
      const [run, level] = [runs.at(-1)!, step.levels![index]!];
      const isInNew = run.levels.some((one) => depthOf(one) < depthOf(level));
      const container = containerAt(this.current, run.after ?? null, level);
      const same = this.added
        .get(visibleText(text))
        ?.find((one) => one.level === level && indexOf(this.current).parentOf(one) === container);
      if (same && !isInNew) runs.push({ after: same.id, texts: [], levels: [] });
      else if (variants[index] && !isInNew) return null;
      else {
        run.texts.push(text);
        run.levels.push(level);
      }
    }
    const open = runs.filter(({ texts }) => texts.length > 0);
    if (open.some(({ after }) => after === undefined)) return null;
    return open.map(({ after, texts, levels }) => ({
      ...step,
      afterParagraphId: after!,
      text: joinText(texts),
      levels,
    }));
  }

  /** Returns the nearest earlier paragraph that is still in its place; undefined if the one to belong to is gone. */
  private placeFor({ afterParagraphId, paragraphId }: Step, { kind, level }: Structured): string | null | undefined {
    const container = containerAt(this.downloaded, afterParagraphId, level);
    const containers: (Paragraph | undefined)[] = container ? this.presentParts(container) : [undefined];
    for (let index = this.downloaded.findIndex(({ id }) => id === afterParagraphId); index >= 0; index -= 1) {
      const one = this.downloaded[index]!;
      const now = this.presentParts(one).at(-1);
      const hasLeft = !this.unmoved.has(one.id) && (!container || this.unmoved.has(container.id));
      if (now?.kind !== kind || one.id === paragraphId || hasLeft) continue;
      if (containers.includes(containerAt(this.current, now.id, level))) return now.id;
    }
    return container ? undefined : null;
  }
}

/** Returns the paragraph or annex to which one of this level belongs if it follows `afterId`. */
export function containerAt(
  paragraphs: readonly Paragraph[],
  afterId: string | null,
  level: ParagraphLevel,
): Paragraph | undefined {
  let found = indexOf(paragraphs).get(afterId);
  while (found && depthOf(found.level) >= depthOf(level)) found = indexOf(paragraphs).parentOf(found);
  return found;
}
