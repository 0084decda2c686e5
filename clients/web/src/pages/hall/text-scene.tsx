import { Fragment, useCallback, useState } from "react";
import type { HallTextQuery } from "../../api/generated/types.js";
import { language, t } from "../../messages/messages.js";
import { Corrected } from "../../parts/text/corrected.js";
import { ParagraphLine } from "../../parts/text/paragraph-line.js";
import { PageNumber, usePagination } from "../../features/hall/pagination.js";

type Text = NonNullable<HallTextQuery["recommendation"]>;

/** Largest and smallest text size, as fractions of the screen height. */
const SIZES = { largest: 1 / 22, smallest: 1 / 34 };

/** A long text is laid out in parts of so many paragraphs, because the time for hundreds of pages grows with their square. */
const PART = 40;

/** A recommendation, in the largest text size that fits. */
export function TextScene({ text }: { readonly text: Text }) {
  const { currentVersion: version } = text;
  const paragraphs = version.paragraphs;
  const isTranslated = paragraphs.every((paragraph) => paragraph.text !== null);
  const lang = isTranslated ? language() : version.originalLocale.toLowerCase();
  const parts = Math.ceil(paragraphs.length / PART);
  const [turns, setTurns] = useState(0);
  const turn = useCallback(() => setTurns((before) => before + 1), []);
  const part = turns % parts;
  const { box, page, pages } = usePagination(`${version.id} ${lang} ${part}`, SIZES, parts > 1 ? turn : undefined);
  const original = version.original.slice(part * PART);
  return (
    <>
      <p className="hall-headline" dir="auto">
        {text.title}
      </p>
      <div className="hall-paged" lang={lang} dir={lang === "ar" ? "rtl" : "ltr"}>
        <div ref={box} className="hall-text-columns">
          {part === 0 && <Corrected text={text} paragraphId={null} />}
          {paragraphs.slice(part * PART, (part + 1) * PART).map((paragraph, index) => (
            <Fragment key={paragraph.paragraphId}>
              <ParagraphLine
                level={paragraph.level}
                label={(isTranslated ? paragraph : original[index]!).label}
                lang={lang}
                headingLevel={2}
              >
                {paragraph.text ?? original[index]!.text}
              </ParagraphLine>
              <Corrected text={text} paragraphId={paragraph.paragraphId} />
            </Fragment>
          ))}
        </div>
      </div>
      <PageNumber page={page} pages={pages} part={parts > 1 && t("hall.part", { part: part + 1, parts })} />
    </>
  );
}
