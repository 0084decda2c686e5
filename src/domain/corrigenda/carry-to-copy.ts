import type { Transaction } from "../../event-log/transactions.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { Refusal } from "../../platform/kernel/refusal.js";
import { NoticeKind } from "../notices/notice.entity.js";
import { notifyPeople } from "../notices/notify-about-corrections.js";
import { requireAmendable } from "../recommendation/amendments/proposing/amendment-checks.js";
import { replaceWords } from "../recommendation/amendments/proposing/replace-words.js";
import { Conformity } from "../recommendation/versions/recommendation-version.entity.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { isAdopted } from "../recommendation/recommendation.rules.js";
import { requireNotWithGroup } from "../recommendation/require-not-with-group.js";
import { requireNotOver } from "../round-table/access.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { presidingStaffOf } from "../round-table/second-person.js";
import { type CopiedChange, findInCopy, isUncorrected, lockLastCopy } from "./copies.js";
import { CorrigendumState } from "./corrigendum.enums.js";
import { CorrigendumOfOriginIssuedEvent } from "./corrigendum.events.js";
import { readCorrigenda } from "./corrigendum.loaders.js";
import type { Corrigendum } from "./corrigendum.types.js";
import { readShownText } from "./shown-text.loaders.js";
import type { ShownText } from "./shown-text.js";
import { insertProposal, settleProposal } from "./write-corrigendum.js";

/**
 * Carries a corrigendum into the plenary's copy of its text: as a corrigendum if that is adopted, and otherwise in a new version.
 * The staff of the plenary are told either way. Returns whether changes are left behind. Call it before the corrigendum is in force,
 * with the exclusive lock of the plenary.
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
  const isMissing = ({ paragraphId }: CopiedChange): boolean => shown.wordsAt(paragraphId, locale) === undefined;
  const fits = (change: CopiedChange): boolean =>
    isUnchanged(change, shown.version.originalLocale, origin, shown) &&
    (isUnchanged(change, locale, origin, shown) || (!isAdopted(copy) && isMissing(change)));
  const carried = isOpen ? found.filter(fits) : [];
  if (carried.length > 0 && isAdopted(copy)) await repeat(tx, corrigendum, copy, shown, carried, by);
  else if (carried.length > 0) {
    const words = carried.map(({ change, paragraphId }) => ({
      id: paragraphId ?? copy.id,
      locale,
      text: change.after,
    }));
    // These take the place of words that an earlier corrigendum to the original has outdated, so they must be checked.
    const isNew = carried.some((change) => isMissing(change) && !isUnchanged(change, locale, origin, shown));
    const languages = isNew ? [{ locale, conformity: Conformity.DRAFT, filedById: by }] : [];
    await replaceWords(tx, copy, words, { by, languages });
  }
  const { id: recommendationId, roundTableId } = copy;
  tx.publish(CorrigendumOfOriginIssuedEvent, roundTableId, { recommendationId, corrigendumId });
  const isLeftBehind = found.some((one) => !carried.includes(one) && isUncorrected(one, corrigendum, shown));
  const staffIds = await presidingStaffOf(tx, roundTableId);
  const about = { roundTableId, recommendationId };
  if (carried.length > 0) await notifyPeople(tx, staffIds, by, { ...about, kind: NoticeKind.CORRIGENDUM_CARRIED });
  if (isLeftBehind) await notifyPeople(tx, staffIds, null, { ...about, kind: NoticeKind.CORRIGENDUM_NOT_CARRIED });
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

/** The original must be unchanged too: if the plenary has amended it to "six months", then "six mois" has become right. */
function isUnchanged(
  { change, paragraphId }: CopiedChange,
  locale: Locale,
  origin: ShownText,
  copy: ShownText,
): boolean {
  return copy.wordsAt(paragraphId, locale) === origin.wordsAt(change.paragraphId, locale);
}

async function repeat(
  tx: Transaction,
  { id: originId, locale, reason, proposedById, proposedAs, proposedAt }: Corrigendum,
  { id: recommendationId, roundTableId }: Recommendation,
  { version }: ShownText,
  carried: readonly CopiedChange[],
  settledById: string,
): Promise<void> {
  const id = uuidv7();
  const changes = carried.map(({ change, paragraphId }) => ({ ...change, paragraphId }));
  const proposal = { id, recommendationId, versionId: version.id, locale, reason, changes, originId };
  await insertProposal(tx, { ...proposal, proposedById, proposedAs, proposedAt });
  await settleProposal(tx, { id, recommendationId, roundTableId }, { state: CorrigendumState.ISSUED, settledById });
}
