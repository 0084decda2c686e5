import { nextStep } from "../../../features/chair/next-step.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { currentItem, usualChoice } from "../../../features/chair/shown.js";
import { t } from "../../../messages/messages.js";

/** Says that the page does not show what the room does, and leads back. */
export function ElsewhereNotice() {
  const { roundTable, chooseText, otherItem, textId } = useRoundTable();
  const number = currentItem(roundTable)?.position;
  const isOnFilledButton = nextStep(useProgress().situation) === "backToItem" && roundTable.myAdmission.mayPreside;
  const usual = usualChoice(roundTable);
  if (usual && (usual === otherItem?.id || usual === textId)) return null;
  const back = roundTable.state === "CLOSED" ? t("agenda.toSummary") : t("page.back");
  return (
    <p className="notice elsewhere">
      {number === undefined ? t("board.elsewhere") : t("text.elsewhere", { number })}{" "}
      {!isOnFilledButton && (
        <button type="button" className="button is-small" onClick={() => chooseText(null)}>
          {number === undefined ? back : t("text.back", { number })}
        </button>
      )}
    </p>
  );
}
