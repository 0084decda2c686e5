import type { RequestedAmendment } from "../../recommendation/amendments/proposing/amendment-input.js";
import type { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { isInText, isUnsettled, isWithdrawable } from "../../recommendation/amendments/amendment.rules.js";
import type { AmendmentWithdrawal } from "../../recommendation/amendments/amendment-withdrawal.entity.js";
import { allChangesOf, type AmendmentChange, changesOf } from "../../recommendation/amendments/change.rules.js";
import type { Paragraph } from "../../recommendation/paragraphs.rules.js";
import { readWording } from "../../recommendation/reading/read-text.rules.js";
import type { DraftingGroup } from "../groups/drafting-group.entity.js";
import { requestFor } from "../request-for.rules.js";

export interface Obstacle {
  readonly reason: "AMENDMENT_STATE" | "TEXT_WITH_GROUP" | "AMENDMENT_HAD_BALLOT" | "AMENDMENTS_PENDING";
  readonly message: string;
  readonly objects: readonly Amendment[];
}

interface Ballot {
  readonly amendmentId: string | null;
  readonly state: string;
}

/** Returns why an amendment cannot be corrected; null if it can. `all`, `ballots` and `group` are those of its text. */
export function obstacleToCorrection(
  amendment: Amendment,
  all: readonly Amendment[],
  ballots: readonly Ballot[],
  group: Pick<DraftingGroup, "amendmentOrigins"> | null,
): Obstacle | null {
  const objects = [amendment];
  if (!isWithdrawable(amendment.state))
    return {
      reason: "AMENDMENT_STATE",
      message: `The amendment is ${amendment.state} and cannot be corrected.`,
      objects,
    };
  // A replacement would lose the link to its origin, with the positions of the delegations outside of the group.
  if (group?.amendmentOrigins[amendment.id]) {
    const message = "The amendment came with the text. Correct it at the round table, once the text is back.";
    return { reason: "TEXT_WITH_GROUP", message, objects };
  }
  const subs = all.filter(({ parentId }) => parentId === amendment.id);
  const stands = ({ amendmentId, state }: Ballot): boolean =>
    amendmentId === amendment.id && state !== "CANCELLED" && state !== "ANNULLED";
  if (ballots.some(stands) || subs.some(({ state }) => isInText(state))) {
    const message =
      "There was a decision on these words, so they stay. Withdraw the amendment and propose another one.";
    return { reason: "AMENDMENT_HAD_BALLOT", message, objects };
  }
  const open = subs.filter(({ state }) => isUnsettled(state));
  const message = "There are open amendments to this amendment. They must be decided or withdrawn first.";
  return open.length > 0 ? { reason: "AMENDMENTS_PENDING", message, objects: open } : null;
}

/**
 * Whether staff chose the name of the proposer. What a delegation has sent or corrected itself stays its own, also after staff
 * have corrected a word in it, or the translation desk has worded it.
 */
export function isNamedByStaff(
  amendment: Amendment,
  all: readonly Amendment[],
  withdrawals: readonly AmendmentWithdrawal[],
  proposals: readonly { readonly amendmentId: string | null }[],
): boolean {
  if (!amendment.isEnteredByStaff) return false;
  const earlier = new Map(withdrawals.map(({ replacementId, amendmentId }) => [replacementId, amendmentId]));
  const worded = new Set(proposals.map(({ amendmentId }) => amendmentId));
  const byId = new Map(all.map((one) => [one.id, one]));
  for (let one: Amendment | undefined = amendment; one?.proposedById === amendment.proposedById;) {
    if (!one.isEnteredByStaff || worded.has(one.id)) return false;
    one = byId.get(earlier.get(one.id) ?? "");
  }
  return true;
}

/** Returns the request that proposes an amendment again, with other texts for some of its changes, by their ids. */
export function correctedRequest(
  amendment: Amendment,
  paragraphs: readonly Paragraph[],
  texts: ReadonlyMap<string, string>,
): RequestedAmendment {
  const changes = changesOf(amendment);
  const requests = changes.map((change) => {
    const request = requestFor(change, paragraphs);
    const text = texts.get(change.id);
    if (text === undefined) return request;
    const own = paragraphs.filter(({ id }) => id === change.paragraphId).map((one) => one.text);
    const hasSameParts = readWording(text, own).length === readWording(change.text!, own).length;
    return { ...request, text, levels: hasSameParts ? request.levels : null };
  });
  return { parentId: amendment.parentId, parentChangeId: changes[0]!.parentId, changes: requests };
}

/** Returns the changes of the replacement. What adopted amendments contradict in an unchanged one still needs a ruling. */
export function withContradictions(earlier: Amendment, proposed: readonly AmendmentChange[]): AmendmentChange[] {
  const before = changesOf(earlier);
  const kept = proposed.map((one, index) =>
    one.text === before[index]!.text ? { ...one, edits: before[index]!.edits } : one,
  );
  return [...kept, ...allChangesOf(earlier).filter(({ lost }) => lost)];
}
