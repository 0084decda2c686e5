import "./text.css";
import { type FormEvent, useId, useState } from "react";
import {
  CommentsOfTextDocument,
  CommentsPostDocument,
  CommentsWithdrawDocument,
} from "../../api/generated/comments.js";
import type { TextCommentFragment } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../action.js";
import { commentDraft } from "./comment-draft.js";
import { useTimes } from "../app-context.js";
import { Loading } from "../loading.js";
import { nameOf } from "../names.js";
import { Problem } from "../problem.js";
import { useDraft } from "../use-draft.js";
import { useRoundTableQuery } from "../use-round-table-query.js";

interface CommentsProps {
  readonly textId: string;
  /** The delegations of the round table. The API returns the authors without the names of their delegations. */
  readonly seats: readonly { readonly delegation: { readonly id: string } & Parameters<typeof nameOf>[0] }[];
  /** The user, who can withdraw their own comments. */
  readonly participationId: string | undefined;
}

/** The comments on a text, with the replies below them, and forms to write both. */
export function Comments(props: CommentsProps) {
  return (
    <div className="remarks">
      <ul className="remarks">
        <Page {...props} after={null} />
      </ul>
      <CommentForm textId={props.textId} />
    </div>
  );
}

/** Loads a page of comments, oldest first. The cache adds those of events to the last page. */
export const useComments = (textId: string, after: string | null) =>
  useRoundTableQuery(CommentsOfTextDocument, { id: textId, after });

function Page({ after, ...props }: CommentsProps & { readonly after: string | null }) {
  const [wantsMore, setMore] = useState(false);
  const { data, error, refetch } = useComments(props.textId, after);
  const page = data?.recommendation?.comments;
  if (!page)
    return (
      <li>
        <Loading error={error} retry={refetch} />
      </li>
    );
  const comments = page.edges.map(({ node }) => node);
  const isHere = (id: string | undefined): boolean => comments.some((one) => one.id === id);
  const { hasNextPage, endCursor } = page.pageInfo;
  return (
    <>
      {comments.length === 0 && !after && <li className="quiet">{t("comments.none")}</li>}
      {comments
        // A reply stays at its own place if the comment is on an earlier page.
        .filter(({ parent }) => !isHere(parent?.id))
        .map((comment) => (
          <Thread
            key={comment.id}
            {...props}
            comment={comment}
            replies={comments.filter(({ parent }) => parent?.id === comment.id)}
          />
        ))}
      {hasNextPage && wantsMore && <Page {...props} after={endCursor} />}
      {hasNextPage && !wantsMore && (
        <li>
          <button type="button" className="button" onClick={() => setMore(true)}>
            {t("comments.more")}
          </button>
        </li>
      )}
    </>
  );
}

interface ThreadProps extends CommentsProps {
  readonly comment: TextCommentFragment;
  readonly replies: readonly TextCommentFragment[];
}

function Thread({ comment, replies, ...props }: ThreadProps) {
  const [isReplying, setReplying] = useState(false);
  const threadId = comment.parent?.id ?? comment.id;
  const draft = useDraft(replyDraft(props.textId, threadId));
  return (
    <li className="remark">
      {comment.parent && (
        <p className="quiet">{t("comments.inReplyTo", { name: nameOfAuthor(comment.parent.author, props.seats) })}</p>
      )}
      <Remark {...props} comment={comment} />
      {replies.length > 0 && (
        <ul className="remarks">
          {replies.map((reply) => (
            <li key={reply.id} className="remark">
              <Remark {...props} comment={reply} />
            </li>
          ))}
        </ul>
      )}
      {isReplying || draft.key !== "" ? (
        <CommentForm textId={props.textId} parentId={threadId} onClose={() => setReplying(false)} />
      ) : (
        <button type="button" className="button is-small is-plain" onClick={() => setReplying(true)}>
          {t("comments.reply")}
        </button>
      )}
    </li>
  );
}

function Remark({ comment, seats, participationId }: CommentsProps & { readonly comment: TextCommentFragment }) {
  const withdraw = useAction(CommentsWithdrawDocument);
  const times = useTimes();
  const { author, body, postedAt, withdrawnAt } = comment;
  return (
    <>
      <p className="quiet">
        <bdi>{nameOfAuthor(author, seats)}</bdi> · {times.moment(postedAt)}
      </p>
      {withdrawnAt ? (
        <p className="quiet">{t("comments.withdrawn")}</p>
      ) : (
        <p dir="auto" className="remark-body">
          {body}
        </p>
      )}
      {author.id === participationId && !withdrawnAt && (
        <button
          type="button"
          className="button is-small is-plain"
          disabled={withdraw.isBusy}
          onClick={() => void withdraw.run({ input: { commentId: comment.id } })}
        >
          {t("comments.withdraw")}
        </button>
      )}
      <Problem message={withdraw.problem} />
    </>
  );
}

/** Returns the delegation of the author, or the name of somebody without one. */
function nameOfAuthor(
  { delegation, displayName }: TextCommentFragment["author"],
  seats: CommentsProps["seats"],
): string {
  const seat = seats.find((one) => one.delegation.id === delegation?.id);
  return seat ? nameOf(seat.delegation) : displayName;
}

const replyDraft = (textId: string, parentId: string): string => `${commentDraft(textId)} ${parentId}`;

interface CommentFormProps {
  readonly textId: string;
  /** The comment to which the user replies. */
  readonly parentId?: string;
  /** Called when the reply was posted or discarded. */
  readonly onClose?: () => void;
}

function CommentForm({ textId, parentId, onClose }: CommentFormProps) {
  const draft = useDraft(parentId ? replyDraft(textId, parentId) : commentDraft(textId));
  const field = useId();
  const postComment = useAction(CommentsPostDocument);
  const body = draft.text.trim();
  const close = (): void => {
    draft.remove();
    onClose?.();
  };
  const post = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (body === "") return;
    const input = { recommendationId: textId, parentId: parentId ?? null, body, idempotencyKey: draft.key };
    if ((await postComment.run({ input }))?.kind === "done") close();
  };
  return (
    <form className="remark-form" onSubmit={(event) => void post(event)}>
      <label htmlFor={field}>{t(parentId ? "comments.yourReply" : "comments.label")}</label>
      <textarea
        id={field}
        name={draft.name}
        rows={3}
        maxLength={5000}
        dir="auto"
        autoFocus={parentId !== undefined}
        value={draft.text}
        onChange={({ target }) => draft.write(target.value)}
      />
      <p className="quiet">{t("comments.whoReads")}</p>
      <Problem message={postComment.problem} />
      <p className="row-of-buttons">
        <button type="submit" className="button" disabled={postComment.isBusy || body === ""}>
          {t(parentId ? "comments.postReply" : "comments.post")}
        </button>
        {onClose && (
          <button type="button" className="button is-plain" onClick={close}>
            {t("page.cancel")}
          </button>
        )}
      </p>
    </form>
  );
}
