import type { Revision, TrackedPart } from "../document.js";
import { isolate } from "../text-direction.rules.js";
import type { Wording } from "../wording.js";
import { labelOf, namesOf, type Proposal, type Row, type RowText } from "./negotiated-row.rules.js";

/** Returns a row with tracked changes, followed by its alternatives. Rejecting all of them leaves the present text. */
export function trackedTexts(row: Row, wording: Wording): RowText[] {
  const revisionBy = (proposals: readonly Proposal[]): Revision | undefined =>
    proposals[0] && { author: namesOf(proposals).join(wording.language === "ar" ? "، " : ", "), date: proposals[0].at };
  const inserted = revisionBy(row.proposedBy);
  const deleted = revisionBy([...row.deletedBy, ...row.movedBy, ...row.alternatives.flatMap(({ by }) => by)]);
  const parts = row.pieces.flatMap(({ text, options }): TrackedPart[] => [
    { text, inserted, deleted: revisionBy(options.flatMap(({ by }) => by)) ?? deleted },
    ...withGaps(options.map((option) => ({ text: option.text, inserted: revisionBy(option.by) }))),
  ]);
  if (row.isAgreed) parts.push({ text: ` (${isolate(wording.text("negotiating.agreed"), row.language)})` });
  const label = labelOf(row);
  return [
    { label, text: row.pieces.map(({ text }) => text).join(""), tracked: { inserted, deleted, parts } },
    ...row.alternatives.map(({ text, by }) => {
      const revision = { inserted: revisionBy(by) };
      return { label, text, tracked: { ...revision, parts: [{ ...revision, text }] } };
    }),
  ];
}

/** Sets competing wordings apart. The space is both inserted and deleted, so it remains with none of them. */
function withGaps(wordings: readonly TrackedPart[]): TrackedPart[] {
  const shown = wordings.filter(({ text }) => text !== "");
  return shown.flatMap((part, index) => {
    const touches = index > 0 && /\S$/.test(shown[index - 1]!.text.slice(-1)) && /^\S/.test(part.text);
    return touches ? [{ text: " ", inserted: part.inserted, deleted: part.inserted }, part] : [part];
  });
}
