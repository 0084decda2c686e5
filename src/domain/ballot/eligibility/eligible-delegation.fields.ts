import { Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { guard } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { canonicalJson } from "../../../platform/kernel/json.js";
import { majorityNamed, readRules } from "../../conference/rule-sets/rule-set.rules.js";
import { viewerRoleIn } from "../../round-table/admission.policy.js";
import { Ballot } from "../ballot.entity.js";
import { nameOf } from "../ballot-terms.js";
import {
  areVotesChangeable,
  maySeeHasVoted,
  maySeeProof,
  maySeeTally,
  roleForVotesIn,
  visibleTo,
} from "../ballot.policy.js";
import { BallotMode, BallotState, Outlook } from "../ballot.enums.js";
import { Decision } from "../decisions/decision.entity.js";
import { outlookOf } from "../votes/outlook.rules.js";
import * as load from "../eligible-delegation.loaders.js";
import { EligibleDelegation } from "../eligible-delegation.types.js";

@Resolver(() => Ballot)
export class EligibleDelegationsResolver {
  @shareable
  @FieldResolver(() => Outlook, {
    nullable: true,
    description:
      "Whether the result is already certain, based on the votes that the viewer may see; null after the close. Once it is DECIDED or IMPOSSIBLE it never changes, and it does not reveal votes that the viewer may not see.",
  })
  async outlook(@Root() ballot: Ballot, @Ctx() context: Context): Promise<Outlook | null> {
    if (ballot.closedAt) return null;
    if (ballot.mode === BallotMode.CONSENSUS) return Outlook.OPEN;
    const { stored, eligible, ...tally } = (await context.load(load.outlookBasisOf, ballot.id))!;
    const rules = readRules(stored);
    const mayKnow = maySeeTally(await viewerRoleIn(context, ballot.roundTableId), ballot);
    return outlookOf({
      majority: majorityNamed(rules, nameOf(ballot)),
      members: ballot.members,
      tally: mayKnow ? tally : null,
      eligible,
      admissible: rules.lateAdmission ? Math.max(0, ballot.members - eligible) : 0,
      changeable: ballot.mode !== BallotMode.SECRET && areVotesChangeable(ballot, rules),
    });
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "What is voted on, in canonical JSON, as it was at the opening. For an amendment: the change it makes, and for a motion: its kind and paragraphs; the SHA-256 of this field is subjectHash. For a whole text: the locale and the SHA-256 of each language version that is part of subjectHash. Null in old ballots.",
  })
  subject(@Root() ballot: Ballot, @Ctx() context: Context): Promise<string | null> {
    return context.load(load.subjectOf, ballot.id);
  }

  @shareable
  @FieldResolver(() => [EligibleDelegation], {
    description:
      "The delegations that may vote, frozen at the opening; late admissions are added. In calling order for a roll-call vote, otherwise in the order of `Conference.delegations`.",
  })
  async eligibleDelegations(@Root() ballot: Ballot, @Ctx() context: Context): Promise<EligibleDelegation[]> {
    return (await context.load(load.eligibleDelegationsOf, ballot.id)).map((row) => new EligibleDelegation(row));
  }

  @shareable
  @FieldResolver(() => Int, {
    description:
      "The eligible delegations that are absent now, but have voted; 0 after the declaration or cancellation. If the viewer may not see who has voted, it counts those that have left since the opening and, going by the turnout, can have voted. Ask again after a `QuorumEvent`.",
  })
  async departedCount(@Root() ballot: Ballot, @Ctx() context: Context): Promise<number> {
    if (ballot.declaredAt || ballot.state === BallotState.CANCELLED) return 0;
    const { afterVoting, atMost } = (await context.load(load.departedFrom, ballot.id))!;
    // Otherwise a check-out would tell whether that delegation has voted.
    return maySeeHasVoted(await roleForVotesIn(context, ballot.roundTableId), ballot) ? afterVoting : atMost;
  }

  @FieldResolver(() => Boolean, {
    description:
      "Whether the viewer's own delegation is one of `eligibleDelegations`; false if the viewer has no delegation at the round table.",
  })
  async isEligible(@Root() ballot: Ballot, @Ctx() context: Context): Promise<boolean> {
    return (await load.ownEligibility(context, ballot)) !== null;
  }

  @guard(visibleTo("maySeeProof", maySeeProof))
  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "The delegations with their votes in canonical JSON; for a secret ballot, only whether they voted. The SHA-256 of this field is rollHash in the proof. Null while the ballot is open or the viewer may not see the proof.",
  })
  async provenRoll(@Root() ballot: Ballot, @Ctx() context: Context): Promise<string> {
    return canonicalJson(await context.load(load.provenRoll, ballot.id));
  }
}

@Resolver(() => Decision)
export class DecisionAbsenceResolver {
  @shareable
  @FieldResolver(() => Int, {
    description: "Delegations that were entitled to vote, took no part and were absent at the close.",
  })
  absentCount(@Root() decision: Decision, @Ctx() context: Context): Promise<number> {
    return context.load(load.absentCountOf, decision.ballotId);
  }
}
