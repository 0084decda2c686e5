import { useState } from "react";
import { DelegateVotedTextDocument } from "../../api/generated/delegate.js";
import type { Ballot } from "../../features/delegation/viewer.js";
import { TranslationLabel } from "../../features/translation/label.js";
import { isTranslation } from "../../live/event-subjects.js";
import { LONG_SPREAD } from "../../live/round-table-feed.js";
import { locale } from "../../messages/messages.js";
import { ParagraphLine } from "../../parts/text/paragraph-line.js";
import { isShortText, MAX_PARAGRAPHS } from "../../parts/text/short-text.js";
import { useRoundTableQuery } from "../../parts/use-round-table-query.js";

/** A region votes on several texts at once, and nobody reads them out. So its ballots show up to so many paragraphs. */
const MAX_PARAGRAPHS_IN_REGION = 30;

/** A short text on its ballot: only the version that is voted on, and in the original unless all of it is translated. */
export function VotedText({ ballot, isInRegion }: { readonly ballot: Ballot; readonly isInRegion: boolean }) {
  const [wantsOriginal, setOriginal] = useState(false);
  const limit = isInRegion ? MAX_PARAGRAPHS_IN_REGION : MAX_PARAGRAPHS;
  const { data } = useRoundTableQuery(
    DelegateVotedTextDocument,
    { id: ballot.recommendation.id, locale: locale(), paragraphLimit: limit + 1 },
    { changedBy: isTranslation, spread: LONG_SPREAD },
  );
  const version = data?.recommendation?.currentVersion;
  if (version?.number !== ballot.version) return null;
  const { paragraphs, original, originalLocale, languages } = version;
  if (isInRegion ? original.length > limit : !isShortText(original.map(({ text }) => text ?? ""))) return null;
  const own = languages.find((language) => language.locale === locale());
  const isTranslated = paragraphs.every(({ text }) => text !== null);
  const [shown, language] = isTranslated && !wantsOriginal ? [paragraphs, locale()] : [original, originalLocale];
  return (
    <div className="voted-text">
      {shown.map(({ label, text }, index) => (
        <ParagraphLine key={index} level={paragraphs[index]!.level} label={label} lang={language.toLowerCase()}>
          {text}
        </ParagraphLine>
      ))}
      {own && originalLocale !== locale() && (
        <TranslationLabel
          state={!isTranslated ? "waiting" : own.conformity === "CONFORMED" ? "translated" : "unchecked"}
          from={originalLocale}
          showsOriginal={wantsOriginal}
          onToggle={() => setOriginal(!wantsOriginal)}
        />
      )}
    </div>
  );
}
