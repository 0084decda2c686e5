import { enumLabel } from "../../parts/action.js";
import { Dialog, useDialogs } from "../../parts/dialog.js";
import { Problem } from "../../parts/problem.js";
import { t } from "../../messages/messages.js";
import { ChangeTitle } from "./change-title.js";
import { VoteDialog } from "./vote-dialog.js";
import type { Item, RoundTable } from "../../features/chair/round-table-context.js";
import { openAmendments, numberOf } from "../../features/chair/text-query.js";
import type { TextDetails } from "../../features/chair/types.js";
import { useGoToItem } from "./use-go-to-item.js";

interface ChooseQuestionDialogProps {
  readonly text: TextDetails;
  readonly onClose: () => void;
}

/** Lets the chair vote on another amendment than the first one, or on the text. */
export function ChooseQuestionDialog({ text, onClose }: ChooseQuestionDialogProps) {
  const openDialog = useDialogs();
  const amendments = openAmendments(text);
  const choose = (amendmentId: string | null): void => {
    onClose();
    openDialog((close) =>
      amendmentId === null && amendments.length > 0 ? (
        <AmendmentsFirstDialog text={text} onClose={close} />
      ) : (
        <VoteDialog text={text} amendmentId={amendmentId} onClose={close} />
      ),
    );
  };
  return (
    <Dialog title={t("choose.question")} onClose={onClose} actions={<CloseButton onClose={onClose} />}>
      <ol className="objects">
        {amendments.map((amendment) => (
          <li key={amendment.id}>
            <button type="button" className="button is-plain" onClick={() => choose(amendment.id)}>
              <span className="rank number">{numberOf(amendment)}</span> <ChangeTitle amendment={amendment} />
            </button>
          </li>
        ))}
        <li>
          <button type="button" className="button is-plain" onClick={() => choose(null)}>
            {t("choose.text")}
          </button>
        </li>
      </ol>
    </Dialog>
  );
}

/** Explains why the text cannot be put to the vote yet, and leads to the first amendment. */
function AmendmentsFirstDialog({ text, onClose }: ChooseQuestionDialogProps) {
  const openDialog = useDialogs();
  const amendments = openAmendments(text);
  const first = amendments[0]!;
  return (
    <Dialog
      title={t("amendmentsFirst.title", { count: amendments.length })}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.back")}
          </button>
          <button
            type="button"
            className="button is-main"
            onClick={() => {
              onClose();
              openDialog((close) => <VoteDialog text={text} amendmentId={first.id} onClose={close} />);
            }}
          >
            {t("amendmentsFirst.vote", { number: numberOf(first) })}
          </button>
        </>
      }
    >
      <p>{t("amendmentsFirst.explanation")}</p>
      <ol className="objects">
        {amendments.map((amendment) => (
          <li key={amendment.id}>
            <span className="rank number">{numberOf(amendment)}</span> <ChangeTitle amendment={amendment} />
          </li>
        ))}
      </ol>
    </Dialog>
  );
}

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
