import "./lead-strip.css";
import { use, useEffect } from "react";
import { useLocation } from "wouter";
import { OtherPageContext } from "../../../features/moving/other-page-context.js";
import { useRegionStep } from "../../../features/region-step/use-region-step.js";
import { t } from "../../../messages/messages.js";
import { announce } from "../../../parts/announcer.js";
import { Icon } from "../../../parts/icon.js";
import { Menu } from "../../../parts/menu.js";
import { Problem } from "../../../parts/problem.js";
import { StepButton } from "../../../parts/forms/step-button.js";

interface LeadStripProps {
  readonly roundTableId: string;
  /** Whether the lead's own delegation has still to choose or to vote. */
  readonly isAsked: boolean;
}

/** What the delegate who leads a region has beyond the others: its next step, and the way to the chair's page. */
export default function LeadStrip({ roundTableId, isAsked }: LeadStripProps) {
  const step = useRegionStep(roundTableId);
  const toChairsPage = use(OtherPageContext);
  const due = step?.isWaiting && step.run && step.label;
  useEffect(() => announce("say-politely", [t("inRegion.youLead"), due || []].flat().join(": ")), [due]);
  const [, navigate] = useLocation();
  const settle = (): void => {
    toChairsPage?.();
    navigate(`/table/${roundTableId}${step!.wayOut!.path}`);
  };
  const menu = (
    <>
      <Icon name="more" />
      <span className="unseen">{t("inRegion.leadMenu")}</span>
    </>
  );
  return (
    <section className="lead-strip" aria-labelledby="you-lead" data-waiting={Boolean(due) || undefined}>
      <Problem message={step?.problem ?? null} />
      <b id="you-lead">{t("inRegion.youLead")}</b>
      {step?.run ? (
        <StepButton label={step.label} isBusy={step.isBusy} isPlain={isAsked} onPress={step.run} />
      ) : step?.wayOut ? (
        <StepButton label={step.wayOut.label} isBusy={false} isPlain={isAsked} onPress={settle} />
      ) : (
        <p className="small">{step?.notes[0] ?? step?.label}</p>
      )}
      <Menu label={menu}>
        {step?.notes.map((note) => (
          <p key={note} className="small quiet">
            {note}
          </p>
        ))}
        <button type="button" className="button" onClick={() => toChairsPage?.()}>
          {t("moving.lead")}
        </button>
      </Menu>
      {step?.dialog}
    </section>
  );
}
