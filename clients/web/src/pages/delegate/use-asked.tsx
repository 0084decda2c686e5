import { type ComponentType, type ReactNode, useCallback, useRef, useState } from "react";
import { type Asked, type Facts, whatIsAsked } from "../../features/delegation/asked.js";
import { ballotFacts, seatFacts } from "../../features/delegation/asked-facts.js";
import { useBallot, useOwnSecretVote } from "../../features/delegation/ballot-query.js";
import { useComingDay } from "../../features/delegation/coming-day.js";
import { useReport, type WatcherProps } from "../../features/delegation/use-report.js";
import { ballotsInOrder, itemInHand, type Viewer } from "../../features/delegation/viewer.js";
import { StrawPollWatcher } from "../../features/straw-poll/watcher.js";
import { PresentationWatcher } from "../../features/presentation/watcher.js";
import { DraftingWatcher } from "../../features/drafting/watcher.js";
import { BreakoutWatcher } from "../../features/breakout/state/watcher.js";

/** Returns what is asked of the user. The page must draw `watchers`, which collect the facts. */
export function useAsked(
  viewer: Viewer,
  strawPollId: string | undefined,
  showsNow: boolean,
): { readonly asked: readonly Asked[]; readonly watchers: ReactNode } {
  const [reported, setReported] = useState<Readonly<Record<string, Partial<Facts> | undefined>>>({});
  const report = useCallback<WatcherProps["report"]>((id, one) => setReported((all) => ({ ...all, [id]: one })), []);
  const seat = seatFacts(viewer, useComingDay(viewer.roundTable) !== null);
  const item = itemInHand(viewer.roundTable);
  const ballotIds = ballotsInOrder(viewer.roundTable);
  const facts: Facts = Object.assign(seat, ...Object.values(reported), {
    ballots: ballotIds.flatMap((id) => reported[id]?.ballots ?? []),
  }) as Facts;
  const seenIds = useRef<readonly string[]>([]);
  seenIds.current = [
    facts.draftedId,
    facts.strawPoll?.hasChanged && facts.strawPoll.id,
    facts.breakout?.id,
    facts.breakout?.shownId,
  ]
    .flatMap((id) => id || [])
    .filter((id) => (showsNow && !facts.isVoting) || seenIds.current.includes(id));
  const watch = (Watcher: ComponentType<WatcherProps>, id: string | undefined): ReactNode =>
    id && <Watcher key={id} id={id} viewer={viewer} report={report} />;
  return {
    asked: whatIsAsked({ ...facts, seenIds: seenIds.current }),
    watchers: [
      ...ballotIds.map((id) => watch(BallotWatcher, id)),
      watch(StrawPollWatcher, strawPollId),
      watch(PresentationWatcher, item?.presentation?.id),
      watch(DraftingWatcher, facts.draftedId),
      watch(BreakoutWatcher, item?.breakout?.isOpen ? item.breakout.id : undefined),
    ],
  };
}

function BallotWatcher(props: WatcherProps): null {
  const { ballot } = useBallot(props.id);
  useOwnSecretVote(props.id, ballot);
  useReport(props, ballot && { ballots: [ballotFacts(props.viewer, ballot)] });
  return null;
}
