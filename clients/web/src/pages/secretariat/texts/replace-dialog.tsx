import { TextsFileTranslationDocument } from "../../../api/generated/texts.js";
import type { Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { LimitedTextarea } from "../../../parts/forms/limited-field.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { FileDialog } from "./file-dialog.js";
import { isVotable } from "./text-state.js";
import { labelOf } from "./translation-row.js";
import { directionOf, type Row, rowsOf, seenIn, type Text, TITLE, withoutBlankLines } from "./translation.js";
import { useFormattedPaste } from "../../../features/pasting/use-formatted-paste.js";

interface ReplaceDialogProps extends Closable {
  readonly text: Text;
  readonly to: Locale;
  readonly row: Row;
}

/** Corrects one paragraph or the title of a checked translation. That makes it a draft, so the question of the check follows. */
export function ReplaceDialog({ text, to, row, onClose }: ReplaceDialogProps) {
  const replace = useAction(TextsFileTranslationDocument);
  const openDialog = useDialogs();
  const draft = useDraft(`replaced translation ${to} ${row.key} ${text.id}`, row.filed);
  const { originalLocale } = text.currentVersion;
  const send = async () => {
    const words = withoutBlankLines(draft.text);
    const outcome = await replace.run({
      input: {
        ...seenIn(text),
        locale: to,
        isConformed: false,
        replacesConformed: true,
        ...(row.key === TITLE
          ? { title: words, expectedTitle: row.filed, paragraphs: [] }
          : { paragraphs: [{ paragraphId: row.key, text: words, expectedText: row.filed }] }),
      },
    });
    if (outcome?.kind !== "done") return outcome;
    draft.remove();
    const replaced = outcome.success.recommendation;
    const rows = rowsOf(replaced, originalLocale, to, {}, () => false);
    // Without a title, the page asks for one first.
    if (rows.every(({ isDone }) => isDone))
      openDialog((close) => (
        <FileDialog text={replaced} to={to} rows={rows} isFinal={false} onFiled={() => undefined} onClose={close} />
      ));
    return outcome;
  };
  const paste = useFormattedPaste(draft.text, draft.write);
  return (
    <FormDialog
      title={t("translate.correct")}
      label={t("translate.replace")}
      action={replace}
      onSend={send}
      onClose={onClose}
    >
      <p className="words" lang={originalLocale.toLowerCase()} dir={directionOf(originalLocale)}>
        {row.original}
      </p>
      <label>
        {t("translate.field", { paragraph: labelOf(row), language: enumLabel("language", to) })}
        <LimitedTextarea
          required
          className="replaced-words"
          lang={to.toLowerCase()}
          dir={directionOf(to)}
          rows={Math.min(20, Math.max(2, Math.ceil(row.filed.length / 40)))}
          limit={row.key === TITLE ? 300 : 300_000}

          {...paste.props}
        />
      </label>
      {paste.note}
      <p className="quiet">{t(isVotable(text) ? "translate.replaceWords" : "translate.lateReplaceWords")}</p>
    </FormDialog>
  );
}
