import { Ctx, FieldResolver, ID, Resolver, Root } from "type-graphql";
import type { Context } from "../../../../platform/graphql/context.js";
import { shareable } from "../../../../platform/graphql/sharing.js";
import { Delegation } from "../../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../../conference/delegations/delegation.loaders.js";
import { Amendment } from "../amendment.entity.js";
import { amendmentById } from "../amendment.loaders.js";
import { AmendmentPosition } from "./position.entity.js";
import { Stance } from "./position.enums.js";
import { loadDelegationIds, loadPositions, loadSharedWordings } from "./position.loaders.js";
import { hashIn } from "./positions.rules.js";

@Resolver(() => Amendment)
export class AmendmentPositionsResolver {
  @shareable
  @FieldResolver(() => [AmendmentPosition], {
    description:
      "The positions on its current wording, oldest first; at most one for each seat. For a whole text, `supporterIds` and `opponentIds` cost less.",
  })
  positions(@Root() amendment: Amendment, @Ctx() context: Context): Promise<AmendmentPosition[]> {
    return loadPositions(context, amendment);
  }

  @shareable
  @FieldResolver(() => [ID], {
    description: "The delegations that support its current wording, oldest first. A proposal counts as support.",
  })
  supporterIds(@Root() amendment: Amendment, @Ctx() context: Context): Promise<string[]> {
    return loadDelegationIds(context, amendment, Stance.SUPPORT);
  }

  @shareable
  @FieldResolver(() => [ID], { description: "The delegations that oppose its current wording, oldest first." })
  opponentIds(@Root() amendment: Amendment, @Ctx() context: Context): Promise<string[]> {
    return loadDelegationIds(context, amendment, Stance.OPPOSE);
  }

  @shareable
  @FieldResolver(() => String, {
    description:
      "Changes when an amendment to this one is adopted, which clears its positions. Other changes of the text leave it as it is.",
  })
  async wordingHash(@Root() amendment: Amendment, @Ctx() context: Context): Promise<string> {
    return hashIn(await loadSharedWordings(context, amendment), amendment.id);
  }

  @shareable
  @FieldResolver(() => Amendment, {
    nullable: true,
    description:
      "The first open amendment that makes the same change; null for that one, and if there is none. They share their positions.",
  })
  async sameAs(@Root() amendment: Amendment, @Ctx() context: Context): Promise<Amendment | null> {
    const [first] = await loadSharedWordings(context, amendment);
    return first!.amendmentId === amendment.id ? null : context.load(amendmentById, first!.amendmentId);
  }
}

@Resolver(() => AmendmentPosition)
export class AmendmentPositionResolver {
  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation." })
  async delegation(@Root() { delegationId }: AmendmentPosition, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, delegationId))!;
  }
}
