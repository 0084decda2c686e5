import type { Transaction } from "../../../event-log/transactions.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { Refusal } from "../../../platform/kernel/refusal.js";
import type { RequestedAmendment } from "../../recommendation/amendments/proposing/amendment-input.js";
import { nextNumber, requireRoomForAmendment } from "../../recommendation/amendments/proposing/amendment-limits.js";
import type { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { changesOf } from "../../recommendation/amendments/change.rules.js";
import { checkAgainstText } from "../../recommendation/amendments/proposing/check-against-text.js";
import { insertAmendment } from "../../recommendation/amendments/proposing/insert-amendment.js";
import {
  copyPositions,
  readPositions,
  readSharedWordings,
} from "../../recommendation/amendments/positions/stored-positions.js";
import { unsettledAmendments } from "../../recommendation/amendments/adoption/settle-amendments.js";
import { Recommendation } from "../../recommendation/recommendation.entity.js";
import { type CurrentText, readCurrentText } from "../../recommendation/versions/text-versions.js";
import { requestFor } from "../request-for.rules.js";

interface Route {
  readonly from: Recommendation;
  /** A text with the same paragraphs. */
  readonly toId: string;
  /** The amendments that it has already, by the ids of those to `from`. Amendments to these go there. */
  readonly counterparts: ReadonlyMap<string, string>;
}

/**
 * Proposes open amendments again to another text, with the positions of the delegations that are seated there. Returns the new ones
 * by the ids of the old. One that could not be proposed to that text today, for example above a quota, is left out: a refusal
 * would keep the text with the group for ever.
 */
export async function carryAmendments(
  tx: Transaction,
  amendments: readonly Amendment[],
  { from, toId, counterparts }: Route,
): Promise<Map<string, Amendment>> {
  const to = await tx.findOneByOrFail(Recommendation, { id: toId });
  const [source, target] = [await readCurrentText(tx, from), await readCurrentText(tx, to)];
  const [parents, open] = [await unsettledAmendments(tx, from.id), await unsettledAmendments(tx, toId)];
  const carried = new Map<string, Amendment>();
  for (const amendment of amendments) {
    const { id, parentId } = amendment;
    const changes = changesOf(amendment).map((change) => ({
      ...requestFor(change, source.paragraphs),
      ...(change.paragraphId === from.id && { paragraphId: toId }), // the title
    }));
    const newParentId = parentId && (carried.get(parentId)?.id ?? counterparts.get(parentId));
    const parent = open.find((one) => one.id === newParentId);
    if (parentId !== null && !parent) continue;
    const parentChangeId = parent ? sameChangeIn(parent, amendment, parents) : null;
    const requested = { parentId: parent?.id ?? null, parentChangeId, changes };
    const added = await proposeAgain(tx, { to, target, open }, amendment, requested);
    if (!added) continue;
    await copyPositions(tx, await readPositions(tx, await readSharedWordings(tx, id)), added.id);
    open.push(added);
    carried.set(id, added);
  }
  return carried;
}

/** Returns the id of the change of `newParent` that stands where the one that `sub` amends stands in its own parent. */
function sameChangeIn(newParent: Amendment, sub: Amendment, parents: readonly Amendment[]): string | null {
  const amended = changesOf(sub)[0]!.parentId;
  const index = changesOf(parents.find(({ id }) => id === sub.parentId)!).findIndex(({ id }) => id === amended);
  return changesOf(newParent)[index]?.id ?? null;
}

async function proposeAgain(
  tx: Transaction,
  { to, target, open }: { to: Recommendation; target: CurrentText; open: readonly Amendment[] },
  { state, proposedById, submittedById, isEnteredByStaff }: Amendment,
  requested: RequestedAmendment,
): Promise<Amendment | null> {
  const id = uuidv7();
  let checked, number;
  try {
    number = await nextNumber(tx, to.id);
    checked = checkAgainstText(target, open, { id, number, proposedById }, requested);
    await requireRoomForAmendment(tx, to, proposedById, checked);
  } catch (error) {
    if (error instanceof Refusal) return null;
    throw error;
  }
  return insertAmendment(tx, to, { ...checked.columns, number, state, proposedById, submittedById, isEnteredByStaff });
}
