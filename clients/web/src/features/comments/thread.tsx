import { type ReactNode, useEffect, useRef, useState } from "react";
import { CommentsReopenDocument, CommentsResolveDocument } from "../../api/generated/comments.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { UnreadMark } from "../unread/unread-mark.js";
import { useDraft, useIsWriting } from "../../parts/forms/use-draft.js";
import { editDraft, ReplyForm, replyDraft } from "./comment-forms.js";
import { useDiscussion } from "./discussion.js";
import { ActionButton, nameOfAuthor, Remark } from "./remark.js";
import { commentsIn, type Thread } from "./threads.js";

export function Threads({ threads, children }: { readonly threads: readonly Thread[]; readonly children?: ReactNode }) {
  return (
    <ul className="remarks">
      {threads.map((thread) => (
        <ThreadCard key={thread.first.id} thread={thread} />
      ))}
      {children}
    </ul>
  );
}

/** A comment with its replies. When it is resolved, it folds to one line, but not under the hands of somebody who writes in it. */
function ThreadCard({ thread }: { readonly thread: Thread }) {
  const { textId, names, reading, target } = useDiscussion();
  const { first } = thread;
  const ids = commentsIn(thread).map(({ id }) => id);
  const isResolved = first.resolvedAt !== null;
  const [isUnfolded, setUnfolded] = useState(false);
  const hasTarget = target !== null && ids.includes(target.id);
  useEffect(() => {
    if (hasTarget) setUnfolded(true);
  }, [hasTarget, target]);
  const isWriting = useIsWriting();
  const isInUse = isWriting(replyDraft(textId, first.id)) || ids.some((id) => isWriting(editDraft(textId, id)));
  const isShown = !isResolved || isUnfolded || isInUse;
  const card = useRef<HTMLLIElement>(null);
  const onResolved = (isNowResolved: boolean): void => {
    setUnfolded(!isNowResolved);
    if (isNowResolved) requestAnimationFrame(() => card.current?.querySelector<HTMLElement>(".fold")?.focus());
  };
  return (
    <li ref={card} className="remark thread" data-resolved={isResolved || undefined}>
      {isResolved && (
        <button type="button" className="fold" aria-expanded={isShown} onClick={() => setUnfolded(!isShown)}>
          <Icon name="check" />
          <span>
            {t("comments.resolved", { name: nameOfAuthor(first, names), count: ids.length })}{" "}
            <UnreadMark count={reading.unread.filter((id) => ids.includes(id)).length} />
          </span>
          <Icon name="down" />
        </button>
      )}
      {isShown && <ThreadBody thread={thread} onResolved={onResolved} />}
    </li>
  );
}

interface ThreadBodyProps {
  readonly thread: Thread;
  /** Called when this user has resolved or reopened the thread. */
  readonly onResolved: (isResolved: boolean) => void;
}

function ThreadBody({ thread: { first, replies }, onResolved }: ThreadBodyProps) {
  const { textId, user, isOver } = useDiscussion();
  const [isReplying, setReplying] = useState(false);
  const draft = useDraft(replyDraft(textId, first.id));
  const resolve = useAction(CommentsResolveDocument);
  const reopen = useAction(CommentsReopenDocument);
  const isResolved = first.resolvedAt !== null;
  const toggle = async (): Promise<void> => {
    const variables = { input: { commentId: first.id } };
    if ((await (isResolved ? reopen : resolve).run(variables))?.kind === "done") onResolved(!isResolved);
  };
  const replyButton = useRef<HTMLButtonElement>(null);
  const reply = (): void => {
    setReplying(true);
    requestAnimationFrame(() => document.getElementsByName(draft.name)[0]?.focus());
  };
  const close = (): void => {
    setReplying(false);
    replyButton.current?.focus({ preventScroll: true });
  };
  const mayResolve = user.isStaff || first.author.id === user.participationId;
  return (
    <>
      <Remark comment={first}>
        {!isOver && (
          <button ref={replyButton} type="button" className="button is-small is-plain" onClick={reply}>
            {t("comments.reply")}
          </button>
        )}
        {!isOver && mayResolve && (
          <ActionButton label={t(isResolved ? "comments.reopen" : "comments.resolve")} onClick={toggle} />
        )}
      </Remark>
      <Problem message={(isResolved ? reopen : resolve).problem} />
      {replies.length > 0 && (
        <ul className="remarks">
          {replies.map((one) => (
            <li key={one.id} className="remark">
              <Remark comment={one} />
            </li>
          ))}
        </ul>
      )}
      {(isReplying || draft.key !== "") && (
        <ReplyForm parentId={first.id} onOpen={() => setReplying(true)} onClose={close} />
      )}
    </>
  );
}
