import type { RequestedChange } from "../recommendation/amendments/proposing/amendment-input.js";
import { paragraphBefore } from "../recommendation/amendments/adoption/apply-amendment.rules.js";
import type { AmendmentChange } from "../recommendation/amendments/change.rules.js";
import type { Paragraph } from "../recommendation/paragraphs.rules.js";

/** Returns the request that proposes a change of an open amendment again. */
export function requestFor(
  { kind, paragraphId, paragraphKind, place, text, levels, isLiteral }: AmendmentChange,
  paragraphs: readonly Paragraph[],
): RequestedChange {
  const part = paragraphKind ?? paragraphs.find(({ id }) => id === paragraphId)?.kind;
  return {
    kind,
    paragraphId,
    afterParagraphId: place && paragraphBefore(paragraphs, part!, place, paragraphId),
    paragraphKind,
    text,
    levels: levels ?? null,
    ...(isLiteral && { isLiteral }),
  };
}
