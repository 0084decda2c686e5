import { Arg, Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { regionById } from "../../domain/conference/conference.loaders.js";
import { Region } from "../../domain/conference/regions/region.entity.js";
import { Consultation, PublishedFigures } from "./consultation.entity.js";
import * as load from "./consultation.loaders.js";
import { type FigureAccess, figureAccess, visibleThemes } from "./consultation.policy.js";
import { answerCountsOf } from "./count-answers.js";
import { ConsultationResults, type DelegationTally, RegionTally } from "./results.types.js";
import {
  exactFigures,
  type Figures,
  type RegionAnswers,
  regionalFigures,
  sumOfGroups,
  totalFigures,
  totalMentions,
} from "./tally.rules.js";
import type { Theme } from "./theme.entity.js";

const PUBLISHED_AS = {
  nullable: true,
  description: "Shows the secretariat what other participants get if these figures are published. Ignored for others.",
};

@Resolver(() => Consultation)
export class ConsultationResultsResolver {
  @FieldResolver(() => ConsultationResults, {
    nullable: true,
    description:
      "The figures for all questions and themes; null while the viewer may see none. From the close on, the secretariat gets exact figures with their regions. Others, and all API tokens, get what `publishedFigures` says.",
  })
  async results(
    @Root() consultation: Consultation,
    @Arg("publishedAs", () => PublishedFigures, PUBLISHED_AS) publishedAs: PublishedFigures | null,
    @Ctx() context: Context,
  ): Promise<ConsultationResults | null> {
    const access = await figureAccess(context, consultation, publishedAs);
    if (access === null) return null;
    const counts = await context.load(answerCountsOf, consultation.id);
    const questions = await context.load(load.questionsOf, consultation.id);
    const themes = await visibleThemes(context, consultation);
    return {
      answerCount: figuresOf(counts.ofAll(), access, consultation).answerCount,
      questions: questions.map((question) => ({
        ...figuresOf(counts.ofQuestion(question), access, consultation),
        questionNumber: question.number,
      })),
      themes: themes.flatMap((theme) => {
        const mentions = mentionsOf(theme, counts.ofTheme(theme.id), access, consultation);
        return mentions ? [{ theme, mentions }] : [];
      }),
    };
  }
}

@Resolver(() => RegionTally)
export class RegionTallyResolver {
  @FieldResolver(() => Region, {
    nullable: true,
    description:
      "The region. Null for the delegations without one, and unless the sum is exact also for all regions that are not shown on their own.",
  })
  region(@Root() { regionId }: RegionTally, @Ctx() context: Context): Promise<Region | null> | null {
    return regionId === null ? null : context.load(regionById, regionId);
  }
}

function figuresOf(regions: readonly RegionAnswers[], access: FigureAccess, consultation: Consultation): Figures {
  if (access === "EXACT") return exactFigures(regions);
  if (access === PublishedFigures.TOTALS) return totalFigures(regions, consultation.hasRegionalPreview);
  return regionalFigures(regions);
}

function mentionsOf(
  { groups }: Theme,
  regions: readonly RegionAnswers[],
  access: FigureAccess,
  consultation: Consultation,
): DelegationTally | null {
  if (access === "EXACT") return exactFigures(regions).options[0] ?? { count: 0, isExact: true, regions: [] };
  if (access === PublishedFigures.TOTALS) return totalMentions(regions, consultation.hasRegionalPreview);
  return groups.length > 0 ? sumOfGroups(groups) : null;
}
