import {
  DraftingAgreeAmendmentDocument,
  DraftingEndFocusDocument,
  DraftingMarkParagraphDocument,
  DraftingUndoAgreementDocument,
} from "../../api/generated/drafting.js";
import { FacilitatorFocusParagraphDocument } from "../../api/generated/facilitator-actions.js";
import { t } from "../../messages/messages.js";
import { idempotencyKey, type Outcome } from "../../parts/action.js";
import { useFeed } from "../../parts/app-context.js";
import { useSend } from "../../parts/use-send.js";
import { useReportChange } from "../chair/undo.js";
import type { Desk } from "./chair-context.js";
import { nameOfChange, numberIn } from "./labels.js";
import type { Change, Passage } from "./outline.js";

type Undo<Success> = ((success: Success) => Promise<Outcome<unknown>>) | null;

/** What the chair does at once. The status line says how it went, and offers to undo it. */
export function useChairActions() {
  const send = useSend();
  const report = useReportChange();
  const { roundTableId } = useFeed();
  /** Resolves when the page shows the outcome, so that the next click acts on it. */
  async function finish<Success>(desk: Desk | null, outcome: Outcome<Success>, words: string, undo: Undo<Success>) {
    await desk?.feed.refresh();
    if (outcome.kind === "done") report(words, undo && (() => undo(outcome.success)));
    else report(outcome.message, null);
  }
  const focus = (recommendationId: string, paragraphId: string | null) =>
    send(FacilitatorFocusParagraphDocument, { input: { recommendationId, paragraphId } });
  const undoAgreement = (ballotId: string) => send(DraftingUndoAgreementDocument, { input: { ballotId } });
  return {
    takeUp: async (desk: Desk, passage: Passage): Promise<void> => {
      const { text, focus: before } = desk.outline;
      const words = t("drafting.takenUp", { number: numberIn(passage) });
      await finish(desk, await focus(text.id, passage.id), words, () => focus(text.id, before?.id ?? null));
    },
    mark: async (desk: Desk, passage: Passage, isAgreed: boolean): Promise<void> => {
      const { id, currentVersion } = desk.outline.text;
      const input = { recommendationId: id, paragraphId: passage.id, expectedVersion: currentVersion.number };
      const mark = (to: boolean) => send(DraftingMarkParagraphDocument, { input: { ...input, isAgreed: to } });
      const words = t(isAgreed ? "drafting.marked" : "drafting.reopened", { number: numberIn(passage) });
      await finish(desk, await mark(isAgreed), words, () => mark(!isAgreed));
    },
    agree: async (desk: Desk, change: Change): Promise<void> => {
      const { id: amendmentId, wordingHash } = change.amendment;
      const input = { amendmentId, wordingHash, idempotencyKey: idempotencyKey() };
      const outcome = await send(DraftingAgreeAmendmentDocument, { input });
      const words = t("drafting.agreedOn", { change: nameOfChange(change) });
      await finish(desk, outcome, words, ({ ballot }) => undoAgreement(ballot.id));
    },
    undoAgreement: async (desk: Desk, ballotId: string): Promise<void> =>
      finish(desk, await undoAgreement(ballotId), t("drafting.agreementUndone"), null),
    leave: async (textId: string, paragraphId: string | null): Promise<void> => {
      const outcome = await send(DraftingEndFocusDocument, { input: { roundTableId } });
      await finish(null, outcome, t("drafting.left"), () => focus(textId, paragraphId));
    },
  };
}
