import { DeskChangeLanguageDocument } from "../../api/generated/translation-desk.js";
import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { LanguageSelect } from "../../parts/languages/language-choice.js";
import { Problem } from "../../parts/problem.js";
import { Pieces } from "../../parts/text/pieces.js";
import { writtenIn } from "../../parts/languages/written-in.js";
import type { Task } from "./tasks.js";

/** The kinds whose language a form has guessed. It often errs with one or two words. */
const GUESSED: readonly Task["kind"][] = [
  "IDEA",
  "COMMENT",
  "TOPIC",
  "BREAKOUT_QUESTION",
  "AUDIENCE_QUESTION",
  "AGENDA_ITEM",
];

interface OriginalProps {
  readonly task: Task;
  /** Called when the words have turned out to be in the language of the task, which is then gone. */
  readonly onMoved: () => void;
}

export function Original({ task, onMoved }: OriginalProps) {
  const { kind, subjectId, original, originalLocale, pieces } = task;
  const change = useAction(DeskChangeLanguageDocument);
  const choose = async (locale: Locale): Promise<void> => {
    const outcome = await change.run({ input: { subjectId, locale } });
    if (outcome?.kind === "done" && locale === task.locale) onMoved();
  };
  const label = t("queue.otherLanguage");
  return (
    <div>
      <h2>{t("queue.original", { language: t(`language.${originalLocale}`) })}</h2>
      <p className="translating-original" {...writtenIn(originalLocale)}>
        {pieces.some(({ op }) => op !== "EQUAL") ? <Pieces pieces={pieces} /> : original}
      </p>
      {GUESSED.includes(kind) && (
        <p className="small quiet">
          {label}{" "}
          <LanguageSelect
            language={{ locale: originalLocale, choose: (locale) => void choose(locale) }}
            label={label}
          />
        </p>
      )}
      <Problem message={change.problem} />
    </div>
  );
}
