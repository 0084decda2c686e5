import { useEffect, useRef } from "react";
import { proposalsAt } from "../../../features/amendments/proposals-at.js";
import { WaitingProposals } from "../../../features/amendments/waiting-proposals.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { DraftingGroups } from "../../../features/drafting-group/groups.js";
import { PassageState } from "../../../features/drafting/brackets.js";
import { useDesk } from "../../../features/drafting/chair-context.js";
import { QuotedBrackets } from "../../../features/drafting/commented-text.js";
import { draftingStep } from "../../../features/drafting/drafting-step.js";
import { numberIn } from "../../../features/drafting/labels.js";
import type { Outline } from "../../../features/drafting/outline.js";
import { TitleNote } from "../../../features/drafting/reading.js";
import { Unreadable } from "../../../features/translation/unreadable.js";
import { t } from "../../../messages/messages.js";
import { Icon } from "../../../parts/icon.js";
import { Corrected } from "../../../parts/text/corrected.js";
import { References } from "../amendments/references.js";
import { ChangeCards } from "./change-cards.js";
import { paragraphOf, useParagraphActions } from "./paragraph-actions.js";
import { ParagraphTools } from "./paragraph-tools.js";

/** The text that the room goes through, with its brackets. The paragraph on all screens has a card for each change. */
export function DraftedText() {
  const { outline } = useDesk();
  const { text, passages, focus } = outline;
  const { mayPreside } = useRoundTable();
  const details = useProgress().shownText;
  const actionsOf = useParagraphActions();
  useKeepInSight(outline);
  return (
    <>
      <Corrected text={text} paragraphId={null} />
      <TitleNote outline={outline} />
      <WaitingProposals proposals={proposalsAt(text, text.id)} viewer={null} textId={text.id} />
      {details && <DraftingGroups text={details} mayPreside={mayPreside} />}
      {details && <References text={details} />}
      <div className="drafted commented">
        {passages.map((passage) => (
          <div
            key={passage.id}
            id={`passage-${passage.id}`}
            className={passage === focus ? "drafted-passage in-focus" : "drafted-passage"}
          >
            {passage === focus && (
              <p className="in-focus-mark">
                <Icon name="screen" />
                {t("drafting.onAllScreens")}
              </p>
            )}
            <QuotedBrackets passage={passage} outline={outline} />
            {passage.isAgreed && <PassageState passage={passage} />}
            <ParagraphTools id={passage.id} number={numberIn(passage)} actions={actionsOf(paragraphOf(passage))} />
            <Corrected text={text} paragraphId={passage.id} />
            {passage === focus && <ChangeCards passage={passage} />}
            <WaitingProposals proposals={proposalsAt(text, passage.id)} viewer={null} />
            {passage === focus && (
              <Unreadable
                subjectIds={[text.id, ...passage.changes.map(({ amendment }) => amendment.id)]}
                paragraphId={passage.id}
              />
            )}
          </div>
        ))}
      </div>
    </>
  );
}

/**
 * Scrolls to a paragraph that comes into focus. Its cards follow, unless the user is busy with something else. If they do not
 * all fit, the one that the filled button concerns has precedence.
 */
function useKeepInSight(outline: Outline): void {
  const [focusId, changeCount] = [outline.focus?.id, outline.focus?.changes.length];
  const step = draftingStep(outline);
  const nextId = "change" in step && step.change.amendment.id;
  const shown = useRef<{ focusId: typeof focusId; changeCount: typeof changeCount }>(undefined);
  useEffect(() => {
    const [isNew, hasOtherCards] = [shown.current?.focusId !== focusId, shown.current?.changeCount !== changeCount];
    shown.current = { focusId, changeCount };
    const element = document.getElementById(`passage-${focusId}`);
    if (!element) return;
    const main = element.closest("main")!;
    const [{ top, bottom, height }, frame] = [element.getBoundingClientRect(), main.getBoundingClientRect()];
    const isWatched = bottom > frame.top && top < frame.bottom && !main.querySelector(".menu[open]");
    if (isNew || (isWatched && hasOtherCards && top >= frame.top))
      element.scrollIntoView({ block: height > frame.height ? "start" : "nearest" });
    // A tap on any phone can make another card the next, which must not move the page under the chair's hand.
    if (isNew || (isWatched && !main.matches(":hover, :focus-within")))
      element.querySelector("[data-next]")?.scrollIntoView({ block: "nearest" });
  }, [focusId, changeCount, nextId]);
}
