import type { ChangeFieldsFragment } from "../../api/generated/types.js";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { numberOf } from "./voting-order.js";

interface Amendment {
  /** The amendment that this one amends. */
  readonly parent: { readonly symbol: string } | null;
  readonly changes: readonly ChangeFieldsFragment[];
}

/** More changes of paragraphs without a number are only counted. */
const MAX_UNNUMBERED = 4;

/** Says what an amendment does, such as "changes paragraphs 1 and 3 and deletes paragraph 4". */
export function changeOf({ parent, changes }: Amendment): string {
  if (parent) return t("change.ofAmendment", { symbol: numberOf(parent) });
  const numbered = changes.filter(placeOf);
  const unnumbered = changes
    .filter((change) => !placeOf(change))
    .map((change) => t(change.isOfTitle ? "change.title" : `change.${kindOf(change)}`));
  return list([
    ...(unnumbered.length > MAX_UNNUMBERED ? [t("change.many", { count: unnumbered.length })] : unnumbered),
    ...[...new Set(numbered.map(kindOf))].map((kind) => {
      const numbers = [...new Set(numbered.filter((change) => kindOf(change) === kind).map(placeOf))];
      return numbers.length > 1
        ? t(`change.${kind}.atSeveral`, { numbers: list(numbers) })
        : t(`change.${kind}.at`, { number: numbers[0]! });
    }),
  ]);
}

const kindOf = ({ kind, levels }: ChangeFieldsFragment): ChangeFieldsFragment["kind"] | "SPLIT" =>
  kind === "REPLACE" && levels.length > 0 ? "SPLIT" : kind;

/** Empty for the title and the preamble, which have no numbers. */
const placeOf = ({ kind, paragraph, afterParagraph }: ChangeFieldsFragment): string =>
  (kind === "ADD" ? afterParagraph : paragraph)?.number ?? "";
