import { WritingCreateDraftDocument, WritingDiscardDraftDocument } from "../../api/generated/writing.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { writingLanguage } from "../chair/writing-language.js";
import { useSend } from "../../parts/forms/use-send.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useReportChange } from "../chair/undo.js";

/** Begins an empty chair's text as a private draft and opens it. This can be undone until somebody writes in it. */
export function useNewDraft() {
  const { roundTable, chooseDraft } = useRoundTable();
  const action = useAction(WritingCreateDraftDocument);
  const send = useSend();
  const report = useReportChange();
  const begin = async (agendaItemId: string, title: string, topicId: string | null) => {
    const input = { agendaItemId, title, topicId, isChairsText: true, locale: writingLanguage(roundTable) };
    const outcome = await action.run({ input: { ...input, idempotencyKey: action.key() } });
    if (outcome?.kind !== "done") return outcome;
    const draftId = outcome.success.draft.id;
    chooseDraft(draftId);
    report(t("steps.draftBegun"), async () => {
      const undone = await send(WritingDiscardDraftDocument, { input: { draftId, expectedVersion: 1 } });
      if (undone.kind === "done") chooseDraft(null);
      return undone;
    });
    return outcome;
  };
  return { begin, isBusy: action.isBusy, problem: action.problem };
}
