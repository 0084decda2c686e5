import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";

/** What the mutations of this module have in common. */
export const REFUSALS = [InvalidInput, InvalidState];

export const FOR_SECRETARIAT = "Only the secretariat may do this.";
