import type { ChangeFieldsFragment } from "../../api/generated/types.js";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { numberOf } from "./voting-order.js";

interface Amendment {
  /** The amendment that this one amends. */
  readonly parent: { readonly symbol: string } | null;
  readonly changes: readonly ChangeFieldsFragment[];
}

/** More changes are only counted. */
const MAX_NAMED = 4;

/** Says what an amendment does, such as "changes paragraph 1". */
export function changeOf({ parent, changes }: Amendment): string {
  if (parent) return t("change.ofAmendment", { symbol: numberOf(parent) });
  return changes.length > MAX_NAMED ? t("change.many", { count: changes.length }) : list(changes.map(wordsFor));
}

function wordsFor({ kind, isOfTitle, levels, paragraph, afterParagraph }: ChangeFieldsFragment): string {
  if (isOfTitle) return t("change.title");
  const what = kind === "REPLACE" && levels.length > 0 ? "SPLIT" : kind;
  // Paragraphs of the preamble have no numbers.
  const number = (kind === "ADD" ? afterParagraph : paragraph)?.number;
  return number ? t(`change.${what}.at`, { number }) : t(`change.${what}`);
}
