import type { FormEvent } from "react";
import {
  SecretariatMakeAnnouncementDocument,
  SecretariatWithdrawAnnouncementDocument,
} from "../../../api/generated/notices.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { writingLanguage } from "../../../features/chair/writing-language.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/action.js";
import { LimitedInput } from "../../../parts/limited-field.js";
import { Problem } from "../../../parts/problem.js";
import { type DraftField, useDraft } from "../../../parts/use-draft.js";
import { useSend } from "../../../parts/use-send.js";

/** An announcement to the whole conference, in one line. */
export function MessageToAll() {
  const { roundTable } = useRoundTable();
  const report = useReportChange();
  const make = useAction(SecretariatMakeAnnouncementDocument);
  const conferenceId = roundTable.conference.id;
  const draft = useDraft(`message to regions ${conferenceId}`);
  const sent = useSentIds();
  const send = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const text = draft.text.trim();
    if (text === "") return;
    const input = { conferenceId, texts: [{ locale: writingLanguage(roundTable), text }], idempotencyKey: draft.key };
    const outcome = await make.run({ input });
    if (outcome?.kind !== "done") return;
    sent.write(`${sent.text} ${outcome.success.announcement.id}`.trim());
    draft.remove();
    report(t("split.messageSent"), null);
  };
  return (
    <form className="split-message" onSubmit={(event) => void send(event)}>
      <LimitedInput
        limit={500}
        dir="auto"
        autoComplete="off"
        aria-label={t("split.message")}
        placeholder={t("split.message")}
        value={draft.text}
        onChange={({ target }) => draft.write(target.value)}
      />
      <button type="submit" className="button" aria-disabled={make.isBusy}>
        {t("split.sendMessage")}
      </button>
      <Problem message={make.problem} />
    </form>
  );
}

/** Returns a function that takes the messages from this browser off the phones, because they end with the split. */
export function useWithdrawMessages(): () => Promise<void> {
  const sent = useSentIds();
  const send = useSend();
  return async () => {
    sent.remove();
    for (const announcementId of sent.text.split(" ").filter(Boolean))
      await send(SecretariatWithdrawAnnouncementDocument, { input: { announcementId } });
  };
}

const useSentIds = (): DraftField => useDraft(`messages sent to regions ${useRoundTable().roundTable.id}`);
