import { ActionMenu } from "../../../features/chair/action-menu.js";
import type { ChairAction } from "../../../features/chair/actions.js";
import { useDiscussion } from "../../../features/comments/discussion.js";
import { commentsIn } from "../../../features/comments/threads.js";
import { t } from "../../../messages/messages.js";

interface ParagraphToolsProps {
  readonly id: string;
  /** What follows the word "paragraph". */
  readonly number: string;
  readonly actions: readonly ChairAction[];
}

/** Beside a paragraph: how many comments it has, and its menu. */
export function ParagraphTools({ id, number, actions }: ParagraphToolsProps) {
  const { threads, show } = useDiscussion();
  const comments = threads.get(id)?.flatMap(commentsIn) ?? [];
  return (
    // A press must leave the selection, which a comment quotes.
    <div className="paragraph-tools" onMouseDown={(event) => event.preventDefault()}>
      {comments.length > 0 && (
        <button type="button" className="pill" onClick={() => show(comments[0]!.id)}>
          {t("comments.count", { count: comments.length })}
        </button>
      )}
      <ActionMenu subject={t("drafting.paragraph", { number })} actions={actions} />
    </div>
  );
}
