import { derivedUuid } from "../../../../platform/kernel/ids.js";
import { splitText } from "../../paragraphs.rules.js";
import { placesBehind } from "../../place.rules.js";
import { AmendmentKind } from "../amendment.enums.js";
import type { AmendmentChange, WrittenParagraph } from "../change.rules.js";
import { applyEdits, type Edit } from "../word-edits.rules.js";

/**
 * Returns what a pending change becomes when its paragraph is split: a change for each part that it concerns. The edits
 * of a REPLACE must already apply to `joined`, which is the text of all parts with the blank lines between them.
 */
export function followSplit(
  change: AmendmentChange,
  joined: string,
  parts: readonly WrittenParagraph[],
): AmendmentChange[] {
  const changes = change.kind === AmendmentKind.REPLACE ? spreadEdits(change, joined, parts) : repeat(change, parts);
  return changes.map((one, index) => (index === 0 ? one : { ...one, id: derivedUuid(change.id, one.paragraphId!) }));
}

/** A deletion or a move takes along the sub-paragraphs of a part, so it is repeated only for the other parts. */
function repeat(change: AmendmentChange, parts: readonly WrittenParagraph[]): AmendmentChange[] {
  const others = parts.slice(1).filter(({ level }) => level === parts[0]!.level);
  const places = change.place && placesBehind(change.place, null, others.length);
  return [change, ...others.map(({ id }, index) => ({ ...change, paragraphId: id, place: places?.[index] ?? null }))];
}

function spreadEdits(change: AmendmentChange, joined: string, parts: readonly WrittenParagraph[]): AmendmentChange[] {
  const levels = [...(change.levels ?? [])];
  const written = new Set<Edit>();
  let end = 0;
  return parts.flatMap((part) => {
    const start = joined.indexOf(part.text, end);
    end = start + part.text.length;
    const edits = change.edits!.flatMap((edit) => {
      if (edit.from > end || edit.to < start) return [];
      // An edit across the split puts its words into the first part, and deletes what it covers of the others.
      const text = written.has(edit) ? "" : edit.text;
      written.add(edit);
      const [from, to] = [Math.max(edit.from, start) - start, Math.min(edit.to, end) - start];
      return from === to && text === "" && !edit.contested ? [] : { ...edit, from, to, text };
    });
    if (edits.length === 0) return [];
    const text = applyEdits(part.text, edits);
    return { ...change, paragraphId: part.id, edits, text, levels: levels.splice(0, splitText(text).length - 1) };
  });
}
