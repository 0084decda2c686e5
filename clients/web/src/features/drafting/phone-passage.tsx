import { type ReactNode, useRef, useState } from "react";
import { t } from "../../messages/messages.js";
import { paragraphDraft, ParagraphForm, quoteDraft } from "../comments/comment-forms.js";
import { useDiscussion } from "../comments/discussion.js";
import { type Quotation, selectedWords } from "../comments/selection.js";
import { TranslatedLine } from "../translation/translated.js";
import { Threads } from "../comments/thread.js";
import { commentsIn } from "../comments/threads.js";
import { Icon } from "../../parts/icon.js";
import { Corrected } from "../../parts/text/corrected.js";
import { UnreadMark } from "../unread/unread-mark.js";
import { useDraft } from "../../parts/use-draft.js";
import { useView } from "../delegation/place.js";
import { maySpeakForDelegation, type Viewer } from "../delegation/viewer.js";
import { PassageState } from "./brackets.js";
import { QuotedBrackets } from "./commented-text.js";
import type { TextStore } from "./use-drafting.js";
import { stanceOf } from "./drafting-state.js";
import { numberIn } from "./labels.js";
import { LatestCorrection } from "./latest-correction.js";
import { LeadIn } from "./lead-in.js";
import type { Outline, Passage } from "./outline.js";
import { ChangeRow } from "./phone-change.js";
import { WaitingProposals } from "../amendments/waiting-proposals.js";
import { proposalsAt } from "../amendments/proposals-at.js";

interface PassageViewProps {
  readonly passage: Passage;
  readonly outline: Outline;
  readonly store: TextStore;
  readonly viewer: Viewer;
  readonly amend: (paragraphId: string) => void;
  /** The button that leads to the paragraph in focus, if this is another one. */
  readonly back: ReactNode;
}

/** One paragraph with its brackets, the position of the delegation on each change, and the comments. */
export function PassageView({ passage, outline, store, viewer, amend, back }: PassageViewProps) {
  const { id, changes } = passage;
  const maySpeak = maySpeakForDelegation(viewer);
  const { form, button } = useComment(outline, passage);
  const count = changes.filter(({ amendment }) => stanceOf(amendment, viewer.delegation.id)).length;
  const isAsked = maySpeak && changes.length > 0;
  return (
    <>
      <h2 tabIndex={-1}>
        {t(isAsked ? "drafting.yourPosition" : "drafting.paragraph", { number: numberIn(passage) })}
      </h2>
      <LeadIn outline={outline} passage={passage} />
      <div className="drafting-passage commented">
        <QuotedBrackets passage={passage} outline={outline} hasLabel={false} />
      </div>
      <Corrected text={outline.text} paragraphId={id} />
      <LatestCorrection outline={outline} shown={passage} />
      {passage.isAgreed && <PassageState passage={passage} />}
      <ul className="drafting-changes">
        {changes.map((change) => (
          <ChangeRow key={change.amendment.id} change={change} textId={outline.text.id} store={store} viewer={viewer} />
        ))}
      </ul>
      <WaitingProposals proposals={proposalsAt(outline.text, id)} viewer={viewer} />
      <Comments paragraphId={id} key={id} />
      {form}
      <div className="drafting-foot" hidden={form !== null}>
        {isAsked && (
          <p className="drafting-recorded" role="status">
            {count > 0 && <Icon name="check" />} {t("drafting.recorded", { count })}
          </p>
        )}
        {back}
        <p className="pair">
          {maySpeak && (
            <button type="button" className="button" onClick={() => amend(id)}>
              {t("delegate.propose.begin")}
            </button>
          )}
          {button}
        </p>
      </div>
    </>
  );
}

/** Returns the button that begins a comment, and its form. The form stays with its paragraph when the chair goes on. */
function useComment({ passages }: Outline, shown: Passage): { readonly form: ReactNode; readonly button: ReactNode } {
  const { textId } = useDiscussion();
  const { value: begunId, ...view } = useView(`comment ${textId}`);
  const draft = useDraft(paragraphDraft(textId, shown.id));
  const quote = useDraft(quoteDraft(textId, shown.id));
  const element = useRef<HTMLButtonElement>(null);
  /** A touch ends the selection before its click arrives. */
  const selected = useRef<Quotation | null>(null);
  const open = (): void => {
    const words = selectedWords(shown.id) ?? selected.current;
    selected.current = null;
    if (words) quote.write(JSON.stringify(words));
    view.open(shown.id);
    requestAnimationFrame(() => document.getElementsByName(draft.name)[0]?.focus());
  };
  const close = (): void => {
    view.close();
    requestAnimationFrame(() => element.current?.focus());
  };
  return {
    form: begunId && <ParagraphForm paragraphId={begunId} label={commentLabel(passages, begunId)} onClose={close} />,
    button: (
      <button
        ref={element}
        type="button"
        className="button is-main"
        onPointerDown={() => (selected.current = selectedWords(shown.id))}
        onClick={open}
      >
        {t("comments.comment")}
      </button>
    ),
  };
}

export function commentLabel(passages: readonly Passage[], paragraphId: string): string {
  const passage = passages.find(({ id }) => id === paragraphId);
  return passage ? t("comments.onParagraph", { number: numberIn(passage) }) : t("comments.onRemoved");
}

/** The number of comments and the newest one. They open from there. */
function Comments({ paragraphId }: { readonly paragraphId: string }) {
  const { threads: all, reading, names } = useDiscussion();
  const [isOpen, setOpen] = useState(false);
  const threads = all.get(paragraphId) ?? [];
  const comments = threads.flatMap(commentsIn).sort((a, b) => (a.id < b.id ? -1 : 1));
  const newest = comments.at(-1);
  if (!newest) return null;
  return (
    <>
      <button type="button" className="drafting-comments" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <b>
          {t("comments.count", { count: comments.length })}{" "}
          <UnreadMark count={comments.filter(({ id }) => reading.unread.includes(id)).length} />
        </b>
        {!isOpen && (
          <span>
            <b>
              <bdi>{names.get(newest.author.delegation?.id ?? "") ?? newest.author.displayName}</bdi>
            </b>{" "}
            <TranslatedLine id={newest.id} locale={newest.locale} text={newest.body ?? ""} />
          </span>
        )}
        <Icon name={isOpen ? "down" : "forward"} />
      </button>
      {isOpen && <Threads threads={threads} />}
    </>
  );
}
