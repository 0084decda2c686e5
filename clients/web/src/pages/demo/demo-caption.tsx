import "./demo-caption.css";
import { useLocation } from "wouter";
import { DemoPlenaryDocument } from "../../api/generated/demo.js";
import type { Session } from "../../api/session.js";
import { locale, t } from "../../messages/messages.js";
import type { Visit } from "../../parts/demo-visit.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";
import { captionOf, lastJoined } from "./caption.js";
import { useEntrance } from "./use-entrance.js";
import { useHasStopped } from "./use-has-stopped.js";

interface DemoCaptionProps {
  readonly session: Session;
  readonly visit: Visit;
}

/** Stands above the pages of the live meeting. It says what is happening, and lets the visitor take the chair. */
export default function DemoCaption(props: DemoCaptionProps) {
  const [path] = useLocation();
  return /^\/(table|hall)\//.test(path) && <Caption {...props} />;
}

function Caption({ session, visit: { role, plenaryId } }: DemoCaptionProps) {
  const { enter, state } = useEntrance(session);
  // The page may follow a region, so it gets no events of the plenary.
  const plenary = usePolledQuery(DemoPlenaryDocument, { id: plenaryId, locale: locale() }, 1).data?.roundTable;
  const hasStopped = useHasStopped(plenaryId);
  const isChair = role === "facilitator";
  const caption = plenary && captionOf(plenary, { isChair, hasStopped });
  const hasEnded = caption === "ended" || caption === "stopped";
  const words =
    caption === "joining" ? t("demo.caption.joining", lastJoined(plenary!)) : caption && t(`demo.caption.${caption}`);
  const progress = state !== "idle" && t(state === "failed" ? "demo.failed" : "demo.beginning");
  return (
    <aside className="demo-caption" aria-label={t("demo.tag")} data-caption={caption}>
      <p role="status">{progress || words}</p>
      <button
        type="button"
        className="button is-small"
        onClick={() => enter(hasEnded ? role : isChair ? "watch" : "facilitator")}
      >
        {t(hasEnded ? "demo.startAgain" : isChair ? "demo.handBack" : "demo.takeOver")}
      </button>
    </aside>
  );
}
