import { TextsFileTranslationDocument } from "../../../api/generated/texts.js";
import type { Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Dialog, useDialogs } from "../../../parts/forms/dialog.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Problem } from "../../../parts/problem.js";
import { FigureWarnings } from "./figure-warnings.js";
import { rightsOf, rowsOf, seenIn, type Text, TITLE } from "./translation.js";

interface AfterAdoptionProps {
  readonly text: Text;
  readonly to: Locale;
}

/** Says what can still be done with one language of an adopted text. */
export function AfterAdoption({ text, to }: AfterAdoptionProps) {
  const openDialog = useDialogs();
  const { isFixed } = rightsOf(text, to);
  const isOutdated = text.currentVersion.languages.some(
    ({ locale, marks }) => locale === to && marks.includes("OUTDATED"),
  );
  if (!isFixed) return text.takesLateTranslations && <p className="notice">{t("translate.late")}</p>;
  if (!isOutdated) return null;
  return (
    <div className="notice is-warning" role="status">
      <p>{t("translate.outdated")}</p>
      <p className="row-of-buttons">
        <button
          type="button"
          className="button"
          onClick={() => openDialog((close) => <ConfirmDialog text={text} to={to} onClose={close} />)}
        >
          {t("translate.stillRight")}
        </button>
      </p>
    </div>
  );
}

function ConfirmDialog({ text, to, onClose }: AfterAdoptionProps & Closable) {
  const check = useAction(TextsFileTranslationDocument);
  const all = rowsOf(text, text.currentVersion.originalLocale, to, {}, () => false);
  const rows = all.filter(({ changes }) => changes);
  const run = async (): Promise<void> => {
    const expectedText = all.flatMap(({ key, filed }) => (key === TITLE || !filed ? [] : filed)).join("\n\n");
    const input = { ...seenIn(text), locale: to, paragraphs: [], isConformed: true, expectedText };
    if ((await check.run({ input }))?.kind === "done") onClose();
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
          <button type="button" className="button is-main" disabled={check.isBusy} onClick={() => void run()}>
            {t("translate.asFinal")}
          </button>
        </>
      }
    >
      <FigureWarnings text={text} to={to} rows={rows} />
      <p>{t("translate.stillRightWords")}</p>
      <Problem message={check.problem} />
    </Dialog>
  );
}
