import type { ReactNode } from "react";
import { useLocation } from "wouter";
import { useComingDay } from "../../features/delegation/coming-day.js";
import type { Tab } from "../../features/delegation/place.js";
import {
  currentItem,
  isOver,
  isVoting,
  type Viewer,
  whyDelegationMayNotVote,
  whyPersonMayNotVote,
} from "../../features/delegation/viewer.js";
import { t } from "../../messages/messages.js";
import { interruptedBy } from "../../parts/round-table/interrupted.js";
import { enumLabel } from "../../parts/forms/action.js";
import { nameOf } from "../../parts/names.js";
import { RequestStatement } from "./floor.js";
import { Line, SpeakerLine } from "./line.js";
import { shownBallots } from "./now.js";
import { PresentDelegations } from "../../features/notices/present-delegations.js";

interface LinesProps {
  readonly viewer: Viewer;
  readonly go: (tab: Tab) => void;
}

/** What stands below what is asked. Without `go`, only what a laptop does not show in its bar. */
export function RoomLines({ viewer, go }: Pick<LinesProps, "viewer"> & Partial<LinesProps>) {
  const { roundTable, seat } = viewer;
  const [, navigate] = useLocation();
  const item = currentItem(roundTable);
  const ballots = shownBallots(roundTable);
  // Under an open vote, an earlier result would be taken for that of this one.
  const last = isVoting(roundTable) ? undefined : lastResult(roundTable);
  const isOn = useComingDay(roundTable) === null && !isOver(roundTable);
  const result = last && !ballots.includes(last.id) && (
    <Line icon="check" title={t("delegate.now.lastResult")} onOpen={() => navigate(`/ballot/${last.id}`)}>
      {last.title}
    </Line>
  );
  return (
    <>
      {go ? (
        <FloorLines
          viewer={viewer}
          go={go}
          before={
            item &&
            (ballots.length > 0 || (isOn && !seat?.isPresent)) && (
              <Line icon="list" title={item.title} onOpen={() => go("agenda")}>
                {t("delegate.now.item")}
              </Line>
            )
          }
        >
          {result}
          {isOn && seat?.isPresent && <PresenceLine viewer={viewer} onOpen={() => go("delegation")} />}
        </FloorLines>
      ) : (
        <ul className="lines">{result}</ul>
      )}
      {isOn && <PresentDelegations roundTable={roundTable} />}
    </>
  );
}

/** Who has the floor, and the delegation's place on the list or the button that asks for one. */
export function FloorLines({
  viewer,
  go,
  before,
  children,
}: LinesProps & { before?: ReactNode; children?: ReactNode }) {
  const { roundTable, delegation, seat } = viewer;
  const item = currentItem(roundTable);
  const waiting = item?.speakersList.queue.find((one) => one.delegation.id === delegation.id);
  const mayAsk = item?.speakersList.isOpen && seat?.isPresent && !isOver(roundTable) && !isOnList(viewer);
  return (
    <>
      <ul className="lines">
        {before}
        <SpeakerLine speaker={roundTable.speaker} />
        {waiting && (
          <Line
            icon="speaker"
            title={t("delegate.now.waiting", { position: waiting.position ?? 0 })}
            onOpen={() => go("floor")}
          >
            {enumLabel("intervention", waiting.kind)}
          </Line>
        )}
        {children}
      </ul>
      {item && mayAsk && <RequestStatement agendaItemId={item.id} />}
    </>
  );
}

/** Returns the last ballot with an announced result, also of an earlier item, and the title of its text. */
function lastResult({ agendaItems }: Viewer["roundTable"]) {
  const declared = agendaItems.flatMap(({ recommendations }) =>
    recommendations.flatMap(({ ballots, title }) =>
      ballots.filter((one) => one.state === "DECLARED" && !one.isAgreement).map((ballot) => ({ ...ballot, title })),
    ),
  );
  return declared.toSorted((a, b) => a.openedAt.localeCompare(b.openedAt)).at(-1);
}

/** Returns whether the delegation speaks or is on the list already. */
const isOnList = ({ roundTable, delegation }: Viewer): boolean =>
  [roundTable.speaker, interruptedBy(roundTable.speaker), ...(currentItem(roundTable)?.speakersList.queue ?? [])].some(
    (one) => one?.delegation.id === delegation.id,
  );

function PresenceLine({ viewer, onOpen }: { readonly viewer: Viewer; readonly onOpen: () => void }) {
  const why = whyPersonMayNotVote(viewer) ?? whyDelegationMayNotVote(viewer);
  return (
    <Line icon="check" title={t("delegate.seat.present")} onOpen={onOpen}>
      {why ? t(why) : t("delegate.seat.may", { name: nameOf(viewer.delegation) })}
    </Line>
  );
}
