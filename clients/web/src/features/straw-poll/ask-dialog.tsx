import { type FormEvent, useEffect, useId, useRef, useState } from "react";
import { FacilitatorOpenStrawPollDocument } from "../../api/generated/straw-polls.js";
import type { StrawPollParagraphInput } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { Dialog } from "../../parts/dialog.js";
import { Problem } from "../../parts/problem.js";
import { type DraftField, useDraft } from "../../parts/use-draft.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { Wording } from "./parts.js";

interface AskDialogProps {
  readonly agendaItemId: string;
  /** The paragraph as the chair sees it; omitted for a question about the item. */
  readonly paragraph?: {
    readonly input: StrawPollParagraphInput;
    readonly number: string | null;
    readonly text: string;
  };
  readonly onClose: () => void;
}

/** Asks the room. The standard question needs no typing. */
export default function AskDialog({ agendaItemId, paragraph, onClose }: AskDialogProps) {
  const { roundTable } = useRoundTable();
  const open = useAction(FacilitatorOpenStrawPollDocument);
  const form = useId();
  const subject = paragraph?.input.paragraphId ?? agendaItemId;
  const question = useDraft(`straw question ${subject}`);
  const options = useDraft(`straw options ${subject}`);
  const [isOwn, setOwn] = useState(question.text !== "" || options.text !== "");
  const [replaces] = useState(roundTable.openStrawPoll !== null);
  const button = useRef<HTMLButtonElement>(null);
  // Enter asks the standard question. This effect runs after that of the dialog, which puts the focus on the first field.
  useEffect(() => button.current?.focus(), []);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const input = {
      agendaItemId,
      idempotencyKey: open.key(),
      paragraph: paragraph?.input ?? null,
      ...(isOwn && { question: question.text, options: optionsIn(options), locale: locale() }),
    };
    if ((await open.run({ input }))?.kind !== "done") return;
    if (isOwn) for (const draft of [question, options]) draft.remove();
    onClose();
  };
  return (
    <Dialog
      title={t("strawPoll.ask")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button ref={button} type="submit" form={form} className="button is-main" aria-disabled={open.isBusy}>
            {t("strawPoll.send")}
          </button>
        </>
      }
    >
      <form id={form} className="straw-form" onSubmit={(event) => void submit(event)}>
        <p className="small straw-kind">{t("strawPoll.kind")}</p>
        {paragraph && <Wording number={paragraph.number} text={paragraph.text} />}
        {!isOwn && (
          <p>
            <strong>{t(paragraph ? "strawPoll.standard.paragraph" : "strawPoll.standard.item")}</strong>
            <br />
            {t("strawPoll.standard.options")}
          </p>
        )}
        <label className="tick">
          <input type="checkbox" checked={isOwn} onChange={({ target }) => setOwn(target.checked)} />
          {t("strawPoll.own")}
        </label>
        {isOwn && <OwnWords question={question} options={options} />}
        {replaces && <p className="notice is-warning">{t("strawPoll.replaces")}</p>}
        <Problem message={open.problem} />
      </form>
    </Dialog>
  );
}

/** Null stands for the standard options. */
export function optionsIn({ text }: DraftField): string[] | null {
  const lines = text.split("\n").flatMap((line) => line.trim() || []);
  return lines.length > 0 ? lines : null;
}

export function OwnWords({ question, options }: { readonly question: DraftField; readonly options: DraftField }) {
  return (
    <>
      <label>
        {t("strawPoll.question")}
        <input
          dir="auto"
          required
          name={question.name}
          value={question.text}
          onChange={({ target }) => question.write(target.value)}
        />
      </label>
      <label>
        {t("strawPoll.options")}
        <textarea
          dir="auto"
          rows={4}
          name={options.name}
          placeholder={t("strawPoll.standard.options").replaceAll(" · ", "\n")}
          value={options.text}
          onChange={({ target }) => options.write(target.value)}
        />
      </label>
      <p className="small quiet">{t("strawPoll.notTranslated")}</p>
    </>
  );
}
