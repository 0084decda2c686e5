import "./scene.css";
import { Fragment, useCallback, useLayoutEffect, useState } from "react";
import { t } from "../../messages/messages.js";
import { causeOf } from "../../parts/failure.js";
import { Icon } from "../../parts/icon.js";
import { Corrected } from "../../parts/text/corrected.js";
import { Multilingual, Title, useHallLanguages } from "../hall/hall-languages.js";
import { PageNumber, usePagination } from "../hall/pagination.js";
import type { HallRoundTable } from "../hall/types.js";
import { Count, progressOf } from "./brackets.js";
import { showsPositions } from "./drafting-state.js";
import { headingOf, numberIn } from "./labels.js";
import { LatestCorrection } from "./latest-correction.js";
import { type Change, leadInOf, type Outline, type Passage } from "./outline.js";
import { PassageInLanguages, type TextInLanguage, useTextInLanguages } from "./scene-wordings.js";
import { useDrafting } from "./use-drafting.js";
import { WaitingChanges } from "./waiting-changes.js";

/** Largest and smallest text size, as fractions of the screen height. */
const PARAGRAPH_SIZES = { largest: 1 / 15, smallest: 1 / 34 };
const TEXT_SIZES = { largest: 1 / 22, smallest: 1 / 34 };
/** The whole text is laid out in parts of so many paragraphs. */
const PART = 40;
const MAX_DOTS = 20;
const MAX_CHANGES = 8;

/** The paragraph in focus with its brackets and the positions, or the whole text while no paragraph is taken up. */
export function DraftingScene({ id, roundTable }: { readonly id: string; readonly roundTable: HallRoundTable }) {
  const { outline, error } = useDrafting(id);
  if (!outline) return error ? <p>{causeOf(error)}</p> : null;
  const { focus } = outline;
  const titles = roundTable.agendaItems.flatMap((item) => item.recommendations).find((one) => one.id === id);
  return (
    <>
      {focus && <LatestCorrection outline={outline} shown={focus} />}
      <div className="hall-head drafting-head">
        <h2 className="hall-headline">
          {focus ? (
            <Multilingual text={({ t: say }) => say("drafting.paragraph", { number: numberIn(focus, say) })} />
          ) : (
            titles && <Title of={titles} />
          )}
        </h2>
        <Progress outline={outline} />
      </div>
      <Words outline={outline} />
      <WaitingChanges outline={outline} roundTable={roundTable} />
    </>
  );
}

function Words({ outline }: { readonly outline: Outline }) {
  const texts = useTextInLanguages(outline, useHallLanguages());
  const { focus } = outline;
  return focus ? <InFocus passage={focus} texts={texts} key={focus.id} /> : <WholeText texts={texts} />;
}

function Progress({ outline }: { readonly outline: Outline }) {
  const { passages, focus } = outline;
  return (
    <div className="drafting-progress">
      <p>{progressOf(outline)}</p>
      {passages.length <= MAX_DOTS && (
        <ol aria-hidden="true">
          {passages.map((one) => (
            <li key={one.id} data-agreed={one.isAgreed || undefined} data-now={one === focus || undefined}>
              {one.isAgreed ? <Icon name="check" /> : signOf(one)}
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}

/** A dot has room for a number, but not for a word such as "Annex". */
function signOf({ own }: Passage): string {
  const sign = own.paragraph?.label?.replace(/[.()]/g, "") ?? "";
  return sign.length <= 3 ? sign : "";
}

/**
 * A long paragraph first gets smaller, then takes the place of the positions, and at last turns pages. Its further languages
 * turn pages before the positions give way.
 */
function InFocus({ passage, texts }: { readonly passage: Passage; readonly texts: readonly TextInLanguage[] }) {
  const { outline } = texts[0]!;
  const words = texts.map(({ outline: one }) => [one.passages[passage.index]!.lines, leadInOf(one, passage)]);
  const content = JSON.stringify([words, outline.text.editorialCorrections]);
  const [crowded, setCrowded] = useState<string | null>(null);
  const hasRoom = crowded !== content;
  const { box, page, pages } = usePagination(`${content} ${passage.changes.length} ${hasRoom}`, PARAGRAPH_SIZES);
  useLayoutEffect(() => {
    // `pages` can still be that of the wording before.
    if (box.current!.firstElementChild!.getClientRects().length > 1) setCrowded(content);
  }, [box, content, pages]);
  return (
    <>
      <div className="hall-paged drafting-paged">
        <div ref={box} className="hall-text-columns">
          <PassageInLanguages texts={texts} index={passage.index} isAlone />
          <Corrected text={outline.text} paragraphId={passage.id} />
        </div>
      </div>
      {(!hasRoom || texts.length > 1) && <PageNumber page={page} pages={pages} />}
      {hasRoom && <Positions changes={passage.changes} />}
    </>
  );
}

function Positions({ changes }: { readonly changes: readonly Change[] }) {
  const shown = changes.length > MAX_CHANGES ? changes.slice(0, MAX_CHANGES - 1) : changes;
  return (
    <ul className="drafting-positions" data-many={changes.length > MAX_CHANGES / 2 || undefined}>
      {shown.map((change) => {
        const { id, supporterIds, opponentIds } = change.amendment;
        const { words, note } = headingOf(change);
        return (
          <li key={id}>
            <h3 dir="auto">{words}</h3>
            <small>{note}</small>
            {showsPositions(change.amendment) && (
              <>
                <Count stance="SUPPORT" count={supporterIds.length} />
                <Count stance="OPPOSE" count={opponentIds.length} />
              </>
            )}
          </li>
        );
      })}
      {shown !== changes && <li>{t("drafting.moreChanges", { count: changes.length - shown.length })}</li>}
    </ul>
  );
}

function WholeText({ texts }: { readonly texts: readonly TextInLanguage[] }) {
  const { text, passages } = texts[0]!.outline;
  const parts = Math.ceil(passages.length / PART);
  const [turns, setTurns] = useState(0);
  const turn = useCallback(() => setTurns((before) => before + 1), []);
  const part = turns % parts;
  const content = JSON.stringify(
    texts.map(({ outline }) => outline.passages.slice(part * PART, (part + 1) * PART).map(({ lines }) => lines)),
  );
  const { box, page, pages } = usePagination(content, TEXT_SIZES, parts > 1 ? turn : undefined);
  return (
    <>
      <div className="hall-paged">
        <div ref={box} className="hall-text-columns">
          {part === 0 && <Corrected text={text} paragraphId={null} />}
          {passages.slice(part * PART, (part + 1) * PART).map((passage) => (
            <Fragment key={passage.id}>
              <PassageInLanguages texts={texts} index={passage.index} isAlone={false} />
              <Corrected text={text} paragraphId={passage.id} />
            </Fragment>
          ))}
        </div>
      </div>
      <PageNumber page={page} pages={pages} part={parts > 1 && t("hall.part", { part: part + 1, parts })} />
    </>
  );
}
