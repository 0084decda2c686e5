import { useEffect, useState } from "react";
import type { Asked } from "../../features/delegation/asked.js";
import { useWatchedBallot } from "../../features/delegation/ballot-query.js";
import { type Key, t } from "../../messages/messages.js";
import { announce } from "../../parts/announcer.js";
import { Countdown } from "../../parts/time/countdown.js";

/** For each kind: what the banner says, its verb, and the part of the tab "Now" that it leads to. */
const CALLS: Readonly<Record<Asked["kind"], readonly [words: Key, verb: Key, selector: string]>> = {
  VOTE: ["delegate.bar.open", "delegate.bar.vote", ".ballot"],
  CONSENSUS: ["delegate.bar.consensus", "delegate.bar.look", ".ballot"],
  FLOOR: ["delegate.floor.yours", "delegate.bar.look", ".floor-screen"],
  CHECK_IN: ["delegate.seat.absent", "delegate.bar.look", ".asked"],
  STRAW_POLL: ["delegate.bar.strawPoll", "delegate.bar.answer", ".straw-poll"],
  POLL: ["delegate.bar.poll", "delegate.bar.answer", ".poll[data-state=OPEN]"],
  POSITION: ["delegate.bar.position", "delegate.bar.answer", "[data-in-focus]"],
  PRIORITIES: ["delegate.bar.priorities", "delegate.bar.answer", ".priorities, .to-ranking"],
  IDEAS: ["delegate.bar.ideas", "delegate.bar.answer", ".participation"],
  BREAKOUT: ["delegate.bar.breakout", "delegate.bar.look", ".participation"],
  DRAFTING: ["delegate.bar.drafting", "delegate.bar.look", "[data-in-focus]"],
  STRAW_POLL_CHANGED: ["delegate.bar.changed", "delegate.bar.look", ".straw-poll"],
};

/** How often the page looks whether what is asked is on the screen, in milliseconds. */
const LOOK_EVERY = 500;

interface CallProps {
  readonly asked: Asked;
  readonly showsNow: boolean;
  /** Whether a form or a view can stand in the place of what is asked. */
  readonly hasView: boolean;
  readonly showNow: () => void;
}

/** The banner that leads to the most urgent thing that is asked, whenever that is not on the screen. */
export function Call({ asked: { kind, id }, showsNow, hasView, showNow }: CallProps) {
  const [words, verb, parts] = CALLS[kind];
  const isBallot = parts === ".ballot";
  // A list of consensuses asks one question, so any part of it will do.
  const selector = isBallot ? `.ballot-list[data-consensus], .ballot[data-id="${id}"]` : parts;
  const closesAt = useWatchedBallot(isBallot ? id : undefined)?.closesAt;
  const isShown = useIsOutOfSight(selector, showsNow, hasView);
  // Ballots and the floor are announced on every tab.
  const said = !showsNow && !isBallot && kind !== "FLOOR" && t(words);
  useEffect(() => void (said && announce("say-politely", said)), [said]);
  const lead = (): void => {
    showNow();
    requestAnimationFrame(() => {
      const part = document.querySelector<HTMLElement>(selector);
      if (part && !isInSight(part)) part.scrollIntoView({ block: isBallot ? "start" : "center" });
      const heading = (part?.closest(".participation") ?? part)?.querySelector<HTMLElement>("h2[tabindex]");
      const target = heading ?? document.querySelector<HTMLElement>(".room-now");
      target?.focus({ preventScroll: true });
    });
  };
  if (!isShown) return null;
  return (
    <button type="button" className="open-bar" onClick={lead}>
      <span id="call">{t(words)}</span>
      {closesAt && isBallot && <Countdown until={closesAt} label={t("delegate.ballot.timeLeft")} />}
      <strong>{t(verb)}</strong>
    </button>
  );
}

/** On "Now", a part that is missing is still loading, unless a view stands in its place. */
function useIsOutOfSight(selector: string, showsNow: boolean, hasView: boolean): boolean {
  const [hidden, setHidden] = useState<string | null>(null);
  useEffect(() => {
    if (!showsNow) return;
    const timer = setInterval(() => {
      const part = document.querySelector(selector);
      setHidden((part ? !isInSight(part) : hasView) ? selector : null);
    }, LOOK_EVERY);
    return () => (clearInterval(timer), setHidden(null));
  }, [selector, showsNow, hasView]);
  return !showsNow || hidden === selector;
}

/** The header and the bars at the bottom cover about this much of the window, in pixels. */
const COVERED = 100;

function isInSight(part: Element): boolean {
  const { top, bottom } = part.getBoundingClientRect();
  return bottom > COVERED && top < innerHeight - COVERED;
}
