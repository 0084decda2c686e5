import { Fragment, useCallback, useState } from "react";
import type { HallTextQuery } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { Corrected } from "../../../parts/text/corrected.js";
import { Title } from "../../../features/hall/hall-languages.js";
import { PageNumber, usePagination } from "../../../features/hall/pagination.js";
import { InLanguages } from "./in-languages.js";

type Text = NonNullable<HallTextQuery["recommendation"]>;

/** Largest and smallest text size, as fractions of the screen height. */
const SIZES = { largest: 1 / 22, smallest: 1 / 34 };

/** A long text is laid out in parts of so many paragraphs, because the time for hundreds of pages grows with their square. */
const PART = 40;

/** A recommendation, in the largest text size that fits. Each paragraph is followed by its further languages. */
export function TextScene({ text }: { readonly text: Text }) {
  const { currentVersion: version } = text;
  const parts = Math.ceil(version.paragraphs.length / PART);
  const [turns, setTurns] = useState(0);
  const turn = useCallback(() => setTurns((before) => before + 1), []);
  const part = turns % parts;
  const paragraphs = version.paragraphs.slice(part * PART, (part + 1) * PART);
  const { box, page, pages } = usePagination(JSON.stringify(paragraphs), SIZES, parts > 1 ? turn : undefined);
  return (
    <>
      <p className="hall-headline">
        <Title of={text} />
      </p>
      <div className="hall-paged">
        <div ref={box} className="hall-text-columns">
          {part === 0 && <Corrected text={text} paragraphId={null} />}
          {paragraphs.map((paragraph) => (
            <Fragment key={paragraph.paragraphId}>
              <InLanguages paragraph={paragraph} version={version} />
              <Corrected text={text} paragraphId={paragraph.paragraphId} />
            </Fragment>
          ))}
        </div>
      </div>
      <PageNumber page={page} pages={pages} part={parts > 1 && t("hall.part", { part: part + 1, parts })} />
    </>
  );
}
