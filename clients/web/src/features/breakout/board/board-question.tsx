import { type FormEvent, use, useEffect, useId, useRef } from "react";
import { BoardSetBreakoutTimerDocument } from "../../../api/generated/breakout-board.js";
import { idempotencyKey } from "../../../api/idempotency-key.js";
import { comma } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { LanguageChoice, useWrittenLanguage } from "../../../parts/languages/language-choice.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Select } from "../../../parts/forms/select.js";
import { useSettled } from "../../../parts/forms/step-button.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { NextButton } from "../../chair/next-button.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import type { Item } from "../../chair/types.js";
import { useAct } from "../../chair/use-act.js";
import { writingLanguage } from "../../chair/writing-language.js";
import { Unreadable } from "../../translation/unreadable.js";
import { BoardContext } from "./board-context.js";
import { useOpenIdeas } from "../state/use-open-ideas.js";

const MINUTES = [0, 2, 3, 5, 10, 15, 30];

/** The field and the filled button stand far apart, and share these drafts. `hidesNames` replaces the default. */
export function useNewQuestion(hidesNames?: boolean) {
  const { roundTable, item } = useRoundTable();
  const earlier = use(BoardContext)?.breakout;
  const present = (earlier?.questionLocale && earlier.question[earlier.questionLocale]) ?? "";
  const question = useDraft(`question of ${item?.id}`, present);
  const language = useWrittenLanguage(question.name, question.text, {
    expected: earlier?.questionLocale ?? writingLanguage(roundTable),
    present,
  });
  // It stays when the question is asked, because the server forgets a timer that Undo has ended.
  const minutes = useDraft(`minutes of ${item?.id}`, "5");
  const names = useDraft(`names of ${item?.id}`, (hidesNames ?? earlier?.hidesNames) ? "hidden" : "shown");
  return { question, language, minutes, names };
}

/** Returns a function that asks the question, or the title of the item if there is none. */
function useAsk(): () => Promise<void> {
  const { question, language, minutes, names } = useNewQuestion();
  const openIdeas = useOpenIdeas();
  const { act } = useAct();
  return async () => {
    const asked = question.text.trim() && { question: question.text.trim(), locale: language.locale };
    const breakoutId = await openIdeas({ ...asked, hidesNames: names.text === "hidden" });
    if (!breakoutId) return;
    for (const field of [question, language, names]) field.remove();
    const seconds = 60 * Number(minutes.text);
    if (seconds > 0)
      await act(BoardSetBreakoutTimerDocument, { input: { breakoutId, seconds, idempotencyKey: idempotencyKey() } });
  };
}

/** What the chair wants to ask. */
export function QuestionForm({ item }: { readonly item: Item }) {
  const { question, language } = useNewQuestion();
  const ask = useAsk();
  const id = useId();
  const isSettled = useSettled();
  const isAsking = useRef(false);
  const isTyped = question.text.trim() !== "";
  // Below a presentation, the field can be out of sight.
  const takesFocus = !item.presentation;
  useEffect(() => {
    if (takesFocus && document.activeElement?.matches("body, .next-step > *"))
      document.getElementById(id)?.focus({ preventScroll: true });
  }, [id, takesFocus]);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    // An Enter that comes at once was meant for the step that led here.
    if (isAsking.current || !(isSettled || isTyped)) return;
    isAsking.current = true;
    void ask().finally(() => (isAsking.current = false));
  };
  return (
    <form
      className="new-question"
      onSubmit={submit}
      onKeyDown={(event) => event.repeat && event.key === "Enter" && event.preventDefault()}
    >
      <h1>
        <label htmlFor={id}>{t(item.presentation ? "board.ask.title" : "board.ask.question")}</label>
      </h1>
      <LimitedInput
        id={id}
        limit={200}
        dir="auto"
        autoComplete="off"
        placeholder={item.title}
        value={question.text}
        onChange={({ target }) => question.write(target.value)}
      />
      <p className="quiet">{t("board.ask.words")}</p>
      {isTyped && <LanguageChoice language={language} />}
      {isTyped && <Unreadable typedIn={language.locale} />}
    </form>
  );
}

export function AskForIdeasStep() {
  const { minutes, names } = useNewQuestion();
  const hidesNames = names.text === "hidden";
  const timeOf = (count: number): string => (count > 0 ? t("agenda.minutes", { count }) : t("steps.noTimeLimit"));
  const summary =
    timeOf(Number(minutes.text)) + comma() + t(hidesNames ? "board.ask.withoutNames" : "board.ask.withNames");
  return (
    <NextButton label={t("board.ask.title")} summary={summary} onPress={useAsk()}>
      <label>
        {t("board.timer.ideas")}
        <Select
          value={minutes.text}
          options={MINUTES.map((count) => ({ value: String(count), label: timeOf(count) }))}
          onChoose={minutes.write}
        />
      </label>
      <p className="small quiet">{t("board.timer.words")}</p>
      <label className="radio">
        <input type="checkbox" checked={hidesNames} onChange={() => names.write(hidesNames ? "shown" : "hidden")} />
        {t("action.hideNames")}
      </label>
      <p className="small quiet">{t("board.hideNamesWords")}</p>
    </NextButton>
  );
}
