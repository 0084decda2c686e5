import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { Proposal } from "./proposals/proposal.entity.js";

export const proposalById = rowBy(Proposal, "id");

/** Finds no proposal to a removed recommendation. */
export const shownProposalById = rowBy(Proposal, "id", {
  join: "JOIN recommendation r ON r.id = proposal.recommendation_id",
  where: "r.removed_at IS NULL",
});

export const proposalOfAmendment = rowBy(Proposal, "amendmentId");

export const waitingProposalsOf = rowsBy(Proposal, "recommendationId", {
  where: "state = 'WAITING'",
  orderBy: "proposed_at, id",
});

export const wordedProposalsOf = rowsBy(Proposal, "recommendationId", { where: "state = 'WORDED'", orderBy: "id" });
