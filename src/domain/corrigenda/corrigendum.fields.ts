import type { GraphQLResolveInfo } from "graphql";
import { Ctx, FieldResolver, Info, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { participationById } from "../conference/conference.loaders.js";
import { toPieces } from "../recommendation/paragraphs/paragraph.fields.js";
import { TextPiece } from "../recommendation/paragraphs/paragraph.types.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { recommendationById } from "../recommendation/recommendation.loaders.js";
import { diffWords } from "../recommendation/word-diff.rules.js";
import { admissionOf, viewerRoleIn } from "../round-table/admission.policy.js";
import { mayConfirm, staffOf } from "../round-table/second-person.js";
import { CorrigendumState } from "./corrigendum.enums.js";
import { loadNumberedChanges } from "./corrigendum.loaders.js";
import { Corrigendum, CorrigendumChange } from "./corrigendum.types.js";

/** The comparison of a paragraph counts by its length, up to the cost of the longest one that is compared word by word. */
const COMPARISON = { charactersInRow: 300, mostRows: 50 };

@Resolver(() => Corrigendum)
export class CorrigendumResolver {
  @shareable
  @FieldResolver(() => [CorrigendumChange], { description: "The changes, in the order of the text." })
  changes(@Root() one: Corrigendum, @Ctx() context: Context): Promise<CorrigendumChange[]> {
    return loadNumberedChanges(context, one);
  }

  @FieldResolver(() => Recommendation, {
    nullable: true,
    description: "The text that it corrects; null if the viewer is not admitted to its round table.",
  })
  async recommendation(@Root() one: Corrigendum, @Ctx() context: Context): Promise<Recommendation | null> {
    const isAdmitted = (await viewerRoleIn(context, one.roundTableId)) !== null;
    return isAdmitted ? context.load(recommendationById, one.recommendationId) : null;
  }

  @FieldResolver(() => String, {
    nullable: true,
    description: "The name of the person who proposed it; null unless the viewer is staff at the text's round table.",
  })
  proposedBy(@Root() one: Corrigendum, @Ctx() context: Context): Promise<string | null> {
    return nameForStaff(context, one, one.proposedById);
  }

  @FieldResolver(() => String, {
    nullable: true,
    description: "The same for the person who confirmed it; also null unless it is ISSUED.",
  })
  confirmedBy(@Root() one: Corrigendum, @Ctx() context: Context): Promise<string | null> | null {
    return one.state === CorrigendumState.ISSUED ? nameForStaff(context, one, one.settledById!) : null;
  }

  @FieldResolver(() => Boolean, { description: "Whether the viewer has proposed it." })
  async isOwn(@Root() one: Corrigendum, @Ctx() context: Context): Promise<boolean> {
    return (await admissionOf(context, one.roundTableId))?.participationId === one.proposedById;
  }

  @FieldResolver(() => Boolean, { description: "Whether it is PROPOSED, and the viewer may confirm it." })
  async mayConfirm(@Root() one: Corrigendum, @Ctx() context: Context): Promise<boolean> {
    return one.state === CorrigendumState.PROPOSED && mayConfirm(await admissionOf(context, one.roundTableId), one);
  }

  @FieldResolver(() => Boolean, {
    description: "Whether it is PROPOSED, and nobody may confirm it. The secretariat can add a person with `addStaff`.",
  })
  async lacksSecondPerson(@Root() one: Corrigendum, @Ctx() context: Context): Promise<boolean> {
    if (one.state !== CorrigendumState.PROPOSED) return false;
    return !(await context.load(staffOf, one.roundTableId)).some((person) => mayConfirm(person, one));
  }
}

async function nameForStaff(context: Context, { roundTableId }: Corrigendum, id: string): Promise<string | null> {
  if ((await viewerRoleIn(context, roundTableId)) !== "STAFF") return null;
  return (await context.load(participationById, id))!.displayName;
}

@Resolver(() => CorrigendumChange)
export class CorrigendumChangeResolver {
  @shareable
  @FieldResolver(() => [TextPiece], {
    description:
      "The difference, word by word. Every 300 compared characters count as a row towards the limit of the operation, up to 50 rows.",
  })
  pieces(
    @Root() { before, after }: CorrigendumChange,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): TextPiece[] {
    const rows = Math.ceil((before.length + after.length) / COMPARISON.charactersInRow);
    context.rows.charge(Math.min(rows, COMPARISON.mostRows), info);
    return toPieces(diffWords(before, after));
  }
}
