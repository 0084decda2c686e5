import { createHash } from "node:crypto";
import { canonicalJson } from "../../../../platform/kernel/json.js";
import type { Amendment } from "../amendment.entity.js";
import { isInText } from "../amendment.rules.js";
import { changesOf } from "../change.rules.js";
import type { AmendmentPosition } from "./position.entity.js";
import { Stance } from "./position.enums.js";

/** An amendment in one wording. Positions belong to this. */
export interface Wording {
  readonly amendmentId: string;
  readonly wordingHash: string;
}

/**
 * Returns for each amendment the wordings that share its positions, in the order of `all`: its own, and those of the open amendments
 * that make the same change. Otherwise an opposed change could be proposed again, and be agreed under the new number.
 */
export function sharedWordings(all: readonly Amendment[]): Map<string, readonly Wording[]> {
  const adoptedSubs = Map.groupBy(
    all.filter(({ state }) => isInText(state)),
    ({ parentId }) => parentId,
  );
  const groups = Map.groupBy(all, (one) => (one.settledAt === null ? effectOf(one) : one.id));
  return new Map(
    [...groups.values()].flatMap((group) => {
      const wordings = group.map((one) => ({
        amendmentId: one.id,
        wordingHash: hashOf(one, adoptedSubs.get(one.id) ?? []),
      }));
      return group.map(({ id }): [string, Wording[]] => [id, wordings]);
    }),
  );
}

export function hashIn(wordings: readonly Wording[], id: string): string {
  return wordings.find(({ amendmentId }) => amendmentId === id)!.wordingHash;
}

/**
 * Returns the position of each delegation on these wordings, oldest first. Amendments that became equal only later can have different
 * positions of one delegation. Then its opposition counts.
 */
export function positionsOn(wordings: readonly Wording[], rows: readonly AmendmentPosition[]): AmendmentPosition[] {
  const hashes = new Map(wordings.map(({ amendmentId, wordingHash }) => [amendmentId, wordingHash]));
  const current = rows.filter(({ amendmentId, wordingHash }) => hashes.get(amendmentId) === wordingHash);
  return [...Map.groupBy(current, ({ delegationId }) => delegationId).values()]
    .map((own) => own.find(({ stance }) => stance === Stance.OPPOSE) ?? own[0]!)
    .sort(byTime);
}

function byTime(one: AmendmentPosition, other: AmendmentPosition): number {
  return one.takenAt.getTime() - other.takenAt.getTime() || one.delegationId.localeCompare(other.delegationId);
}

/**
 * Only an amendment to it gives an amendment words that its opponents have not seen. Other adoptions move or shorten it, and must not
 * clear an opposition to what remains.
 */
export function hashOf({ id }: Amendment, adoptedSubs: readonly Amendment[]): string {
  const subs = adoptedSubs.map(({ number }) => number);
  return createHash("sha256").update(canonicalJson({ id, subs })).digest("hex");
}

/** Equal for amendments that make the same change. */
export function effectOf(amendment: Amendment): string {
  return JSON.stringify(
    changesOf(amendment).map(({ kind, paragraphId, paragraphKind, parentId, place, levels, text }) => {
      // A place ends with the number of its amendment.
      return [kind, paragraphId, paragraphKind, parentId, place?.slice(0, -1), levels, text];
    }),
  );
}
