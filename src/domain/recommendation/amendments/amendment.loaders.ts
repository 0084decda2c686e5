import { rowBy, rowsBy } from "../../../platform/graphql/row-loaders.js";
import { AmendmentText } from "./amendment-text.entity.js";
import { Amendment, AmendmentAcceptance, DisownedAmendment } from "./amendment.entity.js";

export const amendmentById = rowBy(Amendment, "id");

/** Finds no amendment to a removed recommendation. */
export const shownAmendmentById = rowBy(Amendment, "id", {
  join: "JOIN recommendation r ON r.id = amendment.recommendation_id",
  where: "r.removed_at IS NULL",
});

/** Returns all amendments to each recommendation, in the order of their numbers. */
export const amendmentsOf = rowsBy(Amendment, "recommendationId", { orderBy: "number" });

/** Returns the translations of each amendment. */
export const amendmentTextsOf = rowsBy(AmendmentText, "amendmentId", { orderBy: "locale" });

export const acceptancesOf = rowsBy(AmendmentAcceptance, "amendmentId", { orderBy: "accepted_at, delegation_id" });

export const disownedAmendmentById = rowBy(DisownedAmendment, "amendmentId");
