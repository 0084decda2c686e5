import { rowBy, rowsBy } from "../../../platform/graphql/row-loaders.js";
import { DraftingGroup } from "./drafting-group.entity.js";

export const groupByRoundTable = rowBy(DraftingGroup, "roundTableId");
export const groupByCopy = rowBy(DraftingGroup, "copyId");
export const groupsOfOrigin = rowsBy(DraftingGroup, "originId", { orderBy: "round_table_id" });
