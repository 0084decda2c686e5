import { NextButton } from "../../../features/chair/next-button.js";
import { obstacleToBallot } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import type { Desk } from "../../../features/drafting/chair-context.js";
import { nameOfChange, shortWordingsOf } from "../../../features/drafting/labels.js";
import type { Change } from "../../../features/drafting/outline.js";
import { useChairActions } from "../../../features/drafting/use-chair-actions.js";
import { t } from "../../../messages/messages.js";
import { VoteDialog } from "../ballot/vote-dialog.js";
import { VoteStep } from "../ballot/vote-step.js";

interface DifferenceProps {
  readonly text: TextDetails;
  /** An amendment that a merge has left, and that `text` has. */
  readonly change: Change;
}

/** Opens a recorded ballot between two figures. */
export function ChooseStep({ text, change }: DifferenceProps) {
  const { conference, kind } = useRoundTable().roundTable;
  const mayRecord = conference.ruleSet.bodies.find((body) => body.kind === kind)?.modes.includes("RECORDED");
  const amendmentId = change.amendment.id;
  const wordings = shortWordingsOf(text.amendments.find(({ id }) => id === amendmentId)!);
  const choice = {
    label: t("drafting.step.choose"),
    note: <p className="quiet">{t("drafting.otherwiseStays", wordings)}</p>,
    mode: mayRecord ? ("RECORDED" as const) : undefined,
  };
  return <VoteStep text={text} amendmentId={amendmentId} change={nameOfChange(change)} choice={choice} />;
}

/** Withdraws other words, and offers the vote on them. */
export function KeepStep({ desk, text, change }: DifferenceProps & { readonly desk: Desk }) {
  const { roundTable } = useRoundTable();
  const { keep } = useChairActions();
  const wordings = shortWordingsOf(text.amendments.find(({ id }) => id === change.amendment.id)!);
  const vote = useOpening()(VoteDialog, { text, amendmentId: change.amendment.id });
  const note = (
    <p className="step-choice">
      <span className="quiet">{t("drafting.keepWithdraws", wordings)}</span>
      {!obstacleToBallot(roundTable, text, "AMENDMENT") && (
        <button type="button" className="button is-plain" onClick={vote}>
          {t("drafting.step.vote", { change: nameOfChange(change) })} …
        </button>
      )}
    </p>
  );
  return <NextButton label={t("drafting.step.keep")} note={note} onPress={() => keep(desk, change)} />;
}
