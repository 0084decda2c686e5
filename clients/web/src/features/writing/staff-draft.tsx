import { useEffect, useSyncExternalStore } from "react";
import { BoardCloseBreakoutDocument } from "../../api/generated/breakout-board.js";
import { WritingBreakoutDocument, WritingDraftDocument, WritingShowTextDocument } from "../../api/generated/writing.js";
import { t } from "../../messages/messages.js";
import { queryServer } from "../../live/repeated-queries.js";
import { useApp } from "../../parts/app-context.js";
import { Dialog, useDialogs } from "../../parts/dialog.js";
import { Icon } from "../../parts/icon.js";
import { Loading } from "../../parts/loading.js";
import { type Closable, FormDialog } from "../../parts/form-dialog.js";
import { useQuery } from "../../parts/use-query.js";
import { useSend } from "../../parts/use-send.js";
import { type Item, useRoundTable } from "../chair/round-table-context.js";
import { useReportChange } from "../chair/undo.js";
import { ColleaguesEdits } from "./colleagues-edits.js";
import { DraftEditor } from "./draft-editor.js";
import { TopicIdeas } from "./topic-ideas.js";
import { useEdit } from "./use-edit.js";
import { type PrivateDraft, useDraftWork, usePrivateDraft } from "./use-private-draft.js";
import { Unreadable } from "../translation/unreadable.js";

/** A private draft of the staff on the facilitator page. */
export function StaffDraft({ id }: { readonly id: string }) {
  const { roundTable, mayPreside, chooseDraft } = useRoundTable();
  const openDialog = useDialogs();
  const hasSide = useHasSide();
  const itemOf = (draft: PrivateDraft) => roundTable.agendaItems.find((item) => item.id === draft.agendaItemId);
  /** The chair finds the step in the bar, if the item is under discussion. */
  const needsButton = (draft: PrivateDraft): boolean =>
    roundTable.state === "OPEN" && !(mayPreside && itemOf(draft)?.state === "UNDER_DISCUSSION");
  return (
    <DraftEditor
      id={id}
      hasIdeasElsewhere={hasSide}
      onDiscarded={() => chooseDraft(null)}
      head={(draft) => (
        <>
          <button type="button" className="button is-plain is-small" onClick={() => chooseDraft(null)}>
            <Icon name="back" /> {t("page.back")}
          </button>
          <h1>{t("writing.chairsDraft")}</h1>
          {draft && <p className="small quiet">{t("writing.staffOnly", { number: itemOf(draft)?.position ?? 0 })}</p>}
        </>
      )}
      action={(_, draft) =>
        needsButton(draft) && (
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

/** The ideas of the draft's topic in the side column. The editor keeps the draft in the cache current. */
export function StaffDraftIdeas({ id }: { readonly id: string }) {
  const draft = useQuery({ query: WritingDraftDocument, variables: { id } })[0].data?.privateDraft;
  return useHasSide() && draft?.topicId ? <Ideas draft={draft} topicId={draft.topicId} /> : null;
}

function Ideas({ draft, topicId }: { readonly draft: PrivateDraft; readonly topicId: string }) {
  return <TopicIdeas topicId={topicId} text={useEdit(draft.id, draft).text} />;
}

/** On narrower screens, the side column of the facilitator page is behind a tab. */
const WITH_SIDE = matchMedia("(min-width: 761px)");

const useHasSide = (): boolean => useSyncExternalStore(watchWidth, () => WITH_SIDE.matches);

function watchWidth(listener: () => void): () => void {
  WITH_SIDE.addEventListener("change", listener);
  return () => WITH_SIDE.removeEventListener("change", listener);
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
  const putOnScreens = usePutOnScreens();
  const report = useReportChange();
  const item = roundTable.agendaItems.find(({ id }) => id === draft.agendaItemId);
  const isShown = mayPreside && item?.state === "UNDER_DISCUSSION";
  const send = async () => {
    const textId = await work.propose();
    if (textId === null) return null;
    report((isShown && (await putOnScreens(item, textId))) || t("writing.proposed"), null);
    chooseDraft(null, textId);
    return { kind: "done" };
  };
  const title = t(isShown ? "steps.showText" : "writing.propose");
  if (work.edit.text.text.trim() === "") return <EmptyDraftDialog id={draft.id} onClose={onClose} />;
  return (
    <FormDialog title={title} label={title} action={work} onSend={send} onClose={onClose}>
      <div className="writing">
        <p>{t(isShown ? "writing.showWords" : "writing.proposeWords")}</p>
        {isShown && item.breakout?.isOpen && <p>{t("writing.endsBreakout")}</p>}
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

/** Leads to the editor, because the server would refuse a text without words. */
function EmptyDraftDialog({ id, onClose }: Closable & { readonly id: string }) {
  const { chooseDraft } = useRoundTable();
  const write = (): void => {
    chooseDraft(id);
    onClose();
  };
  const button = (
    <button type="button" className="button is-main" onClick={write}>
      {t("writing.goOn")}
    </button>
  );
  return (
    <Dialog title={t("writing.empty")} onClose={onClose} actions={button}>
      <p>{t("writing.emptyWords")}</p>
    </Dialog>
  );
}

/** Returns a function that gives the screens to a text, and returns the message if that is refused. */
function usePutOnScreens(): (item: Item, recommendationId: string) => Promise<string | null> {
  const { urql } = useApp().api;
  const send = useSend();
  return async ({ breakout }, recommendationId) => {
    const outcome = await send(WritingShowTextDocument, { input: { recommendationId, paragraphId: null } });
    if (outcome.kind !== "done") return outcome.message;
    if (!breakout?.isOpen) return null;
    // The end of a breakout would close an open ranking for good. The breakout then stays one of the chair's steps.
    const { data } = await queryServer(urql, WritingBreakoutDocument, { id: breakout.id });
    if (data?.node && "ranking" in data.node && !data.node.ranking?.isOpen)
      await send(BoardCloseBreakoutDocument, { input: { breakoutId: breakout.id } });
    return null;
  };
}
