import { Field, InputType } from "type-graphql";
import { requireDistinct, requireText } from "./input.js";
import { languageTag, Locale, type Translations } from "./locale.js";

@InputType({ description: "A text in another language." })
export class TranslationInput {
  @Field(() => Locale, { description: "The language." })
  locale!: Locale;

  @Field(() => String, { description: "The text." })
  text!: string;
}

/** Returns the translations as they are stored. Throws `InvalidInput` for a repeated language or an invalid text. */
export function requireTranslations(
  field: string,
  translations: readonly TranslationInput[] | null | undefined,
  maximum: number,
): Translations {
  const given = translations ?? [];
  requireDistinct(
    field,
    given.map(({ locale }) => locale),
    "Send at most one translation for each language.",
  );
  return Object.fromEntries(given.map(({ locale, text }) => [languageTag(locale), requireText(field, text, maximum)]));
}

/** Returns the translations of a title after a change. If the request leaves them out, they stay. */
export function keptTranslations(
  sent: readonly TranslationInput[] | null | undefined,
  earlier: { readonly titleTranslations: Translations } | null,
): Translations {
  return sent === undefined && earlier
    ? earlier.titleTranslations
    : requireTranslations("titleTranslations", sent, 300);
}
