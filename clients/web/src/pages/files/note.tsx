import { type FormEvent, useEffect, useRef } from "react";
import { RecordSaveNoteDocument } from "../../api/generated/files.js";
import type { RecordFieldsFragment } from "../../api/generated/types.js";
import { language, LANGUAGE_NAMES, locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { LimitedTextarea } from "../../parts/forms/limited-field.js";
import { Problem } from "../../parts/problem.js";
import { type DraftField, useDraft } from "../../parts/forms/use-draft.js";
import { useFormattedPaste } from "../../features/pasting/use-formatted-paste.js";

export type Section = RecordFieldsFragment["sections"][number];

export function Note({ note }: { readonly note: NonNullable<Section["note"]> }) {
  return (
    <div className="record-note">
      <p className="small quiet">{t("record.note")}</p>
      <p dir="auto" lang={note.locale.toLowerCase()}>
        {note.text}
      </p>
    </div>
  );
}

interface NoteEditorProps {
  readonly roundTableId: string;
  readonly section: Section;
  readonly isOpen: boolean;
  readonly setOpen: (isOpen: boolean) => void;
  readonly reload: () => void;
}

/** Changes the note of a section in the language of the page. It is a draft until the server has saved it. */
export function NoteEditor(props: NoteEditorProps) {
  const { roundTableId, section, isOpen, setOpen } = props;
  const present = section.note?.locale === locale() ? section.note.text : "";
  const field = useDraft(`note ${section.agendaItem?.id ?? roundTableId} ${locale()}`, present);
  const button = useRef<HTMLButtonElement>(null);
  // A change can succeed although its response is lost. The draft has ended once the server has the same text.
  useEffect(() => {
    if (field.key !== "" && field.before !== present && field.text.trim() === present) field.remove();
  });
  const close = (): void => {
    setOpen(false);
    button.current?.focus();
  };
  return (
    <>
      <p className="row-of-buttons">
        <button
          ref={button}
          type="button"
          className="button is-small"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {t(field.key && !isOpen ? "record.continue" : present ? "record.change" : "record.add")}
        </button>
      </p>
      {isOpen && <NoteForm {...props} field={field} onSaved={close} />}
    </>
  );
}

function NoteForm(props: NoteEditorProps & { readonly field: DraftField; readonly onSaved: () => void }) {
  const { roundTableId, section, field } = props;
  const save = useAction(RecordSaveNoteDocument);
  const notice = useRef<HTMLDivElement>(null);
  const isRevised = field.key !== "" && field.before !== field.present;
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (isRevised) return notice.current?.focus();
    const agendaItemId = section.agendaItem?.id ?? null;
    const input = {
      roundTableId,
      agendaItemId,
      locale: locale(),
      text: field.text,
      expectedVersion: section.noteVersion,
    };
    const outcome = await save.run({ input, locale: locale() });
    if (outcome?.kind === "refused") props.reload();
    if (outcome?.kind !== "done") return;
    field.remove();
    props.onSaved();
  };
  const choose = (apply: () => void) => (): void => {
    apply();
    save.reset();
  };
  const paste = useFormattedPaste(field.text, field.write);
  return (
    <form onSubmit={(event) => void submit(event)}>
      {isRevised && (
        <div ref={notice} className="notice is-warning" role="alert" tabIndex={-1}>
          <p>{t("record.revised")}</p>
          <p className="row-of-buttons">
            <button type="button" className="button is-small" onClick={choose(field.update)}>
              {t("record.keepMine")}
            </button>
            <button type="button" className="button is-small" onClick={choose(field.remove)}>
              {t("record.takeTheirs")}
            </button>
          </p>
        </div>
      )}
      <label>
        <span>{t("record.text", { language: LANGUAGE_NAMES[language()] })}</span>
        <LimitedTextarea
          name={field.name}
          dir="auto"
          rows={6}
          limit={10_000}

          {...paste.props}
        />
      </label>
      {paste.note}
      <p className="small quiet">{t("record.readers")}</p>
      {!isRevised && <Problem message={save.problem} />}
      <p>
        <button type="submit" className="button is-main" disabled={save.isBusy}>
          {t("record.save")}
        </button>
      </p>
    </form>
  );
}
