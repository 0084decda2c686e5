import type { ReactNode } from "react";
import { t } from "../../messages/messages.js";
import { Loading } from "../../parts/frame/loading.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { ParagraphForm, quoteDraft } from "../comments/comment-forms.js";
import { useDiscussion } from "../comments/discussion.js";
import { selectedWords } from "../comments/selection.js";
import { Threads } from "../comments/thread.js";
import { commentsIn } from "../comments/threads.js";
import { UnreadMark } from "../unread/unread-mark.js";
import { PassageState, progressOf } from "./brackets.js";
import { numberIn } from "./labels.js";
import type { Outline, Passage } from "./outline.js";
import { commentLabel } from "./phone-passage.js";

interface ParagraphsProps {
  readonly outline: Outline;
  readonly shownId: string;
  readonly choose: (id: string) => void;
  readonly children: ReactNode;
}

/** The paragraphs with their states and their unread comments. */
export function Paragraphs({ outline, shownId, choose, children }: ParagraphsProps) {
  const { threads, reading } = useDiscussion();
  const unreadIn = (id: string): number =>
    (threads.get(id) ?? []).flatMap(commentsIn).filter((one) => reading.unread.includes(one.id)).length;
  return (
    <nav className="drafting-outline" aria-label={t("drafting.paragraphs")}>
      <div>
        <b>{progressOf(outline)}</b>
        <span className="drafting-agreed" aria-hidden="true">
          <i style={{ inlineSize: `${(100 * outline.agreedCount) / outline.passages.length}%` }} />
        </span>
        <ol>
          {outline.passages.map((passage) => (
            <li key={passage.id}>
              <button type="button" aria-current={passage.id === shownId} onClick={() => choose(passage.id)}>
                <span>{t("drafting.paragraph", { number: numberIn(passage) })}</span>{" "}
                <UnreadMark count={unreadIn(passage.id)} /> <PassageState passage={passage} />
              </button>
            </li>
          ))}
        </ol>
        {children}
      </div>
    </nav>
  );
}

interface ParagraphProps {
  readonly passages: readonly Passage[];
  readonly paragraphId: string;
}

/** The comments on one paragraph, and those on the whole text. */
export function Margin({ passages, paragraphId }: ParagraphProps) {
  const { threads, lastPage, loadMore } = useDiscussion();
  const passage = passages.find(({ id }) => id === paragraphId);
  const [own, general] = [threads.get(paragraphId) ?? [], threads.get(null) ?? []];
  return (
    <section className="drafting-margin" aria-label={t("drafting.comments")}>
      <div>
        <h3>
          {t("drafting.comments")}{" "}
          {passage && <span className="small quiet">{t("drafting.paragraph", { number: numberIn(passage) })}</span>}
        </h3>
        <Threads threads={own} />
        {!lastPage?.comments && <Loading error={lastPage?.error} retry={() => lastPage?.retry()} />}
        {lastPage?.comments && own.length === 0 && <p className="small quiet">{t("comments.noneHere")}</p>}
        {general.length > 0 && <h3>{t("comments.onText")}</h3>}
        <Threads threads={general} />
        {loadMore && (
          <button type="button" className="button" onClick={loadMore}>
            {t("comments.more")}
          </button>
        )}
      </div>
    </section>
  );
}

/** The one form. A press in its field quotes the words that are selected in the paragraph. */
export function CommentBar({ passages, paragraphId, children }: ParagraphProps & { readonly children: ReactNode }) {
  const quote = useDraft(quoteDraft(useDiscussion().textId, paragraphId));
  const quoteSelection = ({ target }: React.SyntheticEvent): void => {
    const words = target instanceof HTMLTextAreaElement && selectedWords(paragraphId);
    if (words) quote.write(JSON.stringify(words));
  };
  return (
    <div className="drafting-form" onPointerDown={quoteSelection} onFocus={quoteSelection}>
      <ParagraphForm key={paragraphId} paragraphId={paragraphId} label={commentLabel(passages, paragraphId)} isMain />
      {children}
    </div>
  );
}
