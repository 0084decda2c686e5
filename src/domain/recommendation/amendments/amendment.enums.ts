import { registerEnumType } from "type-graphql";

export enum AmendmentKind {
  ADD = "ADD",
  DELETE = "DELETE",
  REPLACE = "REPLACE",
  MOVE = "MOVE",
}
registerEnumType(AmendmentKind, {
  name: "AmendmentKind",
  description: "The kind of change that an amendment makes.",
  valuesConfig: {
    ADD: { description: "Adds a paragraph." },
    DELETE: { description: "Deletes a whole paragraph." },
    REPLACE: { description: "Replaces the text of a paragraph or of another amendment." },
    MOVE: { description: "Moves a paragraph to another place among the paragraphs of the same kind." },
  },
});

export enum AmendmentState {
  PROPOSED = "PROPOSED",
  IN_ORDER = "IN_ORDER",
  OUT_OF_ORDER = "OUT_OF_ORDER",
  ACCEPTED_BY_SPONSORS = "ACCEPTED_BY_SPONSORS",
  PUT_TO_VOTE = "PUT_TO_VOTE",
  ADOPTED = "ADOPTED",
  REJECTED = "REJECTED",
  WITHDRAWN = "WITHDRAWN",
  LAPSED = "LAPSED",
}
registerEnumType(AmendmentState, {
  name: "AmendmentState",
  description: "The state of an amendment.",
  valuesConfig: {
    PROPOSED: { description: "Proposed. The chair has not yet ruled whether it is in order." },
    IN_ORDER: { description: "In order. The sponsors can accept it, or it can be put to the vote." },
    OUT_OF_ORDER: { description: "Not in order, as the chair ruled. It cannot be accepted or put to the vote." },
    ACCEPTED_BY_SPONSORS: { description: "Accepted by all sponsors without a vote. It is part of the text." },
    PUT_TO_VOTE: { description: "A ballot on it has been opened, but there is no final decision yet." },
    ADOPTED: { description: "Adopted by vote. It is part of the text." },
    REJECTED: { description: "Rejected by vote." },
    WITHDRAWN: { description: "Withdrawn by its proposer, or corrected: see `Amendment.replacement`." },
    LAPSED: {
      description:
        "Ended without a decision, because another decision made it obsolete. `Amendment.reason` gives the reason.",
    },
  },
});

export enum AmendmentEffect {
  REBASED = "REBASED",
  CONTRADICTED = "CONTRADICTED",
  CONTAINED = "CONTAINED",
  LAPSES = "LAPSES",
}
registerEnumType(AmendmentEffect, {
  name: "AmendmentEffect",
  description: "The effect on an amendment when another amendment is adopted.",
  valuesConfig: {
    REBASED: { description: "It remains, and now applies to the changed text." },
    CONTRADICTED: {
      description:
        "Both change the same words in different ways. It remains with its own words until the chair decides what happens to it.",
    },
    CONTAINED: { description: "It lapses, because the adopted amendment says the same." },
    LAPSES: { description: "It lapses, because the adopted amendment makes it obsolete." },
  },
});

export enum AmendmentSuggestion {
  LAPSE = "LAPSE",
  VOTE = "VOTE",
}
registerEnumType(AmendmentSuggestion, {
  name: "AmendmentSuggestion",
  description: "What the chair should do with an amendment that adopted amendments contradict.",
  valuesConfig: {
    LAPSE: { description: "Let it lapse, because the round table has voted for something else." },
    VOTE: { description: "Put it to the vote, because only the sponsors have accepted something else." },
  },
});

export enum ContradictionRuling {
  LAPSE = "LAPSE",
  KEEP_REST = "KEEP_REST",
}
registerEnumType(ContradictionRuling, {
  name: "ContradictionRuling",
  description: "What happens to an amendment that adopted amendments contradict.",
  valuesConfig: {
    LAPSE: { description: "It lapses. `Amendment.reason` says what contradicts it." },
    KEEP_REST: { description: "It keeps only the changes that no adopted amendment contradicts." },
  },
});
