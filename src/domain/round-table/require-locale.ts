import type { EntityManager } from "typeorm";
import { clearlyOtherLanguage } from "../../../common/detect-language.js";
import { Locale } from "../../platform/graphql/locale.js";
import { refuseInput } from "../refusals.js";

/** Ends the description of a field that `requireLocale()` checks. */
export const OMITTED_LOCALE =
  "If omitted, it is EN if that is a working language, and otherwise the first one. Words that are clearly in another language are then refused.";

/** Returns the language of words that somebody has typed at a round table. `sent`: the field `locale` of the input. */
export async function requireLocale(
  tx: EntityManager,
  roundTableId: string,
  sent: Locale | null | undefined,
  words: readonly (string | null | undefined)[],
): Promise<Locale> {
  if (sent) return sent;
  const [{ languages }]: [{ languages: Locale[] }] = await tx.query(
    "SELECT c.working_languages AS languages FROM round_table t JOIN conference c ON c.id = t.conference_id WHERE t.id = $1",
    [roundTableId],
  );
  const locale = languages.includes(Locale.EN) ? Locale.EN : languages[0]!;
  const other = clearlyOtherLanguage(words.join("\n"), locale);
  if (other)
    refuseInput(
      "VALUE_MISSING",
      "locale",
      `These words seem to be in ${other}, not in ${locale}. Send their language, such as \`locale: ${other}\`.`,
    );
  return locale;
}
