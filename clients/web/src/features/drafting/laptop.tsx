import "./laptop.css";
import { type ReactNode, useEffect, useRef } from "react";
import { t } from "../../messages/messages.js";
import { Corrected } from "../../parts/text/corrected.js";
import { useHeld } from "../../parts/use-held.js";
import { useIsWriting } from "../../parts/forms/use-draft.js";
import { paragraphDraft } from "../comments/comment-forms.js";
import { selectedWords } from "../comments/selection.js";
import { useView } from "../delegation/place.js";
import { currentItem, maySpeakForDelegation, type Viewer } from "../delegation/viewer.js";
import { PassageState } from "./brackets.js";
import { QuotedBrackets } from "./commented-text.js";
import { stanceOf } from "./drafting-state.js";
import { CommentBar, Margin, Paragraphs } from "./laptop-sides.js";
import { type Outline, type Passage, wordingOf } from "./outline.js";
import { ChangeRow } from "./phone-change.js";
import { Comments } from "./phone-passage.js";
import { Back, Proposal, useChosenParagraph } from "./phone-views.js";
import { TitleNote } from "./reading.js";
import type { TextStore } from "./use-drafting.js";
import { AmendInWord } from "../amend-in-word/amend-in-word.js";
import { WaitingProposals } from "../amendments/waiting-proposals.js";
import { proposalsAt } from "../amendments/proposals-at.js";

interface LaptopProps {
  readonly outline: Outline;
  readonly store: TextStore;
  readonly viewer: Viewer;
  readonly read: (textId: string) => void;
}

/** Drafting on a laptop: the paragraphs, the text with its brackets, the comments on one paragraph, and one form. */
export function Laptop({ outline, store, viewer, read }: LaptopProps) {
  const { text, passages, focus } = outline;
  const chosen = useChosenParagraph(outline);
  const amending = useView(`amendment ${text.id}`);
  const wanted = passages.find(({ id }) => id === chosen.value) ?? focus ?? passages[0]!;
  // The form and the comments stay with their paragraph while the user writes there and the chair goes on.
  const isWriting = useIsWriting();
  const lastChoice = useRef(chosen.value);
  const isBusy = (id: string): boolean =>
    isWriting(paragraphDraft(text.id, id)) || document.activeElement?.matches(".drafting-margin textarea") === true;
  const shownId = useHeld(wanted.id, (id) => lastChoice.current === chosen.value && isBusy(id));
  lastChoice.current = chosen.value;
  const choose = (id: string): void => {
    if (id !== shownId) chosen[chosen.value ? "replace" : "open"](id);
  };
  const section = useFollowing(shownId, amending.value);
  const title = wordingOf(text.negotiatingText.title);
  return (
    <section className="drafting-laptop is-whole" aria-label={title} ref={section}>
      <Paragraphs outline={outline} shownId={shownId} choose={(id) => (amending.close(), choose(id))}>
        <button type="button" className="button is-small is-plain" onClick={() => read(text.id)}>
          {t("comments.toText")}
        </button>
        {maySpeakForDelegation(viewer) && <AmendInWord textId={text.id} />}
      </Paragraphs>
      <div className="drafting-sheet" tabIndex={-1}>
        {amending.value ? (
          <Proposal outline={outline} paragraphId={amending.value} onClose={amending.close} />
        ) : (
          <>
            <ItemLine viewer={viewer} />
            <h2 tabIndex={-1} dir="auto">
              {title}
            </h2>
            <TitleNote outline={outline} />
            <Corrected text={text} paragraphId={null} />
            <WaitingProposals proposals={proposalsAt(text, text.id)} viewer={viewer} textId={text.id} />
            <Comments paragraphId={null} />
            <ol className="commented">
              {passages.map((passage) => (
                <Row
                  key={passage.id}
                  passage={passage}
                  outline={outline}
                  isShown={passage.id === shownId}
                  choose={choose}
                  viewer={viewer}
                >
                  <Positions passage={passage} outline={outline} store={store} viewer={viewer} />
                </Row>
              ))}
            </ol>
          </>
        )}
      </div>
      <Margin passages={passages} paragraphId={amending.value ?? shownId} />
      {!amending.value && (
        <CommentBar passages={passages} paragraphId={shownId}>
          {focus && focus.id !== shownId && <Back outline={outline} onClick={() => choose(focus.id)} />}
          {maySpeakForDelegation(viewer) && (
            <button type="button" className="button" onClick={() => amending.open(shownId)}>
              {t("delegate.propose.begin")}
            </button>
          )}
        </CommentBar>
      )}
    </section>
  );
}

