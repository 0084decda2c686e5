import { registerEnumType } from "type-graphql";

export enum ProposalState {
  WAITING = "WAITING",
  WORDED = "WORDED",
  WITHDRAWN = "WITHDRAWN",
  DECLINED = "DECLINED",
  LAPSED = "LAPSED",
}
registerEnumType(ProposalState, {
  name: "ProposalState",
  description: "What has become of a proposal. All states but the first are final.",
  valuesConfig: {
    WAITING: { description: "It waits at the translation desk for its wording in the language of the text." },
    WORDED: { description: "A person has worded it, and it has become `Proposal.amendment`." },
    WITHDRAWN: { description: "Its delegation has taken it back, or the secretariat has erased it." },
    DECLINED: { description: "The staff will not word it." },
    LAPSED: { description: "It can no longer become an amendment; see `Proposal.lapseCause`." },
  },
});

export enum ProposalLapseCause {
  PARAGRAPH_DELETED = "PARAGRAPH_DELETED",
  TEXT_PUT_TO_VOTE = "TEXT_PUT_TO_VOTE",
  TEXT_ENDED = "TEXT_ENDED",
  ROUND_TABLE_CLOSED = "ROUND_TABLE_CLOSED",
  SEAT_ENDED = "SEAT_ENDED",
}
registerEnumType(ProposalLapseCause, {
  name: "ProposalLapseCause",
  description: "Why a proposal can no longer become an amendment.",
  valuesConfig: {
    PARAGRAPH_DELETED: { description: "The paragraph that it replaces is no longer in the text." },
    TEXT_PUT_TO_VOTE: { description: "Only up to release 0.6.0: a ballot on the whole text was opened." },
    TEXT_ENDED: { description: "The text was withdrawn, removed, merged, or decided by a motion." },
    ROUND_TABLE_CLOSED: { description: "The round table was closed." },
    SEAT_ENDED: { description: "Its delegation no longer has a seat at the round table." },
  },
});
