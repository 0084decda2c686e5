import type { GraphQLResolveInfo } from "graphql";
import { Ctx, FieldResolver, Info, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { Notice } from "../../notices/notice.entity.js";
import { QUOTAS } from "../../quotas.rules.js";
import { Amendment } from "../amendments/amendment.entity.js";
import { amendmentById } from "../amendments/amendment.loaders.js";
import { PieceOperation } from "../paragraphs/paragraph.enums.js";
import { TextPiece } from "../paragraphs/paragraph.types.js";
import { Recommendation } from "../recommendation.entity.js";
import { recommendationById } from "../recommendation.loaders.js";
import { diffWords } from "../word-diff.rules.js";
import { Proposal } from "./proposal.entity.js";
import { proposalById, proposalOfAmendment, waitingProposalsOf } from "./proposal.loaders.js";

/** A comparison counts as one row for so many characters, towards the limit of the operation. */
const CHARACTERS_IN_ROW = 300;

@Resolver(() => Proposal)
export class ProposalResolver {
  @shareable
  @FieldResolver(() => Recommendation, { description: "The text that it changes." })
  async recommendation(@Root() { recommendationId }: Proposal, @Ctx() context: Context): Promise<Recommendation> {
    return (await context.load(recommendationById, recommendationId))!;
  }

  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation that has proposed it." })
  async proposedBy(@Root() { proposedById }: Proposal, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, proposedById))!;
  }

  @shareable
  @FieldResolver(() => Amendment, { nullable: true, description: "What it has become; null unless it is WORDED." })
  amendment(@Root() { amendmentId }: Proposal, @Ctx() context: Context): Promise<Amendment | null> | null {
    return amendmentId === null ? null : context.load(amendmentById, amendmentId);
  }

  @shareable
  @FieldResolver(() => [TextPiece], {
    description:
      "How `text` differs from the translation that the delegate has changed. Without one, all of it is new.",
  })
  pieces(
    @Root() { startText, text }: Proposal,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): TextPiece[] {
    if (startText === null) return [{ op: PieceOperation.INSERT, text }];
    context.rows.charge((startText.length + text.length) / CHARACTERS_IN_ROW, info);
    return diffWords(startText, text).map((piece) => ({ op: PieceOperation[piece.op], text: piece.text }));
  }
}

@Resolver(() => Recommendation)
export class RecommendationProposalsResolver {
  @shareable
  @FieldResolver(() => [Proposal], {
    description: `The proposals that wait for their wording, the oldest first; at most ${QUOTAS.waitingProposals}. The ballot on the text and a merge wait until each is worded or declined.`,
  })
  waitingProposals(@Root() { id }: Recommendation, @Ctx() context: Context): Promise<Proposal[]> {
    return context.load(waitingProposalsOf, id);
  }
}

@Resolver(() => Amendment)
export class AmendmentProposalResolver {
  @shareable
  @FieldResolver(() => Proposal, {
    nullable: true,
    description: "The delegation's own words, if the translation desk has worded this amendment; otherwise null.",
  })
  proposal(@Root() { id, isEnteredByStaff }: Amendment, @Ctx() context: Context): Promise<Proposal | null> | null {
    return isEnteredByStaff ? context.load(proposalOfAmendment, id) : null;
  }
}

@Resolver(() => Notice)
export class NoticeProposalResolver {
  @FieldResolver(() => Proposal, { nullable: true, description: "For PROPOSAL_ENDED; otherwise null." })
  proposal(@Root() { proposalId }: Notice, @Ctx() context: Context): Promise<Proposal | null> | null {
    return proposalId === null ? null : context.load(proposalById, proposalId);
  }
}
