import { type FormEvent, type ReactNode, useId, useState } from "react";
import { BreakoutEditIdeaDocument } from "../../../api/generated/breakout.js";
import type { IdeaKind, Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Problem } from "../../../parts/problem.js";
import { writtenIn } from "../../../parts/languages/written-in.js";
import { type DraftField, useDraft } from "../../../parts/forms/use-draft.js";
import { LanguageSelect, useWrittenLanguage, type WrittenLanguage } from "../../../parts/languages/language-choice.js";
import type { Idea } from "../state/breakout-state.js";
import { ideaDraft } from "../state/draft-names.js";
import { Kind } from "./idea-parts.js";

const MAX_LENGTH = 500;
const KINDS: readonly IdeaKind[] = ["CHALLENGE", "GOOD_PRACTICE", "REQUEST"];

export interface IdeaDraft {
  readonly words: DraftField;
  readonly kind: DraftField;
  readonly language: WrittenLanguage;
  readonly input: { readonly kind: IdeaKind; readonly body: string; readonly locale: Locale };
  /** An idempotency key. It changes with the input, but not when the page is reloaded. */
  readonly key: string;
  readonly length: number;
  /** Why it cannot be sent. That it is empty is said only after an attempt. */
  readonly problem: string | null;
  /** Returns a handler for a form that calls `send` if the idea can be sent, and removes the draft if that returns true. */
  readonly submit: (send: () => Promise<boolean>) => (event: FormEvent) => void;
  readonly remove: () => void;
}

/** A new idea, or the change of `idea`. It is kept like every draft, with its kind and language. */
export function useIdeaDraft(name: string, idea?: Idea): IdeaDraft {
  const words = useDraft(name, idea?.body);
  const kind = useDraft(`kind of ${name}`, idea?.kind ?? "CHALLENGE");
  const language = useWrittenLanguage(name, words.text, { expected: idea?.locale, present: idea?.body });
  const [wasEmpty, setWasEmpty] = useState(false);
  const body = words.text.trim();
  const { length } = [...body];
  const input = {
    kind: kind.text as IdeaKind,
    body,
    locale: language.locale,
  };
  const remove = (): void => [words, kind, language].forEach((field) => field.remove());
  const tooLong = length > MAX_LENGTH ? t("breakout.form.tooLong", { max: MAX_LENGTH }) : null;
  return {
    words,
    kind,
    language,
    input,
    key: `${words.key} ${input.kind} ${input.locale}`,
    length,
    problem: wasEmpty && length === 0 ? t("breakout.form.empty") : tooLong,
    submit: (send) => (event) => {
      event.preventDefault();
      setWasEmpty(length === 0);
      if (length > 0 && !tooLong) void send().then((isSent) => isSent && remove());
    },
    remove,
  };
}

interface IdeaFieldsProps {
  readonly draft: IdeaDraft;
  readonly legend: string;
  /** The words before the language. */
  readonly shownAs: string;
  /** Shows only one line for the words. */
  readonly isFolded?: boolean;
  readonly children?: ReactNode;
}

/** The kind, the words and the language of an idea. Nothing that is typed or pasted is cut. */
export function IdeaFields({ draft, legend, shownAs, isFolded = false, children }: IdeaFieldsProps) {
  const id = useId();
  const { words, input, length } = draft;
  return (
    <>
      <fieldset className="idea-kinds" hidden={isFolded}>
        <legend>{legend}</legend>
        {KINDS.map((kind) => (
          <label key={kind} data-chosen={kind === input.kind || undefined}>
            <input type="radio" name={id} checked={kind === input.kind} onChange={() => draft.kind.write(kind)} />
            <Kind kind={kind} />
          </label>
        ))}
      </fieldset>
      <textarea
        name={words.name}
        rows={isFolded ? 1 : 2}
        placeholder={isFolded ? legend : t("breakout.form.words")}
        {...writtenIn(input.locale)}
        aria-label={t("breakout.form.words")}
        aria-describedby={`${id}-count`}
        aria-invalid={length > MAX_LENGTH}
        value={words.text}
        onChange={({ target }) => words.write(target.value)}
      />
      <p className="idea-under small quiet" hidden={isFolded}>
        <span>
          {shownAs} <LanguageSelect language={draft.language} label={t("breakout.form.language")} />
        </span>
        <span className="number" id={`${id}-count`}>
          {t("breakout.form.count", { count: length, max: MAX_LENGTH })}
        </span>
      </p>
      {!isFolded && children}
      <Problem message={isFolded ? null : draft.problem} />
    </>
  );
}

interface EditIdeaProps {
  readonly idea: Idea;
  /** Only for staff: the delegation that said it, which they choose in `children`. */
  readonly delegationId?: string | null;
  readonly children?: ReactNode;
  /** Gets the id of the saved idea, which is new if its delegation has changed. */
  readonly onSaved?: (id: string) => void;
  readonly onClose: () => void;
}

/** Changes an idea. */
export function EditIdea({ idea, delegationId = null, children, onSaved, onClose }: EditIdeaProps) {
  const draft = useIdeaDraft(ideaDraft(idea.id), idea);
  const edit = useAction(BreakoutEditIdeaDocument);
  const save = async (): Promise<boolean> => {
    const outcome = await edit.run({
      input: { ideaId: idea.id, expectedVersion: idea.version, delegationId, ...draft.input },
    });
    if (outcome?.kind !== "done") return false;
    onSaved?.(outcome.success.idea.id);
    onClose();
    return true;
  };
  const cancel = (): void => {
    draft.remove();
    onClose();
  };
  return (
    <form className="idea-form" onSubmit={draft.submit(save)}>
      {children}
      <IdeaFields draft={draft} legend={t("breakout.editTitle")} shownAs={t("breakout.form.writtenIn")} />
      {idea.supportCount > 0 && <p className="small quiet">{t("breakout.supportStays")}</p>}
      <Problem message={edit.problem} />
      <p className="row-of-buttons">
        <button type="button" className="button" onClick={cancel}>
          {t("page.cancel")}
        </button>
        <button type="submit" className="button" aria-disabled={edit.isBusy}>
          {t("breakout.save")}
        </button>
      </p>
    </form>
  );
}
