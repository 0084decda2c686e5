import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { rowsBy } from "../../platform/graphql/row-loaders.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { sourcesOf, themeById } from "../consultation/consultation.loaders.js";
import { Theme } from "../consultation/theme.entity.js";
import { Conclusion } from "../../domain/conclusions/conclusions.fields.js";
import type { Recommendation } from "../../domain/recommendation/recommendation.entity.js";
import { recommendationById } from "../../domain/recommendation/recommendation.loaders.js";
import { AgendaItem } from "../../domain/round-table/agenda-items/agenda-item.entity.js";
import { AgendaConclusion } from "./agenda-conclusion.entity.js";
import { earlierConclusionsOf } from "../../domain/conclusions/earlier-conclusions.js";

const conclusionsNamedBy = rowsBy(AgendaConclusion, "agendaItemId", { orderBy: "recommendation_id" });

@Resolver(() => AgendaItem)
export class AgendaItemSourcesResolver {
  @shareable
  @FieldResolver(() => [Theme], {
    description: "The published themes of a consultation from which the item originates.",
  })
  async sources(@Root() { id }: AgendaItem, @Ctx() context: Context): Promise<Theme[]> {
    const sources = await context.load(sourcesOf, id);
    return Promise.all(sources.map(async ({ themeId }) => (await context.load(themeById, themeId))!));
  }

  @FieldResolver(() => [Conclusion], {
    description: "The conclusions of earlier conferences of the series from which the item originates.",
  })
  async earlierConclusions(@Root() { id }: AgendaItem, @Ctx() context: Context): Promise<Recommendation[]> {
    const named = await context.load(conclusionsNamedBy, id);
    return Promise.all(
      named.map(async ({ recommendationId }) => (await context.load(recommendationById, recommendationId))!),
    );
  }
}

@Resolver(() => Conference)
export class EarlierConclusionsResolver {
  @FieldResolver(() => [Conclusion], {
    description:
      "The published conclusions of earlier conferences of the series, the newest conference first. Agenda items can name them as their origin.",
  })
  earlierConclusions(@Root() { id }: Conference, @Ctx() context: Context): Promise<Recommendation[]> {
    return context.load(earlierConclusionsOf, id);
  }
}
