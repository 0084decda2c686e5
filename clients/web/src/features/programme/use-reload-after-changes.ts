import { useEffect, useRef, useState } from "react";
import { resumeConference } from "../../../../sdk/live.js";
import { ConferenceChangesDocument, ConferenceCursorsDocument } from "../../api/generated/programme.js";
import type { ConferenceChangesSubscription, RoundTableEventKind } from "../../api/generated/types.js";
import { useApp } from "../../parts/app-context.js";
import { queryServer } from "../../live/repeated-queries.js";
import { LONG_SPREAD } from "../../live/round-table-feed.js";

/** How often a page is loaded again while it cannot follow events, in milliseconds. */
const WITHOUT_EVENTS = 60_000;
/** How often a person without a round table asks for the cursors, which tell of a new seat. In milliseconds. */
const WITHOUT_SEAT = 10_000;

/** These bring the new state of their round table to the cache, and change nothing else. */
const COMPLETE = /^RoundTable(Opened|OpeningUndone|Suspended|Resumed|Closed)Event$/;

/** The events that change the programme. */
export const PROGRAMME_KINDS: readonly RoundTableEventKind[] = [
  "PROGRAMME_CHANGED",
  "AGENDA_CHANGED",
  "PRESENTATION_CHANGED",
  "ROUND_TABLE_CANCELLED",
  "ADMISSION_GRANTED",
  "CONFERENCE_CHANGED",
  "DELEGATION_CHANGED",
  "ROUND_TABLES_CHANGED",
  "ROUND_TABLE_CHANGED",
  "ROUND_TABLE_REOPENED",
  "SEATS_CHANGED",
];

export interface ReloadOptions {
  /** From the page's query. Nothing happens while it is missing. */
  readonly conference: { readonly id: string; readonly liveCursors: readonly string[] } | null | undefined;
  /** Must be a constant. */
  readonly kinds: readonly RoundTableEventKind[];
  readonly reload: () => void;
  readonly isLoading: boolean;
  /** For a page that also shows what no event tells: how often to load it anyway, in milliseconds. */
  readonly interval?: number | undefined;
  /** For a page that shows only the name of this person. Corrections of other names do not reload it. */
  readonly participationId?: string;
  /** A round table that the page follows by itself. Its events do not reload it. */
  readonly followedId?: string | undefined;
}

/** Loads a page again after events of a conference. A person whom no round table admits gets none, and needs a timer. */
export function useReloadAfterChanges(options: ReloadOptions): void {
  const { conference, kinds, isLoading, interval } = options;
  const { urql, subscribe } = useApp().api;
  const [isDue, setDue] = useState(false);
  const [hasEnded, setEnded] = useState(false);
  const latest = useRef(options);
  latest.current = options;
  const conferenceId = conference?.id;
  const admissions = conference?.liveCursors.length ?? 0;
  // Somebody who moves from their only round table to another has as many admissions as before, but no subscription.
  const [revocations, setRevocations] = useState(0);
  useEffect(() => {
    if (admissions === 0) return;
    setEnded(false);
    const live = resumeConference<ConferenceChangesSubscription, typeof ConferenceChangesDocument>({
      subscribe,
      query: ConferenceChangesDocument,
      variables: { conferenceId, kinds },
      after: latest.current.conference!.liveCursors,
      load: async () => {
        const { data, error } = await urql
          .query(ConferenceCursorsDocument, { id: conferenceId! }, { requestPolicy: "network-only" })
          .toPromise();
        if (error) throw error;
        setDue(true);
        return data?.conference?.liveCursors ?? null;
      },
      onEvent: ({ data }) => needsReload(data?.conferenceEvents, latest.current) && setDue(true),
    });
    void live.ended.then(({ reason }) => {
      if (reason === "STOPPED") return;
      setEnded(true);
      setDue(true);
      if (reason !== "REVOKED") return;
      void queryServer(urql, ConferenceCursorsDocument, { id: conferenceId! }).then(() =>
        setRevocations((count) => count + 1),
      );
    });
    return () => live.stop();
  }, [urql, subscribe, conferenceId, kinds, admissions, revocations]);
  useFirstAdmission(admissions === 0 ? conferenceId : undefined, setDue);
  // urql ignores a query that is already running, and its response may be older than the event.
  useEffect(() => {
    if (!isDue || isLoading) return;
    const timer = setTimeout(
      () => {
        setDue(false);
        latest.current.reload();
      },
      300 + Math.random() * LONG_SPREAD,
    );
    return () => clearTimeout(timer);
  }, [isDue, isLoading]);
  const every = conferenceId && (hasEnded || admissions === 0 ? WITHOUT_EVENTS : interval);
  useEffect(() => {
    if (!every) return;
    const timer = setInterval(() => document.hidden || setDue(true), every);
    return () => clearInterval(timer);
  }, [every]);
}

function needsReload(
  event: ConferenceChangesSubscription["conferenceEvents"] | undefined,
  { participationId, followedId }: ReloadOptions,
): boolean {
  if (followedId && event?.roundTable.id === followedId) return false;
  if (participationId && event?.__typename === "PersonRenamedEvent") return event.participationId === participationId;
  return !COMPLETE.test(event?.__typename ?? "");
}

/** Asks the server until a round table admits the person. Does nothing without an id. */
function useFirstAdmission(id: string | undefined, setDue: (isDue: boolean) => void): void {
  const { urql } = useApp().api;
  useEffect(() => {
    if (!id) return;
    const ask = async (): Promise<void> => {
      const { data } = await queryServer(urql, ConferenceCursorsDocument, { id });
      if (data?.conference?.liveCursors.length) setDue(true);
    };
    const timer = setInterval(() => document.hidden || void ask(), WITHOUT_SEAT);
    return () => clearInterval(timer);
  }, [urql, id, setDue]);
}
