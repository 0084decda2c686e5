import type { Loaded } from "../../../../sdk/store.js";
import { TranslationEventsDocument, TranslationsDocument } from "../../api/generated/translations.js";
import type { Locale, TranslationEventsSubscription, TranslationsQueryVariables } from "../../api/generated/types.js";
import type { Api } from "../../live/client.js";
import { ask, Store } from "../../live/stores.js";
import { uncachedSubscribe } from "../../live/uncached-subscribe.js";
import { type BySubject, type Translation, withTranslations } from "./reading.js";

export interface Translations {
  readonly workingLanguages: readonly Locale[];
  readonly bySubject: BySubject;
}

export type Parent = { readonly agendaItemId: string } | { readonly textId: string };
export type TranslationStore = Store<Translations, TranslationEventsSubscription>;

const KINDS = [
  "TRANSLATIONS_CHANGED",
  "IDEA_WITHDRAWN",
  "IDEA_TOPIC_CREATED",
  "IDEA_TOPIC_DELETED",
  "IDEA_TOPIC_RENAMED",
  "BREAKOUT_OPENED",
  "BREAKOUT_CHANGED",
  "AUDIENCE_QUESTION_CHANGED",
];

/** Follows the translations under an agenda item, or of the comments on a text. `into` is null for all languages. */
export function createTranslationStore(api: Api, id: string, parent: Parent, into: Locale | null): TranslationStore {
  const [parentId, filter] =
    "textId" in parent
      ? [parent.textId, { recommendationIds: [parent.textId] }]
      : [parent.agendaItemId, { agendaItemIds: [parent.agendaItemId] }];
  const variables = { id, into, filterBy: { kinds: KINDS, ...filter } };
  return new Store<Translations, TranslationEventsSubscription>({
    load: (signal, extend) => load(api, { id, parentId, into }, signal, extend),
    subscription: { subscribe: uncachedSubscribe(api), query: TranslationEventsDocument, variables },
    apply: (before, events) => ({ ...before, bySubject: withEvents(before.bySubject, events) }),
    spread: 2_000,
    interval: 200,
  });
}

/** Later pages are newer than the cursor. That does no harm, because an event has the translations of its delivery. */
async function load(
  { uncached: { urql } }: Api,
  variables: { readonly id: string; readonly parentId: string; readonly into: Locale | null },
  signal: AbortSignal,
  extend: () => void,
): Promise<Loaded<Translations> | null> {
  const all: Translation[] = [];
  let cursor = "";
  for (let after: string | null = null; ; extend()) {
    const page: TranslationsQueryVariables = { ...variables, after };
    const { roundTable } = await ask(urql, TranslationsDocument, page, signal);
    if (!roundTable) return null;
    const { nodes, pageInfo } = roundTable.translations;
    all.push(...nodes);
    cursor ||= roundTable.liveCursor;
    after = pageInfo.endCursor;
    const { workingLanguages } = roundTable.conference;
    if (!pageInfo.hasNextPage)
      return { data: { workingLanguages, bySubject: withTranslations(new Map(), all) }, cursor };
  }
}

/** The translations of an idea or a topic go with it, because it may have been erased. */
function withEvents(before: BySubject, events: readonly TranslationEventsSubscription[]): BySubject {
  const after = new Map(withTranslations(before, events.flatMap(newIn)));
  for (const { roundTableEvents: event } of events) {
    if ("ideaId" in event) after.delete(event.ideaId);
    if ("deletedTopic" in event) after.delete(event.deletedTopic.id);
  }
  return after;
}

function newIn({ roundTableEvents: event }: TranslationEventsSubscription): readonly Translation[] {
  if ("translations" in event) return event.translations;
  if ("topic" in event) return event.topic.translations;
  if ("breakout" in event) return event.breakout.translations;
  return ("question" in event && event.question?.translations) || [];
}
