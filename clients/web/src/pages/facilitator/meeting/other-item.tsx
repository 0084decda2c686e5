import { type Item, useRoundTable } from "../../../features/chair/round-table-context.js";
import { currentItem } from "../../../features/chair/shown.js";
import { t } from "../../../messages/messages.js";

/** An item without a text that the chair has chosen and not taken up yet. */
export function OtherItem({ item }: { readonly item: Item }) {
  return (
    <>
      <ElsewhereNotice />
      <section aria-label={t("text.title")}>
        <h1 dir="auto">{item.title}</h1>
        <p className="quiet">{t("text.none")}</p>
      </section>
    </>
  );
}

/** Says that the page does not show what is discussed. The chair's way back is among the steps. */
export function ElsewhereNotice() {
  const { roundTable, chooseText, mayPreside } = useRoundTable();
  const number = currentItem(roundTable)?.position;
  if (number === undefined) return null;
  return (
    <p className="notice">
      {t("text.elsewhere", { number })}{" "}
      {(!mayPreside || roundTable.state !== "OPEN") && (
        <button type="button" className="button is-small" onClick={() => chooseText(null)}>
          {t("text.back", { number })}
        </button>
      )}
    </p>
  );
}
