import { useState } from "react";
import { t } from "../../messages/messages.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { markOf } from "../corrigenda/corrigenda.js";
import { ActionForm } from "./action-form.js";
import { ConclusionDetails } from "./conclusion-details.js";
import { OwnAction } from "./own-action.js";
import type { Conclusion, Forms } from "./types.js";

interface ConclusionCardProps {
  readonly conferenceId: string;
  readonly conclusion: Conclusion;
  /** Null unless the user may plan actions and report progress. */
  readonly forms: Forms | null;
  readonly reload: () => void;
}

/** A conclusion: first the actions of the own country, then its text and the actions of others. */
export function ConclusionCard({ conferenceId, conclusion, forms, reload }: ConclusionCardProps) {
  const { id, symbol, title, progress, myActions } = conclusion;
  const [isOpen, setOpen] = useState(false);
  const sum = (name: "plannedCount" | "inProgressCount" | "doneCount"): number =>
    progress.reduce((total, region) => total + region[name], 0);
  return (
    <article className="follow-up-conclusion" aria-labelledby={id}>
      <h3 id={id} dir="auto">
        {title}
      </h3>
      <p className="small quiet">
        <bdi dir="ltr">{[symbol, ...conclusion.corrigenda.map(markOf)].join(" + ")}</bdi> ·{" "}
        {t("followUp.counts", {
          planned: sum("plannedCount"),
          inProgress: sum("inProgressCount"),
          done: sum("doneCount"),
        })}
      </p>
      {myActions.map((action) => (
        <OwnAction key={action.id} action={action} forms={forms} reload={reload} />
      ))}
      {forms && <Plan conclusion={conclusion} forms={forms} reload={reload} />}
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          {t("followUp.details")}
          <span className="unseen"> {title}</span>
        </summary>
        {/* With the key, a new corrigendum loads the words again. */}
        {isOpen && (
          <ConclusionDetails key={conclusion.corrigenda.length} conferenceId={conferenceId} conclusion={conclusion} />
        )}
      </details>
    </article>
  );
}

interface PlanProps {
  readonly conclusion: Conclusion;
  readonly forms: Forms;
  readonly reload: () => void;
}

function Plan({ conclusion: { id, title }, forms, reload }: PlanProps) {
  const name = `plan ${id}`;
  const hasDraft = useDraft(name).key !== "";
  if (forms.open === name)
    return <ActionForm name={name} conclusionId={id} action={null} onClose={() => forms.setOpen("")} reload={reload} />;
  return (
    <p className="row-of-buttons">
      <button type="button" className="button" onClick={() => forms.setOpen(name)}>
        {t(hasDraft ? "followUp.continuePlan" : "followUp.plan")}
        <span className="unseen"> {title}</span>
      </button>
    </p>
  );
}
