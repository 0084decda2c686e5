import type { EntityManager } from "typeorm";
import type { Transactions } from "../../../event-log/transactions.js";
import { requireId, requireIdempotencyKey } from "../../../platform/graphql/input.js";
import { NotFound, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { Conference } from "../../conference/conference.entity.js";
import { RuleSet } from "../../conference/rule-set.entity.js";
import { claimIdempotencyKey } from "../../identity/idempotency.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { notifyAboutAmendment, notifyEnteredForDelegation } from "../../notices/notify.js";
import { RATES } from "../../quotas.rules.js";
import { refuseInput } from "../../refusals.js";
import { lockRow, requireOpen } from "../../round-table/access.js";
import { requireActingDelegation } from "../../round-table/acting-delegation.js";
import { limitRate } from "../../round-table/limit-rate.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import { Recommendation } from "../recommendation.entity.js";
import { citedBy } from "../references.rules.js";
import { MAX_TEXT_LENGTH } from "../paragraphs.rules.js";
import { readCurrentText } from "../text-versions.js";
import { requireAmendable } from "./amendment-checks.js";
import { idempotentInput, type RequestedAmendment, requireAmendment } from "./amendment-input.js";
import { nextNumber, requireRoomForWords, requireWithinLimits } from "./amendment-limits.js";
import { AMENDMENT_ROWS } from "./amendment.audit.js";
import { Amendment } from "./amendment.entity.js";
import { AmendmentState } from "./amendment.enums.js";
import { AmendmentProposedEvent, idsOf } from "./amendment.events.js";
import { isWithdrawable } from "./amendment.rules.js";
import { applyChanges } from "./apply-amendment.rules.js";
import { type AmendmentChange, changesOf, columnsFor, paragraphsWrittenBy, wordingOf } from "./change.rules.js";
import { startPositions } from "./positions/stored-positions.js";
import type { ProposeAmendmentInput } from "./propose-amendment.mutations.js";
import { proposedChanges, proposedSubChange } from "./proposed-changes.js";
import { unsettledAmendments } from "./settle-amendments.js";
import { withTitle } from "./title.rules.js";

export class AmendmentProposalService {
  constructor(private readonly transactions: Transactions) {}

  /** Proposes an amendment. The round table must be open. */
  async propose(viewer: Viewer, input: ProposeAmendmentInput): Promise<Amendment> {
    const recommendationId = requireId(input.recommendationId);
    const key = requireIdempotencyKey(input.idempotencyKey);
    return this.transactions.run(viewer, async (tx) => {
      const { row: recommendation, ...access } = await lockRow(tx, viewer, Recommendation, recommendationId);
      const { roundTable, admission } = access;
      if (input.parentId != null) await requireParentExists(tx, recommendationId, requireId(input.parentId));
      // Checked only after locking: a viewer who is not admitted must always get `NotFound`.
      const requested = requireAmendment(input);
      const id = uuidv7();
      const onBehalfOfId = input.onBehalfOfId == null ? null : requireId(input.onBehalfOfId);
      const hashedInput = {
        ...idempotentInput(recommendationId, input.expectedVersion, requested),
        ...(onBehalfOfId && { onBehalfOfId }),
      };
      const earlierId = await claimIdempotencyKey(tx, viewer, "proposeAmendment", key, hashedInput, id);
      if (earlierId) return tx.findOneByOrFail(Amendment, { id: earlierId });
      const acting = await requireActingDelegation(tx, admission, onBehalfOfId, "propose amendments");
      const { delegationId, isByStaff } = acting;
      requireOpen(roundTable);
      await requireAmendable(tx, recommendation);
      if (recommendation.currentVersion !== input.expectedVersion)
        refuse(new StaleVersion(recommendation.currentVersion));
      const number = await nextNumber(tx, recommendation, delegationId);
      await limitRate(tx, admission, "drafting", RATES.drafting);
      const { columns, count } = await checkAgainstText(tx, roundTable, recommendation, { id, number }, requested);
      await requireRoomForWords(tx, recommendationId, delegationId, {
        text: columns.text,
        changes: count,
      });
      await tx.insert(Amendment, {
        ...columns,
        roundTableId: roundTable.id,
        number,
        baseVersion: recommendation.currentVersion,
        state: AmendmentState.PROPOSED,
        proposedById: delegationId,
        submittedById: admission.participationId,
        isEnteredByStaff: isByStaff,
      });
      await tx.audit(AMENDMENT_ROWS, { id });
      const amendment = await tx.findOneByOrFail(Amendment, { id });
      await startPositions(tx, amendment);
      await notifyAboutAmendment(tx, amendment);
      if (isByStaff) await notifyEnteredForDelegation(tx, roundTable.id, delegationId, { amendmentId: id });
      const payload = { ...idsOf(amendment), ...(isByStaff && { onBehalfOfId: delegationId }) };
      tx.publish(AmendmentProposedEvent, roundTable.id, payload);
      return amendment;
    });
  }
}

/** Checks an amendment against the current text and the open amendments. Returns the columns that say what it does. */
async function checkAgainstText(
  tx: EntityManager,
  roundTable: RoundTable,
  recommendation: Recommendation,
  identity: Pick<Amendment, "id" | "number">,
  requested: RequestedAmendment,
) {
  const { version, paragraphs: body } = await readCurrentText(tx, recommendation);
  const open = await unsettledAmendments(tx, recommendation.id);
  const text = { paragraphs: withTitle(body, recommendation.id, version.title), pending: open.flatMap(changesOf) };
  const { parentId } = requested;
  if (parentId !== null) await requireSubAmendments(tx, roundTable);
  const proposed =
    parentId === null
      ? proposedChanges(text, identity, requested.changes)
      : [proposedSubChange(text, identity, requested.changes[0]!, requireParent(open, requested))];
  const changes = proposed.map(({ change }) => change);
  requireWithinLimits(text.paragraphs, text.pending, changes);
  // The table expects a text exactly if the kind has one.
  const leading = Math.max(
    0,
    changes.findIndex((change) => change.text !== null),
  );
  const { kind, paragraphId, paragraphKind, place } = changes[leading]!;
  const row = {
    id: identity.id,
    recommendationId: recommendation.id,
    kind,
    paragraphId,
    afterParagraphId: requested.changes[leading]!.afterParagraphId,
    paragraphKind,
    place: place && [...place],
    parentId,
    text: wordingOf(proposed.map(({ sent }) => ({ text: sent }))),
  };
  if ([...(row.text ?? "")].length > MAX_TEXT_LENGTH)
    refuseInput("VALUE_TOO_LONG", "text", `The amendment has more than ${MAX_TEXT_LENGTH} characters.`);
  const written =
    parentId === null ? changes.flatMap((one) => (one.text === null ? [] : paragraphsWrittenBy(one))) : [];
  const after = {
    paragraphs: applyChanges(body, parentId === null ? changes : []),
    locale: version.originalLocale,
    meant: [],
  };
  const cited = citedBy(after, new Set(written.map(({ id }) => id)));
  return { columns: { ...row, ...columnsFor(row, changes), cited }, count: changes.length };
}

/** Throws `NotFound` if the amendment to amend does not belong to this recommendation. */
async function requireParentExists(tx: EntityManager, recommendationId: string, id: string): Promise<void> {
  const found = await tx.findOneBy(Amendment, { id, recommendationId });
  if (!found) refuse(new NotFound());
}

async function requireSubAmendments(tx: EntityManager, roundTable: RoundTable): Promise<void> {
  const conference = await tx.findOneByOrFail(Conference, { id: roundTable.conferenceId });
  const { rules } = await tx.findOneByOrFail(RuleSet, { id: conference.ruleSetId });
  if (!rules.texts.subAmendments)
    refuseInput(
      "SUB_AMENDMENTS_NOT_ALLOWED",
      "parentId",
      "The rules of this conference do not allow amendments to amendments.",
    );
}

/** Returns the change that is to be amended. Throws `InvalidInput` if this is not possible. */
function requireParent(
  pending: readonly Amendment[],
  { parentId, parentChangeId }: RequestedAmendment,
): AmendmentChange {
  const parent = pending.find(({ id }) => id === parentId);
  if (!parent || !isWithdrawable(parent.state))
    return refuseInput(
      "AMENDMENT_STATE",
      "parentId",
      "This amendment can no longer be amended: it is put to the vote or already settled.",
      parent && [parent],
    );
  if (parent.parentId !== null)
    refuseInput(
      "SUB_AMENDMENTS_NOT_ALLOWED",
      "parentId",
      "This amendment already amends another one. Only one level is possible.",
      [parent],
    );
  const worded = changesOf(parent).filter(({ text }) => text !== null);
  if (worded.length === 0)
    refuseInput("AMENDMENT_HAS_NO_TEXT", "parentId", `A ${parent.kind} amendment has no text that could be amended.`, [
      parent,
    ]);
  if (parentChangeId === null && worded.length > 1)
    refuseInput("VALUE_MISSING", "parentChangeId", "That amendment has several changes. Say which one this amends.");
  return (
    worded.find(({ id }) => id === (parentChangeId ?? id)) ??
    refuseInput("VALUE_UNKNOWN", "parentChangeId", "That amendment has no change with this id and a text.")
  );
}
