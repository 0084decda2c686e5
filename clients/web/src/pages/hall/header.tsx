import { useEffect, useState } from "react";
import { isRunning } from "../../parts/ballot/joint-ballots.js";
import { useApp, useFeedState, useTimes } from "../../parts/app-context.js";
import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { nameOf } from "../../parts/names.js";
import logo from "../../style/favicon.svg";
import { kindKey, SpeakerClock } from "./scenes/speaker-scene.js";
import type { HallContent } from "./stage.js";

/** After this time without updates, in milliseconds, the figures of an open ballot are marked as paused. */
const PAUSED_AFTER = 30_000;

/** The round table and the fact that matters most in the scene. If the connection is lost, also the time of the data. */
export function Header(content: HallContent) {
  const { scene, ballot } = content;
  const isVoting = scene.kind === "list" ? scene.ballots.some(isRunning) : scene.kind === "ballot" && !ballot?.closedAt;
  return (
    <header className="hall-top">
      <img src={logo} alt="" />
      <h1 dir="auto">{content.roundTable.title}</h1>
      <LastUpdate isVoting={isVoting} />
      <p className="hall-fact">
        <Fact {...content} />
      </p>
    </header>
  );
}

function Fact({ scene, roundTable, ballot }: HallContent) {
  const times = useTimes();
  const { quorum, presentCount, speaker } = roundTable;
  const isBallot = scene.kind === "ballot" || scene.kind === "list";
  if ((isBallot || ["regions", "cards", "drafting"].includes(scene.kind)) && speaker)
    return (
      <>
        {t(kindKey(speaker))}: <bdi>{speakerName(roundTable)}</bdi> <SpeakerClock speaker={speaker} />
      </>
    );
  if (scene.kind === "ballot" && ballot?.declaredAt) return times.moment(ballot.declaredAt);
  if (scene.kind === "split" && roundTable.resumesAt)
    return t("split.backAt", { at: times.time(roundTable.resumesAt) });
  if (scene.kind === "welcome" || scene.kind === "suspended" || scene.kind === "split") return <TimeOfDay />;
  if (scene.kind === "closed" || scene.kind === "cancelled") return null;
  const item = roundTable.agendaItems.findLast(({ state }) => state === "UNDER_DISCUSSION");
  if (!isBallot && quorum.isMet) return <bdi>{(scene.kind === "drafting" ? scene : item)?.title}</bdi>;
  return (
    <span data-met={quorum.isMet}>
      {t(quorum.isMet ? "hall.quorumMet" : "hall.quorumNotMet", {
        present: number(presentCount),
        base: number(quorum.baseCount),
        required: number(quorum.requiredCount),
      })}
    </span>
  );
}

function speakerName({ seats, speaker }: HallContent["roundTable"]): string {
  const seat = seats.find(({ delegation }) => delegation.id === speaker?.delegation.id);
  return seat ? nameOf(seat.delegation) : "";
}

function TimeOfDay() {
  const { clock } = useApp();
  const times = useTimes();
  const [at, setAt] = useState(() => clock.now());
  useEffect(() => {
    const timer = setInterval(() => setAt(clock.now()), 500);
    return () => clearInterval(timer);
  }, [clock]);
  return (
    <span className="number" role="timer" aria-live="off">
      {times.clock(at)}
    </span>
  );
}

function LastUpdate({ isVoting }: { readonly isVoting: boolean }) {
  const { phase, upToDateUntil, ended } = useFeedState();
  const { clock } = useApp();
  const times = useTimes();
  const isBehind = phase === "behind" || phase === "outdated" || ended !== null;
  const [, redraw] = useState(0);
  useEffect(() => {
    if (!isBehind) return;
    const timer = setInterval(() => redraw((count) => count + 1), 1_000);
    return () => clearInterval(timer);
  }, [isBehind]);
  if (!isBehind) return null;
  const age = performance.now() - upToDateUntil;
  const at = times.clock(clock.now() - age);
  return (
    <p className="hall-as-of">
      {isVoting && age >= PAUSED_AFTER ? t("hall.figuresPaused", { at }) : t("hall.asOf", { at })}
    </p>
  );
}
