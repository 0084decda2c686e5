import "./calls-elsewhere.css";
import { useEffect, useMemo } from "react";
import { Link } from "wouter";
import { CallsElsewhereDocument } from "../../api/generated/frame.js";
import type { CallsElsewhereQuery, RoundTableEventKind } from "../../api/generated/types.js";
import { ask, Store } from "../../live/stores.js";
import { type Key, locale, t } from "../../messages/messages.js";
import { announce } from "../../parts/announcer.js";
import { useApp } from "../../parts/app-context.js";
import { useStore } from "../../parts/use-store.js";
import { useReloadAfterChanges } from "../programme/use-reload-after-changes.js";
import type { MovingRoundTable } from "./use-moving.js";

type Conference = NonNullable<CallsElsewhereQuery["conference"]>;

const KINDS: readonly RoundTableEventKind[] = [
  "BALLOT_OPENED",
  "BALLOT_CLOSED",
  "BALLOT_CANCELLED",
  "ADMITTED_TO_BALLOT",
  "SPLIT_CHANGED",
  "DELEGATION_CHANGED",
];

/** For the page of a round table. Hundreds sit in the open plenary or in their region, and are not called away from there. */
export function BallotsElsewhere({
  here,
  isVoting = false,
}: {
  readonly here: MovingRoundTable;
  readonly isVoting?: boolean;
}) {
  const isAtWork = here.state === "OPEN" && here.conference.myRoundTable?.id === here.id;
  return !isAtWork && <CallsElsewhere conferenceId={here.conference.id} hereId={here.id} isHidden={isVoting} />;
}

interface CallsProps {
  readonly conferenceId: string;
  /** The round table that the page shows. Such a page leads to the region by itself. */
  readonly hereId?: string;
  /** It goes on following, or else all phones would ask at the end of each vote. */
  readonly isHidden?: boolean;
}

/** The banner that calls a delegate to a ballot in which the delegation has not voted, or else to its region. */
export function CallsElsewhere({ conferenceId, hereId, isHidden }: CallsProps) {
  const conference = useConference(conferenceId, hereId);
  const call = conference && !isHidden ? callIn(conference, hereId) : null;
  const words = call && t(call.words);
  useEffect(() => void (words && announce("say-politely", words)), [words, call?.id]);
  if (!call) return null;
  return (
    <aside className="call-elsewhere" aria-label={words!}>
      <strong>{words}</strong>
      <Link className="button is-small" href={`/table/${call.id}`}>
        {t("moving.goTo", { title: call.title })}
      </Link>
    </aside>
  );
}

function callIn({ roundTables, myRoundTable: own }: Conference, hereId: string | undefined) {
  const to = ({ id, title }: { id: string; title: string }, words: Key) => ({ id, title, words });
  const voting = roundTables.find(
    ({ id, openBallots }) =>
      id !== hereId && openBallots.some(({ isEligible, hasVoted, myVote }) => isEligible && !hasVoted && !myVote),
  );
  if (voting) return to(voting, "delegate.bar.open");
  return !hereId && own?.kind === "REGIONAL" ? to(own, "moving.regionMeets") : null;
}

/** It bypasses the cache, where its ballots would lack what the pages of their round table need. */
function useConference(id: string, followedId: string | undefined): Conference | null | undefined {
  const { urql } = useApp().api.uncached;
  const store = useMemo(
    () =>
      new Store<CallsElsewhereQuery>({
        load: async (signal) => ({ data: await ask(urql, CallsElsewhereDocument, { id, locale: locale() }, signal) }),
      }),
    [urql, id],
  );
  const conference = useStore(store).data?.conference;
  useReloadAfterChanges({ conference, kinds: KINDS, reload: () => store.invalidate(0), isLoading: false, followedId });
  return conference;
}
