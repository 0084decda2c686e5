import { type ReactNode, useEffect, useRef, useState } from "react";
import { CommentsSupportDocument, CommentsWithdrawDocument } from "../../api/generated/comments.js";
import { list } from "../../messages/formats.js";
import { locale as pageLocale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { useTimes } from "../../parts/app-context.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { UnsentWords } from "../../parts/forms/unsent-words.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { attributesOf, Label, useTranslated } from "../translation/translated.js";
import { editDraft, EditForm } from "./comment-forms.js";
import { useDiscussion } from "./discussion.js";
import { anchorStateOf, type Comment, cutAt } from "./threads.js";
import { Confirmation } from "../../parts/forms/confirmation.js";

/** More supporters are only counted. */
const MOST_NAMES = 4;

/** The targets that were shown. A comment that is folded and unfolded must not take the focus again. */
const shownTargets = new WeakSet<object>();

/** One comment with its actions. `children`: the actions of its thread, which stand in the same row. */
export function Remark({ comment, children }: { readonly comment: Comment; readonly children?: ReactNode }) {
  const { textId, names, reading, target } = useDiscussion();
  const times = useTimes();
  const { id, body, postedAt, editedAt } = comment;
  const element = useRef<HTMLDivElement>(null);
  const [isEditing, setEditing] = useState(false);
  const draft = useDraft(editDraft(textId, id));
  const { watch } = reading;
  const isUnread = reading.unread.includes(id);
  useEffect(() => (isUnread ? watch(id, element.current!) : undefined), [isUnread, watch, id]);
  useEffect(() => {
    if (target?.id !== id || shownTargets.has(target)) return;
    shownTargets.add(target);
    element.current!.scrollIntoView({ block: "center" });
    element.current!.focus({ preventScroll: true });
  }, [target, id]);
  const edit = (): void => {
    setEditing(true);
    requestAnimationFrame(() => document.getElementsByName(draft.name)[0]?.focus());
  };
  const keepFocus = (): void => element.current?.focus({ preventScroll: true });
  const close = (): void => {
    setEditing(false);
    keepFocus();
  };
  const showsForm = body !== null && (isEditing || draft.key !== "");
  return (
    <div
      ref={element}
      id={`comment-${id}`}
      className="comment"
      tabIndex={-1}
      data-target={target?.id === id || undefined}
    >
      <p className="remark-head">
        <bdi>{nameOfAuthor(comment, names)}</bdi> <span className="quiet">{times.moment(postedAt)}</span>{" "}
        {editedAt && body !== null && <span className="quiet">{t("comments.edited")}</span>}{" "}
        {reading.fresh.has(id) && body !== null && <span className="unread">{t("comments.isNew")}</span>}
      </p>
      <Quote comment={comment} />
      {showsForm ? (
        <EditForm comment={comment} onOpen={() => setEditing(true)} onClose={close} />
      ) : (
        <>
          <Body comment={comment} />
          {draft.key !== "" && <UnsentWords text={draft.text} onDiscard={draft.remove} />}
          <Actions comment={comment} edit={edit} keepFocus={keepFocus}>
            {children}
          </Actions>
        </>
      )}
    </div>
  );
}

function Quote({ comment }: { readonly comment: Comment }) {
  const state = anchorStateOf(comment, useDiscussion().paragraphs);
  return (
    <>
      {comment.quote !== null && (
        <blockquote dir="auto" lang={comment.quoteLocale?.toLowerCase()}>
          {comment.quote}
        </blockquote>
      )}
      {state === "WORDS_GONE" && <p className="remark-gone">{t("comments.wordsGone")}</p>}
      {state === "WORDS_ELSEWHERE" && <p className="remark-gone">{t("comments.wordsElsewhere")}</p>}
      {state === "PARAGRAPH_GONE" && <p className="remark-gone">{t("comments.paragraphGone")}</p>}
    </>
  );
}

function Body({ comment: { id, body, locale, mentions } }: { readonly comment: Comment }) {
  const translated = useTranslated({ id, locale: body === null ? pageLocale() : locale, texts: [body ?? ""] });
  if (body === null) return <p className="quiet">{t("comments.withdrawn")}</p>;
  const words = translated.parts[0]!;
  return (
    <>
      <p className="remark-body" {...attributesOf(words)}>
        {cutAt(words.text, words.text === body ? mentions : []).map((piece, index) =>
          index % 2 === 0 ? (
            piece
          ) : (
            <bdi key={index} className="mention">
              {piece}
            </bdi>
          ),
        )}
      </p>
      <Label of={translated} mayAsk />
    </>
  );
}

interface ActionsProps {
  readonly comment: Comment;
  readonly edit: () => void;
  /** Gives the focus to the comment, when the button that had it goes. */
  readonly keepFocus: () => void;
  readonly children: ReactNode;
}

function Actions({
  comment: { id: commentId, author, delegation, body, supporterIds, postedAt, editedAt },
  edit,
  keepFocus,
  children,
}: ActionsProps) {
  const { user, isOver, target } = useDiscussion();
  const [isAsking, setAsking] = useState(false);
  const support = useAction(CommentsSupportDocument);
  const withdraw = useAction(CommentsWithdrawDocument);
  const isOwn = body !== null && author.id === user.participationId;
  const maySupport = body !== null && !isOver && user.delegationId && user.delegationId !== delegation?.id;
  const isSupported = supporterIds.includes(user.delegationId ?? "");
  const withdrawNow = async (): Promise<void> => {
    if ((await withdraw.run({ input: { commentId } }))?.kind === "done") keepFocus();
  };
  const input = { commentId, isSupported: !isSupported, seenWordingAt: editedAt ?? postedAt };
  if (isAsking && isOwn)
    return (
      <Confirmation
        label={t("comments.withdrawNow")}
        action={withdraw}
        onCancel={() => (setAsking(false), keepFocus())}
        onConfirm={() => void withdrawNow()}
      >
        {t("comments.withdrawWords")}
      </Confirmation>
    );
  return (
    <>
      {body !== null && <Supporters ids={supporterIds} />}
      {maySupport && isSupported && editedAt && target?.id === commentId && (
        <p className="small">{t("comments.takeSupportBack")}</p>
      )}
      <p className="remark-actions">
        {maySupport && (
          <button
            type="button"
            className="button is-small is-plain"
            aria-pressed={isSupported}
            onClick={() => void support.run({ input })}
          >
            {isSupported && <Icon name="check" />}
            {t("comments.support")}
          </button>
        )}
        {children}
        {isOwn && !isOver && <ActionButton label={t("comments.edit")} onClick={edit} />}
        {isOwn && <ActionButton label={t("comments.withdraw")} onClick={() => (setAsking(true), keepFocus())} />}
      </p>
      <Problem message={support.problem} />
    </>
  );
}

function Supporters({ ids }: { readonly ids: readonly string[] }) {
  const { names } = useDiscussion();
  if (ids.length === 0) return null;
  return (
    <p className="quiet small">
      {ids.length > MOST_NAMES
        ? t("comments.supportCount", { count: ids.length })
        : t("comments.supporters", { names: list(ids.flatMap((id) => names.get(id) ?? [])) })}
    </p>
  );
}

/** It stays enabled while its action runs, so that it keeps the focus. The action ignores a second press. */
export function ActionButton({ label, onClick }: { readonly label: string; readonly onClick: () => unknown }) {
  return (
    <button type="button" className="button is-small is-plain" onClick={() => void onClick()}>
      {label}
    </button>
  );
}

/** Returns the delegation of the author, or the name of somebody without one. */
export function nameOfAuthor({ author, delegation }: Comment, names: ReadonlyMap<string, string>): string {
  return delegation ? (names.get(delegation.id) ?? "") : author.displayName;
}
