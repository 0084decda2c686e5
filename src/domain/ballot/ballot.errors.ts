import { Field } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { domainError, DomainError } from "../../platform/graphql/domain-errors.js";
import { BallotMode, SealFault } from "./ballot.enums.js";

@domainError("The ballot accepts no more votes. The database clock decides.")
export class BallotClosed extends DomainError {
  override code = "BALLOT_CLOSED";
  override message = "The ballot is closed. Nothing was recorded. Load the ballot again to see its state.";
  @Field(() => Date, { description: "When the ballot stopped accepting votes." })
  closedAt: Date;
  constructor(closedAt: Date) {
    super();
    this.closedAt = closedAt;
  }
}

@domainError("The delegation has already voted on this ballot. castVote never replaces a vote.")
export class AlreadyVoted extends DomainError {
  override code = "ALREADY_VOTED";
  override message: string;
  @Field(() => Date, {
    nullable: true,
    description: "When the current vote of the delegation was recorded; null for a secret ballot.",
  })
  castAt: Date | null;
  constructor(castAt: Date | null) {
    super();
    this.castAt = castAt;
    this.message = castAt
      ? "This delegation has already voted on this ballot. Use changeVote if the rules allow a change."
      : "Your delegation has already voted in this secret ballot. A secret vote cannot be changed.";
  }
}

@domainError("The mode of the ballot is not the mode that the voter was shown.")
export class ModeMismatch extends DomainError {
  override code = "MODE_MISMATCH";
  override message: string;
  @Field(() => BallotMode, { description: "The current mode of the ballot." })
  mode: BallotMode;
  constructor(mode: BallotMode) {
    super();
    this.mode = mode;
    this.message = `The mode of this ballot is ${mode}, not the one you were shown. Load the ballot again before you vote${
      mode === BallotMode.SECRET ? " with castSecretVote" : ""
    }.`;
  }
}

@domainError(
  "The text cannot be put to the vote yet, because this round table requires conformed translations in all working languages.",
)
export class LanguageGateClosed extends DomainError {
  override code = "LANGUAGE_GATE_CLOSED";
  override message: string;
  @Field(() => [Locale], { description: "The languages whose translation is missing or not conformed." })
  missing: Locale[];
  constructor(missing: Locale[]) {
    super();
    this.missing = missing;
    this.message = `The text must be conformed in all working languages before a vote. Missing: ${missing.join(", ")}.`;
  }
}

@domainError(
  "The rule set does not allow the request, for example this mode or this majority at this round table, or a late admission.",
)
export class RuleSetForbids extends DomainError {
  override code = "RULE_SET_FORBIDS";
  constructor(
    override readonly errorReason: string,
    override message: string,
  ) {
    super();
  }
}

@domainError("The server cannot open a ballot of this mode at present. The message says what the operator must change.")
export class ModeNotAvailable extends DomainError {
  override code = "MODE_NOT_AVAILABLE";
  override message: string;
  @Field(() => BallotMode, { description: "The requested mode." })
  mode: BallotMode;
  constructor(
    mode: BallotMode,
    why: string,
    override readonly errorReason = "MODE_NOT_AVAILABLE",
  ) {
    super();
    this.mode = mode;
    this.message = `The server cannot open ${mode} ballots now. ${why}`;
  }
}

@domainError("Another ballot on this recommendation is still open.")
export class BallotAlreadyOpen extends DomainError {
  override code = "BALLOT_ALREADY_OPEN";
  override message = "A ballot on this recommendation is open. Close or cancel it first.";
}

@domainError("The mode of the ballot is CONSENSUS, in which delegations do not vote.")
export class VotesNotTaken extends DomainError {
  override code = "VOTES_NOT_TAKEN";
  override message =
    "Delegations do not vote in a consensus. The text is adopted if nobody objects. Use objectToConsensus to object.";
}

/**
 * Rejects a vote in a roll-call vote if it is not the delegation's turn. The turn belongs to the most recently called
 * delegation and ends when the chair calls the next one. `requireMayVoteNow()` in voting-checks.ts checks this for votes
 * from a device, `requireCalled()` in read-in-vote.service.ts for read-in votes.
 */
@domainError(
  "The ballot is a roll-call vote, and it is not this delegation's turn. Only the last one of Ballot.calledDelegations can vote, until the chair calls the next one.",
)
export class NotCalled extends DomainError {
  override code = "NOT_CALLED";
  override message =
    "This is a roll-call vote, and it is not this delegation's turn. Vote when the chair calls the delegation.";
}

const SEAL_FAULTS: Record<SealFault, string> = {
  [SealFault.KEY_MISSING]:
    "The key of this secret ballot is missing on this server, so it cannot accept or count votes. Try again: another server may have the key. Otherwise cancel the ballot and open a new one.",
  [SealFault.PAPERS_DIFFER]:
    "The sealed papers do not match the delegations that voted, or an earlier count. Someone has changed the database. Cancel the ballot and open a new one.",
  [SealFault.PAPER_DAMAGED]:
    "A sealed paper cannot be opened. Someone has changed the database. Cancel the ballot and open a new one.",
  [SealFault.COUNT_BEGUN]:
    "The count of this ballot was interrupted, so the ballot accepts no more votes. The chair must close it again.",
  [SealFault.SEALED_ELSEWHERE]:
    "This server does not share the key directory that this ballot was opened with. Try again: another server may respond. The operator must give all servers the same KEY_DIR.",
};

@domainError("The secret ballot cannot accept votes on this server, or it cannot be counted. Nothing was changed.")
export class BallotSealFaulty extends DomainError {
  override code = "BALLOT_SEAL_FAULTY";
  override message: string;
  @Field(() => SealFault, { description: "The cause." })
  fault: SealFault;
  constructor(fault: SealFault) {
    super();
    this.fault = fault;
    this.message = SEAL_FAULTS[fault];
  }
}
