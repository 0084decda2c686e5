import { Fragment, useState } from "react";
import { amendmentsToDecide } from "../../../features/chair/stage.js";
import { openAmendments } from "../../../features/chair/text-query.js";
import type { Amendment, TextDetails } from "../../../features/chair/types.js";
import { Words } from "../../../features/comments/paragraph-comments.js";
import { TranslationLabel } from "../../../features/translation/label.js";
import { ChangedSince } from "../../../features/translation/outdated.js";
import { language, locale } from "../../../messages/messages.js";
import { Corrected } from "../../../parts/text/corrected.js";
import { ParagraphLine } from "../../../parts/text/paragraph-line.js";
import { Change } from "./changes.js";
import { numberOfParagraph } from "./comments-panel.js";
import { useParagraphActions } from "./paragraph-actions.js";
import { ParagraphTools } from "./paragraph-tools.js";

/** The paragraphs, each followed by the amendments to it. The next change replaces the words of its paragraph. */
export function Resolution({ text }: { readonly text: TextDetails }) {
  const { paragraphs, original, originalLocale, languages } = text.currentVersion;
  const [showsOriginal, setOriginal] = useState(false);
  const own = languages.find((one) => one.locale === locale() && one.locale !== originalLocale);
  const outdated = new Map(own?.outdated.concat(own.keptAfterCorrection).map((one) => [one.paragraphId, one]));
  const isTranslated = outdated.size > 0 || paragraphs.some((one) => one.text !== null);
  const open = openAmendments(text);
  const placed = byParagraph(open, new Set(paragraphs.map(({ paragraphId }) => paragraphId)));
  const next = amendmentsToDecide(text)[0];
  const actionsOf = useParagraphActions();
  const changesTo = (paragraphId: string | null) =>
    placed.get(paragraphId)?.map((one) => <Change key={one.id} text={text} amendment={one} isNext={one === next} />);
  return (
    <>
      {own && (
        <TranslationLabel
          state={!isTranslated ? "waiting" : own.conformity === "CONFORMED" ? "translated" : "unchecked"}
          from={originalLocale}
          showsOriginal={showsOriginal}
          onToggle={() => setOriginal(!showsOriginal)}
        />
      )}
      <div className="resolution commented">
        {changesTo(null)}
        {paragraphs.map((paragraph, index) => {
          const { paragraphId, kind, level, number } = paragraph;
          const isReplaced = next?.kind === "REPLACE" && !next.parent && next.paragraph?.paragraphId === paragraphId;
          const former = showsOriginal ? undefined : outdated.get(paragraphId);
          const isOriginal = showsOriginal || paragraph.text === null;
          const shown = isOriginal ? original[index]! : paragraph;
          const lang = isOriginal && !former ? originalLocale.toLowerCase() : language();
          const isMissing = isTranslated && !showsOriginal && paragraph.text === null;
          return (
            <Fragment key={paragraphId}>
              <div className="paragraph" data-kind={kind}>
                <ParagraphLine
                  level={level}
                  label={former ? paragraph.label : shown.label}
                  lang={lang}
                  headingLevel={2}
                >
                  {(!isReplaced || former) && (
                    <Words paragraphId={paragraphId} text={former?.text ?? shown.text ?? ""} />
                  )}
                </ParagraphLine>
                {(former || (isMissing && !isReplaced)) && (
                  <TranslationLabel state={former ? "outdated" : "waiting"} from={originalLocale} />
                )}
                {former && <ChangedSince outdated={former} from={originalLocale} />}
                <Corrected text={text} paragraphId={paragraphId} />
                {changesTo(paragraphId)}
              </div>
              <ParagraphTools
                id={paragraphId}
                number={numberOfParagraph(paragraph, index)}
                actions={actionsOf({ id: paragraphId, number, wording: shown.text ?? "" })}
              />
            </Fragment>
          );
        })}
      </div>
    </>
  );
}

/** Groups amendments by the paragraph at which they are shown. Those without one of the text have the key null. */
function byParagraph(open: readonly Amendment[], known: ReadonlySet<string>): Map<string | null, Amendment[]> {
  const byId = new Map(open.map((one) => [one.id, one]));
  const groups = new Map<string | null, Amendment[]>();
  for (const amendment of open) {
    const { paragraph, afterParagraph } = byId.get(amendment.parent?.id ?? "") ?? amendment;
    const place = (paragraph ?? afterParagraph)?.paragraphId;
    const key = place && known.has(place) ? place : null;
    if (!groups.get(key)?.push(amendment)) groups.set(key, [amendment]);
  }
  return groups;
}
