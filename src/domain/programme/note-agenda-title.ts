import type { EntityManager } from "typeorm";
import { languageTag, Locale } from "../../platform/graphql/locale.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import type { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { noteTypedTitle } from "../translation/stored-translations.js";
import { passagesOf } from "../translation/translation.loaders.js";

/**
 * Call it after an item was saved. Its titles then follow the rule of topics: one that was written anew is current, one that was
 * taken out is gone, and a new original outdates the others.
 */
export async function noteAgendaTitle(tx: EntityManager, before: AgendaItem, after?: AgendaItem): Promise<void> {
  if (!after) return;
  const isRewritten = (locale: Locale): boolean =>
    before.titleTranslations[languageTag(locale)] !== after.titleTranslations[languageTag(locale)];
  const rewritten = Object.values(Locale).filter(isRewritten);
  if (rewritten.length > 0)
    await tx.query("DELETE FROM translation WHERE subject_id = $1 AND locale = ANY($2) AND NOT is_by_machine", [
      after.id,
      rewritten,
    ]);
  if (before.title === after.title) return;
  const { originalLocale: locale } = (await findIn(tx, passagesOf, after.id))![0]!;
  const left = Object.entries(after.titleTranslations).filter(([tag]) => !isRewritten(tag.toUpperCase() as Locale));
  await noteTypedTitle(tx, "agenda_item", { ...before, locale, titleTranslations: Object.fromEntries(left) }, locale);
}
