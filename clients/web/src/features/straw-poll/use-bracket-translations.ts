import { useEffect, useState } from "react";
import { StrawPollBracketsDocument } from "../../api/generated/straw-polls.js";
import type { Locale, StrawPollParagraphInput, StrawPollTranslationInput } from "../../api/generated/types.js";
import { type Language, locale } from "../../messages/messages.js";
import { useTranslators } from "../../messages/use-translators.js";
import { useApp } from "../../parts/app-context.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { type Bracket, optionsOf } from "../drafting/labels.js";

interface Asked {
  readonly input: StrawPollParagraphInput;
  readonly brackets: readonly Bracket[];
}

type Pieces = Parameters<typeof optionsOf>[0];

/**
 * Returns the question about a bracket in the other working languages, with the wordings that the bracket has there. A language
 * whose brackets fall differently, or that has not loaded, gets its options from the desk.
 */
export function useBracketTranslations(
  paragraph: Asked | undefined,
  bracket: Bracket | undefined,
): StrawPollTranslationInput[] {
  const others = useRoundTable().roundTable.conference.workingLanguages.filter((other) => other !== locale());
  const wanted = paragraph?.brackets.length ? others : [];
  const translators = useTranslators([locale(), ...wanted].map((one) => one.toLowerCase() as Language));
  const rows = useRows(paragraph?.input, wanted);
  const withKey = (brackets: readonly Bracket[]): Bracket[] => brackets.filter(({ key }) => key === bracket?.key);
  return (bracket ? wanted : []).flatMap((into) => {
    const say = translators.find(({ language }) => language === into.toLowerCase())?.say;
    if (!say) return [];
    const same = withKey(optionsOf(rows[into] ?? { pieces: [] }, say));
    const isCertain = same.length === 1 && withKey(paragraph!.brackets).length === 1;
    return { locale: into, question: say("strawPoll.bracket"), options: isCertain ? [...same[0]!.wordings] : null };
  });
}

/** Returns the paragraph with its brackets in those of the languages that have it. */
function useRows(
  input: StrawPollParagraphInput | undefined,
  locales: readonly Locale[],
): Partial<Record<Locale, Pieces>> {
  const { urql } = useApp().api.uncached;
  const [rows, setRows] = useState<Partial<Record<Locale, Pieces>>>({});
  const { recommendationId: id, paragraphId } = input ?? {};
  const wanted = locales.join();
  useEffect(() => {
    if (!id || !wanted) return;
    for (const into of wanted.split(",") as Locale[])
      void urql.query(StrawPollBracketsDocument, { id, into }).then(({ data }) => {
        const row = data?.recommendation?.negotiatingText.paragraphs.find(({ key }) => key === paragraphId);
        if (row?.locale === into) setRows((before) => ({ ...before, [into]: row }));
      });
  }, [urql, id, paragraphId, wanted]);
  return rows;
}
