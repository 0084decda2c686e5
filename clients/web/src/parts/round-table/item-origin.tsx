import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";

interface ItemOriginProps {
  readonly item: {
    readonly sources: readonly { readonly title: string }[];
    readonly earlierConclusions: readonly { readonly symbol: string }[];
  };
}

/** Says in one line from which themes and earlier conclusions an agenda item originates. */
export function ItemOrigin({ item }: ItemOriginProps) {
  const names = [...item.sources.map(({ title }) => title), ...item.earlierConclusions.map(({ symbol }) => symbol)];
  if (names.length === 0) return null;
  return <span className="small quiet">{t("item.originates", { sources: list(names) })}</span>;
}
