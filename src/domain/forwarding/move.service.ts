import { type EntityManager, In, IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { BallotState } from "../ballot/ballot.enums.js";
import { DraftingGroup } from "../drafting/groups/drafting-group.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { RATES } from "../quotas.rules.js";
import { Recommendation, RecommendationState } from "../recommendation/recommendation.entity.js";
import { isVotable } from "../recommendation/recommendation.rules.js";
import { refuseState } from "../refusals.js";
import { lockRow, requireChair, requireItemNotOver, requireNotOver } from "../round-table/access.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { limitRate } from "../round-table/limit-rate.js";
import { Intervention } from "../speakers-list/intervention.entity.js";
import { InterventionKind } from "../speakers-list/speakers-list.enums.js";
import { RecommendationMovedEvent } from "./forwarding.events.js";
import type { MoveRecommendationInput } from "./forwarding.inputs.js";
import { RecommendationMove } from "./move.entity.js";

/** Runs when a text was moved, with the write lock of its round table. */
export type TextMoveHook = (tx: Transaction, text: Pick<Recommendation, "id" | "roundTableId">) => Promise<void>;

/** Moves a text to another agenda item of its round table. */
export class MoveService {
  constructor(
    private readonly transactions: Transactions,
    private readonly onTextMove: TextMoveHook,
  ) {}

  /** Safe to repeat. */
  async move(viewer: Viewer, input: MoveRecommendationInput): Promise<Recommendation> {
    const id = requireId(input.recommendationId);
    const agendaItemId = requireId(input.agendaItemId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: text, roundTable, admission } = await lockRow(tx, viewer, Recommendation, id, "write");
      requireChair(admission, "Moving a text");
      const item = await tx.findOneBy(AgendaItem, { id: agendaItemId, roundTableId: roundTable.id });
      if (!item) return refuse(new NotFound());
      const previousItemId = text.agendaItemId;
      if (previousItemId === item.id) return text;
      requireNotOver(roundTable);
      await requireMovable(tx, text);
      requireItemNotOver(item);
      await limitRate(tx, admission, "drafting", RATES.drafting);

      await tx.update(Recommendation, { id }, { agendaItemId });
      const move = { id: uuidv7(), recommendationId: id, fromItemId: previousItemId, toItemId: agendaItemId };
      await tx.insert(RecommendationMove, move);
      await this.onTextMove(tx, text);
      tx.publish(RecommendationMovedEvent, roundTable.id, { recommendationId: id, agendaItemId, previousItemId });
      return tx.findOneByOrFail(Recommendation, { id });
    });
  }
}

/** A text stays under the item at which it was decided, and where its vote or an explanation of vote is under way. */
async function requireMovable(tx: EntityManager, text: Recommendation): Promise<void> {
  const { id: recommendationId, state } = text;
  const ballots = await tx.findBy(Ballot, {
    recommendationId,
    state: In([BallotState.OPEN, BallotState.LOCKING, BallotState.CLOSED]),
  });
  const open = ballots.filter(({ closedAt }) => closedAt === null);
  if (open.length > 0)
    refuseState("BALLOT_OPEN", state, "A ballot on this text is open. Close or cancel it first.", open);
  if (!isVotable(state) && state !== RecommendationState.DRAFT)
    refuseState("RECOMMENDATION_STATE", text, `The recommendation is ${state}, so it stays under its agenda item.`);
  if (ballots.length > 0)
    refuseState(
      "DECISION_NOT_DECLARED",
      state,
      "A ballot on this text is closed. Declare its decision first.",
      ballots,
    );
  if (await tx.existsBy(DraftingGroup, { copyId: recommendationId }))
    refuseState("TEXT_OF_GROUP", text, "This is the copy of a drafting group. Move the text at its round table.");
  const kind = InterventionKind.EXPLANATION_OF_VOTE_BEFORE;
  const waiting = await tx.findBy(Intervention, { recommendationId, kind, endedAt: IsNull() });
  if (waiting.length > 0)
    refuseState(
      "EXPLANATIONS_PENDING",
      state,
      "A delegation has asked to explain its vote on this text under its present item. Hear or skip it first.",
      waiting,
    );
}
