import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId } from "../../../platform/graphql/input.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { Ballot } from "../../ballot/ballot.entity.js";
import { BallotState } from "../../ballot/ballot.enums.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { NoticeKind } from "../../notices/notice.entity.js";
import { notifyDraftingGroup } from "../../notices/notify.js";
import { requireAmendable } from "../../recommendation/amendments/proposing/amendment-checks.js";
import { Recommendation } from "../../recommendation/recommendation.entity.js";
import { requireNotWithGroup } from "../../recommendation/require-not-with-group.js";
import { refuseInput, refuseState } from "../../refusals.js";
import * as access from "../../round-table/access.js";
import { admissionsOf } from "../../round-table/admission.policy.js";
import { RoundTable, RoundTableState } from "../../round-table/round-table.entity.js";
import { endSitting, type SittingEndHook } from "../../round-table/sitting.service.js";
import { ParagraphFocus } from "../paragraphs.entity.js";
import { endFocusAt } from "../paragraphs.service.js";
import { copyText, takeWordingBack } from "./copy-text.js";
import { createGroupTable } from "./create-group-table.js";
import { DraftingGroup } from "./drafting-group.entity.js";
import { DraftingGroupFormedEvent, DraftingGroupReturnedEvent } from "./drafting-group.events.js";
import type { FormDraftingGroupInput, ReturnFromDraftingGroupInput } from "./drafting-group.inputs.js";

const MEMBERS = { minimum: 2, maximum: 500 };

export class DraftingGroupService {
  constructor(
    private readonly transactions: Transactions,
    private readonly onSittingEnd: SittingEndHook,
  ) {}

  form(viewer: Viewer, input: FormDraftingGroupInput): Promise<DraftingGroup> {
    const originId = requireId(input.recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: origin, ...locked } = await access.lockRow(tx, viewer, Recommendation, originId, "write");
      const { roundTable, admission } = locked;
      const members = requireMembers(input);
      access.requireChair(admission, "Forming a drafting group");
      access.requireOpen(roundTable);
      await requireAmendable(tx, origin);
      await requireNotWithGroup(tx, origin);
      if (await tx.existsBy(DraftingGroup, { roundTableId: roundTable.id }))
        refuseState("TEXT_OF_GROUP", origin, "A drafting group cannot form another one.");

      const groupId = uuidv7();
      const place = await createGroupTable(tx, roundTable, { id: groupId, text: origin, ...members });
      const copyId = uuidv7();
      const admitted: { account_id: string }[] = await tx.query(admissionsOf("t.id = $1"), [groupId]);
      const rechecks = admitted.map(({ account_id }) => account_id);
      tx.publish(DraftingGroupFormedEvent, groupId, { recommendationId: copyId, groupId }, { rechecks });
      const amendmentOrigins = await copyText(tx, origin, { id: copyId, ...place, by: admission.participationId });
      const takenVersion = origin.currentVersion;
      await tx.insert(DraftingGroup, { roundTableId: groupId, originId, copyId, amendmentOrigins, takenVersion });
      await notifyDraftingGroup(tx, groupId, NoticeKind.GROUP_FORMED, { id: copyId, roundTableId: groupId });
      if (await tx.existsBy(ParagraphFocus, { roundTableId: roundTable.id, recommendationId: originId }))
        await endFocusAt(tx, roundTable.id);
      tx.publish(DraftingGroupFormedEvent, roundTable.id, { recommendationId: originId, groupId });
      return tx.findOneByOrFail(DraftingGroup, { roundTableId: groupId });
    });
  }

  /** Safe to repeat. */
  giveBack(viewer: Viewer, input: ReturnFromDraftingGroupInput): Promise<DraftingGroup> {
    const id = requireId(input.recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { group, origin, admission } = await lockGroup(tx, viewer, id);
      const { roundTableId: groupId, copyId } = group;
      access.requireChair(admission, "Giving a text back");
      if (group.returnedAt) return group;
      const isOver = await tx.existsBy(RoundTable, { id: origin.roundTableId, state: RoundTableState.CLOSED });
      const groupTable = await tx.findOneByOrFail(RoundTable, { id: groupId });
      await requireSettledBallots(tx, groupTable);

      // First, because a text that is with a group takes no new version.
      await tx.update(DraftingGroup, { roundTableId: groupId }, { returnedAt: () => "clock_timestamp()" });
      tx.publish(DraftingGroupReturnedEvent, origin.roundTableId, { recommendationId: origin.id, groupId });
      const returnedVersion = isOver ? null : await takeWordingBack(tx, group, origin, admission.participationId);
      await tx.update(DraftingGroup, { roundTableId: groupId }, { returnedVersion });
      tx.publish(DraftingGroupReturnedEvent, groupId, { recommendationId: copyId, groupId });
      await notifyDraftingGroup(tx, groupId, NoticeKind.GROUP_RETURNED, origin);
      await endSitting(tx, groupTable, this.onSittingEnd);
      return tx.findOneByOrFail(DraftingGroup, { roundTableId: groupId });
    });
  }
}

function requireMembers(input: FormDraftingGroupInput): { delegationIds: string[]; chairId: string | null } {
  const { minimum, maximum } = MEMBERS;
  if (input.delegationIds.length < minimum || input.delegationIds.length > maximum)
    refuseInput("VALUE_OUT_OF_RANGE", "delegationIds", `A drafting group has ${minimum} to ${maximum} delegations.`);
  const delegationIds = input.delegationIds.map((id) => requireId(id)).sort();
  requireDistinct("delegationIds", delegationIds, "A delegation is named twice.");
  return { delegationIds, chairId: input.chairId == null ? null : requireId(input.chairId) };
}

/** Locks the last group of a text or copy: both round tables exclusively, in the order of their ids, which protects both texts. */
async function lockGroup(tx: Transaction, viewer: Viewer, id: string) {
  const text = await tx.findOne(Recommendation, { where: { id }, withDeleted: true });
  if (!text || !(await access.findAdmission(tx, viewer, text.roundTableId))) return refuse(new NotFound());
  const where = [{ originId: id }, { copyId: id }];
  const seen = await tx.findOne(DraftingGroup, { where, order: { formedAt: "DESC" } });
  if (!seen && text.removedAt) return refuse(new NotFound());
  if (!seen) return refuseState("NO_DRAFTING_GROUP", text, "No drafting group has this text.");
  const readOrigin = () => tx.findOneOrFail(Recommendation, { where: { id: seen.originId }, withDeleted: true });
  for (const roundTableId of [seen.roundTableId, (await readOrigin()).roundTableId].sort())
    await access.acquireRoundTableLock(tx, roundTableId, "write");
  return {
    admission: (await access.findAdmission(tx, viewer, text.roundTableId)) ?? refuse(new NotFound()),
    group: await tx.findOneByOrFail(DraftingGroup, { roundTableId: seen.roundTableId }),
    origin: await readOrigin(),
  };
}

/** The message is the same for every outcome, because that may still be secret. It names no ballot, which the viewer may not see. */
async function requireSettledBallots(tx: Transaction, { id: roundTableId, state }: RoundTable): Promise<void> {
  const states = (await tx.findBy(Ballot, { roundTableId })).map((ballot) => ballot.state);
  if (states.includes(BallotState.OPEN) || states.includes(BallotState.LOCKING))
    refuseState("BALLOT_OPEN", state, "A ballot of the group is open. Close or cancel it first.");
  if (states.includes(BallotState.CLOSED))
    refuseState("DECISION_NOT_DECLARED", state, "A ballot of the group is closed. Declare its decision first.");
}
