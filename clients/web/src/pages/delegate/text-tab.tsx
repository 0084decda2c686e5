import { useRef } from "react";
import { commentDraft } from "../../features/comments/comment-draft.js";
import { CheckInButton } from "../../features/delegation/check-in-button.js";
import {
  currentItem,
  currentText,
  type Item,
  mustCheckInFirst,
  type RoundTable,
  type Viewer,
} from "../../features/delegation/viewer.js";
import { t } from "../../messages/messages.js";
import { useIsWriting } from "../../parts/forms/use-draft.js";
import { useHeld } from "../../parts/use-held.js";
import { TextPanel } from "./text.js";

interface ShownText {
  readonly textId: string | undefined;
  readonly discussed: string | undefined;
  readonly isRemoved: boolean;
}

/** Returns the text that the user has chosen, or else the one under discussion, which stays while they comment on it. */
export function useShownText(roundTable: RoundTable, chosenText: string | null): ShownText {
  const isWriting = useIsWriting();
  const discussed = currentText(roundTable);
  const followed = useHeld(discussed, (id) => id !== undefined && isWriting(commentDraft(id)));
  const textId = chosenText ?? followed;
  return { textId, discussed, isRemoved: useIsRemoved(roundTable, textId) };
}

type TextTabProps = ShownText & Omit<TextNoticeProps, "textId"> & { readonly onEdit: (id: string) => void };

export function TextTab({ textId, isRemoved, onEdit, ...props }: TextTabProps) {
  return (
    <>
      {textId && <TextNotice textId={textId} {...props} />}
      {textId && !isRemoved ? (
        <TextPanel id={textId} viewer={props.viewer} onEdit={onEdit} key={textId} />
      ) : (
        <NoText isRemoved={isRemoved} item={currentItem(props.viewer.roundTable)} />
      )}
    </>
  );
}

/** For a text that fills the page. Beside "Now", that has the button. */
export const CheckInFirst = ({ viewer }: { readonly viewer: Viewer }) =>
  mustCheckInFirst(viewer) && (
    <>
      <p className="notice">{t("delegate.seat.first")}</p>
      <CheckInButton roundTableId={viewer.roundTable.id} isMain />
    </>
  );

interface TextNoticeProps {
  readonly textId: string;
  /** The text that the user has just written. */
  readonly sentText: string | null;
  /** The text that the round table discusses. */
  readonly discussed: string | undefined;
  readonly viewer: Viewer;
  readonly read: (id: string) => void;
}

/** Says that the user's text has arrived, or that the discussion is about another text than the one on the page. */
function TextNotice({ textId, sentText, discussed, viewer, read }: TextNoticeProps) {
  const texts = viewer.roundTable.agendaItems.flatMap(({ recommendations }) => recommendations);
  const state = textId === sentText ? texts.find(({ id }) => id === textId)?.state : undefined;
  if (state === "DRAFT" || state === "PROPOSED")
    return (
      <p className="notice is-good" role="status">
        {t(state === "DRAFT" ? "delegate.write.saved" : "delegate.write.sent")}
      </p>
    );
  if (!discussed || textId === discussed) return null;
  return (
    <p className="notice">
      {t("delegate.text.moved")}{" "}
      <button type="button" className="button is-small" onClick={() => read(discussed)}>
        {t("delegate.text.show")}
      </button>
    </p>
  );
}

const NoText = ({ isRemoved, item }: { readonly isRemoved: boolean; readonly item: Item | undefined }) => (
  <p className="panel" role="status">
    {isRemoved
      ? t("delegate.text.removed")
      : item
        ? t("delegate.text.noneForItem", { number: item.position })
        : t("delegate.text.none")}
  </p>
);

/** Returns whether a text has left the agenda. One that was never there may be so new that its event has not arrived. */
function useIsRemoved({ agendaItems }: Viewer["roundTable"], textId: string | undefined): boolean {
  const lastListed = useRef<string | undefined | null>(null);
  const isListed = agendaItems.some(({ recommendations }) => recommendations.some(({ id }) => id === textId));
  if (isListed) lastListed.current = textId;
  return !isListed && lastListed.current === textId;
}
