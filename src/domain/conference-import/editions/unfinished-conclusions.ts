import { type EntityManager, In } from "typeorm";
import { conclusionsOf } from "../../conclusions/conclusions.loaders.js";
import { readShownText } from "../../corrigenda/shown-text.loaders.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { Action, ActionStatus } from "../../../extensions/follow-up/action.entity.js";

/**
 * Returns the published conclusions of a conference for which at least one country has an action that is neither DONE nor DROPPED,
 * in order. `title` is the original title, with corrigenda. It does not tell which countries these are, or how many.
 */
export async function unfinishedConclusions(
  tx: EntityManager,
  conferenceId: string,
): Promise<Pick<Recommendation, "id" | "symbol" | "title" | "titleTranslations">[]> {
  const [conclusions] = await conclusionsOf({ read: (work) => work(tx) }, [conferenceId]);
  const actions = await tx.find(Action, {
    select: { recommendationId: true },
    where: {
      recommendationId: In(conclusions!.map(({ id }) => id)),
      status: In([ActionStatus.PLANNED, ActionStatus.IN_PROGRESS]),
    },
  });
  const unfinished = new Set(actions.map(({ recommendationId }) => recommendationId));
  const found = [];
  for (const one of conclusions!.filter(({ id }) => unfinished.has(id))) {
    const { title, titleTranslations } = await readShownText(tx, one);
    found.push({ id: one.id, symbol: one.symbol, title, titleTranslations });
  }
  return found;
}
