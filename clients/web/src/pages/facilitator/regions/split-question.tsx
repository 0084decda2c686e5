import { type FormEvent, useEffect, useRef, useState } from "react";
import { ChangeRunningSplitDocument } from "../../../api/generated/regions.js";
import type { Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Icon } from "../../../parts/icon.js";
import { LanguageSelect, useWrittenLanguage } from "../../../parts/languages/language-choice.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Problem } from "../../../parts/problem.js";

interface QuestionProps {
  readonly itemId: string;
  /** The question or, if there is none, the title of the item. */
  readonly words: string;
  readonly writtenIn: Locale | null | undefined;
}

/** The heading of the wall. Its pen corrects the question in all regions. */
export function SplitQuestion({ mayChange, ...question }: QuestionProps & { readonly mayChange: boolean }) {
  const [isEditing, setEditing] = useState<boolean | null>(null);
  const pen = useRef<HTMLButtonElement>(null);
  useEffect(() => void (isEditing === false && pen.current?.focus()), [isEditing]);
  return (
    <div className="split-question">
      <h1 dir="auto" className={isEditing ? "unseen" : undefined}>
        {question.words}
      </h1>
      {isEditing ? (
        <QuestionForm {...question} onClose={() => setEditing(false)} />
      ) : (
        mayChange && (
          <button
            ref={pen}
            type="button"
            className="split-pen"
            aria-label={t("split.correct")}
            onClick={() => setEditing(true)}
          >
            <Icon name="pen" />
          </button>
        )
      )}
    </div>
  );
}

function QuestionForm({ itemId, words, writtenIn, onClose }: QuestionProps & Closable) {
  const [text, setText] = useState(words);
  const language = useWrittenLanguage(`question of split ${itemId}`, text, { expected: writtenIn, present: words });
  const change = useAction(ChangeRunningSplitDocument);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current!.querySelector("input")!.focus(), []);
  const close = (): void => {
    language.remove();
    onClose();
  };
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const input = { agendaItemId: itemId, question: text.trim(), locale: language.locale };
    if ((await change.run({ input }))?.kind === "done") close();
  };
  return (
    <form ref={form} onSubmit={(event) => void submit(event)} onKeyDown={({ key }) => key === "Escape" && close()}>
      <LimitedInput
        limit={200}
        required
        dir="auto"
        autoComplete="off"
        aria-label={t("split.question")}
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
      <LanguageSelect language={language} label={t("language.writtenIn")} />
      <button type="submit" className="button is-small" aria-disabled={change.isBusy}>
        {t("split.saveQuestion")}
      </button>
      <button type="button" className="button is-small" onClick={close}>
        {t("page.cancel")}
      </button>
      <Problem message={change.problem} />
    </form>
  );
}
