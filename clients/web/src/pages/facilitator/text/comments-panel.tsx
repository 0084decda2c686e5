import { use, useEffect, useLayoutEffect, useRef } from "react";
import { createPortal } from "react-dom";
import { usePanel } from "../../../features/chair/panel-context.js";
import { useProgress } from "../../../features/chair/progress.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { paragraphDraft, ParagraphForm, quoteDraft } from "../../../features/comments/comment-forms.js";
import { useDiscussion } from "../../../features/comments/discussion.js";
import { NewComments, TextComments } from "../../../features/comments/text-comments.js";
import { Threads } from "../../../features/comments/thread.js";
import { DeskContext } from "../../../features/drafting/chair-context.js";
import { t } from "../../../messages/messages.js";
import { withErrorBoundary } from "../../../parts/error-boundary.js";
import { useIsWriting } from "../../../parts/forms/use-draft.js";

/** Puts the comments on the shown text into the side panel. A link to a comment opens that. */
export const CommentsInPanel = withErrorBoundary(function CommentsInPanel() {
  const { commentsSlot, show } = usePanel();
  const { target } = useDiscussion();
  useLayoutEffect(() => void (target && show("comments")), [target, show]);
  return commentsSlot && createPortal(<Comments />, commentsSlot);
});

/** By paragraph, in the order of the text. The panel scrolls to those on the paragraph that is on all screens. */
function Comments() {
  const { textId, paragraphs, threads, target } = useDiscussion();
  const { commentedId, setCommentedId } = usePanel();
  const text = useProgress().shownText;
  const focusId = use(DeskContext)?.outline.focus?.id;
  const isWriting = useIsWriting();
  const details = new Map(text?.currentVersion.paragraphs.map((paragraph) => [paragraph.paragraphId, paragraph]));
  const skipsFirst = useRef(target !== null);
  useEffect(() => {
    if (!skipsFirst.current && !document.activeElement?.matches("textarea"))
      document.getElementById(`comments-${focusId}`)?.scrollIntoView({ block: "nearest" });
    skipsFirst.current = false;
  }, [focusId]);
  const close = (): void => {
    setCommentedId(null);
    document.getElementById("side-body")?.focus({ preventScroll: true });
  };
  return (
    <>
      <NewComments />
      {[...paragraphs.keys()].map((id, index) => {
        const hasForm =
          id === commentedId || isWriting(paragraphDraft(textId, id)) || isWriting(quoteDraft(textId, id));
        if (!hasForm && !threads.get(id)?.length) return null;
        const number = numberOfParagraph(details.get(id), index);
        return (
          <section
            key={id}
            id={`comments-${id}`}
            className="paragraph-comments"
            data-in-focus={id === focusId || undefined}
          >
            <h2>{t("drafting.paragraph", { number })}</h2>
            <Threads threads={threads.get(id) ?? []} />
            {hasForm && (
              <ParagraphForm
                paragraphId={id}
                label={t("comments.onParagraph", { number })}
                onOpen={() => setCommentedId(id)}
                onClose={close}
              />
            )}
          </section>
        );
      })}
      <TextComments className="stack" />
    </>
  );
}

/** Returns what follows the word "paragraph": its number, its place in the preamble, or its first words. */
export function numberOfParagraph(
  paragraph: TextDetails["currentVersion"]["paragraphs"][number] | undefined,
  index: number,
): string {
  if (paragraph?.kind === "PREAMBULAR") return t("drafting.ofPreamble", { number: index + 1 });
  return (
    paragraph?.number ??
    t("drafting.quoted", { words: (paragraph?.text ?? paragraph?.label ?? "…").split(" ", 3).join(" ") })
  );
}
