import type { Locale } from "../../api/generated/types.js";
import { locale as pageLocale, LOCALES, t } from "../../messages/messages.js";
import { enumLabel } from "../forms/action.js";
import { suggestLanguage } from "../../../../../common/detect-language.js";
import { useDraft } from "../forms/use-draft.js";

/** The language of what the user is typing. */
export interface WrittenLanguage {
  readonly locale: Locale;
  readonly choose: (locale: Locale) => void;
  /** Must be called when the text was sent or discarded. */
  readonly remove: () => void;
}

interface Earlier {
  /** The language for words that do not tell theirs; that of the page if omitted. For an edit, the stored one. */
  readonly expected?: Locale | null | undefined;
  /** The stored words that the user edits. */
  readonly present?: string | undefined;
}

/**
 * Detects the language of a text while it is typed, until the author chooses one. The choice is kept like the draft, whose
 * `name` it takes. The language belongs into the idempotency key, because it is part of the input.
 */
export function useWrittenLanguage(name: string, text: string, { expected, present }: Earlier = {}): WrittenLanguage {
  const chosen = useDraft(`language of ${name}`);
  return {
    locale: (chosen.text as Locale | "") || suggestLanguage(text, expected ?? pageLocale(), expected ? present : ""),
    choose: chosen.write,
    remove: chosen.remove,
  };
}

/** Names the language in a quiet line, where the author can correct it. */
export function LanguageChoice({ language }: { readonly language: WrittenLanguage }) {
  return (
    <p className="small quiet">
      {t("language.writtenIn")} <LanguageSelect language={language} label={t("language.writtenIn")} />
    </p>
  );
}

export function LanguageSelect({
  language,
  label,
}: {
  readonly language: Omit<WrittenLanguage, "remove">;
  readonly label: string;
}) {
  return (
    <select
      className="language-choice"
      aria-label={label}
      value={language.locale}
      onChange={({ target }) => language.choose(target.value as Locale)}
    >
      {LOCALES.map((one) => (
        <option key={one} value={one}>
          {enumLabel("language", one)}
        </option>
      ))}
    </select>
  );
}
