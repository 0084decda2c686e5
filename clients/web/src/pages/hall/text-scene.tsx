import type { HallTextQuery } from "../../api/generated/types.js";
import { language } from "../../messages/messages.js";
import { ParagraphLine } from "../../parts/text/paragraph-line.js";
import { PageNumber, usePagination } from "./pagination.js";

type Text = NonNullable<HallTextQuery["recommendation"]>;

/** Largest and smallest text size, as fractions of the screen height. */
const SIZES = { largest: 1 / 22, smallest: 1 / 34 };

/** A recommendation, in the largest text size that fits. */
export function TextScene({ text }: { readonly text: Text }) {
  const { currentVersion: version } = text;
  const paragraphs = version.paragraphs;
  const isTranslated = paragraphs.every((paragraph) => paragraph.text !== null);
  const lang = isTranslated ? language() : version.originalLocale.toLowerCase();
  const { box, page, pages } = usePagination(`${version.id} ${lang}`, SIZES);
  return (
    <>
      <p className="hall-headline" dir="auto">
        {text.title}
      </p>
      <div className="hall-paged" lang={lang} dir={lang === "ar" ? "rtl" : "ltr"}>
        <div ref={box} className="hall-text-columns">
          {paragraphs.map((paragraph, index) => (
            <ParagraphLine
              key={paragraph.paragraphId}
              level={paragraph.level}
              label={(isTranslated ? paragraph : version.original[index]!).label}
              lang={lang}
              headingLevel={2}
            >
              {paragraph.text ?? version.original[index]!.text}
            </ParagraphLine>
          ))}
        </div>
      </div>
      <PageNumber page={page} pages={pages} />
    </>
  );
}
