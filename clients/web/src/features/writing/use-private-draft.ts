import { useRef } from "react";
import type { PrivateDraftFieldsFragment } from "../../api/generated/types.js";
import {
  WritingDiscardDraftDocument,
  WritingDraftDocument,
  WritingProposeDraftDocument,
  WritingSaveDraftDocument,
} from "../../api/generated/writing.js";
import { useAction } from "../../parts/forms/action.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";
import { useWrittenLanguage } from "../../parts/languages/language-choice.js";
import { useEdit } from "./use-edit.js";

export type PrivateDraft = PrivateDraftFieldsFragment;
export type DraftWork = ReturnType<typeof useDraftWork>;

/** Follows a private draft. After a colleague has proposed or discarded it, it stays as it was last seen. */
export function usePrivateDraft(id: string) {
  const { data, error, reload } = usePolledQuery(WritingDraftDocument, { id }, 3);
  const last = useRef<PrivateDraft | null>(null);
  last.current = data?.privateDraft ?? last.current;
  return { draft: last.current, hasEnded: data?.privateDraft === null, error, reload };
}

/** The user's edit of a private draft, and what can be done with it. */
export function useDraftWork(draft: PrivateDraft) {
  const draftId = draft.id;
  const edit = useEdit(draftId, draft);
  const language = useWrittenLanguage(edit.text.name, `${edit.title.text}\n${edit.text.text}`, {
    expected: draft.locale,
    present: `${edit.base.title}\n${edit.base.text}`,
  });
  const locale = language.locale === draft.locale ? null : language.locale;
  const isChanged = edit.isChanged || locale !== null;
  const saving = useAction(WritingSaveDraftDocument);
  const proposal = useAction(WritingProposeDraftDocument);
  const discarding = useAction(WritingDiscardDraftDocument);
  /** Returns the number of the version that contains the edit; null if it was not saved. */
  const save = async (): Promise<number | null> => {
    proposal.reset();
    if (!isChanged) return draft.version;
    const outcome = await saving.run({ input: { draftId, baseVersion: edit.base.version, locale, ...edit.input() } });
    edit.settle(outcome);
    if (outcome?.kind === "done") language.remove();
    return outcome?.kind === "done" ? outcome.success.draft.version : null;
  };
  /** Saves the edit and proposes the draft. Returns the id of the text; null if that failed. */
  const propose = async (asDraft = false): Promise<string | null> => {
    const version = await save();
    if (version === null) return null;
    // A higher version contains an edit that the user has not seen, so the server must refuse.
    const expectedVersion = Math.min(version, draft.version + 1);
    const outcome = await proposal.run({ input: { draftId, expectedVersion, asDraft } });
    return outcome?.kind === "done" ? outcome.success.recommendation.id : null;
  };
  const discard = async (): Promise<boolean> => {
    const isDone = (await discarding.run({ input: { draftId, expectedVersion: draft.version } }))?.kind === "done";
    if (isDone) edit.clear();
    return isDone;
  };
  const [isBusy, problem] = [saving.isBusy || proposal.isBusy, saving.problem ?? proposal.problem];
  return { edit, language, isChanged, save, propose, discard, discarding, isBusy, problem };
}
