import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { refuseState } from "../refusals.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { type RoundTable, RoundTableKind } from "../round-table/round-table.entity.js";
import type { StructureChange } from "../structure/structure-change.js";

/** Throws `NotFound` for an item of another conference, and `InvalidState` for one of another round table. */
export async function findPlenaryItem(
  { tx, roundTables }: StructureChange,
  agendaItemId: string,
): Promise<{ item: AgendaItem; plenary: RoundTable }> {
  const item = await tx.findOneBy(AgendaItem, { id: requireId(agendaItemId) });
  const plenary = roundTables.find(({ id }) => id === item?.roundTableId);
  if (!item || !plenary) return refuse(new NotFound());
  if (plenary.kind !== RoundTableKind.PLENARY)
    refuseState("PLENARY_ONLY", plenary.kind, `This item belongs to “${plenary.title}”. Name one of the plenary.`, [
      plenary,
    ]);
  return { item, plenary };
}
