import { Fragment, useEffect } from "react";
import { t } from "../../messages/messages.js";
import { Commented, ParagraphComments } from "../comments/paragraph-comments.js";
import { NewComments, TextComments } from "../comments/text-comments.js";
import { useDialogs } from "../../parts/dialog.js";
import { Icon } from "../../parts/icon.js";
import { Corrected } from "../../parts/text/corrected.js";
import type { WithPageParts } from "../chair/page-parts.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { currentItem } from "../chair/shown.js";
import { useText } from "../chair/text-query.js";
import { AskAboutParagraph } from "../straw-poll/ask-about-paragraph.js";
import { AloudDialog } from "./aloud-dialog.js";
import { PassageState } from "./brackets.js";
import { useDesk } from "./chair-context.js";
import { Positions } from "./chair-positions.js";
import { QuotedBrackets, TextDiscussion } from "./commented-text.js";
import { draftingStep } from "./drafting-step.js";
import { numberIn, optionsOf } from "./labels.js";
import { type Passage, wordingOf } from "./outline.js";
import { PositionDialog } from "./position-dialog.js";
import { TitleNote } from "./reading.js";
import { useChairActions } from "./use-chair-actions.js";
import { CorrectButton } from "../corrections/buttons.js";
import { DraftingGroups } from "../drafting-group/groups.js";
import { WaitingProposals } from "../amendments/waiting-proposals.js";
import { proposalsAt } from "../amendments/proposals-at.js";

/** The whole text with its brackets and comments. The paragraph in focus has the positions on its changes. */
export function ChairText({ page }: WithPageParts) {
  const { outline } = useDesk();
  const { text, focus } = outline;
  const { roundTable, mayPreside } = useRoundTable();
  const { text: details } = useText(text.id);
  const item = currentItem(roundTable);
  const own = roundTable.myAdmission.delegation;
  const user = {
    participationId: roundTable.conference.myParticipation?.id,
    delegationId: own?.kind === "MEMBER" ? own.id : undefined,
    isStaff: true,
  };
  const focusId = focus?.id;
  useEffect(() => {
    // Somebody who is typing a comment stays where they are.
    if (focusId && !document.activeElement?.matches("main textarea")) showPassage(focusId);
  }, [focusId]);
  return (
    <TextDiscussion text={text} roundTable={roundTable} user={user}>
      <header className="drafting-lead" ref={measureLead}>
        <div>
          {item && <p className="quiet small">{t("drafting.item", { number: item.position, title: item.title })}</p>}
          <h1 dir="auto">{wordingOf(text.negotiatingText.title)}</h1>
        </div>
        <div className="drafting-lead-margin">
          <h2>{t("drafting.comments")}</h2>
          <NewComments />
        </div>
      </header>
      <div className="drafting-polls">
        <div className="drafting-title-correction">
          <CorrectButton text={text} paragraphId={null} />
          <Corrected text={text} paragraphId={null} />
        </div>
        <TitleNote outline={outline} />
        <WaitingProposals proposals={proposalsAt(text, text.id)} viewer={null} textId={text.id} />
        <page.StrawPolls />
        {details && <DraftingGroups text={details} mayPreside={mayPreside} />}
      </div>
      <Commented className="drafted">{(isBeside) => <Passages isBeside={isBeside} page={page} />}</Commented>
      <TextComments className="stack" />
    </TextDiscussion>
  );
}

/** The title stays on top and can have several lines. Its height keeps a paragraph that is scrolled to below it. */
function measureLead(lead: HTMLElement): () => void {
  const measure = (): void => lead.closest("main")?.style.setProperty("--lead", `${lead.offsetHeight}px`);
  const observer = new ResizeObserver(measure);
  observer.observe(lead);
  measure();
  return () => observer.disconnect();
}

/** Scrolls to a paragraph and returns its element. */
export function showPassage(id: string): HTMLElement | null {
  const element = document.getElementById(`passage-${id}`);
  element?.scrollIntoView({ block: element.offsetHeight > innerHeight / 2 ? "start" : "center" });
  return element;
}

