import { useEffect, useState } from "react";
import { useLocation } from "wouter";
import { OwnRoundTableDocument } from "../../api/generated/session.js";
import { queryServer } from "../../live/repeated-queries.js";
import { locale } from "../../messages/messages.js";
import { useApp, useFeed, useFeedState } from "../../parts/app-context.js";
import { mustMove, type Place } from "./destination.js";
import { changeMoves, draftsOn, readMoves } from "./moves.js";

export interface MovingRoundTable extends Place {
  readonly conference: { readonly id: string; readonly myRoundTable: (Place & { readonly title: string }) | null };
  readonly agendaItems: readonly {
    readonly id: string;
    readonly breakout: { readonly id: string } | null;
    readonly recommendations: readonly { readonly id: string }[];
  }[];
}

/**
 * Takes the page to the user's region at a split, and back at the return. The page must load `myRoundTable` again after a
 * `SplitChangedEvent`. A phone that has slept gets that event when it resumes, or loads the page anew.
 */
export function useMoving(roundTable: MovingRoundTable | undefined): void {
  const { api, session } = useApp();
  const { ended } = useFeedState();
  const [, navigate] = useLocation();
  const typed = useTypedFields();
  const conferenceId = roundTable?.conference.id;
  // A delegation that is moved to another region loses its seat, and with it the event.
  useEffect(() => {
    if (ended && conferenceId) void queryServer(api.urql, OwnRoundTableDocument, { locale: locale() }, Infinity);
  }, [api, ended, conferenceId]);
  // Whoever waits in a split plenary can be given a seat in a region.
  const feed = useFeed();
  const isWaiting = roundTable?.kind === "PLENARY" && roundTable.state === "SUSPENDED";
  useEffect(() => {
    if (!isWaiting) return;
    return feed.onEvent(({ __typename }) => {
      if (__typename === "RoundTablesChangedEvent")
        void queryServer(api.urql, OwnRoundTableDocument, { locale: locale() }, Infinity);
    });
  }, [api, feed, isWaiting]);
  useEffect(() => {
    const own = roundTable?.conference.myRoundTable;
    if (!own || !conferenceId) return;
    const { ownId: knownId, left } = readMoves(conferenceId);
    if (own.id === knownId) return;
    if (!mustMove({ here: roundTable, isShutOut: ended !== null, own, knownId }))
      return changeMoves(conferenceId, {
        ownId: own.id,
        arrivedAt: knownId || own.kind === "REGIONAL" ? own.id : null,
      });
    const ids = roundTable.agendaItems.flatMap((item) => [item, item.breakout ?? [], item.recommendations].flat());
    const names = draftsOn(
      session.drafts,
      typed,
      ids.map(({ id }) => id),
    );
    const earlier = left.filter(({ name }) => session.drafts.get(name) && !names.includes(name));
    const written = names.map((name) => ({ name, roundTableId: roundTable.id }));
    changeMoves(conferenceId, { ownId: own.id, arrivedAt: own.id, left: [...earlier, ...written] });
    navigate(`/table/${own.id}`, { replace: true });
  }, [roundTable, conferenceId, ended, session, navigate, typed]);
}

/** A form can close before the page moves, because the return ends its item. */
function useTypedFields(): ReadonlySet<string> {
  const [names] = useState(() => new Set<string>());
  useEffect(() => {
    const note = ({ target }: Event): void => void (target instanceof HTMLTextAreaElement && names.add(target.name));
    document.addEventListener("input", note);
    return () => document.removeEventListener("input", note);
  }, [names]);
  return names;
}
