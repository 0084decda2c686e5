import { endorsingStep, type Row } from "../../../features/chair/endorsement.js";
import { NextButton } from "../../../features/chair/next-button.js";
import { useProgress } from "../../../features/chair/progress.js";
import type { Obstacle } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { openAmendments, useText } from "../../../features/chair/text-query.js";
import { t } from "../../../messages/messages.js";
import { ChangeTextStep } from "../ballot/disagreement.js";
import { ObstacleStep } from "../ballot/obstacle.js";
import { useDiscussWithUndo } from "../text/text-actions.js";
import { AdoptStep } from "./adopt-step.js";
import { OpenStep } from "./open-step.js";

/** The filled button below the list of the texts that the plenary endorses together. */
export function EndorseStep() {
  const { rows, intent } = useProgress().list;
  const step = endorsingStep(rows, intent);
  if (!step) return <NextButton label={t("page.loading")} />;
  if ("row" in step) return <OneTextStep key={`${step.kind} ${step.row.id}`} kind={step.kind} row={step.row} />;
  return step.kind === "open" ? <OpenStep rows={step.rows} /> : <AdoptStep rows={step.rows} />;
}

function OneTextStep({ kind, row }: { readonly kind: "settle" | "alone" | "change" | "wait"; readonly row: Row }) {
  const { text } = useText(row.id);
  const { goTo } = useRoundTable();
  const discuss = useDiscussWithUndo();
  if (!text) return <NextButton label={t("page.loading")} />;
  if (kind === "change") return <ChangeTextStep of={text} />;
  if (kind === "wait") return <ObstacleStep obstacle={row.standing as Obstacle} of={text} />;
  const note = (
    <p className="quiet" dir="auto">
      {row.title}
    </p>
  );
  if (kind === "alone")
    return (
      <NextButton label={t("endorse.oneByOne")} note={note} onPress={() => goTo({ textId: row.id, stage: "vote" })} />
    );
  const [first] = openAmendments(text);
  const at = (first?.paragraph ?? first?.afterParagraph)?.paragraphId;
  return <NextButton label={t("endorse.settle")} note={note} onPress={() => discuss(row.id, at)} />;
}

export function ToListStep() {
  const { goTo } = useRoundTable();
  return <NextButton label={t("endorse.toList")} onPress={() => goTo({ stage: "vote" })} />;
}
