import { refuseState } from "../../../refusals.js";
import type { Paragraph } from "../../paragraphs.rules.js";
import type { Amendment } from "../amendment.entity.js";
import { paragraphBefore } from "../adoption/apply-amendment.rules.js";
import { type AmendmentChange, changesOf } from "../change.rules.js";
import { indexOf } from "../paragraph-index.rules.js";

/** Throws `InvalidState` if one of the amendments makes one of the changes. */
export function requireNoDuplicate(
  paragraphs: readonly Paragraph[],
  amendments: readonly Amendment[],
  changes: readonly AmendmentChange[],
): void {
  const effects = new Set(changes.map((change) => effectOf(paragraphs, change)));
  const same = amendments.find((one) => changesOf(one).some((change) => effects.has(effectOf(paragraphs, change))));
  if (same) refuseState("CHANGE_ALREADY_PROPOSED", same, `A.${same.number} already makes one of these changes.`);
}

/** Returns a key that is equal for changes that do the same to a text. */
export function effectOf(paragraphs: readonly Paragraph[], change: AmendmentChange): string {
  const { kind, paragraphId, parentId, place, text } = change;
  const part = change.paragraphKind ?? indexOf(paragraphs).get(paragraphId)?.kind;
  const after = place && part && (paragraphBefore(paragraphs, part, place, paragraphId) ?? part);
  return JSON.stringify([kind, paragraphId, parentId, after, text]);
}
