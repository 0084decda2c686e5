import { useState } from "react";
import {
  StructureReopenConferenceDocument,
  StructureReopenRoundTableDocument,
  StructureSittingsToRestoreDocument,
} from "../../api/generated/chair-structure.js";
import { t } from "../../messages/messages.js";
import { announceNow } from "../../parts/announcer.js";
import { useTimes } from "../../parts/app-context.js";
import { useDialogs } from "../../parts/forms/dialog.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { useSend } from "../../parts/forms/use-send.js";
import { ChangeDialog } from "./change-dialog.js";
import { TextField, Tick } from "./field.js";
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
  const sittings = useSittingsToRestore(id, kind === "cancelled");
  const send: SendChange = async ({ idempotencyKey }) => {
    if (kind === "conference")
      return mutate(StructureReopenConferenceDocument, { input: { conferenceId: id, reason, idempotencyKey } });
    const outcome = await mutate(StructureReopenRoundTableDocument, {
      input: { roundTableId: id, reason, restoreSittingIds: sittings.ids, idempotencyKey },
    });
    if (outcome.kind === "refused" && outcome.reason === "VALUES_CONFLICT")
      return { ...outcome, message: t("reopen.sittingsClash") };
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
      {sittings.field}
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

/** Offers the cancelled sittings of a round table, all ticked at first. */
function useSittingsToRestore(id: string, isOffered: boolean) {
  const times = useTimes();
  const [leftOut, setLeftOut] = useState<readonly string[]>([]);
  const [{ data }] = useQuery({
    query: StructureSittingsToRestoreDocument,
    variables: { id },
    requestPolicy: "network-only",
    pause: !isOffered,
  });
  const cancelled = data?.roundTable?.sittings.filter(({ isCancelled }) => isCancelled) ?? [];
  const field = cancelled.length > 0 && (
    <fieldset>
      <legend>{t("reopen.sittings")}</legend>
      {cancelled.map(({ id: sittingId, startsAt, room }) => (
        <Tick
          key={sittingId}
          label={[startsAt ? times.moment(startsAt) : t("reopen.noTime"), room].filter(Boolean).join(" · ")}
          isTicked={!leftOut.includes(sittingId)}
          onChange={(isTicked) =>
            setLeftOut(isTicked ? leftOut.filter((other) => other !== sittingId) : [...leftOut, sittingId])
          }
        />
      ))}
    </fieldset>
  );
  return { field, ids: cancelled.map((sitting) => sitting.id).filter((sittingId) => !leftOut.includes(sittingId)) };
}
