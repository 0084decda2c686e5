/** All checks with their descriptions. The descriptions are part of the GraphQL schema. */
export const CHECKS = {
  DECISION:
    "Every ballot that was counted has a decision, and no other ballot has one. Two officers annulled each annulled ballot, unless it is an agreement.",
  RECORDS:
    "Each vote equals the newest record of its delegation. The records of a delegation are numbered 1, 2, 3 … without a gap.",
  ROLL: "Votes, objections and calls belong to eligible delegations, with one vote each. The decision counts all eligible delegations.",
  TIMES: "Votes, their records and objections were made between the opening or the late admission, and the close.",
  MODE: "A consensus has no votes, and other modes have no objections. In a roll-call vote, each delegation voted while it was being called. Nobody opposed an amendment that was agreed in one step.",
  READ_IN: "A second person confirmed each read-in vote with the same choice.",
  TALLY: "The numbers of the decision equal the stored votes and objections.",
  PRESENCE:
    "The delegations present at the opening and at the close match the check-ins and check-outs. Those that took part in the ballot count as present, and those that a roll-call vote passed over as absent were not checked in.",
  QUORUM: "The quorum is what the rule set requires, and the number present at the close is possible.",
  OUTCOME: "The outcome follows from the quorum, the votes and the majority.",
  THRESHOLD: "The threshold and the margin follow from the votes and the majority that the rule set defines.",
  ROUND:
    "A further round follows a tie or a missed majority on the same question, with the same majority, as the rule set allows.",
  TEXT: "The text or amendment that was voted on, in all its languages, has the hashes that the ballot stores. The result of a motion was applied to its text.",
  ROLL_HASH: "The hash of the eligible delegations and their choices matches the stored rows.",
  PROOF_HASH: "The hash of the proof matches the numbers of the decision.",
} as const;

export type Check = keyof typeof CHECKS;

/** An error that a check found. It contains only counts and hashes, never a delegation or its choice. */
export interface Finding {
  readonly ballotId: string;
  readonly check: Check;
  readonly expected: string;
  readonly found: string;
}

/** Something that the recount could not check, or that a reader of the decision should know. */
export interface Note {
  readonly ballotId: string;
  readonly text: string;
}

/** Collects the findings and notes of one ballot. */
export class Sheet {
  readonly findings: Finding[] = [];
  readonly notes: Note[] = [];

  constructor(readonly ballotId: string) {}

  note(text: string): void {
    this.notes.push({ ballotId: this.ballotId, text });
  }

  /** Adds a finding if the two texts differ. */
  compare(check: Check, expected: string, found: string): void {
    if (expected !== found) this.findings.push({ ballotId: this.ballotId, check, expected, found });
  }

  /** Adds a finding if there are rows that break a rule. `what` describes them in the plural. */
  none(check: Check, what: string, rows: readonly unknown[]): void {
    this.compare(check, `0 ${what}`, `${rows.length} ${what}`);
  }
}
