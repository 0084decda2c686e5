import { registerEnumType } from "type-graphql";

export enum MotionKind {
  NO_ACTION = "NO_ACTION",
  SEPARATE_VOTE = "SEPARATE_VOTE",
}
registerEnumType(MotionKind, {
  name: "MotionKind",
  description: "What a motion asks of the round table.",
  valuesConfig: {
    NO_ACTION: { description: "To take no action on a text. Yes sets the text aside without a vote on it." },
    SEPARATE_VOTE: { description: "To vote on paragraphs before the whole text. Yes retains them." },
  },
});

export enum MotionResult {
  CARRIED = "CARRIED",
  DEFEATED = "DEFEATED",
  RETAINED = "RETAINED",
  NOT_RETAINED = "NOT_RETAINED",
  NO_QUORUM = "NO_QUORUM",
  NO_CONSENSUS = "NO_CONSENSUS",
  ANNULLED = "ANNULLED",
}
registerEnumType(MotionResult, {
  name: "MotionResult",
  description: "The result of a motion.",
  valuesConfig: {
    CARRIED: { description: "No action is taken on the text. It becomes DEFERRED." },
    DEFEATED: { description: "The motion to take no action failed, for example by a tie. The text stays as it was." },
    RETAINED: { description: "The paragraphs stay in the text." },
    NOT_RETAINED: {
      description:
        "The paragraphs missed the majority, for example by a tie, and leave the text in a new version. If no operative paragraph would remain, the text becomes NOT_ADOPTED instead.",
    },
    NO_QUORUM: { description: "Nothing was decided, because there was no quorum." },
    NO_CONSENSUS: { description: "Nothing was decided, because a delegation objected to the consensus." },
    ANNULLED: { description: "The ballot was annulled, and its effect on the text was undone." },
  },
});
