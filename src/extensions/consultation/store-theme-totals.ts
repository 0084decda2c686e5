import type { EntityManager } from "typeorm";
import type { Consultation } from "./consultation.entity.js";
import { countAnswers } from "./count-answers.js";
import { totalGroups } from "./tally.rules.js";
import { Theme } from "./theme.entity.js";

/**
 * Replaces the regional groups of the themes by their totals, when TOTALS are published. Agenda items, tables of priorities and
 * the file of the next edition read these groups without asking who the viewer is.
 */
export async function storeThemeTotals(
  tx: EntityManager,
  { id, hasRegionalPreview }: Pick<Consultation, "id" | "hasRegionalPreview">,
): Promise<void> {
  const [counts] = await countAnswers(tx, [id]);
  for (const theme of await tx.findBy(Theme, { consultationId: id }))
    await tx.update(Theme, { id: theme.id }, { groups: totalGroups(counts!.ofTheme(theme.id), hasRegionalPreview) });
}
