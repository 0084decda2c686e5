import type { GraphQLResolveInfo } from "graphql";
import { Arg, Ctx, Field, FieldResolver, ID, Info, ObjectType, Query, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { guard, inherited, signedIn } from "../../../platform/graphql/policy.js";
import { isUuid } from "../../../platform/kernel/ids.js";
import { participationById } from "../../conference/conference.loaders.js";
import { QUOTAS } from "../../quotas.rules.js";
import { admissionOf } from "../../round-table/admission.policy.js";
import { ParagraphKind, ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import { joinText, type ParagraphContent } from "../paragraphs.rules.js";
import { PrivateDraft } from "./private-draft.entity.js";
import { loadDraftVersion, loadOwnDraft, privateDraftsAt } from "./private-draft.loaders.js";
import { mayReadDraft } from "./private-draft.policy.js";

@ObjectType({ description: "A paragraph of a private draft." })
@guard(inherited)
class DraftParagraph implements ParagraphContent {
  @Field(() => ParagraphKind, { description: "The kind of paragraph." })
  kind!: ParagraphKind;
  @Field(() => ParagraphLevel, { description: "Its place in the structure of the text." })
  level!: ParagraphLevel;
  @Field(() => String, { description: "The text, without a number." })
  text!: string;
}

@Resolver(() => PrivateDraft)
export class PrivateDraftResolver {
  @guard(signedIn)
  @Query(() => PrivateDraft, {
    nullable: true,
    description: "A private draft; null if it does not exist, was proposed or discarded, or belongs to others.",
  })
  privateDraft(
    @Arg("id", () => ID, { description: "Identifier." }) id: string,
    @Ctx() context: Context,
  ): Promise<PrivateDraft | null> {
    return loadOwnDraft(context, id);
  }

  @guard(signedIn)
  @Query(() => [PrivateDraft], {
    description: `The private drafts of the viewer's delegation and, for staff, those of the staff, oldest first. Each has at most ${QUOTAS.privateDrafts}. They have no events, so ask again to see what colleagues have saved.`,
  })
  async privateDrafts(
    @Arg("roundTableId", () => ID, { description: "The round table." }) roundTableId: string,
    @Ctx() context: Context,
  ): Promise<PrivateDraft[]> {
    const admission = isUuid(roundTableId) ? await admissionOf(context, roundTableId.toLowerCase()) : null;
    const drafts = admission ? await context.load(privateDraftsAt, admission.roundTableId) : [];
    const isReadable = await Promise.all(drafts.map((draft) => mayReadDraft(context, draft)));
    return drafts.filter((_, index) => isReadable[index]);
  }

  @FieldResolver(() => Boolean, { description: "Whether it belongs to the staff, and will be a chair's text." })
  isChairsText(@Root() draft: PrivateDraft): boolean {
    return draft.delegationId === null;
  }

  @FieldResolver(() => [DraftParagraph], { description: "The paragraphs: at most 1,000, and none if it is empty." })
  async paragraphs(@Root() draft: PrivateDraft, @Ctx() context: Context): Promise<readonly ParagraphContent[]> {
    return (await loadDraftVersion(context, draft))?.paragraphs ?? [];
  }

  @FieldResolver(() => String, { description: "The paragraphs, joined by blank lines. Each counts as one row." })
  async text(@Root() draft: PrivateDraft, @Ctx() context: Context, @Info() info: GraphQLResolveInfo): Promise<string> {
    const paragraphs = await this.paragraphs(draft, context);
    context.rows.charge(paragraphs.length, info);
    return joinText(paragraphs.map(({ text }) => text));
  }

  @FieldResolver(() => String, { nullable: true, description: "The name of the person who saved the current version." })
  async savedBy(@Root() draft: PrivateDraft, @Ctx() context: Context): Promise<string | null> {
    const version = await loadDraftVersion(context, draft);
    return version && (await context.load(participationById, version.savedById))!.displayName;
  }
}
