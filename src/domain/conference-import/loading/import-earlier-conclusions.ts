import type { EntityManager } from "typeorm";
import { DataRejected, insertInBatches } from "../../../platform/database/batch-insert.js";
import { AgendaConclusion } from "../../../extensions/follow-up/agenda-conclusion.entity.js";
import { earlierConclusionsOf } from "../../conclusions/earlier-conclusions.js";
import type { Path } from "../../conference/checks/problem.rules.js";
import { AGENDA } from "../file/sentences/programme.rules.js";

/** An imported agenda item. */
interface ImportedItem {
  readonly path: Path;
  readonly row: { readonly id: string };
  /** Symbols, such as HNCB/12/PLEN/R.1. */
  readonly earlierConclusions: readonly string[];
}

/**
 * Lets agenda items name conclusions of earlier conferences of the series. Throws `DataRejected` with the place of the first symbol
 * that is not one of them.
 */
export async function importEarlierConclusions(
  tx: EntityManager,
  conferenceId: string,
  items: readonly ImportedItem[],
): Promise<void> {
  if (items.every(({ earlierConclusions }) => earlierConclusions.length === 0)) return;
  const [conclusions] = await earlierConclusionsOf({ read: (work) => work(tx) }, [conferenceId]);
  const ids = new Map(conclusions!.map(({ symbol, id }) => [symbol, id]));
  const rows = items.flatMap(({ path, row: { id: agendaItemId }, earlierConclusions }) =>
    earlierConclusions.map((symbol, index) => {
      const place = [...path, "earlierConclusions", index];
      const recommendationId = ids.get(symbol);
      if (recommendationId === undefined) throw new DataRejected(place, AGENDA.unknownConclusion);
      return { path: place, row: { agendaItemId, recommendationId } };
    }),
  );
  await insertInBatches(tx, AgendaConclusion, rows);
}
