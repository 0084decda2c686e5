import type { AmendmentKind } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { numberOf } from "./voting-order.js";

interface Change {
  readonly kind: AmendmentKind;
  /** The amendment that this one amends. */
  readonly parent: { readonly symbol: string } | null;
  readonly paragraph: { readonly number: string | null } | null;
  readonly afterParagraph?: { readonly number: string | null } | null;
}

/** Says what an amendment does, such as "changes paragraph 1". */
export function changeOf({ kind, parent, paragraph, afterParagraph }: Change): string {
  if (parent) return t("change.ofAmendment", { symbol: numberOf(parent) });
  // Paragraphs of the preamble have no numbers.
  const number = (kind === "ADD" ? afterParagraph : paragraph)?.number;
  return number ? t(`change.${kind}.at`, { number }) : t(`change.${kind}`);
}
