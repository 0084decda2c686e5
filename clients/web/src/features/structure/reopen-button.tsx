import {
  StructureReopenConferenceDocument,
  StructureReopenRoundTableDocument,
} from "../../api/generated/chair-structure.js";
import { t } from "../../messages/messages.js";
import { announceNow } from "../../parts/announcer.js";
import { useDialogs } from "../../parts/dialog.js";
import { useDraft } from "../../parts/use-draft.js";
import { useSend } from "../../parts/use-send.js";
import { ChangeDialog } from "./change-dialog.js";
import { TextField } from "./field.js";
import type { SendChange } from "./use-change.js";

interface ReopenProps {
  readonly kind: "conference" | "roundTable" | "cancelled";
  readonly id: string;
  readonly name: string;
  readonly className?: string;
}

/** Lets the secretariat undo the close of a conference or a round table, or the cancellation of a round table. */
export function ReopenButton({ className = "button", ...closed }: ReopenProps) {
  const openDialog = useDialogs();
  const open = (): void => openDialog((close) => <ReopenDialog {...closed} onClose={close} />);
  return (
    <button type="button" className={className} onClick={open}>
      {t(closed.kind === "conference" ? "reopen.conference" : "reopen.send")} …
      {closed.kind !== "conference" && <span className="unseen"> {closed.name}</span>}
    </button>
  );
}

const WORDS = {
  conference: "reopen.conferenceWords",
  roundTable: "reopen.roundTableWords",
  cancelled: "reopen.cancelledWords",
} as const;

function ReopenDialog({ kind, id, name, onClose }: ReopenProps & { readonly onClose: () => void }) {
  const mutate = useSend();
  const { text: reason, write, remove } = useDraft(`reopen ${id}`);
  const send: SendChange = async ({ idempotencyKey }) => {
    if (kind === "conference")
      return mutate(StructureReopenConferenceDocument, { input: { conferenceId: id, reason, idempotencyKey } });
    const outcome = await mutate(StructureReopenRoundTableDocument, {
      input: { roundTableId: id, reason, idempotencyKey },
    });
    const isAllClosed = outcome.kind === "refused" && outcome.reason === "CONFERENCE_STATE";
    return isAllClosed ? { ...outcome, message: t("reopen.conferenceFirst") } : outcome;
  };
  const finish = (): void => {
    remove();
    announceNow(t("change.done"));
  };
  return (
    <ChangeDialog
      title={t("reopen.title", { name })}
      label={t("reopen.send")}
      send={send}
      onDone={finish}
      onClose={onClose}
    >
      <p>{t(WORDS[kind])}</p>
      <TextField
        name="reason"
        label={t("reopen.reason")}
        hint={t("reopen.reasonWords")}
        limit={500}
        value={reason}
        onChange={write}
      />
    </ChangeDialog>
  );
}
