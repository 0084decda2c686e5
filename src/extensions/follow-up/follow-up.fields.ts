import { Arg, Args, Ctx, FieldResolver, ID, Resolver, Root } from "type-graphql";
import { connectionOf, loadPage, type Page, PageArgs } from "../../platform/graphql/connection.js";
import { type Context, joinKey } from "../../platform/graphql/context.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { regionById } from "../../domain/conference/conference.loaders.js";
import { Country, countryOf } from "../../domain/conference/countries/country.types.js";
import { viewerOf } from "../../domain/identity/viewer.policy.js";
import { Conclusion } from "../../domain/conclusions/conclusions.fields.js";
import { conclusionsOf } from "../../domain/conclusions/conclusions.loaders.js";
import type { Recommendation } from "../../domain/recommendation/recommendation.entity.js";
import { recommendationById } from "../../domain/recommendation/recommendation.loaders.js";
import { roundTableById } from "../../domain/round-table/round-table.loaders.js";
import { Action, ProgressReport } from "./action.entity.js";
import * as load from "./follow-up.loaders.js";
import { type FollowUpViewer, followUpViewers, isRepresentative, READABLE_ACTIONS } from "./follow-up.policy.js";
import { FollowUpEdition, RegionProgress } from "./follow-up.types.js";

const ActionConnection = connectionOf(Action, "Action");

@Resolver(() => Conference)
export class ConferenceFollowUpResolver {
  @FieldResolver(() => [FollowUpEdition], {
    description:
      "The conferences of the series that have published conclusions, up to this one, the newest first. Only delegations and the secretariat see them; empty for others.",
  })
  async followUp(@Root() { id }: Conference, @Ctx() context: Context): Promise<FollowUpEdition[]> {
    const viewer = await participantOf(context);
    if (!viewer) return [];
    return (await load.editionsWithConclusions(context, id)).map((edition) => new FollowUpEdition(edition));
  }

  @FieldResolver(() => Boolean, {
    description:
      "Whether the viewer may plan actions and report progress for a country. The head and the alternates of a member delegation may, until the country has people at a newer conference of the series. This is also possible after the conference.",
  })
  async mayReportProgress(@Ctx() context: Context): Promise<boolean> {
    const viewer = await participantOf(context);
    return viewer !== null && isRepresentative(viewer) && !viewer.is_succeeded;
  }
}

@Resolver(() => FollowUpEdition)
export class FollowUpEditionResolver {
  @FieldResolver(() => [Conclusion], { description: "The published conclusions, in order." })
  async conclusions(
    @Root() { conferenceId }: FollowUpEdition,
    @Arg("id", () => ID, {
      nullable: true,
      description: "Returns only this conclusion, for example to load a page of its actions.",
    })
    id: string | null,
    @Ctx() context: Context,
  ): Promise<Recommendation[]> {
    const conclusions = await context.load(conclusionsOf, conferenceId);
    return id ? conclusions.filter((one) => one.id === id.toLowerCase()) : conclusions;
  }

  @FieldResolver(() => [RegionProgress], { description: "The actions for all its conclusions together, by region." })
  progress(@Root() { conferenceId }: FollowUpEdition, @Ctx() context: Context): Promise<RegionProgress[]> {
    return progressByRegion(context, load.countsOfEdition, conferenceId, conferenceId);
  }
}

@Resolver(() => Conclusion)
export class ConclusionActionsResolver {
  @FieldResolver(() => ActionConnection, {
    description:
      "The actions that the viewer may see, by country. A delegation sees those of its own country. It sees another action if the newest progress report on it is for the delegation's region or for all.",
  })
  actions(
    @Root() { id }: Conclusion,
    @Args(() => PageArgs) args: PageArgs,
    @Ctx() context: Context,
  ): Promise<Page<Action>> {
    return loadPage(context, args, {
      name: "Conclusion.actions",
      from: `${READABLE_ACTIONS} item WHERE recommendation_id = $2`,
      parameters: [[viewerOf(context).accountId], id],
      orderBy: "coalesce(item.position, 1000000)",
      byId: load.actionById,
    });
  }

