import { useState } from "react";
import { DelegateVotedTextDocument } from "../../../api/generated/delegate.js";
import type { DelegateVotedTextQuery } from "../../../api/generated/types.js";
import type { Ballot } from "../../../features/delegation/viewer.js";
import { TranslationLabel } from "../../../features/translation/label.js";
import { isTranslation } from "../../../live/event-subjects.js";
import { LONG_SPREAD } from "../../../live/round-table-feed.js";
import { locale, t } from "../../../messages/messages.js";
import { ParagraphLine } from "../../../parts/text/paragraph-line.js";
import { regionsOf } from "../../../parts/text/regions-of.js";
import { isShortText, MAX_PARAGRAPHS, MAX_UNREAD_PARAGRAPHS } from "../../../parts/text/short-text.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";

interface VotedTextProps {
  readonly ballot: Ballot;
  /** Whether nobody reads the text out, so that the ballot shows more of it. */
  readonly isUnread: boolean;
  /** If it is given, a text that is too long has a button that opens it. */
  readonly read?: (textId: string) => void;
}

/** The regions and the words of a text on its ballot: only the version that is voted on, and in the original unless all of it is translated. */
export function VotedText({ ballot, isUnread, read }: VotedTextProps) {
  const { id } = ballot.recommendation;
  const limit = isUnread ? MAX_UNREAD_PARAGRAPHS : MAX_PARAGRAPHS;
  const { data } = useRoundTableQuery(
    DelegateVotedTextDocument,
    { id, locale: locale(), paragraphLimit: limit + 1 },
    { changedBy: isTranslation, spread: LONG_SPREAD },
  );
  const text = data?.recommendation;
  const version = text?.currentVersion.number === ballot.version ? text.currentVersion : undefined;
  const wordings = version?.original.map(({ text }) => text ?? "");
  const fits = wordings && (isUnread ? wordings.length <= limit : isShortText(wordings));
  const regions = text && regionsOf(text);
  return (
    <>
      {regions && <p className="small quiet">{regions}</p>}
      {fits && <Words version={version!} />}
      {!fits && read && (
        <button type="button" className="button is-small" onClick={() => read(id)}>
          {t("delegate.ballot.read")}
        </button>
      )}
    </>
  );
}

type Version = NonNullable<DelegateVotedTextQuery["recommendation"]>["currentVersion"];

function Words({ version: { paragraphs, original, originalLocale, languages } }: { readonly version: Version }) {
  const [wantsOriginal, setOriginal] = useState(false);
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
