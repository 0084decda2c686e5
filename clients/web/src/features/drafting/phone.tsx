import "./phone.css";
import { type ReactNode, useEffect, useRef } from "react";
import { t } from "../../messages/messages.js";
import { announce } from "../../parts/announcer.js";
import { useFeed } from "../../parts/app-context.js";
import { Dialogs } from "../../parts/dialog.js";
import { Loading } from "../../parts/loading.js";
import { Corrected } from "../../parts/text/corrected.js";
import { useFreshResult } from "../delegation/use-fresh-result.js";
import { useView } from "../delegation/place.js";
import { maySpeakForDelegation, type Viewer } from "../delegation/viewer.js";
import { PassageState, progressOf } from "./brackets.js";
import { TextDiscussion } from "./commented-text.js";
import { numberIn } from "./labels.js";
import { Laptop } from "./laptop.js";
import { type Outline, wordingOf } from "./outline.js";
import { HasCurrentWords } from "./phone-change.js";
import { PassageView } from "./phone-passage.js";
import { Back, Proposal, useChosenParagraph } from "./phone-views.js";
import { Brackets, TitleNote } from "./reading.js";
import { type TextStore, useDrafting } from "./use-drafting.js";
import { AmendInWord } from "../amend-in-word/amend-in-word.js";
import { WaitingProposals } from "../amendments/waiting-proposals.js";
import { proposalsAt } from "../amendments/proposals-at.js";

interface PhoneProps {
  readonly id: string;
  readonly viewer: Viewer;
  /** The last ballot on the item. */
  readonly ballotId: string | undefined;
  readonly isWide: boolean;
  readonly cardOf: (ballotId: string) => ReactNode;
  /** Shows a text with its versions and all its amendments. */
  readonly read: (textId: string) => void;
}

/** The delegate page while the room goes through a text. The result of a ballot stays for a moment before it. */
export function PhoneDrafting({ id, viewer, ballotId, isWide, cardOf, read }: PhoneProps) {
  const { outline, error, isCurrent, store } = useDrafting(id, useFeed());
  const [showsResult, leaveResult] = useFreshResult(ballotId);
  const said = outline?.focus && t("drafting.isTakenUp", { number: numberIn(outline.focus) });
  useEffect(() => void (said && announce("say-politely", said)), [said]);
  if (showsResult)
    return (
      <>
        {cardOf(ballotId!)}
        {outline && <Back outline={outline} onClick={leaveResult} />}
      </>
    );
  const user = { participationId: viewer.participationId, delegationId: viewer.delegation.id, isStaff: false };
  return (
    <>
      {(!outline || error) && <Loading error={error} retry={store.reload} />}
      {outline && (
        <TextDiscussion text={outline.text} roundTable={viewer.roundTable} user={user}>
          <HasCurrentWords value={isCurrent}>
            <Dialogs>
              {isWide ? (
                <Laptop outline={outline} store={store} viewer={viewer} read={read} />
              ) : (
                <Reading outline={outline} store={store} viewer={viewer} />
              )}
            </Dialogs>
          </HasCurrentWords>
        </TextDiscussion>
      )}
    </>
  );
}

const WHOLE_TEXT = "whole text";

/** Follows the chair, unless the user reads elsewhere or writes an amendment. */
function Reading({ outline, store, viewer }: { outline: Outline; store: TextStore; viewer: Viewer }) {
  const { text, passages, focus } = outline;
  /** The id of a paragraph, or `WHOLE_TEXT`. */
  const { value: chosen, open: choose } = useChosenParagraph(outline);
  const { value: amendedId, open: amend, close } = useView(`amendment ${text.id}`);
  const section = useRef<HTMLElement>(null);
  const go = (to: string | null): void => {
    choose(to === focus?.id ? null : to);
    requestAnimationFrame(() => section.current?.querySelector("h2")?.focus({ preventScroll: true }));
  };
  const shownId = chosen ?? focus?.id;
  useEffect(() => {
    // Somebody who is typing stays where they are.
    if (!document.activeElement?.matches("input, textarea")) scrollTo(0, 0);
  }, [shownId, amendedId]);
  if (amendedId) return <Proposal textId={text.id} paragraphId={amendedId} onClose={close} />;
  const shown = chosen === WHOLE_TEXT ? undefined : (passages.find(({ id }) => id === chosen) ?? focus);
  const back = focus && shown !== focus && <Back outline={outline} onClick={() => go(null)} />;
  return (
    <section
      className="drafting-phone"
      ref={section}
      data-in-focus={shown === focus || undefined}
      aria-label={wordingOf(text.negotiatingText.title)}
    >
      <p className="drafting-above">
        {shown && (
          <button type="button" className="drafting-link" onClick={() => go(WHOLE_TEXT)}>
            {t("drafting.readAll")}
          </button>
        )}
        <span>{progressOf(outline)}</span>
      </p>
      {shown ? (
        <PassageView passage={shown} outline={outline} store={store} viewer={viewer} amend={amend} back={back} />
      ) : (
        <>
          <WholeText outline={outline} viewer={viewer} open={go} />
          {maySpeakForDelegation(viewer) && (
            <p>
              <AmendInWord textId={text.id} />
            </p>
          )}
          {back && <div className="drafting-foot">{back}</div>}
        </>
      )}
    </section>
  );
}

function WholeText({ outline, viewer, open }: { outline: Outline; viewer: Viewer; open: (id: string) => void }) {
  const { text } = outline;
  return (
    <>
      <h2 tabIndex={-1} dir="auto">
        {wordingOf(outline.text.negotiatingText.title)}
      </h2>
      <TitleNote outline={outline} />
      <Corrected text={outline.text} paragraphId={null} />
      <WaitingProposals proposals={proposalsAt(text, text.id)} viewer={viewer} textId={text.id} />
      <ol className="whole-text">
        {outline.passages.map((passage) => (
          <li key={passage.id} aria-current={passage === outline.focus && "step"}>
            <Brackets passage={passage} outline={outline} />
            <Corrected text={outline.text} paragraphId={passage.id} />
            <WaitingProposals proposals={proposalsAt(text, passage.id)} viewer={viewer} />
            <button type="button" className="button is-small is-plain" onClick={() => open(passage.id)}>
              {t("drafting.paragraph", { number: numberIn(passage) })} <PassageState passage={passage} />
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}
