import { use } from "react";
import { WritingDraftDocument } from "../../../api/generated/writing.js";
import { NextButton } from "../../../features/chair/next-button.js";
import type { TextStep } from "../../../features/chair/next-step.js";
import { openDesk } from "../../../features/chair/open-desk.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { itemDraft } from "../../../features/chair/shown.js";
import { nextText } from "../../../features/chair/situation.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { ReturnDialog } from "../../../features/drafting-group/return-dialog.js";
import { type Desk, DeskContext } from "../../../features/drafting/chair-context.js";
import { draftingStep, type DraftingStep, obstacleToDrafting } from "../../../features/drafting/drafting-step.js";
import { nameOfChange, numberIn } from "../../../features/drafting/labels.js";
import { useChairActions } from "../../../features/drafting/use-chair-actions.js";
import { t } from "../../../messages/messages.js";
import { ForwardDialog } from "../../../parts/round-table/forward-dialog.js";
import { nameOf } from "../../../parts/names.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { ObstacleStep } from "../ballot/obstacle.js";
import { VoteStep } from "../ballot/vote-step.js";
import { ChooseStep, KeepStep } from "./difference-steps.js";
import { ShowTextDialog } from "./lazy-dialogs.js";
import { useDiscussWithUndo } from "./text-actions.js";

/** The most characters of a title that the filled button quotes. */
const FITS_BUTTON = 28;

export function TextButton({ step }: { readonly step: TextStep }) {
  const { roundTable, currentTextId, drafts, chooseDraft, chooseText } = useRoundTable();
  const { text } = useProgress();
  const opening = useOpening();
  const discuss = useDiscussWithUndo();
  switch (step) {
    case "toText":
      return <NextButton label={t("steps.toText")} onPress={() => chooseText(currentTextId)} />;
    case "openDraft":
      return (
        <NextButton label={t("steps.openDraft")} onPress={() => chooseDraft(itemDraft(roundTable, drafts, null)!)} />
      );
    case "discuss": {
      const { id, title } = text!;
      const label = title.length > FITS_BUTTON ? t("steps.discussText") : t("steps.discuss", { title });
      return (
        <NextButton label={label} note={<p className="quiet">{t("steps.howToSkip")}</p>} onPress={() => discuss(id)} />
      );
    }
    case "forward":
      return <NextButton label={t("action.forward")} onPress={opening(ForwardDialog, { text: text! })} />;
    case "nextText":
      return <NextButton label={t("steps.nextText")} onPress={() => chooseText(nextText(roundTable, text)!.id)} />;
  }
}

/** An empty draft cannot be shown, so the button then leads into its field. The editor keeps the draft in the cache current. */
export function ShowTextStep() {
  const { draftId, chooseDraft } = useRoundTable();
  const id = draftId!;
  const [{ data }] = useQuery({ query: WritingDraftDocument, variables: { id } });
  const { name, text } = useDraft(`text ${id}`, data?.privateDraft?.text);
  const ask = useOpening()(ShowTextDialog, { id });
  if (data?.privateDraft === null) return <NextButton label={t("page.back")} onPress={() => chooseDraft(null)} />;
  if (text.trim() === "")
    return <NextButton label={t("steps.typeText")} onPress={() => document.getElementsByName(name)[0]?.focus()} />;
  return <NextButton label={`${t("steps.showText")} …`} onPress={ask} />;
}

const NEEDS_DETAILS: readonly DraftingStep["kind"][] = ["vote", "choose", "keep", "voteOnText"];

/** The filled button while the room goes through a text. */
export function DraftingButton() {
  const desk = use(DeskContext);
  const { roundTable } = useRoundTable();
  const { text } = useProgress();
  const opening = useOpening();
  if (!desk) return <NextButton label={t("page.loading")} />;
  const step = draftingStep(desk.outline, text?.id === desk.id && text.amendments.length > 0);
  const obstacle = obstacleToDrafting(step, roundTable, text);
  if (obstacle) return <ObstacleStep key={obstacle} obstacle={obstacle} />;
  if (!NEEDS_DETAILS.includes(step.kind)) return <ParagraphStep desk={desk} step={step} />;
  const change = "change" in step ? step.change : undefined;
  const amendmentId = change?.amendment.id ?? null;
  const version = desk.outline.text.currentVersion.number;
  // A ballot must open on the version that is on the screen.
  const isLoaded =
    text?.currentVersion.number === version && (!change || text.amendments.some(({ id }) => id === amendmentId));
  if (!isLoaded) return <NextButton label={t("page.loading")} />;
  const key = `${amendmentId} ${version}`;
  if (step.kind === "choose") return <ChooseStep key={key} text={text} change={step.change} />;
  if (step.kind === "keep") return <KeepStep key={key} desk={desk} text={text} change={step.change} />;
  // A drafting group need not adopt its copy.
  if (!change && text.copyFor)
    return (
      <NextButton
        label={`${t("drafting.giveBack")} …`}
        onPress={opening(ReturnDialog, { textId: text.id, label: t("drafting.giveBack") })}
      />
    );
  return <VoteStep key={key} text={text} amendmentId={amendmentId} change={change && nameOfChange(change)} />;
}

function ParagraphStep({ desk, step }: { readonly desk: Desk; readonly step: DraftingStep }) {
  const { roundTable, chooseText } = useRoundTable();
  const { agree, mark, takeUp, leave } = useChairActions();
  if (step.kind === "leave")
    return (
      <NextButton
        key="leave"
        label={t("action.hideText")}
        note={<p className="quiet">{t("drafting.allSettled")}</p>}
        onPress={() => (chooseText(null), leave(desk.id, desk.outline.focus?.id ?? null))}
      />
    );
  if (step.kind === "translate") {
    const change = t("drafting.changeOf", { name: nameOf(step.proposal.proposedBy) });
    return <NextButton label={t("drafting.step.translate", { change })} onPress={() => openDesk(roundTable.id)} />;
  }
  if ("change" in step)
    return (
      <NextButton
        key={step.change.amendment.id}
        label={t("drafting.step.agree", { change: nameOfChange(step.change) })}
        onPress={() => agree(desk, step.change)}
      />
    );
  if (!("passage" in step)) return null;
  const { kind, passage } = step;
  return (
    <NextButton
      label={t(`drafting.step.${kind}`, { number: numberIn(passage) })}
      onPress={() => (kind === "mark" ? mark(desk, passage, true) : takeUp(desk, passage))}
    />
  );
}
