import { useEffect, useMemo } from "react";
import type { CombinedError } from "urql";
import { PresentationDocument, PresentationEventsDocument } from "../../api/generated/presentations.js";
import type { Api } from "../../live/client.js";
import { renamesOneOf } from "../../live/event-subjects.js";
import { ask, Store } from "../../live/stores.js";
import { locale } from "../../messages/messages.js";
import { useApp, useFeed } from "../../parts/app-context.js";
import { useReturn } from "../../parts/use-return.js";
import { sharedStore, useStore } from "../../parts/use-store.js";
import {
  type Change,
  needsReload,
  type Presentation,
  type PresentationEvent,
  withEvent,
} from "./presentation-changes.js";

export type { Poll, Presentation, Question } from "./presentation-changes.js";

export interface LivePresentation {
  readonly presentation: Presentation | undefined;
  readonly error: CombinedError | undefined;
  readonly refetch: () => void;
  /** Notes what the user has done and no event tells: the own support or answer. */
  readonly change: (change: Change) => void;
}

/**
 * Returns a presentation with its questions and polls, and keeps it current. `spread`: the time in milliseconds over which
 * clients spread their requests after the few events that need one. Components with the same `owner` share a store.
 */
export function usePresentation(id: string, spread = 0, owner: object | null = null): LivePresentation {
  const { api } = useApp();
  const feed = useFeed();
  const store = useMemo(
    () => sharedStore(owner ?? {}, `presentation ${id}`, () => createStore(api, id, feed.roundTableId, spread)),
    [api, id, feed, spread, owner],
  );
  useEffect(
    () =>
      feed.onEvent((event) => {
        const people = peopleOf(store.getState().data);
        // The title is that of the agenda item.
        if (event.__typename === "AgendaChangedEvent" || renamesOneOf(event, people)) store.invalidate();
      }),
    [feed, store],
  );
  const { data, error } = useStore(store);
  // No event tells of an answer that the user has given on another device.
  useReturn(data?.polls.some(({ state }) => state === "OPEN") ? store.reload : null);
  return { presentation: data, error, refetch: store.reload, change: store.change };
}

function peopleOf(presentation: Presentation | undefined): ({ readonly id: string } | null)[] {
  if (!presentation) return [];
  const { shownQuestion, openQuestions, settledQuestions, speakers } = presentation;
  const questions = [shownQuestion, ...openQuestions.nodes, ...settledQuestions.nodes];
  return [
    ...questions.map((question) => question?.author ?? null),
    ...speakers.map((speaker) => speaker.participation),
  ];
}

type Message = { readonly roundTableEvents: PresentationEvent };

function createStore(
  { urql, subscribe }: Api,
  id: string,
  roundTableId: string,
  spread: number,
): Store<Presentation, Message> {
  return new Store<Presentation, Message>({
    load: async (signal) => {
      const { presentation } = await ask(urql, PresentationDocument, { id, locale: locale() }, signal);
      return presentation && { data: presentation, cursor: presentation.agendaItem.roundTable.liveCursor };
    },
    subscription: { subscribe, query: PresentationEventsDocument, variables: { roundTableId } },
    apply: (presentation, events) =>
      events
        .map((one) => one.roundTableEvents)
        .filter((event) => event.presentation.id === id)
        .reduce(withEvent, presentation),
    needsLoad: ({ roundTableEvents: event }, known) => event.presentation.id === id && needsReload(known!, event),
    spread,
  });
}
