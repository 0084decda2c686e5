import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Keys } from "../../../platform/auth/keys.js";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidInput } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { confidential } from "../../../platform/monitoring/operation.js";
import { guard, type Policy } from "../../../platform/graphql/policy.js";
import { rowBy } from "../../../platform/graphql/row-loaders.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Conference } from "../../conference/conference.entity.js";
import { ruleSetById } from "../../conference/conference.loaders.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { admissionOf } from "../../round-table/admission.policy.js";
import { NotPresent, RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import { Ballot } from "../ballot.entity.js";
import { BallotMode } from "../ballot.enums.js";
import { AlreadyVoted, BallotClosed, BallotSealFaulty, ModeMismatch } from "../ballot.errors.js";
import { ownVote, voteJustCast } from "../ballot.loaders.js";
import { ownEligibility } from "../eligible-delegation.loaders.js";
import { describeDisclosure } from "./disclosure.rules.js";
import { CHOICES, type SealingService } from "./sealing.service.js";
import type { SecretVotingService } from "./secret-voting.service.js";
import { BallotSeal } from "./secret.entity.js";
import { SealState, SecretBallotObstacle } from "./secret.enums.js";
import { CastSecretVoteInput } from "./secret.inputs.js";
import { BallotOption, Disclosure, SealedBox } from "./secret.types.js";
import { signReceipt } from "./sign-receipt.js";

const CastSecretVote = mutationResult(
  "castSecretVote",
  "The sealed vote is stored in the ballot box.",
  {
    receipt: [
      String,
      "A statement signed by the server (compact JWS, EdDSA) that this delegation has voted in this ballot. It does not reveal the choice and is the same on every retry.",
    ],
    ballot: [Ballot, "The ballot."],
  },
  [NotPresent, InvalidInput, RoundTableNotOpen, BallotClosed, AlreadyVoted, ModeMismatch, BallotSealFaulty],
);

/** Members of a delegation may know whether it has voted, but not what it chose. */
const ofOwnDelegation: Policy<Ballot> = {
  name: "maySeeOwnMark",
  check: async (context, ballot) => (await admissionOf(context, ballot.roundTableId))?.seat != null,
  otherwise: "null",
};

@Resolver(() => Ballot)
export class SecretBallotResolver {
  constructor(
    private readonly casting: SecretVotingService,
    private readonly keys: Keys,
    private readonly sealing: SealingService,
  ) {}

  @mutation(
    CastSecretVote,
    "Casts the vote of the viewer's delegation in a SECRET ballot. The vote is final and cannot be read back. A retry with the same idempotencyKey is safe.",
  )
  @confidential
  async castSecretVote(@input(CastSecretVoteInput) input: CastSecretVoteInput, @currentViewer viewer: Viewer) {
    return CastSecretVote.success(await this.casting.cast(viewer, input));
  }

  @shareable
  @FieldResolver(() => [BallotOption], {
    nullable: true,
    description:
      "The options that castSecretVote accepts; null if the ballot is not secret, if it is over, or if this server does not have its key.",
  })
  async options(@Root() ballot: Ballot, @Ctx() context: Context): Promise<BallotOption[] | null> {
    const ballotSeal = await context.load(sealOf, ballot.id);
    const ids = ballotSeal && !ballot.closedAt && this.sealing.optionIds(ballotSeal);
    return ids ? ids.map((id, index) => ({ id, choice: CHOICES[index]! })) : null;
  }

  @shareable
  @FieldResolver(() => SealedBox, {
    nullable: true,
    description: "The state of the ballot box and the key that seals the papers; null if the ballot is not secret.",
  })
  async box(@Root() ballot: Ballot, @Ctx() context: Context): Promise<SealedBox | null> {
    const ballotSeal = await context.load(sealOf, ballot.id);
    if (!ballotSeal) return null;
    const fault = ballot.closedAt ? null : this.sealing.shownFault(ballotSeal);
    const state = ballot.closedAt ? SealState.DESTROYED : fault ? SealState.FAULTY : SealState.SEALED;
    return { state, fault, publicKey: ballotSeal.publicKey.toString("hex") };
  }

  @shareable
  @FieldResolver(() => Disclosure, {
    nullable: true,
    description: "When the rule set allows the counts to be published; null if the ballot is not secret.",
  })
  async disclosure(@Root() ballot: Ballot, @Ctx() context: Context): Promise<Disclosure | null> {
    if (ballot.mode !== BallotMode.SECRET) return null;
    const { disclosure } = (await context.load(ruleSetById, ballot.ruleSetId))!.rules;
    const { papers, repeats, hideUnanimity } = disclosure;
    const outside = hideUnanimity ? disclosure.outside : 0;
    return { papers, repeats, outside, notice: describeDisclosure(disclosure) };
  }

  @guard(ofOwnDelegation)
  @FieldResolver(() => Boolean, {
    nullable: true,
    description:
      "Whether the viewer's own delegation has voted; null if the viewer does not belong to an eligible delegation.",
  })
  async hasVoted(@Root() ballot: Ballot, @Ctx() context: Context): Promise<boolean | null> {
    if (ballot.mode !== BallotMode.SECRET && (voteJustCast(ballot) ?? (await ownVote(context, ballot)))) return true;
    return (await ownEligibility(context, ballot))?.hasVoted ?? null;
  }

  @guard(ofOwnDelegation)
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "The receipt of the viewer's own delegation, the same that castSecretVote returned; null if the delegation has not voted or the ballot is not secret.",
  })
  async receipt(@Root() ballot: Ballot, @Ctx() context: Context): Promise<string | null> {
    if (ballot.mode !== BallotMode.SECRET) return null;
    const mark = await ownEligibility(context, ballot);
    return mark?.hasVoted ? signReceipt(this.keys, ballot, mark.delegationId) : null;
  }
}

@Resolver(() => Conference)
export class SecretBallotObstacleResolver {
  constructor(private readonly sealing: SealingService) {}

  @FieldResolver(() => SecretBallotObstacle, {
    nullable: true,
    description: "Why the server that answers would refuse to open a secret ballot; null if it can hold one.",
  })
  secretBallotObstacle(): Promise<SecretBallotObstacle | null> {
    return this.sealing.findObstacle();
  }
}

const sealOf = rowBy(BallotSeal, "ballotId");
