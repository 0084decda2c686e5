import { t } from "../../messages/messages.js";
import { useDialogs } from "../../parts/forms/dialog.js";
import { useRoundTable } from "../chair/round-table-context.js";
import type { StrawPoll } from "./straw-poll-store.js";
import { CorrectDialog, DiscardDialog } from "./correction-dialogs.js";

/** The chair's buttons that correct and discard a straw poll. A closed standard question has no spelling to correct. */
export function CorrectionButtons({ poll }: { readonly poll: StrawPoll }) {
  const { mayPreside } = useRoundTable();
  const openDialog = useDialogs();
  if (!mayPreside || poll.isDiscarded) return null;
  const opening = (PollDialog: typeof CorrectDialog, label: string) => (
    <button
      type="button"
      className="button is-small is-plain"
      onClick={() => openDialog((close) => <PollDialog poll={poll} onClose={close} />)}
    >
      {label} …
    </button>
  );
  return (
    <>
      {(poll.isOpen || poll.questionLocale) && opening(CorrectDialog, t("strawPoll.correct"))}
      {opening(DiscardDialog, t("strawPoll.discard"))}
    </>
  );
}
