import { SecretariatFileThemesDocument } from "../../../api/generated/consultation.js";
import type { Locale } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Problem } from "../../../parts/problem.js";
import { isSame } from "../../../parts/forms/rebase.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import type { ReviewedConsultation, ThemeValues } from "../../../features/consultation/types.js";
import { writeTitles } from "../../../features/planning/titles.js";
import { CheckedForm, mainLanguage, OtherLanguages, type Words, WordsField } from "./form-field.js";
import { mergeThemes } from "./merge-themes.js";
import { languageOf, LIMITS, readWords } from "./prepared-values.js";
import { ReviewedAnswers } from "./reviewed-answer.js";
import { useListFocus } from "./use-list-focus.js";

interface ThemeEditorProps {
  readonly languages: readonly Locale[];
  readonly consultation: ReviewedConsultation;
  readonly isNext: boolean;
  readonly onPublish: () => void;
  readonly reload: () => void;
}

/** What is stored until the themes are saved: those that the user saw, and those that the user wants. */
interface Stored {
  readonly seen: readonly ThemeValues[];
  readonly themes: readonly ThemeValues[];
}

/** The secretariat marks the themes that each answer mentions. They are a draft until they are saved in one step. */
export function ThemeEditor({ languages, consultation, isNext, onPublish, reload }: ThemeEditorProps) {
  const { id: consultationId, version: expectedVersion } = consultation;
  const main = mainLanguage(languages);
  const originals = consultation.themes.map(({ originalTitle }) => originalTitle);
  const language = languageOf(originals, languages, main);
  const present = consultation.themes.map((theme): ThemeValues => ({
    titles: readWords(theme, language),
    delegationIds: (theme.delegations ?? []).map(({ id }) => id),
  }));
  const draft = useDraft(`themes of ${consultationId}`);
  const stored = draft.text === "" ? null : (JSON.parse(draft.text) as Stored);
  const themes = stored ? mergeThemes(stored.seen, stored.themes, present) : present;
  const isChanged = !isSame(themes, present);
  const change = (next: readonly ThemeValues[]): void =>
    draft.write(isSame(next, present) ? "" : JSON.stringify({ seen: present, themes: next } satisfies Stored));
  const file = useAction(SecretariatFileThemesDocument);
  const written = themes.map(({ titles, delegationIds }) => {
    const { title, titleTranslations } = writeTitles(titles);
    return { title: title ?? "", titleTranslations, delegationIds: [...delegationIds] };
  });
  const save = async (): Promise<void> => {
    const outcome = await file.run({ input: { consultationId, expectedVersion, themes: written }, locale: locale() });
    if (outcome?.kind === "done") draft.remove();
    else reload();
  };
  const problems = Object.fromEntries(
    written.flatMap(({ title }, index) => (title ? [] : [[`${index}.${main}`, t("consultation.themeNeedsTitle")]])),
  );
  return (
    <CheckedForm problems={problems} onSubmit={() => isChanged && void save()}>
      <div className="consultation-question">
        <h3>{t("consultation.findThemes")}</h3>
        <p className="small quiet">{t("consultation.findThemesWords")}</p>
      </div>
      {isChanged && stored && !isSame(stored.seen, present) && (
        <p className="notice is-warning" role="status">
          {t("consultation.themesMerged")}
        </p>
      )}
      <ThemeFields themes={themes} languages={languages} onChange={change} />
      <ReviewedAnswers consultation={consultation} themes={themes} onChange={change} />
      <div className="consultation-next">
        <Problem message={file.problem} />
        <button
          type={isChanged ? "submit" : "button"}
          className={isNext ? "button is-main" : "button"}
          data-busy={file.isBusy || undefined}
          onClick={({ detail }) => !isChanged && detail < 2 && onPublish()}
        >
          {isChanged ? t("consultation.fileThemes") : `${t("consultation.publish")} …`}
        </button>
      </div>
    </CheckedForm>
  );
}

interface ThemeFieldsProps {
  readonly themes: readonly ThemeValues[];
  readonly languages: readonly Locale[];
  readonly onChange: (themes: readonly ThemeValues[]) => void;
}

/** The titles of all themes. The delegations are chosen at their answers. */
function ThemeFields({ themes, languages, onChange }: ThemeFieldsProps) {
  const [list, moveFocus] = useListFocus(themes.length);
  const resize = (next: readonly ThemeValues[]): void => {
    moveFocus();
    onChange(next);
  };
  return (
    <div ref={list} className="consultation">
      {themes.map((theme, index) => {
        const title: Words = {
          name: String(index),
          label: t("consultation.theme", { number: index + 1 }),
          texts: theme.titles,
          limit: LIMITS.title,
          onChange: (titles) => onChange(themes.with(index, { ...theme, titles })),
        };
        return (
          <fieldset key={index}>
            <legend className="unseen">{title.label}</legend>
            <WordsField words={title} language={mainLanguage(languages)} />
            <OtherLanguages subject={title.label} words={[title]} languages={languages} />
            <p className="row-of-buttons">
              <span>{t("consultation.delegations", { count: theme.delegationIds.length })}</span>
              <button
                type="button"
                className="button is-small"
                onClick={() => resize(themes.filter((other) => other !== theme))}
              >
                {t("consultation.removeTheme", { number: index + 1 })}
              </button>
            </p>
          </fieldset>
        );
      })}
      {themes.length < LIMITS.themes && (
        <button type="button" className="button" onClick={() => resize([...themes, { titles: {}, delegationIds: [] }])}>
          {t("consultation.addTheme")}
        </button>
      )}
    </div>
  );
}
