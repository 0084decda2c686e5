import { Ctx, Field, FieldResolver, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { piecesWith } from "../../recommendation/amendments/proposing/amendment-preview.js";
import type { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { AmendmentState } from "../../recommendation/amendments/amendment.enums.js";
import { amendmentsOf, disownedAmendmentById } from "../../recommendation/amendments/amendment.loaders.js";
import { amendmentSymbol } from "../../recommendation/amendments/amendment.rules.js";
import { toPieces } from "../../recommendation/paragraphs/paragraph.fields.js";
import { TextPiece } from "../../recommendation/paragraphs/paragraph.types.js";
import { Recommendation } from "../../recommendation/recommendation.entity.js";
import { recommendationById, shownRecommendationById } from "../../recommendation/recommendation.loaders.js";
import { viewerRoleIn } from "../../round-table/admission.policy.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import { roundTableById, allSeatsOf } from "../../round-table/round-table.loaders.js";
import { DraftingGroup } from "./drafting-group.entity.js";
import { groupByCopy, groupsOfOrigin } from "./drafting-group.loaders.js";

/** No `Amendment`, because that would lead to the group's round table, which does not admit everybody who reads this. */
@ObjectType({ description: "An amendment that a drafting group had before it, and what became of it." })
@guard(inherited)
@shareable
class GroupAmendment {
  constructor(
    private readonly amendment: Amendment,
    private readonly originId: string | undefined,
  ) {}

  @Field(() => String, { description: "Its document symbol in the group." })
  async symbol(@Ctx() context: Context): Promise<string> {
    const { symbol } = (await context.load(recommendationById, this.amendment.recommendationId))!;
    return amendmentSymbol(symbol, this.amendment.number);
  }

  @Field(() => Delegation, { description: "The delegation that proposed it." })
  async proposedBy(@Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, this.amendment.proposedById))!;
  }

  @Field(() => Boolean, {
    description: "Whether staff entered it, and the delegation says that it did not propose it.",
  })
  async isDisowned(@Ctx() context: Context): Promise<boolean> {
    const ids = [this.amendment.id, this.originId ?? []].flat();
    return (await Promise.all(ids.map((id) => context.load(disownedAmendmentById, id)))).some(Boolean);
  }

  @Field(() => AmendmentState, { description: "Its state when the group gave the text back." })
  state(): AmendmentState {
    return this.amendment.state;
  }

  @Field(() => [TextPiece], { description: "Like `Amendment.pieces`." })
  async pieces(@Ctx() context: Context): Promise<TextPiece[]> {
    return toPieces(await piecesWith(context, this.amendment));
  }
}

@Resolver(() => Recommendation)
export class RecommendationGroupsResolver {
  @shareable
  @FieldResolver(() => [DraftingGroup], {
    description:
      "The drafting groups that have or had this text, oldest first. While one has it, it gets no ballot and no new version. A conference has at most 40.",
  })
  draftingGroups(@Root() { id }: Recommendation, @Ctx() context: Context): Promise<DraftingGroup[]> {
    return context.load(groupsOfOrigin, id);
  }

  @shareable
  @FieldResolver(() => DraftingGroup, {
    nullable: true,
    description: "The drafting group whose copy of another text this is; null for all other texts.",
  })
  copyFor(@Root() { id }: Recommendation, @Ctx() context: Context): Promise<DraftingGroup | null> {
    return context.load(groupByCopy, id);
  }
}

@Resolver(() => DraftingGroup)
export class DraftingGroupResolver {
  @shareable
  @FieldResolver(() => String, { description: "The code of its round table, for example DGA." })
  async code(@Root() group: DraftingGroup, @Ctx() context: Context): Promise<string> {
    return (await context.load(roundTableById, group.roundTableId))!.code;
  }

  @shareable
  @FieldResolver(() => [Delegation], { description: "Its members, or those that it had when it gave its text back." })
  async delegations(@Root() group: DraftingGroup, @Ctx() context: Context): Promise<Delegation[]> {
    const { roundTableId, returnedAt } = group;
    const all = await context.load(allSeatsOf, roundTableId);
    const seats = all.filter(({ endedAt }) => endedAt === null || (returnedAt !== null && endedAt > returnedAt));
    return Promise.all(seats.map(async ({ delegationId }) => (await context.load(delegationById, delegationId))!));
  }

  @FieldResolver(() => RoundTable, {
    nullable: true,
    description: "The group's own round table; null if the viewer is not admitted to it.",
  })
  async roundTable(@Root() { roundTableId }: DraftingGroup, @Ctx() context: Context): Promise<RoundTable | null> {
    return (await viewerRoleIn(context, roundTableId)) && context.load(roundTableById, roundTableId);
  }

  @FieldResolver(() => Recommendation, {
    nullable: true,
    description:
      "The text that it took; null if that was removed, or if the viewer is not admitted to its round table.",
  })
  origin(@Root() { originId }: DraftingGroup, @Ctx() context: Context): Promise<Recommendation | null> {
    return visibleText(context, originId);
  }

  @FieldResolver(() => Recommendation, {
    nullable: true,
    description: "The copy that it works on; null if that was removed, or if the viewer is not admitted to the group.",
  })
  copy(@Root() { copyId }: DraftingGroup, @Ctx() context: Context): Promise<Recommendation | null> {
    return visibleText(context, copyId);
  }

  @shareable
  @FieldResolver(() => [GroupAmendment], {
    description:
      "The history of its work: its amendments, at most 200. Empty until it has given the text back, and if its copy was removed.",
  })
  async amendments(
    @Root() { copyId, returnedAt, amendmentOrigins }: DraftingGroup,
    @Ctx() context: Context,
  ): Promise<GroupAmendment[]> {
    if (returnedAt === null || !(await context.load(shownRecommendationById, copyId))) return [];
    return (await context.load(amendmentsOf, copyId)).map((one) => new GroupAmendment(one, amendmentOrigins[one.id]));
  }
}

async function visibleText(context: Context, id: string): Promise<Recommendation | null> {
  const text = await context.load(shownRecommendationById, id);
  return text && (await viewerRoleIn(context, text.roundTableId)) && text;
}
