import type { Transaction } from "../../event-log/transactions.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { Refusal } from "../../platform/kernel/refusal.js";
import { NoticeKind } from "../notices/notice.entity.js";
import { notifyPeople } from "../notices/notify-about-corrections.js";
import { requireAmendable } from "../recommendation/amendments/amendment-checks.js";
import { replaceWords } from "../recommendation/amendments/replace-words.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { requireNotWithGroup } from "../recommendation/require-not-with-group.js";
import { requireNotOver } from "../round-table/access.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { presidingStaffOf } from "../round-table/second-person.js";
import { type CopiedChange, findInCopy, isUncorrected, lockLastCopy } from "./copies.js";
import { CorrigendumState } from "./corrigendum.enums.js";
import { CorrigendumOfOriginIssuedEvent } from "./corrigendum.events.js";
import { readCorrigenda } from "./corrigendum.loaders.js";
import { isAdopted } from "./corrigendum.rules.js";
import type { Corrigendum } from "./corrigendum.types.js";
import { readShownText, type ShownText } from "./shown-text.js";
import { insertProposal, settleProposal } from "./write-corrigendum.js";

/**
 * Carries a corrigendum into the plenary's copy of its text: as a corrigendum if that is adopted, and otherwise in a new version.
 * Returns whether changes are left behind, of which the staff of the plenary are then told. Call it before the corrigendum is in
 * force, with the exclusive lock of the plenary.
 */
export async function carryToCopy(
  tx: Transaction,
  text: Recommendation,
  corrigendum: Corrigendum,
  by: string,
): Promise<boolean> {
  const copy = await lockLastCopy(tx, text.id);
  if (!copy) return false;
  const { id: corrigendumId, locale } = corrigendum;
  const [origin, shown] = [await readShownText(tx, text), await readShownText(tx, copy)];
  const found = await findInCopy(tx, corrigendum, shown);
  const isOpen = await takesChanges(tx, copy, corrigendum);
  const carried = isOpen ? found.filter((one) => isUnchanged(one, corrigendum, origin, shown)) : [];
  if (carried.length > 0 && isAdopted(copy)) await repeat(tx, corrigendum, copy, shown, carried, by);
  else if (carried.length > 0) {
    const words = carried.map(({ change, paragraphId }) => ({
      id: paragraphId ?? copy.id,
      locale,
      text: change.after,
    }));
    await replaceWords(tx, copy, words, { by });
  }
  const { id: recommendationId, roundTableId } = copy;
  tx.publish(CorrigendumOfOriginIssuedEvent, roundTableId, { recommendationId, corrigendumId });
  const isLeftBehind = found.some((one) => !carried.includes(one) && isUncorrected(one, corrigendum, shown));
  if (isLeftBehind) {
    const notice = { kind: NoticeKind.CORRIGENDUM_NOT_CARRIED, roundTableId, recommendationId } as const;
    await notifyPeople(tx, await presidingStaffOf(tx, roundTableId), null, notice);
  }
  return isLeftBehind;
}

async function takesChanges(tx: Transaction, copy: Recommendation, { locale }: Corrigendum): Promise<boolean> {
  // A proposed corrigendum quotes the present words, so they must not change before it is confirmed.
  if (isAdopted(copy))
    return !(await readCorrigenda(tx, copy.id)).some(
      (one) => one.state === CorrigendumState.PROPOSED && one.locale === locale,
    );
  try {
    requireNotOver(await tx.findOneByOrFail(RoundTable, { id: copy.roundTableId }));
    await requireAmendable(tx, copy);
    await requireNotWithGroup(tx, copy);
    return true;
  } catch (error) {
    if (error instanceof Refusal) return false;
    throw error;
  }
}

/** The original counts too: if the plenary has amended it to "six months", then "six mois" has become right. */
function isUnchanged(
  { change, paragraphId }: CopiedChange,
  { locale }: Corrigendum,
  origin: ShownText,
  copy: ShownText,
): boolean {
  return [locale, copy.version.originalLocale].every(
    (one) => copy.wordsAt(paragraphId, one) === origin.wordsAt(change.paragraphId, one),
  );
}

async function repeat(
  tx: Transaction,
  { id: originId, locale, reason, proposedById, proposedAs }: Corrigendum,
  { id: recommendationId, roundTableId }: Recommendation,
  { version }: ShownText,
  carried: readonly CopiedChange[],
  settledById: string,
): Promise<void> {
  const id = uuidv7();
  const changes = carried.map(({ change, paragraphId }) => ({ ...change, paragraphId }));
  const proposal = { id, recommendationId, versionId: version.id, locale, reason, changes, originId };
  await insertProposal(tx, { ...proposal, proposedById, proposedAs });
  await settleProposal(tx, { id, recommendationId, roundTableId }, { state: CorrigendumState.ISSUED, settledById });
}
