import { useState } from "react";
import type { Locale, TranslationInput } from "../../../api/generated/types.js";
import { FieldGroup, TextField } from "../../../features/structure/field.js";
import { type Language, LOCALES, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { changedValues, type RoundTable, type SetUpConference } from "./structure.js";

/** Texts by language. An empty one means that readers see the original. */
export type Translations = Readonly<Partial<Record<Locale, string>>>;

interface TranslationFieldsProps {
  /** The field of the input. */
  readonly name: string;
  readonly original: string;
  readonly limit: number;
  readonly languages?: readonly Locale[];
  readonly refusals?: Readonly<Record<string, string>>;
  readonly value: Translations;
  readonly onChange: (value: Translations) => void;
}

/** The translations of a title or a name. They are folded away unless there is one, which may need the same correction. */
export function TranslationFields(props: TranslationFieldsProps) {
  const { name, original, limit, languages = LOCALES, refusals, value, onChange } = props;
  const [isOpen] = useState(toInput(value).length > 0);
  return (
    <details open={isOpen}>
      <summary>{t("structure.translations")}</summary>
      <FieldGroup name={name} label={t("structure.translationsWords")} refusals={refusals}>
        {languages.map((one) => (
          <TextField
            key={one}
            name={`${name}.${one}`}
            label={t("structure.inLanguage", { language: enumLabel("language", one) })}
            lang={one.toLowerCase()}
            placeholder={original}
            limit={limit}
            value={value[one] ?? ""}
            onChange={(text) => onChange({ ...value, [one]: text })}
          />
        ))}
      </FieldGroup>
    </details>
  );
}

/** The API returns the original title for a language without a translation. */
export function translationsOf(titled: SetUpConference | RoundTable): Translations {
  const shown = LOCALES.map((one) => [one, titled[one.toLowerCase() as Language]] as const);
  return Object.fromEntries(shown.filter(([, text]) => text !== titled.title));
}

export interface Titles {
  readonly title: string;
  readonly translations: Translations;
}

/**
 * The API replaces all translations of a title, so those that the user has not touched are taken from `current`. A new
 * title needs them too: a translation that equals the old one is not shown in the form, and must not outlast it.
 */
export function changedTranslations(
  first: Titles,
  now: Titles,
  current: SetUpConference | RoundTable,
): { titleTranslations?: TranslationInput[] } {
  const typed = changedValues(first.translations, now.translations);
  if (first.title === now.title && Object.keys(typed).length === 0) return {};
  return { titleTranslations: toInput({ ...translationsOf(current), ...typed }) };
}

export const toInput = (translations: Translations): TranslationInput[] =>
  LOCALES.flatMap((locale) => (translations[locale]?.trim() ? { locale, text: translations[locale] } : []));
