import { Arg, Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { languageTag, Locale } from "../../platform/graphql/locale.js";
import { Conference } from "../conference/conference.entity.js";
import { participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { roundTableById } from "../round-table/round-table.loaders.js";
import { Announcement } from "./announcement.entity.js";
import { announcementsOf } from "./notice.loaders.js";

const LANGUAGE = { nullable: true, description: "The preferred language; the original language if omitted." };

@Resolver(() => Announcement)
export class AnnouncementResolver {
  @FieldResolver(() => String, {
    description: "The text in the given language, or in its original language if there is no translation.",
  })
  text(@Root() announcement: Announcement, @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null): string {
    return announcement.texts[languageTag(this.textLocale(announcement, locale))]!;
  }

  @FieldResolver(() => Locale, { description: "The language of `text` with the same argument." })
  textLocale(
    @Root() { texts, originalLocale }: Announcement,
    @Arg("locale", () => Locale, LANGUAGE) locale: Locale | null,
  ): Locale {
    return locale && languageTag(locale) in texts ? locale : originalLocale;
  }

  @FieldResolver(() => RoundTable, {
    nullable: true,
    description: "The round table to which it is addressed; null for the whole conference.",
  })
  roundTable(@Root() { roundTableId }: Announcement, @Ctx() context: Context): Promise<RoundTable | null> | null {
    return roundTableId === null ? null : context.load(roundTableById, roundTableId);
  }
}

@Resolver(() => Conference)
export class ConferenceAnnouncementsResolver {
  @FieldResolver(() => [Announcement], {
    nullable: true,
    description:
      "All announcements, newest first, including withdrawn ones. Null except for the secretariat; other people get notices.",
  })
  async announcements(@Root() { id }: Conference, @Ctx() context: Context): Promise<Announcement[] | null> {
    return mayManage(await participationIn(context, id)) ? context.load(announcementsOf, id) : null;
  }
}
