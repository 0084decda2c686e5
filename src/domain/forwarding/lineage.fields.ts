import { Arg, Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { rejectArgument } from "../../platform/graphql/input.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { Paragraph } from "../recommendation/paragraphs/paragraph.types.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { paragraphsOf, recommendationById } from "../recommendation/recommendation.loaders.js";
import { admissionOf } from "../round-table/admission.policy.js";
import { lineageOf, paragraphOriginsOf, type StepRow } from "./lineage.loaders.js";
import { maySeeDerived, maySeeOrigin } from "./lineage.policy.js";
import { Lineage, LineageStep, ParagraphOriginStep, SimilarParagraph } from "./lineage.types.js";
import { candidatesFor, paragraphLocation } from "./similar.loaders.js";
import { mostSimilar, shinglesOf } from "./similarity.rules.js";

const MAX_SIMILAR = 20;

/**
 * Fields of a recommendation that show its origins and descendants. They depend on all admissions of the viewer, so
 * they are never `@shareable`.
 */
@Resolver(() => Recommendation)
export class RecommendationLineageResolver {
  @FieldResolver(() => [LineageStep], {
    description: "The recommendations from which it was forwarded or merged, in order.",
  })
  async origins(@Root() { id }: Recommendation, @Ctx() context: Context): Promise<LineageStep[]> {
    return nearest((await lineageFor(context, id)).ancestors);
  }

  @FieldResolver(() => [LineageStep], {
    description: "The recommendations that were created from it, if the viewer is admitted to their round tables.",
  })
  async derived(@Root() { id }: Recommendation, @Ctx() context: Context): Promise<LineageStep[]> {
    return nearest((await lineageFor(context, id)).descendants);
  }

  @FieldResolver(() => Lineage, { description: "All ancestors and descendants." })
  lineage(@Root() { id }: Recommendation, @Ctx() context: Context): Promise<Lineage> {
    return lineageFor(context, id);
  }
}

@Resolver(() => LineageStep)
export class LineageStepResolver {
  @FieldResolver(() => String, { description: "The title of its round table." })
  bodyTitle(
    @Root() step: LineageStep,
    @Arg("locale", () => Locale, { nullable: true, description: "The language; the original if omitted." })
    locale: Locale | null,
  ): string {
    return textIn(locale, step.bodyTitle, step.bodyTitleTranslations);
  }
}

/** Fields of a paragraph that show its origins and similar paragraphs. */
@Resolver(() => Paragraph)
export class ParagraphLineageResolver {
  @FieldResolver(() => [ParagraphOriginStep], {
    description:
      "The paragraphs from which it was copied, the nearest first. There can be several if identical paragraphs were merged.",
  })
  async origins(@Root() { paragraphId }: Paragraph, @Ctx() context: Context): Promise<ParagraphOriginStep[]> {
    const rows = await context.load(paragraphOriginsOf, paragraphId);
    const isAdmitted = await admissionsTo(context, rows);
    const visible = rows.filter((row) => maySeeOrigin(row, isAdmitted));
    return Promise.all(
      visible.map(async (row) => ({ step: await toLineageStep(context, row, isAdmitted), number: row.number })),
    );
  }

  @FieldResolver(() => [SimilarParagraph], {
    description:
      "Similar paragraphs of other recommendations of the conference, the most similar first. Only round tables to which the viewer is admitted are searched. The texts are compared in the original language of this paragraph.",
  })
  async similar(
    @Root() paragraph: Paragraph,
    @Arg("first", () => Int, { defaultValue: 5, description: `How many to return, 1 to ${MAX_SIMILAR}.` })
    first: number,
    @Ctx() context: Context,
  ): Promise<SimilarParagraph[]> {
    if (first < 1 || first > MAX_SIMILAR) rejectArgument("first", `this must be from 1 to ${MAX_SIMILAR}.`);
    const location = await context.load(paragraphLocation, paragraph.paragraphId);
    const text = paragraph.texts.find((one) => one.locale === location?.locale)?.text;
    if (!location || text === undefined) return []; // The paragraph exists only in a preview.
    const { ancestors, descendants } = await context.load(lineageOf, location.recommendationId);
    const relatedIds = new Set([location, ...ancestors, ...descendants].map((one) => one.recommendationId));
    const others = (await candidatesFor(context, location)).filter((one) => !relatedIds.has(one.recommendationId));
    return Promise.all(
      mostSimilar(shinglesOf(text), others, first).map(async ({ row, similarity }) => {
        const rows = await context.load(paragraphsOf, row.versionId);
        const found = rows.find((one) => one.paragraphId === row.paragraphId)!;
        return {
          paragraph: {
            ...found,
            locale: location.locale,
            text: found.texts.find((one) => one.locale === location.locale)!.text,
          },
          recommendation: (await context.load(recommendationById, row.recommendationId))!,
          similarity,
        };
      }),
    );
  }
}

async function lineageFor(context: Context, recommendationId: string): Promise<Lineage> {
  const { ancestors, descendants } = await context.load(lineageOf, recommendationId);
  const isAdmitted = await admissionsTo(context, [...ancestors, ...descendants]);
  const all = (rows: readonly StepRow[]): Promise<LineageStep[]> =>
    Promise.all(rows.map((row) => toLineageStep(context, row, isAdmitted)));
  return {
    ancestors: await all(ancestors.filter((row) => maySeeOrigin(row, isAdmitted))),
    descendants: await all(descendants.filter((row) => maySeeDerived(row, isAdmitted))),
  };
}

function nearest(steps: readonly LineageStep[]): LineageStep[] {
  return steps.filter((step) => step.depth === 1);
}

async function admissionsTo(context: Context, rows: readonly StepRow[]): Promise<(id: string) => boolean> {
  const ids = [...new Set(rows.flatMap((row) => [row.roundTableId, row.viaRoundTableId]))];
  const admissions = await Promise.all(ids.map((id) => admissionOf(context, id)));
  const admitted = new Set(ids.filter((_, index) => admissions[index]));
  return (id) => admitted.has(id);
}

async function toLineageStep(
  context: Context,
  row: StepRow,
  isAdmitted: (id: string) => boolean,
): Promise<LineageStep> {
  const { symbol, title, bodyTitle, bodyTitleTranslations, bodyKind, relation, depth, at } = row;
  const recommendation = isAdmitted(row.roundTableId)
    ? await context.load(recommendationById, row.recommendationId)
    : null;
  return { symbol, title, bodyTitle, bodyTitleTranslations, bodyKind, relation, depth, at, recommendation };
}
