import { requireText } from "../../platform/graphql/input.js";
import type { Translations } from "../../platform/graphql/locale.js";
import { requireTranslations, type TranslationInput } from "../../platform/graphql/translations.js";
import { line } from "../conference/checks/plain-text.rules.js";
import { COUNTRY_CODES } from "../conference/countries/country-names.rules.js";
import type { CodeFormat } from "../conference/structure.rules.js";
import { refuseInput, refuseValue } from "../refusals.js";
import { VALUE } from "../conference/checks/value-sentences.rules.js";
import { sentenceOf } from "../conference/checks/issues.rules.js";

/** Returns a title or name as it is stored. Throws `InvalidInput` for what a conference file could not have. */
export function requireLine(field: string, value: string, maximum: number): string {
  const text = requireText(field, value, maximum);
  const problem = line(maximum).safeParse(text).error?.issues[0];
  return problem ? refuseValue(field, sentenceOf(problem)) : text;
}

/** The same for its translations. */
export function requireLines(
  field: string,
  translations: readonly TranslationInput[] | null | undefined,
  maximum: number,
): Translations {
  const texts = requireTranslations(field, translations, maximum);
  for (const text of Object.values(texts)) requireLine(field, text, maximum);
  return texts;
}

/** Returns a code in capitals. Throws `InvalidInput` if it has another format or is among `taken`. */
export function requireCode(
  field: string,
  value: string,
  { pattern, shape }: CodeFormat,
  taken: readonly string[] = [],
): string {
  const code = value.trim().toUpperCase();
  if (!pattern.test(code)) refuseValue(field, VALUE.mustBe({ what: shape }), `The code must be ${shape.en}.`);
  if (taken.includes(code)) refuseInput("CODE_IN_USE", field, `The code ${code} is already in use.`);
  return code;
}

/** Returns the code of a country in capitals. */
export function requireCountry(field: string, value: string): string {
  const code = value.trim().toUpperCase();
  const message = "This is not an ISO 3166-1 alpha-2 code such as ZM. The query `countries` lists them.";
  return COUNTRY_CODES.includes(code) ? code : refuseInput("VALUE_UNKNOWN", field, message);
}

/** Throws `InvalidInput` unless a list has at least one entry and at most `maximum`. */
export function requireLength(field: string, list: readonly unknown[], maximum: number): void {
  if (list.length < 1 || list.length > maximum)
    refuseInput("VALUE_OUT_OF_RANGE", field, `Send 1 to ${maximum} entries.`);
}
