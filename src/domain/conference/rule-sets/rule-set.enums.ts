import { registerEnumType } from "type-graphql";

export enum MajorityBase {
  CAST = "CAST",
  CAST_WITH_ABSTENTIONS = "CAST_WITH_ABSTENTIONS",
  PRESENT = "PRESENT",
  MEMBERS = "MEMBERS",
}
registerEnumType(MajorityBase, {
  name: "MajorityBase",
  description: "What the fraction of a majority is taken of.",
  valuesConfig: {
    CAST: { description: "Votes for and against." },
    CAST_WITH_ABSTENTIONS: { description: "All votes, including abstentions." },
    PRESENT: {
      description:
        "Eligible delegations that count as present at the close: they are checked in, or took part in the ballot.",
    },
    MEMBERS: { description: "All members of the round table when the ballot was opened." },
  },
});

export enum QuorumBasis {
  MEMBERS = "MEMBERS",
  ACCREDITED = "ACCREDITED",
}
registerEnumType(QuorumBasis, {
  name: "QuorumBasis",
  description: "The delegations from which a quorum is calculated.",
  valuesConfig: {
    MEMBERS: { description: "All member delegations that have a seat at the round table." },
    ACCREDITED: { description: "Member delegations whose credentials are accepted or provisional." },
  },
});

export enum QuorumMeasure {
  PRESENCE = "PRESENCE",
  CAST = "CAST",
  CAST_WITH_ABSTENTIONS = "CAST_WITH_ABSTENTIONS",
}
registerEnumType(QuorumMeasure, {
  name: "QuorumMeasure",
  description: "What is compared with the quorum when a ballot closes.",
  valuesConfig: {
    PRESENCE: {
      description: "Delegations that are checked in or took part in the ballot. A consensus always uses this.",
    },
    CAST: { description: "Votes for and against." },
    CAST_WITH_ABSTENTIONS: { description: "All votes, including abstentions." },
  },
});

export enum QuorumMoment {
  OPEN_SITTING = "OPEN_SITTING",
  OPEN_BALLOT = "OPEN_BALLOT",
}
registerEnumType(QuorumMoment, {
  name: "QuorumMoment",
  description: "What requires a quorum. When a ballot closes, the quorum is always checked again.",
  valuesConfig: {
    OPEN_SITTING: { description: "Opening a sitting." },
    OPEN_BALLOT: { description: "Opening a ballot." },
  },
});

export enum QuestionKind {
  RECOMMENDATION = "RECOMMENDATION",
  AMENDMENT = "AMENDMENT",
}
registerEnumType(QuestionKind, {
  name: "QuestionKind",
  description: "The kind of question that a ballot decides.",
  valuesConfig: {
    RECOMMENDATION: { description: "Whether to adopt the whole text." },
    AMENDMENT: { description: "Whether to adopt an amendment." },
  },
});

export enum RoundReason {
  TIE = "TIE",
  MISSED_MAJORITY = "MISSED_MAJORITY",
}
registerEnumType(RoundReason, {
  name: "RoundReason",
  description: "What allows another ballot on the same question.",
  valuesConfig: {
    TIE: { description: "There were as many votes for as against." },
    MISSED_MAJORITY: { description: "There were more votes for than against, but too few." },
  },
});

export enum VoteChangeLimit {
  LOCK = "LOCK",
  CLOSE = "CLOSE",
}
registerEnumType(VoteChangeLimit, {
  name: "VoteChangeLimit",
  description: "Until when a delegation may change its recorded vote.",
  valuesConfig: {
    LOCK: { description: "Until the countdown before the close starts." },
    CLOSE: { description: "Until the ballot closes." },
  },
});
