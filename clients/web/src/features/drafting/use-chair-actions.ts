import {
  DraftingAgreeAmendmentDocument,
  DraftingEndFocusDocument,
  DraftingMarkParagraphDocument,
  DraftingUndoAgreementDocument,
  DraftingWithdrawAmendmentDocument,
} from "../../api/generated/drafting.js";
import { FacilitatorFocusParagraphDocument } from "../../api/generated/facilitator-actions.js";
import { forgetKey } from "../../api/send-with-key.js";
import { t } from "../../messages/messages.js";
import { idempotencyKey, type Outcome } from "../../parts/forms/action.js";
import { useFeed } from "../../parts/app-context.js";
import { useSend } from "../../parts/forms/use-send.js";
import { useReportChange } from "../chair/undo.js";
import type { Desk } from "./chair-context.js";
import { nextPassage } from "./drafting-step.js";
import { nameOfChange, numberIn } from "./labels.js";
import type { Change, Passage } from "./outline.js";
import { unlessShown, untilShown } from "./use-drafting.js";

type Undo<Success> = ((success: Success) => Promise<Outcome<unknown>>) | null;
type Shown = Parameters<typeof untilShown>;

/** Returns a function that reports a mutation. When the next step can be taken, it resolves to whether this one is done. */
function useFinish() {
  const report = useReportChange();
  return async function finish<Success>(
    sending: Promise<Outcome<Success>>,
    words: string,
    undo: Undo<Success>,
    shown?: Shown,
  ): Promise<boolean> {
    const say = (outcome: Outcome<Success>): void =>
      outcome.kind === "done" ? report(words, undo && (() => undo(outcome.success))) : report(outcome.message, null);
    const outcome = await (shown ? unlessShown(sending, ...shown) : sending);
    if (!outcome) {
      forgetKey();
      void sending.then((late) => late.kind !== "unanswered" && say(late));
      return true;
    }
    if (outcome.kind === "done" && shown) await untilShown(...shown);
    say(outcome);
    return outcome.kind === "done";
  };
}

/** What the chair does at once. The status line says how it went, and offers to undo it. */
export function useChairActions() {
  const send = useSend();
  const finish = useFinish();
  const { roundTableId } = useFeed();
  const focus = (recommendationId: string, paragraphId: string | null) =>
    send(FacilitatorFocusParagraphDocument, { input: { recommendationId, paragraphId } });
  const undoAgreement = (ballotId: string) => send(DraftingUndoAgreementDocument, { input: { ballotId } });
  return {
    takeUp: async (desk: Desk, passage: Passage): Promise<void> => {
      const { text, focus: before } = desk.outline;
      const words = t("drafting.takenUp", { number: numberIn(passage) });
      const shown: Shown = [desk.store, ({ focusId }) => focusId === passage.id];
      await finish(focus(text.id, passage.id), words, () => focus(text.id, before?.id ?? null), shown);
    },
    mark: async (desk: Desk, passage: Passage, isAgreed: boolean): Promise<void> => {
      const { id, currentVersion } = desk.outline.text;
      const input = { recommendationId: id, paragraphId: passage.id, expectedVersion: currentVersion.number };
      const mark = (to: boolean) => send(DraftingMarkParagraphDocument, { input: { ...input, isAgreed: to } });
      const words = t(isAgreed ? "drafting.marked" : "drafting.reopened", { number: numberIn(passage) });
      const next = isAgreed && passage === desk.outline.focus ? nextPassage(desk.outline) : undefined;
      const shown: Shown = [desk.store, ({ agreedIds }) => agreedIds.includes(passage.id) === isAgreed];
      const undo = () => (next ? focus(id, passage.id).then(() => mark(false)) : mark(!isAgreed));
      // An Undo before the next paragraph is shown could be overtaken by it.
      if (!(await finish(mark(isAgreed), words, next ? null : undo, shown)) || !next) return;
      await finish(focus(id, next.id), words, undo, [desk.store, ({ focusId }) => focusId === next.id]);
    },
    agree: async (desk: Desk, change: Change): Promise<void> => {
      const { id: amendmentId, wordingHash } = change.amendment;
      const expectedVersion = desk.outline.text.currentVersion.number;
      const input = { amendmentId, wordingHash, expectedVersion, idempotencyKey: idempotencyKey() };
      const sending = send(DraftingAgreeAmendmentDocument, { input });
      const words = t("drafting.agreedOn", { change: nameOfChange(change) });
      const shown: Shown = [desk.store, ({ amendments }) => amendments.every(({ id }) => id !== amendmentId)];
      await finish(sending, words, ({ ballot }) => undoAgreement(ballot.id), shown);
    },
    keep: async (desk: Desk, { amendment }: Change): Promise<void> => {
      const { text, focus: here } = desk.outline;
      const next = here?.changes.length === 1 ? nextPassage(desk.outline) : undefined;
      const sending = send(DraftingWithdrawAmendmentDocument, { input: { amendmentId: amendment.id } });
      const words = t("drafting.kept", { number: numberIn(here!) });
      const shown: Shown = [desk.store, ({ amendments }) => amendments.every(({ id }) => id !== amendment.id)];
      if (!(await finish(sending, words, null, shown)) || !next) return;
      await finish(focus(text.id, next.id), words, null, [desk.store, ({ focusId }) => focusId === next.id]);
    },
    undoAgreement: async (desk: Desk, ballotId: string): Promise<void> => {
      const shown: Shown = [desk.store, ({ text }) => text.undoableAgreement?.id !== ballotId];
      await finish(undoAgreement(ballotId), t("drafting.agreementUndone"), null, shown);
    },
    leave: async (textId: string, paragraphId: string | null): Promise<void> => {
      const sending = send(DraftingEndFocusDocument, { input: { roundTableId } });
      await finish(sending, t("drafting.left"), () => focus(textId, paragraphId));
    },
  };
}
