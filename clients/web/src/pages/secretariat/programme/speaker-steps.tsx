import { useEffect, useRef } from "react";
import { Link, Redirect, useSearchParams } from "wouter";
import { t } from "../../../messages/messages.js";
import { PanelSteps } from "./panel-steps.js";
import type { Plan } from "./programme-changes.js";
import { needsSpeakers, speakersPath } from "./speaker-tools.js";

/**
 * Leads through the panels that have no speaker, and then to the overview. The address names the round table, so that it stays
 * for its slides once it has speakers, also after a reload.
 */
export function SpeakerSteps({ plan, reload }: { readonly plan: Plan; readonly reload: () => void }) {
  const [parameters] = useSearchParams();
  const { roundTables } = plan;
  const index = roundTables.findIndex(({ id }) => id === parameters.get("table"));
  const current = roundTables[index];
  // Only later ones, so that a panel that was passed over does not come again.
  const waiting = roundTables.slice(index + 1).filter(needsSpeakers);
  const [next] = waiting;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [current?.id]);
  if (!current && next) return <Redirect to={speakersPath(plan, next.id)} replace />;
  const onward = next
    ? { href: speakersPath(plan, next.id), label: t("speakerSteps.next", { title: next.title }) }
    : { href: `/conference/${plan.id}`, label: t("speakerSteps.finish") };
  return (
    <div className="speaker-steps">
      <p>
        <Link href={`/conference/${plan.id}/programme`}>{t("plan.back")}</Link>
      </p>
      <header>
        <h1 ref={heading} tabIndex={-1}>
          {current ? t("speakerSteps.title", { title: current.title }) : t("presentation.speakers")}
        </h1>
        {waiting.length > 0 && <p className="quiet">{t("speakerSteps.waiting", { count: waiting.length })}</p>}
      </header>
      {current ? (
        <PanelSteps
          key={current.id}
          id={current.id}
          languages={plan.workingLanguages}
          onward={onward}
          onSaved={reload}
        />
      ) : (
        <>
          <p>{t("speakerSteps.none")}</p>
          <p>
            <Link className="button is-main" href={onward.href}>
              {onward.label}
            </Link>
          </p>
        </>
      )}
    </div>
  );
}
