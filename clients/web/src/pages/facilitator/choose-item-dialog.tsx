import type { Item, RoundTable } from "../../features/chair/round-table-context.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/action.js";
import { Dialog } from "../../parts/dialog.js";
import { Problem } from "../../parts/problem.js";
import { useGoToItem } from "./meeting/use-go-to-item.js";

export function ChooseItemDialog({
  roundTable,
  onClose,
}: {
  readonly roundTable: RoundTable;
  readonly onClose: () => void;
}) {
  const { go, isBusy, problem } = useGoToItem();
  const choose = async (item: Item): Promise<void> => {
    if (await go(item)) onClose();
  };
  return (
    <Dialog title={t("choose.item")} onClose={onClose} actions={<CloseButton onClose={onClose} />}>
      <ol className="objects">
        {roundTable.agendaItems
          .filter(({ state }) => state !== "UNDER_DISCUSSION")
          .map((item) => (
            <li key={item.id}>
              <button type="button" className="button is-plain" disabled={isBusy} onClick={() => void choose(item)}>
                <span className="number">{item.position}</span> <span dir="auto">{item.title}</span>
                {item.recommendations.length > 0 && (
                  <span className="quiet small">{t("choose.texts", { count: item.recommendations.length })}</span>
                )}
                {item.state !== "PENDING" && <span className="quiet small">{enumLabel("itemState", item.state)}</span>}
              </button>
            </li>
          ))}
      </ol>
      <Problem message={problem} />
    </Dialog>
  );
}

function CloseButton({ onClose }: { readonly onClose: () => void }) {
  return (
    <button type="button" className="button" onClick={onClose}>
      {t("page.cancel")}
    </button>
  );
}
