import { t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { Dialog } from "../../parts/forms/dialog.js";
import type { Closable } from "../../parts/forms/form-dialog.js";
import { Pieces } from "../../parts/text/pieces.js";
import { canEnd } from "./ballot-end.js";
import type { RegionStep } from "./region-step.js";
import { piecesOf, progressOf, subjectOf } from "./step-words.js";

interface StepDialogProps extends Closable {
  /** The label of the button that was pressed. */
  readonly label: string;
  /** The steps as they were then, so that the user confirms nothing else. A region has no name on its own page. */
  readonly steps: readonly { readonly name?: string; readonly step: RegionStep }[];
  readonly onConfirm: () => void;
}

/** Asks once before a step that cannot be undone, and says what it acts on. */
export function StepDialog({ label, steps, onConfirm, onClose }: StepDialogProps) {
  const title = label.replace(/ …$/, "");
  const confirm = (): void => {
    onClose();
    onConfirm();
  };
  return (
    <Dialog
      title={title}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="button" className="button is-main" onClick={({ detail }) => detail < 2 && confirm()}>
            {title}
          </button>
        </>
      }
    >
      {steps.map(({ name, step }, index) => (
        <div key={index}>
          {name && <b dir="auto">{name}</b>}
          <Effects step={step} />
        </div>
      ))}
      <p className="small quiet">{t("close.forGood")}</p>
    </Dialog>
  );
}

function Effects({ step }: { readonly step: RegionStep }) {
  const { clock } = useApp();
  if (step.kind === "closeRanking") {
    const { answerCount: count, expectedCount: of } = step;
    return <p className={2 * count > of ? undefined : "notice is-warning"}>{t("wall.chosen", { count, of })}</p>;
  }
  if (step.kind === "agree")
    return (
      <>
        <h3 dir="auto">{step.text.title}</h3>
        <p dir="auto">
          <Pieces pieces={piecesOf(step.change)} />
        </p>
      </>
    );
  if (step.kind !== "end") return null;
  return step.ballots.map((ballot) => (
    <p key={ballot.id} className={canEnd(ballot, clock.now()) ? undefined : "notice is-warning"}>
      <bdi>{subjectOf(ballot)}</bdi> <span className="quiet">{progressOf(ballot)}</span>
    </p>
  ));
}
