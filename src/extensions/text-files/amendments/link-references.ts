import type { Locale } from "../../../platform/graphql/locale.js";
import { AmendmentKind } from "../../../domain/recommendation/amendments/amendment.enums.js";
import { findReferences } from "../../../domain/recommendation/references/find-references.rules.js";
import { countParagraphs } from "../../../domain/recommendation/numbering.rules.js";
import type { Paragraph } from "../../../domain/recommendation/paragraphs.rules.js";
import { keyOf, Outline, referencesIn } from "../../../domain/recommendation/references/references.rules.js";
import type { Step } from "./comparison.js";
import { splitParts } from "./edited-text.rules.js";
import type { Plan } from "./plan-steps.js";
import { connected, textAfter } from "./steps.js";

/**
 * A reference that the delegation has written counts the paragraphs of its file. Returns the groups of a plan so that it
 * is proposed together with the changes that give its target that number.
 */
export function linkReferences(body: readonly Paragraph[], { rows, groups }: Plan, locale: Locale): Step[][] {
  const edited = rows.flatMap((row) =>
    splitParts(row).map((part, nth) => ({ ...part, id: nth === 0 ? row.id : `${row.id} ${nth}`, place: [], row })),
  );
  const [outline, before, after] = [new Outline(edited), citedNumbers(body), citedNumbers(edited)];
  const targetsOf = ({ id, text, sources }: Plan["rows"][number]): string[] => {
    const old = sources.flatMap((one) => referencesIn(one, locale)).map(keyOf);
    const now = findReferences(text, locale);
    const written = now.filter((one, index) =>
      now.length === old.length ? old[index] !== keyOf(one) : !old.includes(keyOf(one)),
    );
    return written.flatMap((reference) => outline.find(reference, id) ?? []);
  };
  const citing = groups.map((steps) => steps.map((step) => ({ ...step, cited: step.rows.flatMap(targetsOf) })));
  const cited = new Set(citing.flat().flatMap((step) => step.cited));
  const shifted = edited.flatMap(({ id, row }, index) => {
    if (!cited.has(id) || before.get(id) === after.get(id)) return [];
    // The number of a new paragraph depends on that of the old one before it.
    return { id, row, oldId: edited.slice(0, index + 1).findLast((one) => before.has(one.id))?.id ?? "" };
  });
  if (shifted.length === 0) return citing;
  return connected(citing, (steps) => {
    const mayShift = steps.some(({ kind, levels }) => kind !== AmendmentKind.REPLACE || levels!.length > 0);
    const alone = mayShift ? citedNumbers(textAfter(body, steps) ?? body) : before;
    return shifted.filter(
      ({ id, row, oldId }) =>
        alone.get(oldId) !== before.get(oldId) ||
        steps.some((step) => step.cited.includes(id) || (id !== oldId && step.rows.includes(row))),
    );
  }).map((joined) => joined.flat());
}

/** Returns the number by which each paragraph, section and annex is cited. */
export function citedNumbers(paragraphs: readonly Paragraph[]): Map<string, string | number | null> {
  return new Map(
    countParagraphs(paragraphs).map(({ number, ordinal }, index) => [paragraphs[index]!.id, number ?? ordinal]),
  );
}
