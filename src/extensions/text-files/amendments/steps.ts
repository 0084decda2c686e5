import { uuidv4 } from "../../../platform/kernel/ids.js";
import { Refusal } from "../../../platform/kernel/refusal.js";
import { AMENDMENT_QUOTAS } from "../../../domain/quotas.rules.js";
import type { RequestedChange } from "../../../domain/recommendation/amendments/proposing/amendment-input.js";
import { AmendmentKind } from "../../../domain/recommendation/amendments/amendment.enums.js";
import { applyChanges } from "../../../domain/recommendation/amendments/adoption/apply-amendment.rules.js";
import type { AmendmentChange } from "../../../domain/recommendation/amendments/change.rules.js";
import { proposedChanges } from "../../../domain/recommendation/amendments/proposing/proposed-changes.js";
import type { ParagraphLevel } from "../../../domain/recommendation/paragraphs/paragraph.enums.js";
import { type Paragraph, splitText } from "../../../domain/recommendation/paragraphs.rules.js";
import type { Step } from "./comparison.js";

export function stepOf(kind: AmendmentKind, fields: Partial<Step>): Step {
  return {
    kind,
    paragraphId: null,
    afterParagraphId: null,
    paragraphKind: null,
    text: null,
    levels: null,
    isLiteral: true,
    ...fields,
  };
}

/** `levels` are those of the parts that are split off. A part without one gets that of the paragraph. */
export function replacement({ id, level }: Paragraph, text: string, levels: readonly ParagraphLevel[] | null): Step {
  const parts = splitText(text).slice(1);
  return stepOf(AmendmentKind.REPLACE, {
    paragraphId: id,
    text,
    levels: parts.map((_, index) => levels?.[index] ?? level),
  });
}

/** Returns the changes of an amendment with these steps. Throws the `Refusal` that it would get. */
export function changesFor(paragraphs: readonly Paragraph[], steps: readonly RequestedChange[]): AmendmentChange[] {
  const identity = { id: uuidv4(), number: AMENDMENT_QUOTAS.amendments.stored + 1 };
  return proposedChanges({ paragraphs, pending: [] }, identity, steps).map(({ change }) => change);
}

/** Returns the text after an amendment with these steps; null if it would be refused. */
export function textAfter(paragraphs: readonly Paragraph[], steps: readonly Step[]): Paragraph[] | null {
  try {
    return applyChanges(paragraphs, changesFor(paragraphs, steps));
  } catch (error) {
    if (error instanceof Refusal) return null;
    throw error;
  }
}

/** Joins the items that have a key in common, also through others. Keeps their order. */
export function connected<Item>(items: readonly Item[], keysOf: (item: Item) => readonly unknown[]): Item[][] {
  const parents = items.map((_, index) => index);
  const rootOf = (index: number): number => {
    while (parents[index] !== index) index = parents[index] = parents[parents[index]!]!;
    return index;
  };
  const owners = new Map<unknown, number>();
  for (const [index, item] of items.entries())
    for (const key of keysOf(item)) {
      parents[rootOf(index)] = rootOf(owners.get(key) ?? index);
      owners.set(key, index);
    }
  return [...Map.groupBy([...items.keys()], rootOf).values()].map((group) => group.map((index) => items[index]!));
}
