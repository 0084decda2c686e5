import "../../parts/text/text.css";
import "./straw-poll.css";
import type { ReactNode } from "react";
import { number } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import type { Words, Written } from "../translation/reading.js";
import { attributesOf, Label, type Translated, useTranslated } from "../translation/translated.js";
import type { StrawPoll } from "./straw-poll-store.js";

interface Seat {
  readonly isPresent: boolean;
  readonly delegation: { readonly id: string; readonly kind: string };
}

/** Returns the seats from which an answer has come or can be expected: those of the members that are present. */
export const askedAmong = <One extends Seat>(seats: readonly One[], { answers }: StrawPoll): readonly One[] =>
  seats.filter(
    ({ isPresent, delegation }) => answers.has(delegation.id) || (isPresent && delegation.kind === "MEMBER"),
  );

/** Returns how many delegations have answered. Who was present at a closed straw poll is not known. */
export const turnoutOf = (poll: StrawPoll, seats: readonly Seat[]): string =>
  poll.isOpen
    ? t("strawPoll.turnout", { count: poll.answers.size, total: askedAmong(seats, poll).length })
    : t("strawPoll.closed", { count: poll.answers.size });

/** The chair's own words. The server has the standard question and options in every language. */
export const writtenPoll = ({ id, questionLocale, question, options, hasOwnOptions }: StrawPoll): Written => ({
  id,
  locale: questionLocale ?? locale(),
  texts: [question, ...(hasOwnOptions ? options : [])],
});

/** Returns the question and the options as the user reads them. */
export function usePollWords(poll: StrawPoll): { translated: Translated; question: Words; options: readonly Words[] } {
  const translated = useTranslated(writtenPoll(poll), { agendaItemId: poll.agendaItem.id });
  const [question, ...own] = translated.parts;
  const options = poll.options.map((text, index) => own[index] ?? { text, locale: locale() });
  return { translated, question: question!, options };
}

/** What a straw poll is, its question, and the paragraph that it is about. */
export function Question({ poll, headingId }: { readonly poll: StrawPoll; readonly headingId: string }) {
  const { translated, question } = usePollWords(poll);
  return (
    <>
      <p className="small straw-kind">{t("strawPoll.kind")}</p>
      <h2 id={headingId} tabIndex={-1} {...attributesOf(question)}>
        {question.text}
      </h2>
      <Label of={translated} />
      <Wording number={poll.paragraphNumber} text={poll.wording} />
      <Correction poll={poll} />
    </>
  );
}

/** Says what has become of the answers after a correction. */
function Correction({ poll: { isDiscarded, isAskedAgain, isOpen, asAsked } }: { readonly poll: StrawPoll }) {
  if (isDiscarded) return <p className="notice is-warning">{t("strawPoll.discarded")}</p>;
  if (isAskedAgain && isOpen) return <p className="notice">{t("strawPoll.askedAgain")}</p>;
  if (!asAsked) return null;
  return (
    <p className="small quiet">
      {t("strawPoll.asAsked")} <bdi>{[asAsked.question, ...(asAsked.options ?? [])].join(" · ")}</bdi>
    </p>
  );
}

export function Wording({ number: paragraph, text }: { readonly number: string | null; readonly text: string | null }) {
  if (text === null) return null;
  return (
    <blockquote className="straw-wording">
      {paragraph && <p className="small quiet">{t("strawPoll.paragraph", { number: paragraph })}</p>}
      <p className="words" dir="auto">
        {text}
      </p>
    </blockquote>
  );
}

interface BarProps {
  /** The label. */
  readonly children: ReactNode;
  readonly count: number;
  /** The count that fills the bar. */
  readonly total: number;
}

/** All options have the same colour, unlike the choices of a ballot. */
export function Bar({ children, count, total }: BarProps) {
  return (
    <span className="straw-bar figures">
      <span className="straw-label">{children}</span> <span className="number">{number(count)}</span>
      <span className="straw-track" aria-hidden="true">
        <i style={{ inlineSize: `${(count / Math.max(1, total)) * 100}%` }} />
      </span>
    </span>
  );
}
