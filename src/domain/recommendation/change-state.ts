import { type EntityManager, In, type QueryDeepPartialEntity } from "typeorm";
import { Recommendation, type RecommendationState } from "./recommendation.entity.js";
import { statesBefore } from "./recommendation.rules.js";

/**
 * Changes the state of recommendations, together with the columns that belong to that step. The caller refuses what a
 * person may not do, and publishes the event. So a transition that is not allowed is a bug, and fails the transaction.
 */
export async function changeState(
  tx: EntityManager,
  ids: readonly string[],
  state: RecommendationState,
  columns: QueryDeepPartialEntity<Pick<Recommendation, "proposedAt" | "proposedById" | "removedAt">> = {},
): Promise<void> {
  const where = { id: In(ids), state: In(statesBefore(state)) };
  const { affected } = await tx.update(Recommendation, where, { ...columns, state });
  if (affected !== ids.length) throw new Error(`A recommendation cannot become ${state}: ${ids.join(", ")}.`);
}
