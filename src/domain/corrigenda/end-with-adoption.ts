import type { Transaction } from "../../event-log/transactions.js";
import { Locale } from "../../platform/graphql/locale.js";
import { replaceWords, type Words } from "../recommendation/amendments/proposing/replace-words.js";
import { Conformity } from "../recommendation/versions/recommendation-version.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { isAdopted } from "../recommendation/recommendation.rules.js";
import { CorrigendumState } from "./corrigendum.enums.js";
import { readCorrigenda } from "./corrigendum.loaders.js";
import { notifyConfirmers } from "./notify-confirmers.js";
import { readShownText } from "./shown-text.loaders.js";
import type { ShownText } from "./shown-text.js";
import { settleProposal } from "./write-corrigendum.js";

/**
 * Runs an annulment. If it takes back the adoption of the text, proposed corrigenda lapse, and the issued ones and the late
 * translations become its next version. So the round table votes again on the words that people have been reading. The caller must
 * have locked the recommendation.
 */
export async function endCorrigendaWithAdoption(
  tx: Transaction,
  id: string,
  by: string,
  annul: () => Promise<void>,
): Promise<void> {
  const wasAdopted = isAdopted(await tx.findOneByOrFail(Recommendation, { id }));
  await annul();
  const text = await tx.findOneByOrFail(Recommendation, { id });
  if (!wasAdopted || isAdopted(text)) return;
  for (const corrigendum of await readCorrigenda(tx, id))
    if (corrigendum.state === CorrigendumState.PROPOSED)
      await settleProposal(tx, corrigendum, { state: CorrigendumState.LAPSED, settledById: by });
  await notifyConfirmers(tx, text);
  const shown = await readShownText(tx, text);
  if (shown.stored.corrigenda.length + shown.stored.late.length === 0) return;
  const languages = Object.values(Locale).map((locale) => {
    const { conformity, filedById } = shown.language(locale);
    return { locale, conformity: conformity ?? Conformity.DRAFT, filedById };
  });
  await replaceWords(tx, text, wordsBeside(shown, id), { by, languages });
}

/** Leaves out what is outdated. */
function wordsBeside(shown: ShownText, recommendationId: string): Words[] {
  const { corrigenda, late } = shown.stored;
  return Object.values(Locale).flatMap((locale) => {
    const corrected = corrigenda.flatMap((corrigendum) => (corrigendum.locale === locale ? corrigendum.changes : []));
    const filed = late.find((translation) => translation.locale === locale)?.words ?? [];
    return [...new Set([...corrected, ...filed].map(({ paragraphId }) => paragraphId))].flatMap((place) => {
      const text = shown.currentWordsAt(place, locale);
      return text === undefined ? [] : { id: place ?? recommendationId, locale, text };
    });
  });
}
