import { registerEnumType } from "type-graphql";

export enum BallotMode {
  CONSENSUS = "CONSENSUS",
  RECORDED = "RECORDED",
  ROLL_CALL = "ROLL_CALL",
  SECRET = "SECRET",
}
registerEnumType(BallotMode, {
  name: "BallotMode",
  description: "How the delegations of a round table decide.",
  valuesConfig: {
    CONSENSUS: {
      description:
        "Delegations do not vote. The text is adopted if nobody objects before the chair closes the ballot. The first objection ends the ballot.",
    },
    RECORDED: { description: "The vote of each delegation is recorded with its name." },
    ROLL_CALL: {
      description:
        "A roll-call vote: the chair calls the delegations one after the other, and each votes while it is being called. Votes are recorded with names.",
    },
    SECRET: {
      description:
        "Delegations vote with castSecretVote, and each vote is stored as a sealed paper. Nobody can link a delegation to its choice, not even with access to the database. The page /docs/trust/secrecy of this server describes the guarantees and their limits.",
    },
  },
});

export enum Majority {
  CONSENSUS = "CONSENSUS",
  SIMPLE = "SIMPLE",
  TWO_THIRDS = "TWO_THIRDS",
  ABSOLUTE_OF_MEMBERS = "ABSOLUTE_OF_MEMBERS",
  TWO_THIRDS_OF_MEMBERS = "TWO_THIRDS_OF_MEMBERS",
  UNANIMITY = "UNANIMITY",
  OTHER = "OTHER",
}
registerEnumType(Majority, {
  name: "Majority",
  description:
    "The majority that adopts a text. In the formulas, y is the number of votes for, n of votes against, and M of members of the round table. A tie or a ballot without votes for never adopts. `Ballot.majorityRule` has the complete rule.",
  valuesConfig: {
    CONSENSUS: { description: "Nobody objected." },
    SIMPLE: { description: "y > n." },
    TWO_THIRDS: { description: "3y ≥ 2(y + n), of those present and voting." },
    ABSOLUTE_OF_MEMBERS: { description: "2y > M." },
    TWO_THIRDS_OF_MEMBERS: { description: "3y ≥ 2M." },
    UNANIMITY: { description: "n = 0 and y > 0." },
    OTHER: { description: "A majority that the rule set defines itself. See `Ballot.majorityRule`." },
  },
});

export enum TallyVisibility {
  HIDDEN = "HIDDEN",
  TURNOUT = "TURNOUT",
  LIVE = "LIVE",
}
registerEnumType(TallyVisibility, {
  name: "TallyVisibility",
  description: "When viewers can see the tally.",
  valuesConfig: {
    HIDDEN: {
      description:
        "The facilitator, vice-chairs, the rapporteur and the secretariat see the tally after the close. Others see it after the decision is declared.",
    },
    TURNOUT: {
      description:
        "The same access to the tally as HIDDEN, but everyone admitted sees who has voted. It tells clients to show the turnout while the ballot is open. Secret ballots ignore this value.",
    },
    LIVE: {
      description:
        "Everyone admitted to the round table sees the tally while the ballot is open. Staff, delegates and hall screens also see the vote of each delegation; other observers see it after the decision is declared. Secret ballots ignore this value.",
    },
  },
});

export enum BallotState {
  OPEN = "OPEN",
  LOCKING = "LOCKING",
  CLOSED = "CLOSED",
  DECLARED = "DECLARED",
  CANCELLED = "CANCELLED",
  ANNULLED = "ANNULLED",
}
registerEnumType(BallotState, {
  name: "BallotState",
  description: "The state of a ballot. A ballot never returns to OPEN.",
  valuesConfig: {
    OPEN: { description: "The ballot accepts votes." },
    LOCKING: { description: "The countdown to the close is running. The ballot still accepts votes." },
    CLOSED: { description: "The votes are counted and the decision is stored, but not declared yet." },
    DECLARED: { description: "The chair has declared the decision." },
    CANCELLED: { description: "The ballot ended without a count. It stays on record." },
    ANNULLED: {
      description:
        "The chair and the secretariat declared the ballot void after its close. A new ballot may replace it.",
    },
  },
});

