import type { EntityManager } from "typeorm";
import { type Consultation, PublishedFigures } from "./consultation.entity.js";
import { countAnswers } from "./count-answers.js";
import { totalGroups } from "./tally.rules.js";
import { optionGroups } from "./theme-groups.rules.js";
import { Theme } from "./theme.entity.js";

/**
 * Stores the groups of the themes as they are published. Agenda items, tables of priorities and the file of the next edition read
 * them without asking who the viewer is.
 */
export async function storePublishedGroups(
  tx: EntityManager,
  { id, hasRegionalPreview }: Pick<Consultation, "id" | "hasRegionalPreview">,
  figures: PublishedFigures,
): Promise<void> {
  const [counts] = await countAnswers(tx, [id]);
  for (const theme of await tx.findBy(Theme, { consultationId: id })) {
    const regions = counts!.ofTheme(theme.id);
    const groups =
      figures === PublishedFigures.TOTALS ? totalGroups(regions, hasRegionalPreview) : (optionGroups(regions)[0] ?? []);
    await tx.update(Theme, { id: theme.id }, { groups });
  }
}
