import { use } from "react";
import { FacilitatorFocusParagraphDocument } from "../../../api/generated/facilitator-actions.js";
import { action, type ChairAction, unless, useNeeds } from "../../../features/chair/actions.js";
import { usePanel } from "../../../features/chair/panel-context.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useAct } from "../../../features/chair/use-act.js";
import { openingWith, useDialogsOn, useOpening } from "../../../features/chair/use-opening.js";
import { paragraphDraft, quoteDraft } from "../../../features/comments/comment-forms.js";
import { selectedWords } from "../../../features/comments/selection.js";
import { EditorialDialog } from "../../../features/corrections/lazy-dialogs.js";
import { AloudDialog } from "../../../features/drafting/aloud-dialog.js";
import { DeskContext } from "../../../features/drafting/chair-context.js";
import { optionsOf } from "../../../features/drafting/labels.js";
import { type Passage, wordingOf } from "../../../features/drafting/outline.js";
import { useChairActions } from "../../../features/drafting/use-chair-actions.js";
import { AskDialog } from "../../../features/straw-poll/ask-dialog.js";
import { useApp } from "../../../parts/app-context.js";
import { MotionDialog } from "../ballot/motion-dialog.js";
import { useVoteActions } from "../ballot/vote-actions.js";
import { useChangeable } from "./text-actions.js";

export interface ShownParagraph {
  readonly id: string;
  /** Null in the preamble. */
  readonly number: string | null;
  readonly wording: string;
  /** Only while the room goes through the text. */
  readonly passage?: Passage;
}

export const paragraphOf = (passage: Passage): ShownParagraph => ({
  id: passage.id,
  number: passage.own.paragraph!.number,
  wording: wordingOf(passage.own),
  passage,
});

/** Returns a function that gives what can be done with a paragraph of the shown text. */
export function useParagraphActions(): (paragraph: ShownParagraph | undefined) => ChairAction[] {
  const { item, textId } = useRoundTable();
  const text = useProgress().shownText;
  const desk = use(DeskContext);
  const needs = useNeeds();
  const changeable = useChangeable();
  const opening = useOpening();
  const openingOnDesk = openingWith(useDialogsOn(DeskContext));
  const { takeUp, mark } = useChairActions();
  const { act } = useAct();
  const comment = useBeginComment();
  const separable = useVoteActions().find(({ name }) => name === "voteOnParts")!.lack;
  return (paragraph) => {
    const { id: paragraphId = "", passage } = paragraph ?? {};
    const chosen = unless(textId, "noText") ?? unless(paragraph, "noParagraph");
    const onScreens = chosen ?? unless(passage, "notOnScreens");
    const leads = needs.chair ?? needs.free ?? chosen;
    const input = { recommendationId: textId!, paragraphId };
    const poll = (): void => {
      const expectedVersion = (desk?.outline.text ?? text!).currentVersion.number;
      const asked = {
        input: { ...input, expectedVersion },
        number: paragraph!.number,
        text: paragraph!.wording,
        brackets: passage ? optionsOf(passage.own) : [],
      };
      opening(AskDialog, { agendaItemId: item!.id, paragraph: asked })();
    };
    return [
      passage
        ? action("discussParagraph", leads ?? unless(passage !== desk!.outline.focus, "onScreens"), () =>
            takeUp(desk!, passage),
          )
        : action("discussParagraph", leads ?? needs.item ?? changeable, () =>
            act(FacilitatorFocusParagraphDocument, { input }),
          ),
      action(
        passage?.isAgreed ? "reopenParagraph" : "agreeParagraph",
        leads ?? onScreens ?? unless(passage!.changes.length === 0, "openChanges"),
        () => mark(desk!, passage!, !passage!.isAgreed),
      ),
      action("enterChange", onScreens, openingOnDesk(AloudDialog, { paragraphId, isOfChair: false })),
      action("proposeChange", onScreens, openingOnDesk(AloudDialog, { paragraphId, isOfChair: true })),
      action("correctTypo", chosen ?? changeable, opening(EditorialDialog, { textId: textId!, paragraphId })),
      action("comment", needs.notOver ?? chosen, () => comment(paragraphId)),
      action("pollOnParagraph", leads ?? (item?.state === "PENDING" ? null : needs.item), poll),
      action("voteOnPart", chosen ?? separable, opening(MotionDialog, { text: text!, paragraphIds: [paragraphId] })),
    ];
  };
}

/** Returns a function that opens the form in the side panel. It quotes the words that are selected in the paragraph. */
function useBeginComment(): (paragraphId: string) => void {
  const { drafts } = useApp().session;
  const textId = useRoundTable().textId!;
  const { show, setCommentedId } = usePanel();
  return (paragraphId) => {
    const words = selectedWords(paragraphId);
    if (words) drafts.write(quoteDraft(textId, paragraphId), JSON.stringify(words), "");
    setCommentedId(paragraphId);
    show("comments");
    requestAnimationFrame(() => document.getElementsByName(paragraphDraft(textId, paragraphId))[0]?.focus());
  };
}
