import { isOver } from "../../round-table/access.js";
import { type RoundTable, RoundTableKind } from "../../round-table/round-table.entity.js";
import type { StructureChange } from "../structure-change.js";

/** Returns where the delegations of a region are during a split: at its round table, or in the plenary. Null without a split. */
export function roundTableDuringSplit({ roundTables }: StructureChange, regionId: string | null): RoundTable | null {
  const meeting = roundTables.filter((roundTable) => roundTable.splitItemId !== null && !isOver(roundTable));
  const own = regionId === null ? undefined : meeting.find((roundTable) => roundTable.regionId === regionId);
  return own ?? meeting.find(({ kind }) => kind === RoundTableKind.PLENARY) ?? null;
}
