import { Arg, Ctx, Field } from "type-graphql";
import type { NoPayload } from "../../event-log/declared-event.js";
import type { Transaction } from "../../event-log/transactions.js";
import type { Context } from "../../platform/graphql/context.js";
import { Locale } from "../../platform/graphql/locale.js";
import { actorForNobody } from "../round-table/actor.policy.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import { passagesOf } from "./translation.loaders.js";
import { mayReadPassage, type Passage } from "./translation.rules.js";
import { Translation, translationsOf } from "./translation.types.js";

const MAX_SUBJECTS = 100;

/** Filters need the other keys. As in the events of comments, `audience` hides from observers which text is meant. */
type Changed = {
  subjectIds: readonly string[];
  agendaItemId?: string;
  recommendationId?: string;
  audience?: "BODY";
};

export const ONLY_LOCALE = { nullable: true, description: "Only the translations into this language; all if omitted." };

@roundTableEvent("TRANSLATION_SWITCHED", actorForNobody, "`RoundTable.isTranslated` may have changed.")
export class TranslationSwitchedEvent extends RoundTableEvent<NoPayload> {}

@roundTableEvent(
  "TRANSLATIONS_CHANGED",
  actorForNobody,
  "Ideas, topics, agenda items, questions, comments or polls were translated. The answers of a machine share one event, about twice a second at most. An edit causes none: compare its words with `Translation.original`.",
)
export class TranslationsChangedEvent extends RoundTableEvent<Changed> {
  @Field(() => [Translation], {
    description: "The current translations of these objects, without those whose original the viewer cannot read.",
  })
  async translations(
    @Arg("locale", () => Locale, ONLY_LOCALE) locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<Translation[]> {
    const role = await viewerRoleIn(context, this.event.topicId);
    const passages = await Promise.all(this.payload.subjectIds.map((id) => context.load(passagesOf, id)));
    return translationsOf(
      passages.flat().filter((passage) => mayReadPassage(role, passage)),
      locale,
    );
  }
}

type Located = Pick<Passage, "subjectId" | "roundTableId" | "agendaItemId" | "recommendationId" | "audience">;

/** Tells readers of new translations, in as few events as filters allow. */
export function publishTranslations(tx: Transaction, passages: readonly Located[]): void {
  const keyOf = (one: Located): string => `${one.recommendationId ?? one.agendaItemId} ${one.audience === "BODY"}`;
  for (const group of Map.groupBy(passages, keyOf).values()) {
    const { roundTableId, agendaItemId, recommendationId, audience } = group[0]!;
    const parent = recommendationId === null ? { agendaItemId } : { recommendationId };
    const ids = [...new Set(group.map(({ subjectId }) => subjectId))];
    for (let start = 0; start < ids.length; start += MAX_SUBJECTS) {
      const subjectIds = ids.slice(start, start + MAX_SUBJECTS);
      tx.publish(TranslationsChangedEvent, roundTableId, {
        ...parent,
        subjectIds,
        ...(audience === "BODY" && { audience }),
      });
    }
  }
}
