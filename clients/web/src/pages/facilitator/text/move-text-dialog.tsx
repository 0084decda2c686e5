import { FacilitatorMoveTextDocument } from "../../../api/generated/move-text.js";
import { type Item, useRoundTable } from "../../../features/chair/round-table-context.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Problem } from "../../../parts/problem.js";

const isOpen = ({ state }: Item): boolean => state === "PENDING" || state === "UNDER_DISCUSSION";

/** Moves a text to the item that the chair chooses, and offers to undo it. The second half of a double click chooses nothing. */
export function MoveTextDialog({ id, onClose }: Closable & { readonly id: string }) {
  const { agendaItems } = useRoundTable().roundTable;
  const move = useAction(FacilitatorMoveTextDocument);
  const report = useReportChange();
  const from = agendaItems.find((item) => item.recommendations.some((one) => one.id === id));
  const text = from?.recommendations.find((one) => one.id === id);
  const others = agendaItems.filter((item) => item !== from && isOpen(item));
  const moveTo = (item: Item) => move.run({ input: { recommendationId: id, agendaItemId: item.id } });
  const choose = async (item: Item): Promise<void> => {
    if ((await moveTo(item))?.kind !== "done") return;
    report(t("moveText.done", { number: item.position }), isOpen(from!) ? () => moveTo(from!) : null);
    onClose();
  };
  return (
    <Dialog
      title={t("moveText.title")}
      onClose={onClose}
      actions={
        <button type="button" className="button" onClick={onClose}>
          {t("page.cancel")}
        </button>
      }
    >
      <Problem message={move.problem} />
      {from && text ? (
        <>
          <p>{t("moveText.from", { title: text.title, number: from.position })}</p>
          <p className="small quiet">{t(isOpen(from) ? "moveText.words" : "moveText.fromEnded")}</p>
          {others.length === 0 && <p className="notice is-warning">{t("moveText.noItem")}</p>}
          <ol className="objects">
            {others.map((item) => (
              <li key={item.id}>
                <button
                  type="button"
                  className="button is-plain"
                  onClick={({ detail }) => void (detail < 2 && choose(item))}
                >
                  <span className="rank number">{item.position}</span> <bdi>{item.title}</bdi>
                </button>
              </li>
            ))}
          </ol>
        </>
      ) : (
        <p className="notice is-warning">{t("text.removed")}</p>
      )}
    </Dialog>
  );
}
