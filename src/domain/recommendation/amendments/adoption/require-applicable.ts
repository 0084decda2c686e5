import type { EntityManager } from "typeorm";
import { DraftingGroup } from "../../../drafting/groups/drafting-group.entity.js";
import { refuseState } from "../../../refusals.js";
import { paragraphName } from "../../paragraphs/paragraph-name.rules.js";
import type { Recommendation } from "../../recommendation.entity.js";
import { MAX_TITLE_LENGTH } from "../../text-input.js";
import { MAX_AMENDED_PARAGRAPHS } from "../proposing/amendment-limits.js";
import { Amendment } from "../amendment.entity.js";
import { AmendmentState } from "../amendment.enums.js";
import { applyChanges, MAX_AMENDED_CHARACTERS } from "./apply-amendment.rules.js";
import { changesOf } from "../change.rules.js";
import { readAmendedText } from "./settle-amendments.js";
import { titleIn, withoutTitle } from "../title.rules.js";

/**
 * Throws `InvalidState` if the text with this amendment could not be stored. Other adoptions and annulments can cause that,
 * and it must show before the vote, because a ballot must always be able to close.
 */
export async function requireApplicable(
  tx: EntityManager,
  recommendation: Recommendation,
  amendment: Amendment,
): Promise<void> {
  await requireNotWithdrawnAtOrigin(tx, amendment);
  if (amendment.parentId !== null) return;
  const after = applyChanges(await readAmendedText(tx, recommendation), changesOf(amendment));
  const refuseBecause = (result: string): never =>
    refuseState("AMENDMENT_NOT_APPLICABLE", amendment, `With what was decided since its proposal, ${result}.`);
  const empty = after.find(({ text }) => text.trim() === "");
  if (empty) refuseBecause(`${paragraphName(after, empty.id)} would be empty`);
  if (withoutTitle(after).length === 0 || !after.at(-1)!.isTitle) refuseBecause("no text would remain");
  if ([...titleIn(after)].length > MAX_TITLE_LENGTH)
    refuseBecause(`the title would have more than ${MAX_TITLE_LENGTH} characters`);
  const body = withoutTitle(after);
  if (body.length > MAX_AMENDED_PARAGRAPHS)
    refuseBecause(`the text would have more than ${MAX_AMENDED_PARAGRAPHS} paragraphs`);
  if (body.reduce((sum, { text }) => sum + text.length, 0) > MAX_AMENDED_CHARACTERS)
    refuseBecause(`the text would have more than ${MAX_AMENDED_CHARACTERS} characters`);
}

/** A delegation outside of a drafting group cannot reach the group's copy of its amendment. */
async function requireNotWithdrawnAtOrigin(tx: EntityManager, amendment: Amendment): Promise<void> {
  const group = await tx.findOneBy(DraftingGroup, { copyId: amendment.recommendationId });
  const id = group?.amendmentOrigins[amendment.id];
  if (id && (await tx.existsBy(Amendment, { id, state: AmendmentState.WITHDRAWN })))
    refuseState("WITHDRAWN_AT_ORIGIN", amendment, "Its delegation has withdrawn the amendment at the round table.");
}
