/** Checks the words that the chair has typed for a straw poll, and stores those in other languages. */
import type { Transaction } from "../../event-log/transactions.js";
import { requireDistinct, requireText } from "../../platform/graphql/input.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { refuseInput } from "../refusals.js";
import { lockTranslations, storeTranslations } from "../translation/stored-translations.js";
import { publishTranslations } from "../translation/translation.events.js";
import type { StrawPoll } from "./straw-poll.entity.js";
import type { OpenStrawPollInput, StrawPollTranslationInput } from "./straw-poll.inputs.js";
import type { Words } from "./straw-poll.rules.js";

const MAX_QUESTION_LENGTH = 300;
const MAX_OPTIONS = 6;
const MAX_OPTION_LENGTH = 100;

type TypedWords = Words & { readonly locale: Locale };

export function requireWords({
  question,
  options,
  locale,
}: Pick<OpenStrawPollInput, "question" | "options"> & { readonly locale: Locale }): TypedWords {
  if (options && (options.length < 2 || options.length > MAX_OPTIONS))
    refuseInput("VALUE_OUT_OF_RANGE", "options", `A straw poll has 2 to ${MAX_OPTIONS} options.`);
  if (options && question == null) refuseInput("VALUE_MISSING", "question", "Your own options need your own question.");
  const ownOptions = options?.map((option) => requireText("options", option, MAX_OPTION_LENGTH)) ?? null;
  requireDistinct("options", ownOptions ?? [], "Two options have the same words.");
  const ownQuestion = question == null ? null : requireText("question", question, MAX_QUESTION_LENGTH);
  return { ownQuestion, ownOptions, locale };
}

export function requireTranslations(original: TypedWords, given: readonly StrawPollTranslationInput[]): TypedWords[] {
  if (given.length > 0 && original.ownQuestion === null)
    refuseInput("VALUE_MISSING", "question", "Translations need your own question.");
  const locales = [original, ...given].map(({ locale }) => locale);
  requireDistinct("translations", locales, "Send each language once, and not that of the question.");
  return given.map(requireWords).map((words) => {
    if (words.ownOptions && words.ownOptions.length !== original.ownOptions?.length)
      refuseInput("VALUES_CONFLICT", "translations", "A translation needs as many options as the straw poll has.");
    return words;
  });
}

/** `savedById`: the participation of the chair. */
export async function storeTypedTranslations(
  tx: Transaction,
  poll: StrawPoll,
  translations: readonly TypedWords[],
  savedById: string,
): Promise<void> {
  if (translations.length === 0) return;
  const { id: subjectId, roundTableId, agendaItemId, locale: originalLocale } = poll;
  const partsOf = ({ ownQuestion, ownOptions }: Words): string[] => [ownQuestion!, ...(ownOptions ?? [])];
  const common = { subjectId, roundTableId, originalLocale, savedById, isByMachine: false, wordingHash: null };
  const rows = translations.flatMap((words) =>
    partsOf(words).map((text, index) => {
      const part = index === 0 ? "" : String(index);
      return { ...common, part, locale: words.locale, text, original: partsOf(poll)[index]! };
    }),
  );
  await lockTranslations(tx, roundTableId);
  await storeTranslations(tx, rows);
  publishTranslations(tx, [{ subjectId, roundTableId, agendaItemId, recommendationId: null, audience: "PUBLIC" }]);
}
