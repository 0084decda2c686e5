import { TextsFileTranslationDocument } from "../../../api/generated/texts.js";
import type { Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Dialog, useDialogs } from "../../../parts/forms/dialog.js";
import { Problem } from "../../../parts/problem.js";
import { FigureWarnings } from "./figure-warnings.js";
import { isVotable } from "./text-state.js";
import { type Row, seenIn, type Text, TITLE, withoutBlankLines } from "./translation.js";

interface FileDialogProps {
  readonly text: Text;
  readonly to: Locale;
  readonly rows: readonly Row[];
  /** Whether only the title of a checked translation is added. */
  readonly isFinal: boolean;
  readonly onFiled: () => void;
  readonly onClose: () => void;
}

/** Files a translation. It asks whether somebody has compared it with the original, because only then it counts for the vote. */
export function FileDialog({ text, to, rows, isFinal, onFiled, onClose }: FileDialogProps) {
  const file = useAction(TextsFileTranslationDocument);
  const run = async (isConformed: boolean): Promise<void> => {
    const translations = rows.map((one) => ({ ...one, text: withoutBlankLines(one.translation) }));
    const title = translations.find(({ key }) => key === TITLE)!;
    const outcome = await file.run({
      input: {
        ...seenIn(text),
        locale: to,
        isConformed,
        title: title.text,
        expectedTitle: title.filed,
        paragraphs: translations.flatMap(({ key, text: translation, filed }) =>
          key === TITLE ? [] : [{ paragraphId: key, text: translation, expectedText: filed }],
        ),
      },
    });
    if (outcome?.kind !== "done") return;
    onFiled();
    onClose();
  };
  return (
    <Dialog
      title={t("translate.question")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.back")}
          </button>
          {!isFinal && (
            <button type="button" className="button" disabled={file.isBusy} onClick={() => void run(false)}>
              {t("translate.asDraft")}
            </button>
          )}
          <button type="button" className="button is-main" disabled={file.isBusy} onClick={() => void run(true)}>
            {t("translate.asFinal")}
          </button>
        </>
      }
    >
      <FigureWarnings text={text} to={to} rows={rows} />
      <p>{t(isVotable(text) ? "translate.finalWords" : "translate.lateWords")}</p>
      {!isFinal && isVotable(text) && <p>{t("translate.draftWords")}</p>}
      <Problem message={file.problem} />
    </Dialog>
  );
}

export function FileButton(props: Omit<FileDialogProps, "onClose">) {
  const openDialog = useDialogs();
  return (
    <button
      type="button"
      className="button is-main"
      onClick={() => openDialog((close) => <FileDialog {...props} onClose={close} />)}
    >
      {t("translate.file")}
    </button>
  );
}