export enum VoteChoice {
  FOR = "FOR",
  AGAINST = "AGAINST",
  ABSTAIN = "ABSTAIN",
}
registerEnumType(VoteChoice, {
  name: "VoteChoice",
  description: "The choice of a delegation.",
  valuesConfig: {
    FOR: { description: "In favour." },
    AGAINST: { description: "Against." },
    ABSTAIN: { description: "Present and not voting." },
  },
});

export enum Outcome {
  ADOPTED = "ADOPTED",
  NOT_ADOPTED = "NOT_ADOPTED",
  /** Stored as NOT_ADOPTED; see `shownOutcome()`. */
  NO_CONSENSUS = "NO_CONSENSUS",
  NO_QUORUM = "NO_QUORUM",
  ANNULLED = "ANNULLED",
}
registerEnumType(Outcome, {
  name: "Outcome",
  description: "The outcome of a ballot.",
  valuesConfig: {
    ADOPTED: { description: "The majority was reached." },
    NOT_ADOPTED: { description: "The majority was not reached." },
    NO_CONSENSUS: { description: "A delegation objected to the consensus. Nothing is decided, and a vote can follow." },
    NO_QUORUM: {
      description:
        "Too few delegations were present at the close, or too few votes were cast. A new ballot on the question may be opened.",
    },
    ANNULLED: { description: "The chair and the secretariat declared the ballot void." },
  },
});

export enum VoteSource {
  DEVICE = "DEVICE",
  READ_IN = "READ_IN",
}
registerEnumType(VoteSource, {
  name: "VoteSource",
  description: "How a vote was submitted.",
  valuesConfig: {
    DEVICE: { description: "A delegate sent the vote from a device." },
    READ_IN: {
      description:
        "A delegate said the vote aloud because the device failed. One person entered it and another confirmed it.",
    },
  },
});

export enum Outlook {
  OPEN = "OPEN",
  DECIDED = "DECIDED",
  IMPOSSIBLE = "IMPOSSIBLE",
}
registerEnumType(Outlook, {
  name: "Outlook",
  description:
    "Whether the result of an open ballot is already certain, based on the votes that the viewer may see. DECIDED and IMPOSSIBLE are final: they never change. The quorum is not considered, because it is measured at the close.",
  valuesConfig: {
    OPEN: { description: "The text can still be adopted or not adopted, as far as the viewer may know." },
    DECIDED: { description: "The majority is reached, whatever the remaining delegations vote." },
    IMPOSSIBLE: { description: "The majority can no longer be reached." },
  },
});

export enum SealFault {
  KEY_MISSING = "KEY_MISSING",
  PAPERS_DIFFER = "PAPERS_DIFFER",
  PAPER_DAMAGED = "PAPER_DAMAGED",
  SEALED_ELSEWHERE = "SEALED_ELSEWHERE",
  COUNT_BEGUN = "COUNT_BEGUN",
}
registerEnumType(SealFault, {
  name: "SealFault",
  description: "Why a secret ballot cannot accept votes or cannot be counted.",
  valuesConfig: {
    KEY_MISSING: {
      description:
        "The key that opens the sealed papers is missing or damaged, for example after a reboot. Unless another server has it, cancel the ballot.",
    },
    PAPERS_DIFFER: {
      description:
        "The sealed papers do not match the delegations that voted, or an earlier count. Someone has changed the database. Cancel the ballot.",
    },
    PAPER_DAMAGED: {
      description:
        "A sealed paper cannot be opened or contains no valid choice. Someone has changed the database. Cancel the ballot.",
    },
    COUNT_BEGUN: {
      description: "The count was interrupted. The ballot accepts no more votes, and the chair must close it again.",
    },
    SEALED_ELSEWHERE: {
      description:
        "This server does not have the key directory that the ballot was opened with. Another server may accept the vote.",
    },
  },
});
