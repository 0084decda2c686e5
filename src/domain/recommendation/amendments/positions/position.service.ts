import type { Transaction, Transactions } from "../../../../event-log/transactions.js";
import { inOneRoundTrip, queryPrepared } from "../../../../platform/database/prepared-statements.js";
import { NotFound } from "../../../../platform/graphql/domain-errors.js";
import { requireId } from "../../../../platform/graphql/input.js";
import { findIn } from "../../../../platform/graphql/row-loaders.js";
import { refuse } from "../../../../platform/kernel/refusal.js";
import type { Viewer } from "../../../identity/viewer.policy.js";
import { RATES } from "../../../quotas.rules.js";
import { refuseState } from "../../../refusals.js";
import { requireReplaces, requireSeen } from "../../../require-seen.js";
import { requireNotOver } from "../../../round-table/access.js";
import { readSeatedMembers, requireActingAmong } from "../../../round-table/acting-delegation.js";
import { readPresenceCheck, withCheckIn } from "../../../round-table/attendance/automatic-check-in.js";
import { lockRates } from "../../../round-table/limit-rate.js";
import { ownDelegationIds, type Recorder, type RoomBatch, RoomQueue } from "../../../round-table/room-queue.js";
import { wordingGuard } from "../amendment-guards.js";
import { Amendment } from "../amendment.entity.js";
import { shownAmendmentById } from "../amendment.loaders.js";
import { isWithdrawable } from "../amendment.rules.js";
import { lockPositions, type NewPosition } from "./lock-positions.js";
import type { Stance } from "./position.enums.js";
import { PositionTakenEvent } from "./position.events.js";
import type { TakePositionInput } from "./position.inputs.js";
import { readSharedWordings } from "./stored-positions.js";

interface SentPosition {
  readonly onBehalfOfId: string | null;
  readonly stance: Stance | null;
  readonly wordingHash: string | null;
  readonly expectedStance: Stance | null | undefined;
}

/** Positions take the shared lock of the round table and an agreement the exclusive one, so it sees every opposition before it. */
export class PositionService {
  private readonly queue: RoomQueue<SentPosition, Amendment>;

  constructor(private readonly transactions: Transactions) {
    this.queue = new RoomQueue(transactions, { subject: Amendment, prepare: preparePositions });
  }

  /** Replaces the earlier position of the delegation. Safe to repeat. */
  take(viewer: Viewer, input: TakePositionInput): Promise<Amendment> {
    const position = {
      onBehalfOfId: input.onBehalfOfId == null ? null : requireId(input.onBehalfOfId),
      stance: input.stance ?? null,
      wordingHash: input.wordingHash ?? null,
      expectedStance: input.expectedStance,
    };
    return withCheckIn(this.transactions, viewer, () => this.queue.run(viewer, requireId(input.amendmentId), position));
  }
}

const LOCK_TEXT =
  "SELECT FROM recommendation WHERE id = (SELECT recommendation_id FROM amendment WHERE id = $1) FOR SHARE";

async function preparePositions(
  tx: Transaction,
  { subjectId: id, roundTable, requests }: RoomBatch<SentPosition>,
): Promise<Recorder<SentPosition, Amendment>> {
  // Waits for a proposal or withdrawal of the same change, which copies the opposition.
  await queryPrepared(tx, "share_amended_text", LOCK_TEXT, [id]);
  const amendment = (await findIn(tx, shownAmendmentById, id)) ?? refuse(new NotFound());
  const wordings = await readSharedWordings(tx, id);
  const namedIds = requests.flatMap(({ item }) => item.onBehalfOfId ?? []);
  const seatedIds = await readSeatedMembers(tx, roundTable.id, namedIds);
  const rates = await lockRates(tx, requests, "positions", RATES.positions);
  const delegationIds = [...ownDelegationIds(requests), ...seatedIds];
  const [positions, requirePresent] = await inOneRoundTrip([
    lockPositions(tx, wordings, delegationIds),
    readPresenceCheck(tx, roundTable.id, delegationIds),
  ]);
  const taken: (NewPosition & { by: string })[] = [];
  return {
    decide({ accountId, admission, item: { onBehalfOfId, stance, wordingHash, expectedStance } }) {
      const { delegationId, isByStaff } = requireActingAmong(seatedIds, admission, onBehalfOfId, "take a position");
      if (stance !== null || wordingHash !== null) requireSeen(wordingGuard(wordings, amendment, wordingHash));
      rates.check(admission);
      const position = { delegationId, stance, isNotedByStaff: isByStaff };
      // A retry succeeds also after the decision.
      if (!positions.has(position)) {
        requireNotOver(roundTable);
        if (!isWithdrawable(amendment.state))
          refuseState(
            "AMENDMENT_STATE",
            amendment,
            `The amendment is ${amendment.state}, and takes no more positions.`,
          );
        requireReplaces("expectedStance", expectedStance, positions.stanceOf(delegationId));
        if (stance !== null) requirePresent({ delegationId, admission });
        positions.set(position);
        taken.push({ ...position, by: accountId });
      }
      rates.count(admission);
      return amendment;
    },
    async write() {
      await rates.write();
      await positions.write();
      const { recommendationId } = amendment;
      const amendmentIds = wordings.map(({ amendmentId }) => amendmentId);
      // Queries list positions of the same moment in this order, and a screen that follows the events must agree.
      taken.sort((a, b) => a.delegationId.localeCompare(b.delegationId));
      for (const { by, ...position } of taken)
        tx.publish(PositionTakenEvent, roundTable.id, { recommendationId, amendmentIds, ...position }, { by });
    },
  };
}
