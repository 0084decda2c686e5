import { ActionMenu } from "../../../features/chair/action-menu.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { Count } from "../../../features/drafting/brackets.js";
import { useDesk } from "../../../features/drafting/chair-context.js";
import { showsPositions, withoutPosition } from "../../../features/drafting/drafting-state.js";
import { draftingStep } from "../../../features/drafting/drafting-step.js";
import { FITS_ROW, headingOf, proposerOf, shortened, someOf } from "../../../features/drafting/labels.js";
import type { Change, Passage } from "../../../features/drafting/outline.js";
import { LengthWarning } from "../../../features/limits/warnings.js";
import { t } from "../../../messages/messages.js";
import { regionNames } from "../../../parts/text/regions-of.js";
import { useChangeActions } from "./change-actions.js";
import { nameOfAmendment, namesAmong } from "./change-details.js";

/** The changes to a paragraph, side by side, each with how the room stands on it. */
export function ChangeCards({ passage: { changes } }: { readonly passage: Passage }) {
  const step = draftingStep(useDesk().outline);
  const text = useProgress().shownText;
  const actionsOf = useChangeActions();
  if (changes.length === 0) return null;
  return (
    <ul className="change-cards">
      {changes.length === 1 && <KeptWording change={changes[0]!} isNext={step.kind === "keep"} />}
      {changes.map((change) => {
        const { words, note } = headingOf(change);
        const isNext = "change" in step && step.change === change && step.kind !== "keep";
        const details = isNext && text?.amendments.find(({ id }) => id === change.amendment.id);
        return (
          <li key={change.amendment.id} className="change-card" data-next={isNext || undefined}>
            {change.amendments.map((amendment, index) => (
              <div key={amendment.id} className="top">
                <strong>
                  <bdi>{proposerOf(amendment)}</bdi>
                </strong>
                {isNext && index === 0 && changes.length > 1 && <span className="pill">{t("drafting.first")}</span>}
                <ActionMenu subject={nameOfAmendment(amendment)} actions={actionsOf(amendment.id)} />
              </div>
            ))}
            <p className="change-card-words">
              <bdi>{words}</bdi> <small>{note}</small>
            </p>
            {showsPositions(change.amendment) && <Positions change={change} />}
            {text && details && <LengthWarning paragraphs={text.currentVersion.original} amendment={details} />}
          </li>
        );
      })}
    </ul>
  );
}

/** The words in the text stand beside those that a merge has left in brackets, because a region has adopted each. */
function KeptWording({ change, isNext }: { readonly change: Change; readonly isNext: boolean }) {
  const { amendment, edits } = change;
  const regions = regionNames(amendment.mergeDifference?.keptRegions ?? []);
  const words = edits.flatMap(({ before }) => before.trim() || []).join(" … ");
  if (!regions || !words) return null;
  return (
    <li className="change-card" data-next={isNext || undefined}>
      <div className="top">
        <strong>{regions}</strong> <span className="small quiet">{t("drafting.inText")}</span>
      </div>
      <p className="change-card-words">
        <bdi>{shortened(words, FITS_ROW)}</bdi>
      </p>
    </li>
  );
}

/** The chair must give the floor to those who oppose, so these are named. The details have all names. */
function Positions({ change: { amendment } }: { readonly change: Change }) {
  const { roundTable, seats } = useRoundTable();
  const { supporterIds, opponentIds } = amendment;
  const undecided = withoutPosition(amendment, roundTable.seats).length;
  return (
    <>
      <div className="meter" aria-hidden="true">
        <i className="tally-bar" data-mark="FOR" style={{ flexGrow: supporterIds.length }} />
        <i className="tally-bar" data-mark="AGAINST" style={{ flexGrow: opponentIds.length }} />
        <i style={{ flexGrow: undecided }} />
      </div>
      <p className="positions figures">
        <Count stance="SUPPORT" count={supporterIds.length} /> <Count stance="OPPOSE" count={opponentIds.length} />{" "}
        {undecided > 0 && <span className="quiet">{t("drafting.undecided", { count: undecided })}</span>}
      </p>
      {opponentIds.length > 0 && (
        <p className="small quiet">{t("drafting.opposedBy", { names: someOf(namesAmong(seats, opponentIds)) })}</p>
      )}
    </>
  );
}