  @FieldResolver(() => [Action], {
    description:
      "The actions of the viewer's own country, the oldest first. Empty for staff, and if the country has people at a newer conference of the series.",
  })
  async myActions(@Root() { id }: Conclusion, @Ctx() context: Context): Promise<Action[]> {
    const viewer = await participantOf(context);
    if (!viewer?.country_code || viewer.is_succeeded) return [];
    return context.load(load.actionsOfCountry, joinKey(id, viewer.country_code));
  }

  @FieldResolver(() => [RegionProgress], { description: "The actions for this conclusion, by region." })
  async progress(@Root() { id }: Conclusion, @Ctx() context: Context): Promise<RegionProgress[]> {
    const { roundTableId } = (await context.load(recommendationById, id))!;
    const { conferenceId } = (await context.load(roundTableById, roundTableId))!;
    return progressByRegion(context, load.countsOfConclusion, id, conferenceId);
  }
}

@Resolver(() => Action)
export class ActionResolver {
  @FieldResolver(() => Country, { description: "The country." })
  async country(@Root() { countryCode }: Action, @Ctx() context: Context): Promise<Country> {
    const viewer = (await participantOf(context))!;
    return countryOf(await context.load(load.delegationOfCountry, joinKey(viewer.conference_id, countryCode)))!;
  }

  @FieldResolver(() => Conclusion, { description: "The conclusion that the action implements." })
  async conclusion(@Root() { recommendationId }: Action, @Ctx() context: Context): Promise<Recommendation> {
    return (await context.load(recommendationById, recommendationId))!;
  }

  @FieldResolver(() => [ProgressReport], {
    description: "The progress reports that the viewer may read, the newest first.",
  })
  reports(@Root() { id }: Action, @Ctx() context: Context): Promise<ProgressReport[]> {
    return context.load(load.reportsFor, joinKey(viewerOf(context).accountId, id));
  }
}

/** Returns the viewer; null for staff without a delegation, except for the secretariat. They see nothing of the follow-up. */
async function participantOf(context: Context): Promise<FollowUpViewer | null> {
  const viewer = await context.load(followUpViewers, viewerOf(context).accountId);
  return viewer && (viewer.is_secretariat || viewer.delegation_id !== null) ? viewer : null;
}

/** Returns the numbers for each region of the viewer's conference in which there are members, and for the other countries. */
async function progressByRegion(
  context: Context,
  countsOf: typeof load.countsOfConclusion,
  subjectId: string,
  editionId: string,
): Promise<RegionProgress[]> {
  const viewer = await participantOf(context);
  if (!viewer) return [];
  const counts = await context.load(countsOf, joinKey(viewer.account_id, subjectId));
  const members = await context.load(load.regionsOfMembers, joinKey(viewer.conference_id, editionId));
  const regionIds = new Set([...members, ...counts].map(({ regionId }) => regionId));
  const regions = await Promise.all(
    [...regionIds].map(async (id) => (id === null ? null : context.load(regionById, id))),
  );
  // Ids grow with time, so the regions are in the order of the conference file. Countries without a region come last.
  regions.sort((a, b) => (a === null ? 1 : b === null ? -1 : a.id < b.id ? -1 : 1));
  return regions.map((region) => {
    const regionId = region?.id ?? null;
    const found = counts.find((one) => one.regionId === regionId);
    return {
      region,
      countryCount: members.filter((one) => one.regionId === regionId).length + (found?.absentCountries ?? 0),
      actingCountryCount: found?.countries ?? 0,
      plannedCount: found?.planned ?? 0,
      inProgressCount: found?.inProgress ?? 0,
      doneCount: found?.done ?? 0,
      droppedCount: found?.dropped ?? 0,
    };
  });
}
