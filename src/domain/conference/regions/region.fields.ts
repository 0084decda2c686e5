import { Arg, Ctx, Field, FieldResolver, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { languageTag, Locale } from "../../../platform/graphql/locale.js";
import { guard, inherited, type Policy } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { ViewerObject } from "../../identity/viewer.types.js";
import { Conference } from "../conference.entity.js";
import { conferenceById, hasAccessCode, participationIn, participationsOf } from "../conference.loaders.js";
import { mayManage } from "../conference.policy.js";
import { Country } from "../countries/country.types.js";
import { Participation } from "../participation.entity.js";
import { Region } from "./region.entity.js";

@ObjectType({ description: "A name in one language." })
@guard(inherited)
@shareable
export class LocalizedName {
  @Field(() => Locale, { description: "The language." })
  locale: Locale;
  @Field(() => String, { description: "The name." })
  name: string;
  constructor(locale: Locale, name: string) {
    this.locale = locale;
    this.name = name;
  }
}

export const inAllLanguages = (nameIn: (locale: Locale) => string): LocalizedName[] =>
  Object.values(Locale).map((locale) => new LocalizedName(locale, nameIn(locale)));

@Resolver(() => Region)
export class RegionResolver {
  @shareable
  @FieldResolver(() => String, { description: "The name in the given language." })
  name(
    @Root() region: Region,
    @Arg("locale", () => Locale, { defaultValue: Locale.EN, description: "The language of the name." }) locale: Locale,
  ): string {
    return region.names[languageTag(locale)] ?? region.names["en"] ?? Object.values(region.names)[0] ?? region.code;
  }

  @shareable
  @FieldResolver(() => [LocalizedName], { description: "The name in each language that Rotunda supports." })
  names(@Root() region: Region): LocalizedName[] {
    return inAllLanguages((locale) => this.name(region, locale));
  }
}

@Resolver(() => Country)
export class CountryResolver {
  @shareable
  @FieldResolver(() => String, { description: "The name in the given language." })
  name(
    @Root() country: Country,
    @Arg("locale", () => Locale, { defaultValue: Locale.EN, description: "The language of the name." }) locale: Locale,
  ): string {
    return country.namesByTag[languageTag(locale)]!;
  }

  @shareable
  @FieldResolver(() => [LocalizedName], { description: "The name in each language that Rotunda supports." })
  names(@Root() country: Country): LocalizedName[] {
    return inAllLanguages((locale) => this.name(country, locale));
  }
}

export const secretariatOnly: Policy<Participation> = {
  name: "maySeeAccessCodes",
  otherwise: "null",
  check: async (context, { conferenceId }) => mayManage(await participationIn(context, conferenceId)),
};

@Resolver(() => Participation)
export class ParticipationResolver {
  @shareable
  @FieldResolver(() => Conference, { description: "The conference." })
  async conference(@Root() participation: Participation, @Ctx() context: Context): Promise<Conference> {
    return (await context.load(conferenceById, participation.conferenceId))!;
  }

  @guard(secretariatOnly)
  @FieldResolver(() => Boolean, {
    nullable: true,
    description:
      "Whether the person has a valid access code, for example on a badge; null unless the viewer belongs to the secretariat.",
  })
  hasAccessCode(@Root() { accountId }: Participation, @Ctx() context: Context): Promise<boolean> {
    return context.load(hasAccessCode, accountId);
  }
}

@Resolver(() => ViewerObject)
export class ViewerParticipationsResolver {
  @FieldResolver(() => [Participation], {
    description:
      "The person's participation in the conference that the access code opens. Empty for an administrator of the server.",
  })
  participations(@Root() viewer: ViewerObject, @Ctx() context: Context): Promise<Participation[]> {
    return context.load(participationsOf, viewer.id);
  }
}
