import "./drafting.css";
import { Fragment, type ReactNode } from "react";
import { comma } from "../../messages/formats.js";
import { isRightToLeft, language, t } from "../../messages/messages.js";
import { Mark } from "../../parts/ballot/mark.js";
import { cutAt, type Span } from "../comments/threads.js";
import { Icon } from "../../parts/icon.js";
import { mergedFrom } from "../../parts/text/merge-difference.js";
import { ParagraphLine } from "../../parts/text/paragraph-line.js";
import type { BracketedLine } from "./drafting-state.js";
import { proposersOf } from "./labels.js";
import type { Outline, Passage } from "./outline.js";

type Ids = readonly { readonly id: string }[];

interface LineProps {
  readonly line: BracketedLine;
  readonly open: Outline["amendments"];
  /** The parts of the paragraph that comments quote. */
  readonly quoted?: readonly Span[];
  /** False if a heading names the paragraph. */
  readonly hasLabel: boolean;
}

/** A paragraph in one language with what is proposed for it, in square brackets. */
export function Line({ line, open, quoted = [], hasLabel }: LineProps) {
  const { kind, level, proposedBy, deletedBy, movedBy, alternatives } = line;
  const lang = line.locale.toLowerCase();
  const names = (ids: Ids, note?: string) => <Names names={proposersOf(ids, open)} note={note} />;
  const proposed = (key: string, words: ReactNode, ids: Ids, note: string) => (
    <ParagraphLine key={key} level={level} label={null} lang={lang} headingLevel={2}>
      <Bracket>
        {words}
        {names(ids, note)}
      </Bracket>
    </ParagraphLine>
  );
  const words = (
    <span data-words={kind === "CURRENT" ? line.anchorId : undefined}>
      <Words line={line} quoted={quoted} names={names} />
    </span>
  );
  const isInQuestion = proposedBy.length + deletedBy.length + movedBy.length + alternatives.length > 0;
  const label = hasLabel && kind === "CURRENT" ? line.paragraph!.label : null;
  return (
    <>
      {kind === "TITLE" && <p className="bracket-names">{t("drafting.title")}</p>}
      <ParagraphLine level={level} label={label} lang={lang} headingLevel={2}>
        {isInQuestion ? (
          <Bracket>
            {kind === "ADDED" ? <ins>{words}</ins> : words}
            {proposedBy.length > 0 && names(proposedBy, t(`drafting.edit.${kind === "ADDED" ? "added" : "movedHere"}`))}
            {deletedBy.length > 0 && names(deletedBy, t("drafting.bracket.delete"))}
            {movedBy.length > 0 && names(movedBy, t("drafting.bracket.move"))}
          </Bracket>
        ) : (
          words
        )}
      </ParagraphLine>
      {alternatives.map(({ text, amendments }) =>
        proposed(text, <ins>{text}</ins>, amendments, t("drafting.edit.alternative")),
      )}
    </>
  );
}

interface WordsProps {
  readonly line: BracketedLine;
  readonly quoted: readonly Span[];
  readonly names: (ids: Ids, note?: string) => ReactNode;
}

/** What is not part of the present wording has `data-aside`, so that a comment does not quote it. */
function Words({ line, quoted, names }: WordsProps) {
  let end = 0;
  return line.pieces.map(({ text, options }, index) => {
    const [before, core, after] = options.length > 0 ? spacesAround(text) : ["", text, ""];
    const start = end + before.length;
    end += [...text].length;
    const spans = quoted
      .filter((span) => span.start < end - after.length && span.end > start)
      .map((span) => ({ start: Math.max(0, span.start - start), end: span.end - start }));
    const present = cutAt(core, spans).map((part, place) => (place % 2 === 0 ? part : <mark key={place}>{part}</mark>));
    if (options.length === 0) return <Fragment key={index}>{present}</Fragment>;
    const deletion = options.find((option) => option.text === "");
    return (
      <Fragment key={index}>
        {before}
        {text !== "" && (
          <Bracket>
            {present}
            {deletion && names(deletion.amendments, t("drafting.bracket.delete"))}
          </Bracket>
        )}
        {options.map((option) => {
          const [first, words, last] = spacesAround(option.text);
          return (
            option !== deletion && (
              <span key={option.text} data-aside>
                {text === "" && first ? " " : <wbr />}
                <Bracket>
                  <ins>{words.replaceAll("\n\n", " ¶ ")}</ins>
                  {names(option.amendments)}
                </Bracket>
                {text === "" && last && " "}
              </span>
            )
          );
        })}
        {after}
      </Fragment>
    );
  });
}

/** Splits off the spaces around words, which stay outside of their bracket. */
function spacesAround(text: string): readonly [before: string, words: string, after: string] {
  const [start, end] = [text.search(/[^ ]/), text.trimEnd().length];
  return end <= start || start < 0 ? ["", text, ""] : [text.slice(0, start), text.slice(start, end), text.slice(end)];
}

const Bracket = ({ children }: { readonly children: ReactNode }) => (
  <span className="bracket">
    <b data-aside>[</b>
    {children}
    <b data-aside>]</b>
  </span>
);

/** The names are in the language of the page, which can run in another direction than the text. */
function Names({ names, note }: { readonly names: readonly string[]; readonly note: string | undefined }) {
  return (
    <span className="bracket-names" data-aside>
      {"\u00a0"}
      <bdi lang={language()} dir={isRightToLeft() ? "rtl" : "ltr"}>
        ({note && `${note} · `}
        {names.map((name, index) => (
          <Fragment key={name}>
            {index > 0 && comma()}
            <bdi>{name}</bdi>
          </Fragment>
        ))}
        )
      </bdi>
    </span>
  );
}

/** How many delegations support or oppose a change. */
export function Count({ stance, count }: { readonly stance: "SUPPORT" | "OPPOSE"; readonly count: number }) {
  if (stance === "OPPOSE" && count === 0) return <b className="position-count">{t("drafting.nobodyOpposes")}</b>;
  return (
    <span className="position-count number">
      <Mark kind={stance === "SUPPORT" ? "FOR" : "AGAINST"} /> {t(`drafting.count.${stance}`, { count })}
    </span>
  );
}

/** Says whether a paragraph is agreed, or how many changes to it are open. */
export function PassageState({ passage: { isAgreed, changes } }: { readonly passage: Passage }) {
  if (!isAgreed)
    return (
      <span className="passage-state">
        {changes.length > 0 ? t("drafting.changes", { count: changes.length }) : t("drafting.open")}
      </span>
    );
  return (
    <span className="passage-state" data-agreed>
      <Icon name="check" /> {t("drafting.agreed")}
    </span>
  );
}

/** The room does not count the paragraphs of a text that regions have agreed, so that says where it comes from instead. */
export const progressOf = ({ text, agreedCount, passages }: Outline): string =>
  mergedFrom(text) ?? t("drafting.progress", { agreed: agreedCount, count: passages.length });
