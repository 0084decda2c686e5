import { useState } from "react";
import type { Locale } from "../../api/generated/types.js";
import { language, locale } from "../../messages/messages.js";
import { ParagraphLine } from "../../parts/text/paragraph-line.js";
import type { Span } from "../comments/threads.js";
import { TranslationLabel, type TranslationState } from "../translation/label.js";
import { ChangedSince, OutdatedTitle } from "../translation/outdated.js";
import { Line } from "./brackets.js";
import type { Bracketed, BracketedLine, Text } from "./drafting-state.js";
import { hasProposals, type Outline, type Passage } from "./outline.js";

export interface BracketsProps {
  readonly passage: Passage;
  readonly outline: Outline;
  /** The parts of the paragraph that comments quote. */
  readonly quoted?: readonly Span[];
  /** False if a heading names the paragraph. */
  readonly hasLabel?: boolean;
}

/** A paragraph with all that is proposed for it, in square brackets, in the language of the page as far as it is translated. */
export function Brackets({ passage, outline, quoted = [], hasLabel = true }: BracketsProps) {
  return (
    <div className="brackets" data-labelled={hasLabel || undefined}>
      {passage.lines.map((line) => (
        <Reading
          key={line.key}
          line={line}
          outline={outline}
          quoted={line === passage.own ? quoted : []}
          hasLabel={hasLabel}
        />
      ))}
    </div>
  );
}

/** Stands below the title of the text. */
export function TitleNote({ outline: { text } }: { readonly outline: Outline }) {
  return <OutdatedTitle outdated={text.negotiatingText.title.outdated} from={text.currentVersion.originalLocale} />;
}

type ReadingProps = Required<Omit<BracketsProps, "passage">> & { readonly line: Bracketed };

/** The original follows the translation once, with all its brackets, if the translation cannot show them all. */
function Reading({ line, outline: { text, amendments: open }, quoted, hasLabel }: ReadingProps) {
  const [showsOriginal, setOriginal] = useState(false);
  const from = text.currentVersion.originalLocale;
  const state = stateOf(line, text, locale());
  const own = <Line line={line} open={open} quoted={quoted} hasLabel={hasLabel} />;
  if (!state) return own;
  const label = (
    <TranslationLabel
      state={state}
      from={from}
      showsOriginal={showsOriginal}
      onToggle={() => setOriginal(!showsOriginal)}
    />
  );
  const original = (isBelow: boolean) => (
    <Line
      line={originalOf(line, text)}
      open={open}
      quoted={line.locale === from ? quoted : []}
      hasLabel={hasLabel && !isBelow}
    />
  );
  const below = (
    <div className="in-original">
      {original(true)}
      <TranslationLabel state="waiting" from={from} />
    </div>
  );
  if (state === "waiting" || showsOriginal)
    return (
      <>
        {original(false)}
        {label}
      </>
    );
  const { outdated } = line;
  const lacksChanges = line.locale === from ? hasProposals(line) : line.untranslated.length > 0;
  return (
    <>
      {outdated && line.locale === from ? (
        <ParagraphLine
          level={line.level}
          label={hasLabel ? (line.paragraph?.label ?? null) : null}
          lang={language()}
          headingLevel={2}
        >
          {outdated.text}
        </ParagraphLine>
      ) : (
        own
      )}
      {(outdated || !lacksChanges) && label}
      {outdated && <ChangedSince outdated={outdated} from={from} />}
      {lacksChanges && below}
    </>
  );
}

/** Null in the original language, and in one into which nobody translates. */
function stateOf(line: Bracketed, { currentVersion }: Text, reader: Locale): TranslationState | null {
  const wanted = currentVersion.languages.find((one) => one.locale === reader);
  if (reader === currentVersion.originalLocale) return null;
  if (line.outdated) return "outdated";
  if (line.locale !== reader) return wanted ? "waiting" : null;
  return line.kind === "ADDED" || wanted?.conformity === "CONFORMED" ? "translated" : "unchecked";
}

function originalOf(line: Bracketed, { currentVersion: { originalLocale, original, title } }: Text): BracketedLine {
  if (line.locale === originalLocale) return line;
  if (line.original) return line.original;
  const text = original.find(({ paragraphId }) => paragraphId === line.paragraph?.paragraphId)?.text ?? title;
  return { ...line, locale: originalLocale, pieces: [{ __typename: "BracketPiece", text, options: [] }] };
}
