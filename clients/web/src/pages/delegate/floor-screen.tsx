import { useEffect, useRef, useState } from "react";
import { DelegateEndSpeechDocument } from "../../api/generated/delegate.js";
import { announceNow } from "../../parts/announcer.js";
import { useAction } from "../../parts/forms/action.js";
import { interruptedBy } from "../../parts/round-table/interrupted.js";
import { nameOf } from "../../parts/names.js";
import { useSecondsLeft, useSecondsSpoken } from "../../parts/round-table/speaking-time.js";
import { minutes } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { vibrate } from "./notifications.js";
import { currentItem, type Viewer } from "../../features/delegation/viewer.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { NewRuling } from "../../parts/round-table/ruling.js";

/** Tells the delegation that it has the floor for a speech. On a phone, it fills the screen. */
export function FloorScreen({ viewer }: { readonly viewer: Viewer }) {
  const speaker = viewer.roundTable.speaker!;
  const end = useAction(DelegateEndSpeechDocument);
  const [askedId, ask] = useState<string | null>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    announceNow(t("delegate.floor.yours"));
    vibrate();
    heading.current?.focus({ preventScroll: true });
  }, [speaker.id]);
  const next = nextSpeaker(viewer);
  const ruled = currentItem(viewer.roundTable)?.speakersList.lastRuling;
  const mayEnd = speaker.state !== "CALLED";
  return (
    <section className="floor-screen" aria-labelledby="your-floor">
      <div>
        <h2 id="your-floor" ref={heading} tabIndex={-1}>
          {t("delegate.floor.yours")}
        </h2>
        <Time speaker={speaker} />
        <p role="status">
          {viewer.roundTable.state === "SUSPENDED"
            ? t("other.suspended")
            : speaker.state === "PAUSED" && t("hall.paused")}
        </p>
      </div>
      <div>
        {ruled && <NewRuling ruled={ruled} />}
        {next && <p>{t("delegate.floor.after", { name: next })}</p>}
        {mayEnd && askedId === speaker.id && (
          <Confirmation
            label={t("delegate.floor.finish")}
            action={end}
            onCancel={() => ask(null)}
            onConfirm={() => void end.run({ input: { interventionId: speaker.id } })}
          >
            {t("delegate.floor.finishWords")}
          </Confirmation>
        )}
        {mayEnd && askedId !== speaker.id && (
          <button type="button" className="button is-wide is-tall" onClick={() => ask(speaker.id)}>
            {t("delegate.floor.finish")} …
          </button>
        )}
      </div>
    </section>
  );
}

function Time({ speaker }: { readonly speaker: NonNullable<Viewer["roundTable"]["speaker"]> }) {
  const left = useSecondsLeft(speaker);
  const spoken = useSecondsSpoken(speaker);
  const { secondsAllotted } = speaker;
  return (
    <>
      <p className="floor-clock number" role="timer" aria-live="off" aria-label={t("delegate.floor.timeLeft")}>
        {minutes(left ?? spoken)}
      </p>
      {left !== null && secondsAllotted !== null && (
        <>
          <div className="floor-bar" aria-hidden="true">
            <i style={{ inlineSize: `${Math.min(1, left / Math.max(1, secondsAllotted)) * 100}%` }} />
          </div>
          <p>{t("delegate.floor.leftOf", { time: minutes(secondsAllotted) })}</p>
        </>
      )}
    </>
  );
}

/** Returns the name of the speaker who was interrupted, or else of the next one who is present. */
function nextSpeaker({ roundTable }: Viewer): string | undefined {
  const interrupted = interruptedBy(roundTable.speaker);
  if (interrupted) return nameOf(interrupted.delegation);
  const present = new Set(roundTable.seats.filter((seat) => seat.isPresent).map(({ delegation }) => delegation.id));
  const next = currentItem(roundTable)?.speakersList.queue.find(
    ({ id, state, delegation }) => state === "QUEUED" && id !== roundTable.speaker?.id && present.has(delegation.id),
  );
  return next && nameOf(next.delegation);
}
