import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from "react";
import { t } from "../../messages/messages.js";
import { UnreadMark } from "../unread/unread-mark.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { paragraphDraft, ParagraphForm, quoteDraft } from "./comment-forms.js";
import { tabStops } from "../../parts/text/tab-stops.js";
import { useDiscussion } from "./discussion.js";
import { type Quotation, selectedWords, wordsId } from "./selection.js";
import { Threads } from "./thread.js";
import { commentsIn, cutAt, quotedSpans } from "./threads.js";

/** From this width of a text on, in pixels, its comments stand beside it. */
const ROOM_FOR_MARGIN = 540;

interface CommentedProps {
  readonly className: string;
  /** The paragraphs, each followed by its `ParagraphComments`. */
  readonly children: (isBeside: boolean) => ReactNode;
}

/** The grid of the paragraphs, with a margin for their comments if there is room. */
export function Commented({ className, children }: CommentedProps) {
  const grid = useRef<HTMLDivElement>(null);
  const [isBeside, setBeside] = useState(false);
  useLayoutEffect(() => {
    const element = grid.current!;
    const measure = (): void => setBeside(element.clientWidth >= ROOM_FOR_MARGIN);
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={grid} className={`${className} commented`} data-beside={isBeside || undefined}>
      {children(isBeside)}
    </div>
  );
}

/** The words of a paragraph. Those that an open thread quotes are marked. */
export function Words({ paragraphId, text }: { readonly paragraphId: string; readonly text: string }) {
  const spans = quotedSpans(useDiscussion().threads.get(paragraphId), text);
  return (
    <span id={wordsId(paragraphId)} style={tabStops(text)}>
      {cutAt(text, spans).map((piece, index) => (index % 2 === 0 ? piece : <mark key={index}>{piece}</mark>))}
    </span>
  );
}

interface ParagraphCommentsProps {
  readonly paragraphId: string;
  readonly number: string | null;
  readonly isPreambular: boolean;
  readonly isBeside: boolean;
  /** Further buttons for the paragraph. */
  readonly children?: ReactNode;
}

/** The comments on a paragraph. Without a margin they open from their count. */
export function ParagraphComments({ paragraphId, number, isPreambular, isBeside, children }: ParagraphCommentsProps) {
  const { textId, threads: all, reading, target, isOver } = useDiscussion();
  const threads = all.get(paragraphId) ?? [];
  const ids = threads.flatMap(commentsIn).map(({ id }) => id);
  const draft = useDraft(paragraphDraft(textId, paragraphId));
  const quote = useDraft(quoteDraft(textId, paragraphId));
  const [isOpen, setOpen] = useState(false);
  const [isWriting, setWriting] = useState(false);
  const hasTarget = target !== null && ids.includes(target.id);
  useEffect(() => {
    if (hasTarget) setOpen(true);
  }, [hasTarget, target]);
  const button = useRef<HTMLButtonElement>(null);
  /** A touch ends the selection before its click arrives. */
  const selected = useRef<Quotation | null>(null);
  const begin = (): void => {
    const words = selectedWords(paragraphId) ?? selected.current;
    selected.current = null;
    if (words) quote.write(JSON.stringify(words));
    setWriting(true);
    setOpen(true);
    requestAnimationFrame(() => document.getElementsByName(draft.name)[0]?.focus());
  };
  const close = (): void => {
    setWriting(false);
    button.current?.focus();
  };
  const showsThreads = threads.length > 0 && (isBeside || isOpen);
  const showsForm = isWriting || draft.key !== "" || quote.key !== "";
  const label = number
    ? t("comments.onParagraph", { number })
    : t(isPreambular ? "comments.onPreamble" : "comments.onPassage");
  return (
    <section className="margin" data-filled={showsThreads || showsForm || undefined}>
      {isBeside && showsThreads && <Threads threads={threads} />}
      <p className="remark-actions">
        {!isBeside && ids.length > 0 && (
          <button type="button" className="button is-small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {t("comments.count", { count: ids.length })}{" "}
            <UnreadMark count={reading.unread.filter((id) => ids.includes(id)).length} />
          </button>
        )}
        {!isOver && (
          <button
            ref={button}
            type="button"
            className="button is-small is-plain"
            aria-label={label}
            onPointerDown={() => (selected.current = selectedWords(paragraphId))}
            onClick={begin}
          >
            {t("comments.comment")}
          </button>
        )}
        {children}
      </p>
      {!isBeside && showsThreads && <Threads threads={threads} />}
      {showsForm && (
        <ParagraphForm paragraphId={paragraphId} label={label} onOpen={() => setWriting(true)} onClose={close} />
      )}
    </section>
  );
}
