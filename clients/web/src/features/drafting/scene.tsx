import "./scene.css";
import { Fragment, useCallback, useLayoutEffect, useState } from "react";
import { t } from "../../messages/messages.js";
import { causeOf } from "../../parts/failure.js";
import { Icon } from "../../parts/icon.js";
import { Corrected } from "../../parts/text/corrected.js";
import { HallLanguagesProvider, Multilingual, useLoadedLanguages } from "../hall/hall-languages.js";
import { PageNumber, usePagination } from "../hall/pagination.js";
import type { HallRoundTable } from "../hall/types.js";
import { Brackets, Count, progressOf } from "./brackets.js";
import { headingOf, numberIn } from "./labels.js";
import { LatestCorrection } from "./latest-correction.js";
import { LeadIn } from "./lead-in.js";
import { type Change, leadInOf, type Outline, type Passage, wordingOf } from "./outline.js";
import { useDrafting } from "./use-drafting.js";

/** Largest and smallest text size, as fractions of the screen height. */
const PARAGRAPH_SIZES = { largest: 1 / 15, smallest: 1 / 34 };
const TEXT_SIZES = { largest: 1 / 22, smallest: 1 / 34 };
/** The whole text is laid out in parts of so many paragraphs. */
const PART = 40;
const MAX_DOTS = 20;
const MAX_CHANGES = 8;

/** The paragraph in focus with its brackets and the positions, or the whole text while no paragraph is taken up. */
export default function DraftingScene({
  id,
  roundTable,
}: {
  readonly id: string;
  readonly roundTable: HallRoundTable;
}) {
  const { outline, error } = useDrafting(id);
  const languages = useLoadedLanguages(roundTable.conference.workingLanguages, "drafting");
  if (!outline || !languages) return error ? <p>{causeOf(error)}</p> : null;
  const { focus, text } = outline;
  return (
    <HallLanguagesProvider value={languages}>
      <div className="hall-head drafting-head">
        <h2 className="hall-headline">
          {focus ? (
            <Multilingual text={({ t: say }) => say("drafting.paragraph", { number: numberIn(focus, say) })} />
          ) : (
            <bdi>{wordingOf(text.negotiatingText.title)}</bdi>
          )}
        </h2>
        <Progress outline={outline} />
      </div>
      {focus ? <InFocus passage={focus} outline={outline} key={focus.id} /> : <WholeText outline={outline} />}
    </HallLanguagesProvider>
  );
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

/** A long paragraph first gets smaller, then takes the place of the positions, and at last turns pages. */
function InFocus({ passage, outline }: { readonly passage: Passage; readonly outline: Outline }) {
  const content = JSON.stringify([passage.lines, leadInOf(outline, passage), outline.text.editorialCorrections]);
  const [crowded, setCrowded] = useState<string | null>(null);
  const hasRoom = crowded !== content;
  const { box, page, pages } = usePagination(`${content} ${passage.changes.length} ${hasRoom}`, PARAGRAPH_SIZES);
  useLayoutEffect(() => {
    // `pages` can still be that of the wording before.
    if (box.current!.scrollWidth > box.current!.clientWidth + 1) setCrowded(content);
  }, [box, content, pages]);
  return (
    <>
      <div className="hall-paged drafting-paged">
        <div ref={box} className="hall-text-columns">
          <LeadIn outline={outline} passage={passage} />
          <Brackets passage={passage} open={outline.amendments} hasLabel={false} />
          <Corrected text={outline.text} paragraphId={passage.id} />
          <LatestCorrection outline={outline} shown={passage} />
        </div>
      </div>
      {hasRoom ? <Positions changes={passage.changes} /> : <PageNumber page={page} pages={pages} />}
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
            <Count stance="SUPPORT" count={supporterIds.length} />
            <Count stance="OPPOSE" count={opponentIds.length} />
          </li>
        );
      })}
      {shown !== changes && <li>{t("drafting.moreChanges", { count: changes.length - shown.length })}</li>}
    </ul>
  );
}

function WholeText({ outline: { text, passages, amendments } }: { readonly outline: Outline }) {
  const parts = Math.ceil(passages.length / PART);
  const [turns, setTurns] = useState(0);
  const turn = useCallback(() => setTurns((before) => before + 1), []);
  const part = turns % parts;
  const content = [text.currentVersion.number, part, ...amendments.keys()].join();
  const { box, page, pages } = usePagination(content, TEXT_SIZES, parts > 1 ? turn : undefined);
  return (
    <>
      <div className="hall-paged">
        <div ref={box} className="hall-text-columns">
          {part === 0 && <Corrected text={text} paragraphId={null} />}
          {passages.slice(part * PART, (part + 1) * PART).map((passage) => (
            <Fragment key={passage.id}>
              <Brackets passage={passage} open={amendments} />
              <Corrected text={text} paragraphId={passage.id} />
            </Fragment>
          ))}
        </div>
      </div>
      <PageNumber page={page} pages={pages} part={parts > 1 && t("hall.part", { part: part + 1, parts })} />
    </>
  );
}