function ItemLine({ viewer }: { readonly viewer: Viewer }) {
  const { position, title } = currentItem(viewer.roundTable)!;
  return <p className="small quiet">{t("drafting.item", { number: position, title })}</p>;
}

/** Scrolls to the paragraph that the user or the chair has gone to, and gives it the focus after the form for a change. */
function useFollowing(shownId: string, amendedId: string | null) {
  const section = useRef<HTMLElement>(null);
  const wasAmending = useRef(false);
  useEffect(() => {
    const row = section.current!.querySelector<HTMLElement>("[data-shown]");
    if (amendedId) scrollTo(0, 0);
    // Words that are being selected must not move. Below the paragraph in focus, further changes need room.
    else if (!selectedWords(shownId)) row?.scrollIntoView({ block: row.dataset.inFocus ? "start" : "nearest" });
    if (amendedId) section.current!.querySelector<HTMLElement>(".drafting-sheet")!.focus({ preventScroll: true });
    else if (wasAmending.current) row?.focus({ preventScroll: true });
    wasAmending.current = amendedId !== null;
  }, [shownId, amendedId]);
  return section;
}

interface RowProps {
  readonly passage: Passage;
  readonly outline: Outline;
  /** Whether the form and the comments are about it. */
  readonly isShown: boolean;
  readonly choose: (id: string) => void;
  readonly viewer: Viewer;
  /** The positions, which stand at this paragraph and at the one in focus; without a focus, at all. */
  readonly children: ReactNode;
}

/** A click chooses the paragraph. The keyboard does that in the list of paragraphs. */
function Row({ passage, outline, isShown, choose, viewer, children }: RowProps) {
  const isInFocus = passage === outline.focus;
  return (
    <li
      tabIndex={-1}
      aria-current={isInFocus && "step"}
      data-in-focus={isInFocus || undefined}
      data-shown={isShown || undefined}
    >
      {isInFocus && <b className="drafting-on-screens">{t("drafting.onAllScreens")}</b>}
      <div onPointerUp={() => choose(passage.id)}>
        <QuotedBrackets passage={passage} outline={outline} />
        <Corrected text={outline.text} paragraphId={passage.id} />
      </div>
      {(passage.isAgreed || isInFocus) && <PassageState passage={passage} />}
      {(isInFocus || isShown || !outline.focus) && passage.changes.length > 0 && children}
      <WaitingProposals proposals={proposalsAt(outline.text, passage.id)} viewer={viewer} />
    </li>
  );
}

function Positions({ passage: { changes }, outline, store, viewer }: Omit<LaptopProps, "read"> & { passage: Passage }) {
  const count = changes.filter(({ amendment }) => stanceOf(amendment, viewer.delegation.id)).length;
  return (
    <div className="drafting-positions-asked">
      <ul className="drafting-changes">
        {changes.map((change) => (
          <ChangeRow key={change.amendment.id} change={change} textId={outline.text.id} store={store} viewer={viewer} />
        ))}
      </ul>
      {maySpeakForDelegation(viewer) && (
        <p className="drafting-recorded" role="status">
          {t("drafting.recorded", { count })}
        </p>
      )}
    </div>
  );
}
