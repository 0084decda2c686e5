import { use } from "react";
import { UndoEditorialCorrectionDocument } from "../../../api/generated/corrections.js";
import { DraftingFilesDocument } from "../../../api/generated/drafting.js";
import { StaffWordDialog } from "../../../features/amend-in-word/lazy-staff-dialog.js";
import { action, type ChairAction, type Lack, unless, useNeeds } from "../../../features/chair/actions.js";
import { nextItem } from "../../../features/chair/next-step.js";
import { PlainDialog } from "../../../features/chair/plain-dialog.js";
import { possibleWriting } from "../../../features/chair/possible-steps.js";
import { useProgress } from "../../../features/chair/progress.js";
import { isUndecided, isWithGroup } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { currentItem } from "../../../features/chair/shown.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { useAct } from "../../../features/chair/use-act.js";
import { useDiscuss } from "../../../features/chair/use-discuss.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { EditorialDialog } from "../../../features/corrections/lazy-dialogs.js";
import { FormGroupDialog } from "../../../features/drafting-group/form-dialog.js";
import { DeskContext } from "../../../features/drafting/chair-context.js";
import { useChairActions } from "../../../features/drafting/use-chair-actions.js";
import { Downloads } from "../../../features/files/downloads.js";
import { useCompareAction } from "../../../features/twins/compare-step.js";
import { locale, t } from "../../../messages/messages.js";
import { CopyButton } from "../../../parts/forms/copy-button.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Loading } from "../../../parts/frame/loading.js";
import { linkToText } from "../../../parts/routes.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { ChairsTextDialog, ReviseDialog, SaidAloudDialog, WithdrawDialog } from "./lazy-dialogs.js";
import { MoveTextDialog } from "./move-text-dialog.js";
import { RemoveTextDialog } from "./remove-text-dialog.js";
import { useSponsorAloud } from "./sponsor-aloud.js";

/** What can be done with the text that the page shows. */
export function useTextActions(): ChairAction[] {
  const { textId, draftedId } = useRoundTable();
  const text = useProgress().shownText;
  const desk = use(DeskContext);
  const needs = useNeeds();
  const changeable = useChangeable();
  const opening = useOpening();
  const { undoAgreement, leave } = useChairActions();
  const discuss = useDiscussWithUndo();
  const { revise, withdraw } = possibleWriting(text);
  const id = textId ?? "";
  const own = changeable ?? unless(text!.isChairsText, "notOwnText");
  const leads = needs.chair ?? needs.free ?? needs.item ?? changeable;
  const undoable = desk?.outline.text.undoableAgreement;
  return [
    action("editText", own ?? unless(revise, "hasChanges"), opening(ReviseDialog, { id })),
    useSponsorAloud(),
    action("correctTitle", changeable, opening(EditorialDialog, { textId: id, paragraphId: null })),
    action("fromWord", needs.open ?? changeable, opening(StaffWordDialog, { id })),
    useUndoCorrection() ??
      action("undoAgreement", leads ?? unless(undoable, "nothingAgreed"), () => undoAgreement(desk!, undoable!.id)),
    draftedId
      ? action("hideText", needs.chair, () => leave(id, desk?.outline.focus?.id ?? null))
      : action("showText", leads, () => discuss(id)),
    action("draftingGroup", leads ?? unless(!text!.copyFor, "draftingGroup"), opening(FormGroupDialog, { textId: id })),
    useCompareAction(),
    action("withdrawText", own ?? unless(withdraw, "votedOn"), opening(WithdrawDialog, { id })),
    action("downloadText", unless(textId, "noText"), opening(TextFilesDialog, { id })),
  ];
}

/** What adds a text to the item, or takes the shown one away. */
export function useTextListActions(): ChairAction[] {
  const { roundTable, item, textId, draftId } = useRoundTable();
  const details = useProgress().shownText;
  const needs = useNeeds();
  const opening = useOpening();
  const text = draftId ? undefined : item?.recommendations.find(({ id }) => id === textId);
  const id = textId ?? "";
  const target = item?.state === "PENDING" ? item : (currentItem(roundTable) ?? nextItem(roundTable.agendaItems));
  const leads = needs.chair ?? needs.notOver ?? unless(text, "noText");
  const movable = leads ?? needs.noVote ?? unless(text!.state === "DRAFT" || isUndecided(text!), "decided");
  const isRemovable = text?.ballots.length === 0 && ["DRAFT", "PROPOSED", "WITHDRAWN"].includes(text.state);
  return [
    action(
      "newText",
      needs.notOver ?? needs.noVote ?? unless(target, "otherItem"),
      opening(ChairsTextDialog, { item: target! }),
    ),
    action("newTextForCountry", needs.free ?? needs.item, opening(SaidAloudDialog, { item: item! })),
    action(
      "moveText",
      movable ?? unless(details && !details.copyFor && !isWithGroup(details), "draftingGroup"),
      opening(MoveTextDialog, { id }),
    ),
    action("removeText", leads ?? unless(isRemovable, "votedOn"), opening(RemoveTextDialog, { id, item: item! })),
  ];
}

/** Returns what stands in the way of changing the shown text. */
export function useChangeable(): Lack {
  const text = useProgress().shownText;
  const { draftId } = useRoundTable();
  const needs = useNeeds();
  if (!text || draftId) return "noText";
  return (
    needs.notOver ?? needs.noVote ?? unless(isUndecided(text), "decided") ?? unless(!isWithGroup(text), "draftingGroup")
  );
}

/** Returns the action, if the last change of the text was an editorial correction. */
function useUndoCorrection(): ChairAction | undefined {
  const { shownText } = useProgress();
  // The chair reads the live text, which can be ahead of the other.
  const text = use(DeskContext)?.outline.text ?? shownText;
  const lack = useChangeable();
  const { act, report } = useAct();
  if (!text || text.editorialCorrections.at(-1)?.version !== text.currentVersion.number) return undefined;
  const input = { recommendationId: text.id, version: text.currentVersion.number };
  return action("undoCorrection", lack, async () => {
    if (await act(UndoEditorialCorrectionDocument, { input })) report(t("corrections.undone"), null);
  });
}

export function useDiscussWithUndo(): (textId: string, at?: string) => Promise<void> {
  const { chooseText } = useRoundTable();
  const discuss = useDiscuss();
  const report = useReportChange();
  return async (textId, at) => {
    const undo = await discuss(textId, at);
    if (!undo) return;
    chooseText(null);
    report(t("text.isOnScreens"), undo);
  };
}

function TextFilesDialog({ id, onClose }: Closable & { readonly id: string }) {
  const { roundTable } = useRoundTable();
  const { data, error, refetch } = useRoundTableQuery(DraftingFilesDocument, { id, locale: locale() });
  const files = data?.recommendation?.files;
  const kinds = [...new Set(files?.map(({ kind }) => kind))];
  return (
    <PlainDialog title={t("drafting.download")} onClose={onClose}>
      {files ? (
        kinds.map((kind) => <Downloads key={kind} kind={kind} files={files} />)
      ) : (
        <Loading error={error} retry={refetch} />
      )}
      <p>
        <CopyButton text={linkToText(roundTable.id, id)} label={t("page.copyLink")} />
      </p>
    </PlainDialog>
  );
}
