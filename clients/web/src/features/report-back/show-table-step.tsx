import { ChairRegionCardsDocument } from "../../api/generated/report-back.js";
import { t } from "../../messages/messages.js";
import { NextButton } from "../chair/next-button.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useCards } from "./use-cards.js";
import { type ChairsItem, useJoins } from "./use-joins.js";

/** The filled button below the cards. */
export function ShowTableStep() {
  const { item } = useCards(ChairRegionCardsDocument, useRoundTable().item!.id);
  return item ? <Button item={item} /> : <NextButton label={t("page.loading")} />;
}

function Button({ item }: { readonly item: ChairsItem }) {
  const { label, showTable } = useJoins(item);
  const count = item.recommendations.filter(
    (text) => text.originRegions.length > 0 && text.state === "PROPOSED",
  ).length;
  const note = count > 0 && <p className="quiet">{t("endorse.waiting", { count })}</p>;
  return <NextButton label={label} note={note} onPress={showTable} />;
}
