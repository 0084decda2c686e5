import "./amend-in-word.css";
import type { ReactNode } from "react";
import { CleanTextFilesDocument } from "../../api/generated/amend-in-word.js";
import { t } from "../../messages/messages.js";
import { Dialog } from "../../parts/forms/dialog.js";
import { FileDrop } from "../../parts/files/file-drop.js";
import { Loading } from "../../parts/frame/loading.js";
import { Problem } from "../../parts/problem.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { Downloads } from "../files/downloads.js";
import { ChangeList } from "./change-list.js";
import { type Review, useReview } from "./use-review.js";

const MAX_CHANGES = 50;

interface WordDialogProps {
  readonly title: string;
  readonly textId: string;
  /** For staff: the field for the delegation, and the one that it names. */
  readonly onBehalf?: { readonly field: ReactNode; readonly id: string | undefined };
  readonly onClose: () => void;
}

/** Offers the clean text, takes the edited file, and proposes its changes. */
export default function WordDialog({ title, textId, onBehalf, onClose }: WordDialogProps) {
  const { data, error, refetch } = useRoundTableQuery(CleanTextFilesDocument, { id: textId });
  const files = data?.recommendation?.cleanTextFiles;
  const review = useReview(textId, onBehalf?.id);
  return (
    <Dialog title={title} wide onClose={onClose} actions={<Actions review={review} onClose={onClose} />}>
      <div className="in-word">
        <p>{t("inWord.steps")}</p>
        {files ? <Downloads kind="CLEAN_TEXT" files={files} /> : <Loading error={error} retry={refetch} />}
        {onBehalf?.field}
        {(!onBehalf || onBehalf.id) && (
          <FileDrop
            key={review.path}
            path={review.path}
            label={t("inWord.choose")}
            accept=".docx"
            onRead={review.show}
          />
        )}
        {review.upload && <ChangeList review={review} />}
      </div>
    </Dialog>
  );
}

function Actions({ review, onClose }: { readonly review: Review; readonly onClose: () => void }) {
  const { open, chosen, symbols, isBusy, problem, propose } = review;
  const isTooMany = chosen.flatMap(({ input }) => input!.changes).length > MAX_CHANGES;
  return (
    <>
      <button type="button" className="button" onClick={onClose}>
        {t("page.close")}
      </button>
      {open.length > 1 && (
        <button
          type="button"
          className="button"
          disabled={isBusy || chosen.length < 2 || isTooMany}
          onClick={() => void propose([chosen])}
        >
          {t("inWord.together")}
        </button>
      )}
      {open.length > 0 && (
        <button
          type="button"
          className="button is-main"
          disabled={isBusy || chosen.length === 0}
          onClick={() => void propose(chosen.map((one) => [one]))}
        >
          {open.length > 1 ? t("inWord.singly", { count: chosen.length }) : t("inWord.one")}
        </button>
      )}
      <div className="in-word-status">
        <Problem message={problem} />
        {isTooMany && <p className="small">{t("inWord.tooMany", { limit: MAX_CHANGES })}</p>}
        <p role="status">
          {symbols.size > 0 && t("inWord.sentCount", { count: symbols.size })} {isBusy && t("page.loading")}
        </p>
      </div>
    </>
  );
}
