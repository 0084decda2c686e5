import { Arg, Args, Ctx, FieldResolver, ID, Int, Query, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { connectionOf, loadPage, type Page, PageArgs } from "../../platform/graphql/connection.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { readTogether } from "../../platform/graphql/read-plan.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { Conference } from "./conference.entity.js";
import { conferenceById, delegatesWithout, participationIn, ruleSetById, seriesById } from "./conference.loaders.js";
import { mayManage, mayRead } from "./conference.policy.js";
import { Participation } from "./participation.entity.js";
import { RuleSet } from "./rule-sets/rule-set.entity.js";
import { Series } from "./series.entity.js";

const ConferenceConnection = connectionOf(Conference, "Conference");

@Resolver(() => Conference)
export class ConferenceResolver {
  @guard(signedIn)
  @readTogether
  @Query(() => ConferenceConnection, {
    name: "conferences",
    description:
      "The conference that the viewer's access code opens. Empty for an administrator of the server. A person who takes part in several conferences has an access code for each.",
  })
  page(@Args(() => PageArgs) args: PageArgs, @Ctx() context: Context): Promise<Page<Conference>> {
    return loadPage(context, args, {
      name: "Query.conferences",
      from: "conference item WHERE EXISTS (SELECT FROM participation WHERE conference_id = item.id AND account_id = $1)",
      parameters: [viewerOf(context).accountId],
      byId: conferenceById,
    });
  }

  @guard(signedIn)
  @readTogether
  @Query(() => Conference, {
    nullable: true,
    description: "A conference; null if it does not exist or the viewer does not take part in it.",
  })
  async conference(
    @Arg("id", () => ID, { description: "Identifier." }) id: string,
    @Ctx() context: Context,
  ): Promise<Conference | null> {
    if (!isUuid(id)) return null;
    const participation = await participationIn(context, id.toLowerCase());
    return mayRead(participation) ? context.load(conferenceById, id.toLowerCase()) : null;
  }

  @shareable
  @FieldResolver(() => String, {
    description:
      "The title of the edition in the given language, or in its original language if there is no translation.",
  })
  title(
    @Root() conference: Conference,
    @Arg("locale", () => Locale, { nullable: true, description: "The language; the original language if omitted." })
    locale: Locale | null,
  ): string {
    return textIn(locale, conference.title, conference.titleTranslations);
  }

  @shareable
  @FieldResolver(() => String, {
    description:
      "The title in a language as it was when the conclusions were published; before that, the present one. Their hashes cover only the original, `Conclusions.title`.",
  })
  titleOfConclusions(
    @Root() { title, titleTranslations, conclusionsTitle, conclusionsTitles }: Conference,
    @Arg("locale", () => Locale, { description: "The language. Without a translation, the original is returned." })
    locale: Locale,
  ): string {
    const translations = conclusionsTitles ?? (conclusionsTitle === null ? titleTranslations : {});
    return textIn(locale, conclusionsTitle ?? title, translations);
  }

  @shareable
  @FieldResolver(() => Series, { description: "The series to which the conference belongs." })
  async series(@Root() conference: Conference, @Ctx() context: Context): Promise<Series> {
    return (await context.load(seriesById, conference.seriesId))!;
  }

  @shareable
  @FieldResolver(() => RuleSet, { description: "The rules of procedure of the conference." })
  async ruleSet(@Root() conference: Conference, @Ctx() context: Context): Promise<RuleSet> {
    return (await context.load(ruleSetById, conference.ruleSetId))!;
  }

  @FieldResolver(() => Int, {
    nullable: true,
    description:
      "How many delegates have neither a valid access code, nor an invitation, nor an identity link; null unless the viewer belongs to the secretariat.",
  })
  async delegateWithoutAccessCount(@Root() { id }: Conference, @Ctx() context: Context): Promise<number | null> {
    return mayManage(await participationIn(context, id)) ? (await context.load(delegatesWithout, id)).access : null;
  }

  @FieldResolver(() => Int, {
    nullable: true,
    description:
      "How many delegates have no valid access code, such as that of a badge. Invitations and identity links do not count. Null unless the viewer belongs to the secretariat.",
  })
  async delegateWithoutCodeCount(@Root() { id }: Conference, @Ctx() context: Context): Promise<number | null> {
    return mayManage(await participationIn(context, id)) ? (await context.load(delegatesWithout, id)).code : null;
  }

  @FieldResolver(() => Participation, {
    nullable: true,
    description: "The viewer's own participation; null if the viewer does not take part.",
  })
  myParticipation(@Root() conference: Conference, @Ctx() context: Context): Promise<Participation | null> {
    return participationIn(context, conference.id);
  }
}
