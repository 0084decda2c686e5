import type { GraphQLResolveInfo } from "graphql";
import { Arg, Ctx, Field, FieldResolver, Info, ObjectType, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { languageTag, Locale } from "../../../platform/graphql/locale.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { rowBy } from "../../../platform/graphql/row-loaders.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Conference } from "../../conference/conference.entity.js";
import { Emblem } from "./emblem.entity.js";

/** So that an operation cannot load the picture again for each object of a long list. */
const BYTES_IN_ROW = 500;

const emblemOf = rowBy(Emblem, "conferenceId");

@ObjectType({ description: "The name of the organisation that holds a conference, in one language." })
@guard(inherited)
@shareable
class OrganisationName {
  @Field(() => Locale, { description: "The language." })
  locale!: Locale;

  @Field(() => String, { description: "The name." })
  text!: string;
}

@Resolver(() => Conference)
export class ConferenceMastheadResolver {
  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "The name of the organisation that holds the conference: in the given language, or else in English, or else in another one. Null if it has none.",
  })
  organisationName(
    @Root() { organisationNames: names }: Conference,
    @Arg("locale", () => Locale, { defaultValue: Locale.EN, description: "The language." }) locale: Locale,
  ): string | null {
    return names[languageTag(locale)] ?? names.en ?? names.fr ?? names.es ?? names.ar ?? null;
  }

  @shareable
  @FieldResolver(() => [OrganisationName], {
    name: "organisationNames",
    description: "The name of the organisation in each language in which it was set.",
  })
  names(@Root() { organisationNames }: Conference): OrganisationName[] {
    return Object.values(Locale).flatMap((locale) => {
      const text = organisationNames[languageTag(locale)];
      return text === undefined ? [] : [{ locale, text }];
    });
  }

  @FieldResolver(() => Emblem, {
    nullable: true,
    description:
      "The emblem of the organisation; null if there is none. The secretariat uploads a PNG or JPEG file with `PUT /emblems/CONFERENCE_ID`.",
  })
  emblem(@Root() { id }: Conference, @Ctx() context: Context): Promise<Emblem | null> {
    return context.load(emblemOf, id);
  }
}

@Resolver(() => Emblem)
export class EmblemResolver {
  @FieldResolver(() => String, {
    description: `The picture as a PNG file in a data URL. Every ${BYTES_IN_ROW} bytes count as a row towards the limit of the operation.`,
  })
  dataUrl(@Root() { png }: Emblem, @Ctx() context: Context, @Info() info: GraphQLResolveInfo): string {
    context.rows.charge(Math.ceil(png.length / BYTES_IN_ROW), info);
    return `data:image/png;base64,${png.toString("base64")}`;
  }
}
