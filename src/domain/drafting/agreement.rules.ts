import type { Ballot } from "../ballot/ballot.entity.js";
import type { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { isWithdrawable } from "../recommendation/amendments/amendment.rules.js";
import { contradictionsOf } from "../recommendation/amendments/contradictions.rules.js";
import type { EditorialCorrection } from "./corrections/editorial-correction.entity.js";

export interface Obstacle {
  readonly reason: "AMENDMENT_STATE" | "AMENDMENT_OPPOSED" | "AMENDMENT_CONTRADICTED" | "AMENDMENTS_PENDING";
  readonly message: string;
  readonly objects: readonly { readonly id: string }[];
}

/** Returns why an amendment cannot be agreed without a vote; null if it can. `all` are the amendments to the same text. */
export function obstacleToAgreement(
  amendment: Amendment,
  all: readonly Amendment[],
  opponentIds: readonly string[],
): Obstacle | null {
  const objects = [amendment];
  if (!isWithdrawable(amendment.state))
    return { reason: "AMENDMENT_STATE", message: `The amendment is ${amendment.state} and cannot be agreed.`, objects };
  if (opponentIds.length > 0) {
    const message = "A delegation opposes the amendment. Put it to the vote instead.";
    return { reason: "AMENDMENT_OPPOSED", message, objects: opponentIds.map((id) => ({ id })) };
  }
  if (contradictionsOf(amendment, all).length > 0) {
    const message = "An adopted amendment contradicts this one. Rule on that, or put it to the vote.";
    return { reason: "AMENDMENT_CONTRADICTED", message, objects };
  }
  const subs = all.filter(({ parentId, settledAt }) => parentId === amendment.id && settledAt === null);
  const message = "There are open amendments to this amendment. They must be decided or withdrawn first.";
  return subs.length > 0 ? { reason: "AMENDMENTS_PENDING", message, objects: subs } : null;
}

/** Returns the newest version that neither an editorial correction nor its undoing has created. */
export function lastChangedVersion(currentVersion: number, corrections: readonly EditorialCorrection[]): number {
  const editorial = new Set(
    corrections.flatMap(({ version, undoneAt }) => (undoneAt ? [version, version + 1] : version)),
  );
  let version = currentVersion;
  while (editorial.has(version)) version -= 1;
  return version;
}

/** Whether only editorial corrections have followed an agreement. An amendment to an amendment creates no version. */
export function isLastChange(ballot: Ballot, { parentId }: Amendment, changedVersion: number): boolean {
  return changedVersion <= ballot.versionNumber + (parentId === null ? 1 : 0);
}
