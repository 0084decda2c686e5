import "./phone.css";
import { type ReactNode, useEffect, useRef } from "react";
import { t } from "../../messages/messages.js";
import { announce } from "../../parts/announcer.js";
import { useFeed } from "../../parts/app-context.js";
import { Dialogs } from "../../parts/forms/dialog.js";
import { Loading } from "../../parts/frame/loading.js";
import { Corrected } from "../../parts/text/corrected.js";
import { isShortText } from "../../parts/text/short-text.js";
import { useFreshResult } from "../delegation/use-fresh-result.js";
import { useView } from "../delegation/place.js";
import { maySpeakForDelegation, type Viewer } from "../delegation/viewer.js";
import { progressOf } from "./brackets.js";
import { TextDiscussion } from "./commented-text.js";
import { numberIn } from "./labels.js";
import { LatestCorrection } from "./latest-correction.js";
import { Laptop } from "./laptop.js";
import { type Outline, wordingOf } from "./outline.js";
import { HasCurrentWords } from "./phone-change.js";
import { Comments, PassageView } from "./phone-passage.js";
import { Back, Proposal, useChosenParagraph } from "./phone-views.js";
import { TitleNote } from "./reading.js";
import { type TextStore, useDrafting } from "./use-drafting.js";
import { AmendInWord } from "../amend-in-word/amend-in-word.js";
import { WaitingProposals } from "../amendments/waiting-proposals.js";
import { proposalsAt } from "../amendments/proposals-at.js";

interface PhoneProps {
  readonly id: string;
  readonly viewer: Viewer;
  /** The last ballot on the item, if this shows its result. */
  readonly ballotId?: string | undefined;
  readonly isWide: boolean;
  readonly cardOf?: (ballotId: string) => ReactNode;
  /** Shows a text with its versions and all its amendments. */
  readonly read: (textId: string) => void;
}

/** The delegate page while the room goes through a text. The result of a ballot stays for a moment before it. */
export function PhoneDrafting({ id, viewer, ballotId, isWide, cardOf, read }: PhoneProps) {
  const { outline, error, isCurrent, store } = useDrafting(id, useFeed());
  const [showsResult, leaveResult] = useFreshResult(ballotId);
  const said = outline?.focus && t("drafting.takenUp", { number: numberIn(outline.focus) });
  useEffect(() => void (said && announce("say-politely", said)), [said]);
  if (showsResult)
    return (
      <>
        {cardOf?.(ballotId!)}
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

/**
 * Follows the chair, unless the user reads elsewhere or writes an amendment. The buttons are always about one paragraph. It
 * stands alone only if it is the one in focus and the text is long.
 */
function Reading({ outline, store, viewer }: { outline: Outline; store: TextStore; viewer: Viewer }) {
  const { text, passages, focus } = outline;
  /** The id of a paragraph, or `WHOLE_TEXT`. */
  const { value: chosen, open: choose } = useChosenParagraph(outline);
  const { value: amendedId, open: amend, close } = useView(`amendment ${text.id}`);
  const shown = passages.find(({ id }) => id === chosen) ?? focus ?? passages[0]!;
  const isShort = isShortText(text.currentVersion.original.map((paragraph) => paragraph.text ?? ""));
  const isWhole = isShort || !focus || chosen !== null;
  const section = useRef<HTMLElement>(null);
  const go = (to: string | null): void => {
    choose(to === focus?.id ? null : to);
    const heading = to === WHOLE_TEXT ? "h2" : ".drafting-number";
    requestAnimationFrame(() => section.current?.querySelector<HTMLElement>(heading)?.focus({ preventScroll: true }));
  };
  /** The paragraph that is kept in sight. Without one, the page begins at its top. */
  const followedId = chosen === WHOLE_TEXT || amendedId || !(focus ?? chosen) ? null : shown.id;
  /** Positions need the room below the paragraph. */
  const block = shown.index > 0 && shown.changes.length > 0 ? "start" : "nearest";
  useEffect(() => {
    // Somebody who is typing stays where they are.
    if (document.activeElement?.matches("input, textarea")) return;
    if (followedId && isWhole) section.current?.querySelector(".drafting-shown")?.scrollIntoView({ block });
    else scrollTo(0, 0);
  }, [followedId, isWhole, block, amendedId]);
  if (amendedId) return <Proposal outline={outline} paragraphId={amendedId} onClose={close} />;
  return (
    <section className="drafting-phone" ref={section} aria-label={wordingOf(text.negotiatingText.title)}>
      <div className="drafting-above">
        {!isWhole && (
          <button type="button" className="drafting-link" onClick={() => go(WHOLE_TEXT)}>
            {t("drafting.readAll")}
          </button>
        )}
        <span>{progressOf(outline)}</span>
        {isWhole && maySpeakForDelegation(viewer) && <AmendInWord textId={text.id} className="drafting-link" />}
      </div>
      {isWhole ? <Title outline={outline} viewer={viewer} /> : <LatestCorrection outline={outline} shown={shown} />}
      <PassageView
        passage={shown}
        outline={outline}
        store={store}
        viewer={viewer}
        amend={amend}
        choose={isWhole ? go : null}
        back={focus && chosen !== null && <Back outline={outline} onClick={() => go(null)} />}
      />
    </section>
  );
}

function Title({ outline, viewer }: { readonly outline: Outline; readonly viewer: Viewer }) {
  const { text } = outline;
  return (
    <>
      <h2 tabIndex={-1} dir="auto">
        {wordingOf(text.negotiatingText.title)}
      </h2>
      <TitleNote outline={outline} />
      <Corrected text={text} paragraphId={null} />
      <WaitingProposals proposals={proposalsAt(text, text.id)} viewer={viewer} textId={text.id} />
      <Comments paragraphId={null} />
    </>
  );
}
