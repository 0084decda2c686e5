import { rowsBy } from "../../../platform/graphql/row-loaders.js";
import { EditorialCorrection } from "./editorial-correction.entity.js";

export const editorialCorrectionsOf = rowsBy(EditorialCorrection, "recommendationId", { orderBy: "version" });
