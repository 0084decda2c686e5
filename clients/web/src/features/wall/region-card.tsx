import { type FocusEvent, useEffect, useId, useRef } from "react";
import { Link } from "wouter";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useDialogs } from "../../parts/forms/dialog.js";
import { Icon } from "../../parts/icon.js";
import { CardContent } from "./card-content.js";
import { CardHead } from "./card-head.js";
import { CardStep } from "./card-step.js";
import { cardOf, type Pace, paceOf } from "./card.js";
import { LeadDialog } from "./lead-dialog.js";
import { RegionTime } from "./region-time.js";
import type { Loaded, WallState } from "./use-wall.js";

export interface RegionCardProps {
  readonly loaded: Loaded;
  readonly wall: WallState;
  readonly mayLead: boolean;
}

/** One region on the wall. */
export function RegionCard({ loaded, wall, mayLead }: RegionCardProps) {
  const { id, name, region, isSplit, guidance, store } = loaded;
  const heading = useId();
  const keepingFocus = useKeepingFocus(heading);
  const { isBehind, ended } = store.getState();
  const card = cardOf(region, isSplit, guidance?.step);
  const pace = paceOf(card, region);
  const isAtVote = pace.some(({ stage, isCurrent }) => stage === "vote" && isCurrent);
  return (
    <section className="wall-card" aria-labelledby={heading} data-card={card.kind} {...keepingFocus}>
      <h2 id={heading} dir="auto" tabIndex={-1}>
        {name}
      </h2>
      <Steps pace={pace} />
      {(isBehind || ended) && (
        <p className="notice is-warning" role="status">
          {t("connection.outdated")}
        </p>
      )}
      <CardHead card={card} region={region}>
        {isSplit && !isAtVote && <RegionTime loaded={loaded} now={wall.now} mayChange={mayLead} />}
        {!isSplit && !region.quorum.isMet && region.state !== "CLOSED" && (
          <p className="small">
            {t("glance.missing", { count: region.quorum.requiredCount - region.quorum.presentCount })}
          </p>
        )}
      </CardHead>
      <div className="wall-content">
        <CardContent card={card} region={region} isSplit={isSplit} />
      </div>
      {guidance && <CardStep loaded={loaded} guidance={guidance} take={mayLead ? wall.take : null} />}
      <footer>
        <Leads loaded={loaded} mayLead={mayLead} />
        <Link
          className="button is-small is-plain"
          href={`/table/${id}`}
          aria-label={t("glance.enter", { table: name })}
        >
          {t("wall.enter")} <Icon name="forward" />
        </Link>
      </footer>
    </section>
  );
}

/** A button goes with its step. The heading then takes the focus, so that the keyboard stays in the card. */
function useKeepingFocus(headingId: string) {
  const hasFocus = useRef(false);
  useEffect(() => {
    if (hasFocus.current && document.activeElement === document.body)
      document.getElementById(headingId)?.focus({ preventScroll: true });
  });
  return {
    onFocus: (): void => void (hasFocus.current = true),
    onBlur: ({ relatedTarget }: FocusEvent): void => void (hasFocus.current = relatedTarget === null),
  };
}

function Steps({ pace }: { readonly pace: readonly Pace[] }) {
  return (
    <ol className="wall-steps" aria-label={t("stage.title")}>
      {pace.map(({ stage, isCurrent, isFinished }) => (
        <li key={stage} aria-current={isCurrent && "step"} data-finished={isFinished || undefined}>
          {t(`stage.${stage}`)}
        </li>
      ))}
    </ol>
  );
}

function Leads({ loaded: { id, name, region }, mayLead }: Omit<RegionCardProps, "wall">) {
  const openDialog = useDialogs();
  const chairs = region.appointments.filter(({ role }) => role === "FACILITATOR");
  const leads = chairs.length > 0 ? chairs : region.appointments.filter(({ role }) => role === "VICE_CHAIR");
  const names = leads.map(({ participation }) => participation.delegation?.name ?? participation.displayName);
  const words = names.length > 0 ? t("wall.ledBy", { names: list(names) }) : null;
  if (!mayLead || chairs.length > 0) return <p className="small quiet">{words}</p>;
  const choose = (): void => openDialog((close) => <LeadDialog id={id} name={name} onClose={close} />);
  return (
    <button type="button" className="button is-small is-plain" onClick={choose}>
      {words ?? t("wall.chooseLead")}
      <span className="unseen"> ({name})</span>
    </button>
  );
}
