import { type ReactNode, useEffect } from "react";
import { t } from "../../messages/messages.js";
import { Dialog, useDialogs } from "../../parts/forms/dialog.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { Loading } from "../../parts/frame/loading.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useReportChange, useUndo } from "../chair/undo.js";
import { useDiscuss } from "../chair/use-discuss.js";
import { Unreadable } from "../translation/unreadable.js";
import { ColleaguesEdits } from "./colleagues-edits.js";
import { DraftEditor } from "./draft-editor.js";
import { useIsEdited } from "./use-edit.js";
import { type PrivateDraft, useDraftWork, usePrivateDraft } from "./use-private-draft.js";

/** A private draft of the staff on the facilitator page. */
export function StaffDraft({ id, menu }: { readonly id: string; readonly menu: ReactNode }) {
  const { roundTable, mayPreside, chooseDraft } = useRoundTable();
  const openDialog = useDialogs();
  const { report } = useUndo();
  const isEdited = useIsEdited(id);
  // The Undo of a new draft discards it, which must not take typed words with it.
  useEffect(() => void (isEdited && report(null)), [isEdited, report]);
  const itemOf = (draft: PrivateDraft) => roundTable.agendaItems.find((item) => item.id === draft.agendaItemId);
  /** The chair finds the step in the bar, if the item is under discussion. */
  const needsButton = (draft: PrivateDraft): boolean =>
    roundTable.state === "OPEN" && !(mayPreside && itemOf(draft)?.state === "UNDER_DISCUSSION");
  return (
    <DraftEditor
      id={id}
      onDiscarded={() => chooseDraft(null)}
      head={(draft) => (
        <header className="lead">
          <h1>{t("writing.chairsDraft")}</h1>
          {draft && <p className="small quiet">{t("writing.staffOnly", { number: itemOf(draft)?.position ?? 0 })}</p>}
          {menu}
        </header>
      )}
      action={(work, draft) =>
        needsButton(draft) &&
        work.edit.text.text.trim() !== "" && (
          <button
            type="button"
            className="button"
            onClick={() => openDialog((close) => <ShowTextDialog id={id} onClose={close} />)}
          >
            {t("writing.propose")} …
          </button>
        )
      }
    />
  );
}

/** Asks before a draft of the staff is proposed. For the chair, it then appears on all screens. */
export function ShowTextDialog({ id, onClose }: Closable & { readonly id: string }) {
  const { draft, hasEnded, error, reload } = usePrivateDraft(id);
  const { reloadDrafts } = useRoundTable();
  useEffect(() => void (hasEnded && reloadDrafts()), [hasEnded, reloadDrafts]);
  if (draft) return <Question draft={draft} onClose={onClose} />;
  const close = (
    <button type="button" className="button" onClick={onClose}>
      {t("page.close")}
    </button>
  );
  return (
    <Dialog title={t("steps.showText")} onClose={onClose} actions={close}>
      {hasEnded ? <p>{t("writing.ended")}</p> : <Loading error={error} retry={reload} />}
    </Dialog>
  );
}

function Question({ draft, onClose }: Closable & { readonly draft: PrivateDraft }) {
  const { roundTable, mayPreside, chooseDraft } = useRoundTable();
  const work = useDraftWork(draft);
  const discuss = useDiscuss();
  const report = useReportChange();
  const item = roundTable.agendaItems.find(({ id }) => id === draft.agendaItemId);
  const isShown = mayPreside && item?.state === "UNDER_DISCUSSION";
  const send = async () => {
    const textId = await work.propose();
    if (textId === null) return null;
    report(t("writing.proposed"), null);
    const isOnScreens = isShown && (await discuss(textId)) !== null;
    chooseDraft(null, isOnScreens ? undefined : textId);
    return { kind: "done" };
  };
  const title = t(isShown ? "steps.showText" : "writing.propose");

  return (
    <FormDialog title={title} label={title} action={work} onSend={send} onClose={onClose}>
      <div className="writing">
        <p>{t(isShown ? "writing.showWords" : "writing.proposeWords")}</p>

        {isShown && <Unreadable typedIn={draft.locale} />}
        <ColleaguesEdits edit={work.edit} locale={draft.locale} />
        <div className="notice wording" dir="auto" lang={draft.locale.toLowerCase()}>
          <strong>{work.edit.title.text}</strong>
          {`\n\n${work.edit.text.text}`}
        </div>
      </div>
    </FormDialog>
  );
}