function Passages({ isBeside, page }: WithPageParts & { readonly isBeside: boolean }) {
  const desk = useDesk();
  const { text, passages, focus } = desk.outline;
  const { mayPreside } = useRoundTable();
  const { takeUp } = useChairActions();
  return passages.map((passage) => (
    <Fragment key={passage.id}>
      <div className="drafted-passage" id={`passage-${passage.id}`} tabIndex={-1}>
        {passage === focus ? (
          <InFocus passage={passage} page={page} />
        ) : (
          <>
            <QuotedBrackets passage={passage} outline={desk.outline} />
            <Corrected text={text} paragraphId={passage.id} />
            {passage.isAgreed && <PassageState passage={passage} />}
            <WaitingProposals proposals={proposalsAt(text, passage.id)} viewer={null} />
          </>
        )}
      </div>
      <ParagraphComments
        paragraphId={passage.id}
        number={passage.own.paragraph!.number}
        isPreambular={passage.own.paragraph!.kind === "PREAMBULAR"}
        isBeside={isBeside}
      >
        {mayPreside && passage !== focus && (
          <button
            type="button"
            className="button is-small is-plain"
            aria-label={t("drafting.step.takeUp", { number: numberIn(passage) })}
            onClick={() => void takeUp(desk, passage)}
          >
            {t("drafting.takeUp")}
          </button>
        )}
        {passage !== focus && <CorrectButton text={text} paragraphId={passage.id} number={numberIn(passage)} />}
      </ParagraphComments>
    </Fragment>
  ));
}

function InFocus({ passage, page }: WithPageParts & { readonly passage: Passage }) {
  const desk = useDesk();
  const { text } = desk.outline;
  const { mayPreside } = useRoundTable();
  const { mark } = useChairActions();
  const openDialog = useDialogs();
  const { id, own, changes } = passage;
  const step = draftingStep(desk.outline);
  const next = "change" in step ? step.change : undefined;
  const enter = (isOfChair: boolean): void =>
    openDialog((close) => <AloudDialog paragraphId={id} isOfChair={isOfChair} onClose={close} />);
  const note = (): void =>
    openDialog((close) => <PositionDialog paragraphId={id} firstId={next!.amendment.id} onClose={close} />);
  return (
    <>
      <b className="in-focus-label number">
        <bdi>{own.paragraph!.label}</bdi>
      </b>
      <section className="in-focus" aria-label={t("drafting.paragraph", { number: numberIn(passage) })}>
        <header>
          <span className="in-focus-mark">
            <Icon name="now" /> {t("drafting.onAllScreens")}
          </span>
          <PassageState passage={passage} />
        </header>
        <QuotedBrackets passage={passage} outline={desk.outline} hasLabel={false} />
        <Corrected text={text} paragraphId={id} />
        {changes.length > 0 && <Positions changes={changes} next={next} page={page} />}
        <WaitingProposals proposals={proposalsAt(text, id)} viewer={null} />
        <footer>
          <button type="button" className="button is-small" onClick={() => enter(false)}>
            <Icon name="speaker" /> {t("drafting.aloud.title")}
          </button>
          <button type="button" className="button is-small" onClick={() => enter(true)}>
            {t("drafting.chair.title")}
          </button>
          {next && (
            <button type="button" className="button is-small" onClick={note}>
              {t("drafting.note.title")}
            </button>
          )}
          {mayPreside && passage.isAgreed && (
            <button type="button" className="button is-small" onClick={() => void mark(desk, passage, false)}>
              {t("drafting.reopen")}
            </button>
          )}
          <CorrectButton text={text} paragraphId={id} number={numberIn(passage)} />
          <AskAboutParagraph
            text={text}
            paragraphId={id}
            number={own.paragraph!.number}
            wording={wordingOf(own)}
            brackets={optionsOf(own)}
          />
        </footer>
      </section>
    </>
  );
}
