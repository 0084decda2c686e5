import type { Transactions } from "../../../../event-log/transactions.js";
import { queryPrepared } from "../../../../platform/database/prepared-statements.js";
import { NotFound } from "../../../../platform/graphql/domain-errors.js";
import { requireId } from "../../../../platform/graphql/input.js";
import { findIn } from "../../../../platform/graphql/row-loaders.js";
import { refuse } from "../../../../platform/kernel/refusal.js";
import type { Viewer } from "../../../identity/viewer.policy.js";
import { RATES } from "../../../quotas.rules.js";
import { refuseState } from "../../../refusals.js";
import { lockRoundTable, requireNotOver } from "../../../round-table/access.js";
import { requireActingDelegation } from "../../../round-table/acting-delegation.js";
import { limitRate } from "../../../round-table/limit-rate.js";
import type { Amendment } from "../amendment.entity.js";
import { shownAmendmentById } from "../amendment.loaders.js";
import { isWithdrawable } from "../amendment.rules.js";
import { PositionTakenEvent } from "./position.events.js";
import type { TakePositionInput } from "./position.inputs.js";
import { readSharedWordings, requireWording, writePosition } from "./stored-positions.js";

const LOCK_TEXT = "SELECT FROM recommendation WHERE id = $1 FOR SHARE";

/** Positions take the shared lock of the round table and an agreement the exclusive one, so it sees every opposition before it. */
export class PositionService {
  constructor(private readonly transactions: Transactions) {}

  /** Replaces the earlier position of the delegation. Safe to repeat. */
  take(viewer: Viewer, input: TakePositionInput): Promise<Amendment> {
    const id = requireId(input.amendmentId);
    const onBehalfOfId = input.onBehalfOfId == null ? null : requireId(input.onBehalfOfId);
    const stance = input.stance ?? null;
    return this.transactions.run(viewer, async (tx) => {
      const seen = (await findIn(tx, shownAmendmentById, id)) ?? refuse(new NotFound());
      const { roundTable, admission } = await lockRoundTable(tx, viewer, seen.roundTableId);
      const acting = await requireActingDelegation(tx, admission, onBehalfOfId, "take a position");
      // Waits for a proposal or withdrawal of the same change, which copies the opposition.
      await queryPrepared(tx, "share_recommendation", LOCK_TEXT, [seen.recommendationId]);
      const amendment = (await findIn(tx, shownAmendmentById, id)) ?? refuse(new NotFound());
      const wordings = await readSharedWordings(tx, id);
      requireWording(wordings, amendment, input.wordingHash);
      await limitRate(tx, admission, "positions", RATES.positions);
      if (!(await writePosition(tx, wordings, acting, stance))) return amendment; // also a retry after the decision
      requireNotOver(roundTable);
      if (!isWithdrawable(amendment.state))
        refuseState("AMENDMENT_STATE", amendment, `The amendment is ${amendment.state}, and takes no more positions.`);
      tx.publish(PositionTakenEvent, roundTable.id, {
        recommendationId: amendment.recommendationId,
        amendmentIds: wordings.map(({ amendmentId }) => amendmentId),
        delegationId: acting.delegationId,
        stance,
        isNotedByStaff: acting.isByStaff,
      });
      return amendment;
    });
  }
}
