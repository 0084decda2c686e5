import { Arg, Ctx, FieldResolver, ID, Int, Query, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Locale, languageTag, textIn } from "../../platform/graphql/locale.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { shareableFor } from "../../platform/graphql/read-plan.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { participationById } from "../conference/conference.loaders.js";
import { Participation } from "../conference/participation.entity.js";
import { attributesAt, viewerRoleIn } from "../round-table/admission.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { agendaItemById } from "../round-table/round-table.loaders.js";
import { Presentation, PresentationSpeaker, Slides } from "./presentation.entity.js";
import * as load from "./presentation.loaders.js";
import { viewerMayRun } from "./presentation.policy.js";

@Resolver(() => RoundTable)
export class RoundTablePresentationsResolver {
  @shareable
  @FieldResolver(() => Int, { description: "How many speakers the presentations on its agenda have together." })
  async presentationSpeakerCount(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<number> {
    return (await context.load(load.presentedCounts, id)).speakers;
  }

  @shareable
  @FieldResolver(() => Int, { description: "How many files of slides the presentations on its agenda have together." })
  async slidesCount(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<number> {
    return (await context.load(load.presentedCounts, id)).slides;
  }
}

@Resolver(() => AgendaItem)
export class AgendaItemPresentationResolver {
  @shareable
  @FieldResolver(() => Presentation, {
    nullable: true,
    description: "The presentation; null if the agenda item is none.",
  })
  presentation(@Root() item: AgendaItem, @Ctx() context: Context): Promise<Presentation | null> {
    return context.load(load.presentationOfItem, item.id);
  }
}

@Resolver(() => Presentation)
export class PresentationResolver {
  @guard(signedIn)
  @shareableFor(async (context, id) => {
    const found = await context.load(load.presentationById, id);
    return found && attributesAt(context, found.roundTableId);
  })
  @Query(() => Presentation, {
    nullable: true,
    description: "One presentation; null if it does not exist or the viewer is not admitted to its round table.",
  })
  async presentation(
    @Arg("id", () => ID, { description: "Identifier." }) id: string,
    @Ctx() context: Context,
  ): Promise<Presentation | null> {
    const found = isUuid(id) ? await context.load(load.presentationById, id.toLowerCase()) : null;
    return found && (await viewerRoleIn(context, found.roundTableId)) ? found : null;
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "What the presentation is about, in the given language, or in its original language if there is no translation; null if it has no abstract.",
  })
  abstract(
    @Root() { abstract, abstractTranslations }: Presentation,
    @Arg("locale", () => Locale, { nullable: true, description: "The language; the original language if omitted." })
    locale: Locale | null,
  ): string | null {
    return abstract === null ? null : textIn(locale, abstract, abstractTranslations);
  }

  @shareable
  @FieldResolver(() => AgendaItem, { description: "The agenda item." })
  async agendaItem(@Root() presentation: Presentation, @Ctx() context: Context): Promise<AgendaItem> {
    return (await context.load(agendaItemById, presentation.agendaItemId))!;
  }

  @shareable
  @FieldResolver(() => [PresentationSpeaker], { description: "The speakers in their order." })
  speakers(@Root() presentation: Presentation, @Ctx() context: Context): Promise<PresentationSpeaker[]> {
    return context.load(load.speakersOf, presentation.id);
  }

  @shareable
  @FieldResolver(() => [Slides], { description: "The slides, at most one file for each language." })
  slides(@Root() presentation: Presentation, @Ctx() context: Context): Promise<Slides[]> {
    return context.load(load.slidesOf, presentation.id);
  }

  @FieldResolver(() => Boolean, {
    description:
      "Whether the viewer may upload slides and run polls: the speakers who take part in the conference, the facilitator, vice-chairs and the secretariat.",
  })
  mayRun(@Root() presentation: Presentation, @Ctx() context: Context): Promise<boolean> {
    return viewerMayRun(context, presentation);
  }
}

@Resolver(() => PresentationSpeaker)
export class PresentationSpeakerResolver {
  @shareable
  @FieldResolver(() => String, { description: "The name of the speaker." })
  async name(@Root() speaker: PresentationSpeaker, @Ctx() context: Context): Promise<string> {
    return speaker.name ?? (await context.load(participationById, speaker.participationId!))!.displayName;
  }

  @shareable
  @FieldResolver(() => Participation, {
    nullable: true,
    description: "The participation of the speaker; null if the speaker does not take part in the conference.",
  })
  participation(@Root() speaker: PresentationSpeaker, @Ctx() context: Context): Promise<Participation | null> | null {
    return speaker.participationId === null ? null : context.load(participationById, speaker.participationId);
  }
}

@Resolver(() => Slides)
export class SlidesResolver {
  @shareable
  @FieldResolver(() => String, {
    description:
      "The address of the file on this server. GET downloads it and PUT replaces it, both with the access token in the header `Authorization`.",
  })
  path(@Root() { presentationId, locale }: Slides): string {
    return `/slides/${presentationId}/${languageTag(locale)}`;
  }
}
