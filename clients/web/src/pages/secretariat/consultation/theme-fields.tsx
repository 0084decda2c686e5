import type { Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { TitleFields } from "../../../features/planning/title-fields.js";
import type { ThemeValues } from "../../../features/consultation/types.js";

interface ThemeFieldsProps {
  readonly themes: readonly ThemeValues[];
  readonly languages: readonly Locale[];
  readonly onChange: (themes: readonly ThemeValues[]) => void;
}

/** The titles of all themes. The bureaus are chosen at their answers. */
export function ThemeFields({ themes, languages, onChange }: ThemeFieldsProps) {
  return (
    <>
      {themes.map((theme, index) => (
        <fieldset key={index} className="consultation consultation-question">
          <legend className="unseen">{t("consultation.theme", { number: index + 1 })}</legend>
          <TitleFields
            titles={theme.titles}
            languages={languages}
            onChange={(titles) => onChange(themes.with(index, { ...theme, titles }))}
          />
          <p className="row-of-buttons">
            <span>{t("consultation.bureaus", { count: theme.delegationIds.length })}</span>
            <button
              type="button"
              className="button is-small"
              onClick={() => onChange(themes.filter((_, other) => other !== index))}
            >
              {t("consultation.removeTheme", { number: index + 1 })}
            </button>
          </p>
        </fieldset>
      ))}
      <button type="button" className="button" onClick={() => onChange([...themes, { titles: {}, delegationIds: [] }])}>
        {t("consultation.addTheme")}
      </button>
    </>
  );
}
