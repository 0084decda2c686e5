import type { Transaction } from "../../event-log/transactions.js";
import { replaceWords, type Words } from "../recommendation/amendments/replace-words.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { CorrigendumState } from "./corrigendum.enums.js";
import { inForce, readCorrigenda } from "./corrigendum.loaders.js";
import { isAdopted } from "./corrigendum.rules.js";
import { notifyConfirmers } from "./notify-confirmers.js";
import { settleProposal } from "./write-corrigendum.js";

/**
 * Runs an annulment. If it takes back the adoption of the text, proposed corrigenda lapse, and the issued ones become its next version.
 * So the round table votes again on the words that people have been reading. The caller must have locked the recommendation.
 */
export async function endCorrigendaWithAdoption(
  tx: Transaction,
  recommendationId: string,
  by: string,
  annul: () => Promise<void>,
): Promise<void> {
  const corrigenda = await readCorrigenda(tx, recommendationId);
  await annul();
  if (corrigenda.length === 0) return;
  const text = await tx.findOneByOrFail(Recommendation, { id: recommendationId });
  if (isAdopted(text)) return;
  for (const one of corrigenda)
    if (one.state === CorrigendumState.PROPOSED)
      await settleProposal(tx, one, { state: CorrigendumState.LAPSED, settledById: by });
  await notifyConfirmers(tx, text);
  const newest = new Map<string, Words>();
  for (const { locale, changes } of inForce(corrigenda))
    for (const { paragraphId, after } of changes)
      newest.set(`${locale} ${paragraphId}`, { id: paragraphId ?? text.id, locale, text: after });
  if (newest.size > 0) await replaceWords(tx, text, [...newest.values()], { by });
}
