import "reflect-metadata";
import { paragraphBlock } from "../../src/domain/documents/contents/paragraph-block.rules.js";
import { printable } from "../../src/domain/documents/formats/printable.rules.js";
import { requireAmendment } from "../../src/domain/recommendation/amendments/proposing/amendment-input.js";
import { applyChanges } from "../../src/domain/recommendation/amendments/adoption/apply-amendment.rules.js";
import { type AmendmentChange, byAmendment } from "../../src/domain/recommendation/amendments/change.rules.js";
import { outcomesOfAdoption } from "../../src/domain/recommendation/amendments/adoption/outcomes.rules.js";
import { proposedChanges } from "../../src/domain/recommendation/amendments/proposing/proposed-changes.js";
import { titleIn, withoutTitle, withTitle } from "../../src/domain/recommendation/amendments/title.rules.js";
import { paragraphLabels } from "../../src/domain/recommendation/reading/printed-label.rules.js";
import {
  newParagraphs,
  type Paragraph,
  type ParagraphContent,
} from "../../src/domain/recommendation/paragraphs.rules.js";
import { compareFile } from "../../src/extensions/text-files/amendments/compare-file.js";
import type { FileChange } from "../../src/extensions/text-files/amendments/comparison.js";
import type { FileParagraph } from "../../src/extensions/text-files/file-content.js";
import { Locale } from "../../src/platform/graphql/locale.js";
import { uuidv4 } from "../../src/platform/kernel/ids.js";
import type { TextRow } from "../support/edited-texts.js";
export const TEXT_ID = "0190a000-0000-7000-8000-000000000001";

export const textOf = (rows: readonly TextRow[], title = "Border posts"): Paragraph[] =>
  withTitle(newParagraphs(rows as ParagraphContent[], uuidv4), TEXT_ID, title);

export const contentsOf = (text: readonly Paragraph[]): TextRow[] =>
  withoutTitle(text).map(({ kind, level, text }) => ({ kind, level, text }));

/** The paragraphs of a clean text, with typed numbers or with a list of Word. */
export function fileOf(text: readonly Paragraph[], locale: string, isAutomatic = false): FileParagraph[] {
  const labels = paragraphLabels(text, locale as Locale);
  const body = withoutTitle(text).map((one, index): FileParagraph => {
    const { label, text, kind, indent } = paragraphBlock({ ...one, label: labels[index]! });
    const style = kind === "subheading" ? "heading 2" : "normal";
    if (label && isAutomatic) return { text, style, number: { label, depth: indent! } };
    return { text: printable(label ? `${label}\t${text}` : text), style };
  });
  return [{ text: titleIn(text), style: "title" }, ...body];
}

export function compare(
  downloaded: readonly Paragraph[],
  file: readonly FileParagraph[],
  more: object = {},
): readonly FileChange[] {
  return compareFile({ file, locale: Locale.EN, downloaded, current: downloaded, proposed: [], ...more }).changes;
}

/** Proposes each change that is ready as an amendment of its own. */
export function propose(
  paragraphs: readonly Paragraph[],
  changes: readonly Pick<FileChange, "input">[],
): AmendmentChange[] {
  return changes.flatMap(({ input }, index) => {
    if (!input) return [];
    const requested = requireAmendment({ recommendationId: TEXT_ID, expectedVersion: 1, ...input }).changes;
    return proposedChanges({ paragraphs, pending: [] }, { id: uuidv4(), number: index + 1 }, requested).map(
      ({ change }) => change,
    );
  });
}

/** Proposes the changes, and adopts one after the other. Throws if one contradicts another. */
export function adoptAll(
  before: readonly Paragraph[],
  changes: readonly Pick<FileChange, "input">[],
): readonly Paragraph[] {
  let [text, pending] = [before, propose(before, changes)];
  while (pending.length > 0) {
    const [adopted, ...others] = [...byAmendment(pending).values()];
    const outcomes = outcomesOfAdoption(text, pending, adopted!);
    text = applyChanges(text, adopted!);
    pending = others.flatMap((one) => {
      const outcome = outcomes.get(one[0]!.number);
      if (outcome?.effect === "CONTRADICTED") throw new Error(outcome.reason);
      return outcome ? (outcome.changes ?? []) : one;
    });
  }
  return text;
}
