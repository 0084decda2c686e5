import type { GraphQLResolveInfo } from "graphql";
import { Ctx, Field, FieldResolver, ID, Info, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { lightList, smallRows } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import { toPieces } from "../paragraphs/paragraph.fields.js";
import { Paragraph, TextPiece } from "../paragraphs/paragraph.types.js";
import { ShiftedReferenceObject } from "../references/reference.types.js";
import { REFERENCE_ROWS } from "../references/shifted-references.js";
import { baseOf, paragraphIn, piecesWith, shiftedByAdoption } from "./proposing/amendment-preview.js";
import { Amendment } from "./amendment.entity.js";
import { AmendmentKind } from "./amendment.enums.js";
import { paragraphBefore } from "./adoption/apply-amendment.rules.js";
import { type AmendmentChange, changesOf, paragraphsWrittenBy } from "./change.rules.js";

@ObjectType("AmendmentChange", { description: "What an amendment does to one paragraph or to the title." })
@guard(inherited)
@smallRows
@shareable
class ChangeObject {
  constructor(
    private readonly amendment: Amendment,
    private readonly change: AmendmentChange,
  ) {}

  @Field(() => ID, { description: "Identifies the change. The first paragraph that it adds has this `paragraphId`." })
  changeId(): string {
    return this.change.id;
  }

  @Field(() => AmendmentKind, { description: "The kind of change." })
  kind(): AmendmentKind {
    return this.change.kind;
  }

  @Field(() => Boolean, { description: "Whether it replaces the title." })
  isOfTitle(): boolean {
    return this.change.paragraphId === this.amendment.recommendationId;
  }

  @Field(() => Paragraph, {
    nullable: true,
    description: "The paragraph of `baseVersion` that it deletes, replaces or moves; null if there is none.",
  })
  paragraph(@Ctx() context: Context): Promise<Paragraph | null> {
    return paragraphIn(context, this.amendment, this.change.paragraphId);
  }

  @Field(() => Paragraph, {
    nullable: true,
    description:
      "For ADD and MOVE: the paragraph of `baseVersion` before its place; null if it is the first of its kind.",
  })
  async afterParagraph(@Ctx() context: Context): Promise<Paragraph | null> {
    const { place, paragraphKind, paragraphId } = this.change;
    if (place === null) return null;
    const { paragraphs, objects } = await baseOf(context, this.amendment);
    const kind = paragraphKind ?? objects.get(paragraphId!)!.kind;
    return paragraphIn(context, this.amendment, paragraphBefore(paragraphs, kind, place, paragraphId));
  }

  @Field(() => String, {
    nullable: true,
    description: "The whole new text, with blank lines between its paragraphs; null for DELETE and MOVE.",
  })
  text(): string | null {
    return this.change.text;
  }

  @Field(() => [ParagraphLevel], { description: "The level of each paragraph that it adds or splits off." })
  async levels(@Ctx() context: Context): Promise<ParagraphLevel[]> {
    const { kind, text, parentId } = this.change;
    if (text === null || parentId !== null) return [];
    const written = paragraphsWrittenBy(this.change, (await this.paragraph(context))?.level);
    return written.slice(kind === AmendmentKind.ADD ? 0 : 1).map(({ level }) => level);
  }

  @Field(() => [TextPiece], { description: "Like `Amendment.pieces`, for this change alone." })
  async pieces(@Ctx() context: Context): Promise<TextPiece[]> {
    return toPieces(await piecesWith(context, this.amendment, [this.change]));
  }
}

@Resolver(() => Amendment)
export class AmendmentChangesResolver {
  @shareable
  @FieldResolver(() => [ChangeObject], {
    description: "Everything that the amendment changes if it is adopted. One vote decides on all of it.",
  })
  @lightList
  changes(@Root() amendment: Amendment): ChangeObject[] {
    return changesOf(amendment).map((change) => new ChangeObject(amendment, change));
  }

  @shareable
  @FieldResolver(() => [ShiftedReferenceObject], {
    description: `The references that its adoption would shift or break. Afterwards the chair corrects them with \`correctReferences\`. Empty once it is settled. Counts as ${REFERENCE_ROWS} rows.`,
  })
  shiftedReferences(
    @Root() amendment: Amendment,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): Promise<ShiftedReferenceObject[]> {
    context.rows.charge(REFERENCE_ROWS, info);
    return shiftedByAdoption(context, amendment);
  }
}
