import { type ReactNode, useRef, useState } from "react";
import { t } from "../../messages/messages.js";
import { paragraphDraft, ParagraphForm, quoteDraft } from "../comments/comment-forms.js";
import { useDiscussion } from "../comments/discussion.js";
import { nameOfAuthor } from "../comments/remark.js";
import { type Quotation, selectedWords } from "../comments/selection.js";
import { TranslatedLine } from "../translation/translated.js";
import { Threads } from "../comments/thread.js";
import { commentsIn } from "../comments/threads.js";
import { Icon } from "../../parts/icon.js";
import { Corrected } from "../../parts/text/corrected.js";
import { UnreadMark } from "../unread/unread-mark.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { useView } from "../delegation/place.js";
import { maySpeakForDelegation, type Viewer } from "../delegation/viewer.js";
import { PassageState } from "./brackets.js";
import { QuotedBrackets } from "./commented-text.js";
import type { TextStore } from "./use-drafting.js";
import { stanceOf } from "./drafting-state.js";
import { numberIn } from "./labels.js";
import { LeadIn } from "./lead-in.js";
import type { Outline, Passage } from "./outline.js";
import { ChangeRow } from "./phone-change.js";
import { Brackets } from "./reading.js";
import { WaitingProposals } from "../amendments/waiting-proposals.js";
import { proposalsAt } from "../amendments/proposals-at.js";

interface PassageViewProps {
  readonly passage: Passage;
  readonly outline: Outline;
  readonly store: TextStore;
  readonly viewer: Viewer;
  readonly amend: (paragraphId: string) => void;
  /** Goes to another paragraph. Null if the others are not shown. */
  readonly choose: ((paragraphId: string) => void) | null;
  /** The button that leads to the paragraph in focus, if this is another one. */
  readonly back: ReactNode;
}

/** One paragraph, alone or among the others, and the buttons that comment on it and change it. */
export function PassageView({ passage, outline, store, viewer, amend, choose, back }: PassageViewProps) {
  const { id, index, changes } = passage;
  const maySpeak = maySpeakForDelegation(viewer);
  const { form, button, leave } = useComment(outline, passage);
  const count = changes.filter(({ amendment }) => stanceOf(amendment, viewer.delegation.id)).length;
  const isAsked = maySpeak && changes.length > 0;
  const isInFocus = passage === outline.focus;
  const number = numberIn(passage);
  const Heading = choose ? "h3" : "h2";
  const others = (from: number, to?: number): ReactNode =>
    choose &&
    outline.passages
      .slice(from, to)
      .map((other) => (
        <OtherPassage
          key={other.id}
          passage={other}
          outline={outline}
          viewer={viewer}
          store={store}
          onChoose={() => (leave(), choose(other.id))}
        />
      ));
  return (
    <>
      {others(0, index)}
      <div className="drafting-shown" data-in-focus={isInFocus || undefined}>
        <header>
          <Heading className="drafting-number" tabIndex={-1}>
            {t(isAsked ? "drafting.yourPosition" : "drafting.paragraph", { number })}
          </Heading>
          {choose && isInFocus && <b className="drafting-on-screens">{t("drafting.onAllScreens")}</b>}
        </header>
        {!choose && <LeadIn outline={outline} passage={passage} />}
        <Details passage={passage} outline={outline} store={store} viewer={viewer} />
        {form}
      </div>
      {others(index + 1)}
      <div className="drafting-foot" hidden={form !== null}>
        {isAsked && (
          <p className="drafting-recorded" role="status">
            {count > 0 && <Icon name="check" />} {t("drafting.recorded", { count })}
          </p>
        )}
        {!isAsked && choose && outline.passages.length > 1 && (
          <p className="drafting-recorded">{t("drafting.chosen", { number })}</p>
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

type PassageProps = Pick<PassageViewProps, "passage" | "outline" | "store" | "viewer">;

/** The words with their brackets, the position of the delegation on each change, and the comments. */
function Details({ passage, outline, store, viewer }: PassageProps) {
  const { id } = passage;
  return (
    <>
      <div className="drafting-passage commented">
        <QuotedBrackets passage={passage} outline={outline} hasLabel={false} />
      </div>
      <Corrected text={outline.text} paragraphId={id} />
      {passage.isAgreed && <PassageState passage={passage} />}
      <Changes passage={passage} outline={outline} store={store} viewer={viewer} />
      <WaitingProposals proposals={proposalsAt(outline.text, id)} viewer={viewer} />
      <Comments paragraphId={id} key={id} />
    </>
  );
}

function Changes({ passage, outline, store, viewer }: PassageProps) {
  return (
    <ul className="drafting-changes">
      {passage.changes.map((change) => (
        <ChangeRow key={change.amendment.id} change={change} textId={outline.text.id} store={store} viewer={viewer} />
      ))}
    </ul>
  );
}

/** A tap on its words chooses it, as its button does. While no chair leads through the text, its changes ask for positions too. */
function OtherPassage({ passage, outline, store, viewer, onChoose }: PassageProps & { readonly onChoose: () => void }) {
  const count = useDiscussion().threads.get(passage.id)?.flatMap(commentsIn).length ?? 0;
  return (
    <div className="drafting-other" aria-current={passage === outline.focus && "step"}>
      <header>
        <button type="button" className="drafting-link" onClick={onChoose}>
          {t("drafting.paragraph", { number: numberIn(passage) })}{" "}
          {(passage.isAgreed || passage.changes.length > 0) && <PassageState passage={passage} />}
        </button>
        {count > 0 && <span className="small quiet">{t("comments.count", { count })}</span>}
      </header>
      <div role="presentation" onClick={({ target }) => !(target as Element).closest("button, summary") && onChoose()}>
        <Brackets passage={passage} outline={outline} hasLabel={false} />
      </div>
      <Corrected text={outline.text} paragraphId={passage.id} />
      {!outline.focus && <Changes passage={passage} outline={outline} store={store} viewer={viewer} />}
      <WaitingProposals proposals={proposalsAt(outline.text, passage.id)} viewer={viewer} />
    </div>
  );
}

interface Commenting {
  readonly form: ReactNode;
  readonly button: ReactNode;
  /** Closes the form and keeps its words. */
  readonly leave: () => void;
}

/** Returns the button that begins a comment, and its form. The form stays with its paragraph when the chair goes on. */
function useComment({ passages }: Outline, shown: Passage): Commenting {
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
    leave: () => view.replace(null),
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

/** The number of comments on a paragraph, or with null on the whole text, and the newest one. They open from there. */
export function Comments({ paragraphId }: { readonly paragraphId: string | null }) {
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
              <bdi>{nameOfAuthor(newest, names)}</bdi>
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
