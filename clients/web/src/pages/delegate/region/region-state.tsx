import { useEffect, useRef } from "react";
import type { Breakout } from "../../../features/breakout/state/breakout-state.js";
import { useBreakout } from "../../../features/breakout/state/use-breakout.js";
import { type Progress, regionProgress } from "../../../features/region-step/region-progress.js";
import { isVoting, type Item, type RoundTable, type Viewer } from "../../../features/delegation/viewer.js";
import { changeMoves } from "../../../features/moving/moves.js";
import { t } from "../../../messages/messages.js";
import { useMinutesLeft } from "../../../parts/time/use-minutes-left.js";

/** Says where the region is in its plan, and why it waits. */
export function RegionState({ viewer: { roundTable, delegation }, item }: { viewer: Viewer; item: Item }) {
  const { breakout } = useBreakout(item, delegation.id);
  const progress = regionProgress({
    state: roundTable.state,
    isItemOver: item.state === "CLOSED" || item.state === "DEFERRED",
    isVoting: isVoting(roundTable),
    texts: item.recommendations,
    hasPlan: Boolean(breakout?.plan),
    plannedStep: breakout?.plannedStep ?? null,
    ranking: breakout?.ranking,
  });
  useEndOfArrival(roundTable.conference.id, breakout?.plannedStep);
  const words = noticeOf(progress, roundTable);
  return (
    <>
      {breakout?.plan && progress !== "PAUSED" && (
        <Pace breakout={breakout} progress={progress} splitEndsAt={roundTable.splitEndsAt} />
      )}
      {words && (
        <p className="notice region-waits" role="status">
          {words}
        </p>
      )}
    </>
  );
}

/** The notice of the arrival makes room when the plan moves on. */
function useEndOfArrival(conferenceId: string, step: Breakout["plannedStep"] | undefined): void {
  const last = useRef(step);
  useEffect(() => {
    if (last.current && step && last.current !== step) changeMoves(conferenceId, { arrivedAt: null });
    last.current = step;
  }, [conferenceId, step]);
}

function noticeOf(progress: Progress | null, { state, quorum }: RoundTable): string | null {
  if (progress === "DONE" || progress === "PAUSED")
    return `${t(progress === "DONE" ? "inRegion.done" : "inRegion.paused")} ${t("inRegion.followsBack")}`;
  if (progress !== "TEXT") return null;
  const { isMet, presentCount, requiredCount } = quorum;
  const sentences = [
    !isMet && t("inRegion.noQuorum", { presentCount, requiredCount }),
    state === "SCHEDULED" && t("inRegion.notOpen"),
  ];
  return sentences.filter(Boolean).join(" ");
}

const STEPS = [
  ["IDEAS", "stage.ideas"],
  ["PRIORITIES", "stage.priorities"],
  ["TEXT", "stage.text"],
  ["VOTE", "stage.vote"],
] as const;

interface PaceProps {
  readonly breakout: Breakout;
  readonly progress: Progress | null;
  readonly splitEndsAt: string | null;
}

function Pace({ breakout, progress, splitEndsAt }: PaceProps) {
  const endsAt = progress === breakout.plannedStep ? breakout.timerEndsAt : null;
  // No step promises time beyond the return.
  const count = useMinutesLeft(endsAt && splitEndsAt && splitEndsAt < endsAt ? splitEndsAt : endsAt);
  const steps = breakout.plan?.textMinutes ? STEPS : STEPS.slice(0, 2);
  const current = steps.findIndex(([step]) => step === progress);
  return (
    <ol className="pace" aria-label={t("stage.title")}>
      {steps.map(([step, label], index) => (
        <li
          key={step}
          aria-current={index === current && "step"}
          data-done={index < current || current < 0 || undefined}
        >
          {t(label)}
          {index === current && count !== null && ` · ${t("inRegion.minutes", { count })}`}
        </li>
      ))}
    </ol>
  );
}
