import { Arg, Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import { type Context, joinKey } from "../../platform/graphql/context.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { guard } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { regionById } from "../../domain/conference/conference.loaders.js";
import { Delegation } from "../../domain/conference/delegations/delegation.entity.js";
import { delegationById } from "../../domain/conference/delegations/delegation.loaders.js";
import { delegateOf } from "../../domain/conference/delegations/delegation.policy.js";
import { Region } from "../../domain/conference/regions/region.entity.js";
import { admissionOf } from "../../domain/round-table/admission.policy.js";
import { AgendaItem } from "../../domain/round-table/agenda-items/agenda-item.entity.js";
import { agendaItemById } from "../../domain/round-table/round-table.loaders.js";
import { BureauAnswer } from "./bureau-answer.entity.js";
import { Consultation, ConsultationQuestion, ConsultationState, PublishedFigures } from "./consultation.entity.js";
import * as load from "./consultation.loaders.js";
import { mayReadAnswers, mayReadConsultation, mayReadMentions, visibleThemes } from "./consultation.policy.js";
import { Theme, ThemeGroup } from "./theme.entity.js";

const TEXT_IN = "in the given language, or in its original language if there is no translation.";
const LOCALE = { nullable: true, description: "The language; the original language if omitted." };

@Resolver(() => Conference)
export class ConferenceConsultationsResolver {
  @FieldResolver(() => [Consultation], {
    description: "The consultations, oldest first. Only the secretariat sees those that were not opened yet.",
  })
  async consultations(@Root() { id }: Conference, @Ctx() context: Context): Promise<Consultation[]> {
    const consultations = await context.load(load.consultationsOf, id);
    const isVisible = await Promise.all(consultations.map((one) => mayReadConsultation(context, one)));
    return consultations.filter((_, index) => isVisible[index]);
  }
}

@Resolver(() => Consultation)
export class ConsultationResolver {
  @shareable
  @FieldResolver(() => String, { description: `The title ${TEXT_IN}` })
  title(
    @Root() { title, titleTranslations }: Consultation,
    @Arg("locale", () => Locale, LOCALE) locale: Locale | null,
  ): string {
    return textIn(locale, title, titleTranslations);
  }

  @shareable
  @FieldResolver(() => ConsultationState, {
    description: "The current state. An open consultation closes at `closesAt` without an event.",
  })
  state(@Root() { id }: Consultation, @Ctx() context: Context): Promise<ConsultationState> {
    return context.load(load.consultationStates, id);
  }

  @shareable
  @FieldResolver(() => [ConsultationQuestion], { description: "The questions. They are fixed once it was opened." })
  questions(@Root() { id }: Consultation, @Ctx() context: Context): Promise<ConsultationQuestion[]> {
    return context.load(load.questionsOf, id);
  }

  @shareable
  @FieldResolver(() => PublishedFigures, {
    nullable: true,
    description: "Which figures everybody outside the secretariat gets; null before the publication.",
  })
  publishedFigures(@Root() { publishedAt, figures }: Consultation): PublishedFigures | null {
    return publishedAt === null ? null : figures;
  }

  @FieldResolver(() => BureauAnswer, {
    nullable: true,
    description: "The answer of the viewer's own delegation; null if nobody has begun to draft it.",
  })
  async myAnswer(@Root() { id, conferenceId }: Consultation, @Ctx() context: Context): Promise<BureauAnswer | null> {
    const own = await delegateOf(context, conferenceId);
    return own && context.load(load.answerOf, joinKey(id, own.delegationId));
  }

  @FieldResolver(() => [BureauAnswer], {
    description:
      "The submitted answers in the order of the delegations. Empty for API tokens and everybody else but the secretariat, and before the close also for the secretariat: a growing number would show who has just answered.",
  })
  async answers(@Root() consultation: Consultation, @Ctx() context: Context): Promise<BureauAnswer[]> {
    return (await mayReadAnswers(context, consultation)) ? context.load(load.submittedAnswersOf, consultation.id) : [];
  }

  @FieldResolver(() => [Theme], {
    description:
      "The themes that the secretariat found in the answers. Others, and all API tokens, see none before they are published.",
  })
  themes(@Root() consultation: Consultation, @Ctx() context: Context): Promise<Theme[]> {
    return visibleThemes(context, consultation);
  }
}

@Resolver(() => ConsultationQuestion)
export class ConsultationQuestionResolver {
  @shareable
  @FieldResolver(() => String, { description: `The question ${TEXT_IN}` })
  text(
    @Root() { text, textTranslations }: ConsultationQuestion,
    @Arg("locale", () => Locale, LOCALE) locale: Locale | null,
  ): string {
    return textIn(locale, text, textTranslations);
  }

  @shareable
  @FieldResolver(() => [String], {
    description: `The options ${TEXT_IN} For SCALE, they are the labels of 1 and 5. Empty for TEXT.`,
  })
  options(
    @Root() { options }: ConsultationQuestion,
    @Arg("locale", () => Locale, LOCALE) locale: Locale | null,
  ): string[] {
    return options.map(({ text, translations }) => textIn(locale, text, translations));
  }
}

@Resolver(() => Theme)
export class ThemeResolver {
  @shareable
  @FieldResolver(() => String, { description: `The title ${TEXT_IN}` })
  title(
    @Root() { title, titleTranslations }: Theme,
    @Arg("locale", () => Locale, LOCALE) locale: Locale | null,
  ): string {
    return textIn(locale, title, titleTranslations);
  }

  @guard(mayReadMentions)
  @FieldResolver(() => [Delegation], {
    nullable: true,
    description: "The bureaus that mentioned the theme; null unless the viewer is a person of the secretariat.",
  })
  async delegations(@Root() { id }: Theme, @Ctx() context: Context): Promise<Delegation[]> {
    const mentions = await context.load(load.mentionsOf, id);
    return Promise.all(mentions.map(async ({ delegationId }) => (await context.load(delegationById, delegationId))!));
  }

  @FieldResolver(() => [AgendaItem], {
    description:
      "The agenda items that originate from the theme, if the viewer is admitted to their round tables. The reverse of `AgendaItem.sources`.",
  })
  async agendaItems(@Root() { id }: Theme, @Ctx() context: Context): Promise<AgendaItem[]> {
    const sources = await context.load(load.itemsFrom, id);
    const items = await Promise.all(
      sources.map(async ({ agendaItemId }) => (await context.load(agendaItemById, agendaItemId))!),
    );
    const admissions = await Promise.all(items.map(({ roundTableId }) => admissionOf(context, roundTableId)));
    return items.filter((_, index) => admissions[index] !== null);
  }
}

@Resolver(() => ThemeGroup)
export class ThemeGroupResolver {
  @shareable
  @FieldResolver(() => Region, {
    nullable: true,
    description: "The region; null for all regions together that are not shown on their own.",
  })
  region(@Root() { regionId }: ThemeGroup, @Ctx() context: Context): Promise<Region | null> | null {
    return regionId === null ? null : context.load(regionById, regionId);
  }
}
