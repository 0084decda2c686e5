import type { CSSProperties, ReactNode } from "react";
import { t } from "../../messages/messages.js";
import { type HallLanguage, Multilingual, useHallLanguages } from "../hall/hall-languages.js";
import { useHallWords } from "../hall/hall-words.js";
import type { HallRoundTable } from "../hall/types.js";
import { askedAmong, Bar, turnoutOf, writtenPoll } from "./parts.js";
import { countsOf } from "./straw-poll-store.js";
import { useStrawPoll } from "./use-straw-poll.js";

interface HallProps {
  readonly id: string;
  readonly seats: HallRoundTable["seats"];
  /** When the result that the screen would show was announced. It goes first if it is newer than the straw poll. */
  readonly declaredAt: string | null | undefined;
  /** What the screen shows otherwise, also until the straw poll has loaded. */
  readonly children: ReactNode;
}

/** A straw poll on the hall screen. */
export function StrawPollScene({ id, seats, declaredAt, children }: HallProps) {
  const { poll } = useStrawPoll(id);
  const wordsOf = useHallWords(poll?.questionLocale ? poll.agendaItem.id : null);
  const languages = useHallLanguages();
  if (!poll || poll.isDiscarded || (declaredAt && declaredAt > poll.openedAt)) return children;
  const { question, wording, options, paragraphNumber: number } = poll;
  const own = (part: number, language: HallLanguage): string | undefined =>
    poll.questionLocale ? wordsOf(writtenPoll(poll), language)[part]?.text : undefined;
  // Further languages have letters of about half the size.
  const lengthOfOthers = (part: number): number =>
    [...new Set(languages.map((one) => own(part, one)))].slice(1).join("").length / 3;
  const counts = countsOf(poll);
  const total = poll.isOpen ? askedAmong(seats, poll).length : poll.answers.size;
  // The style sheet makes long texts smaller.
  const lengths = {
    "--asked": question.length + lengthOfOthers(0) + (wording?.length ?? 0),
    "--options": options.reduce((sum, option, index) => sum + 40 + option.length + lengthOfOthers(index + 1), 0),
  };
  return (
    <div className="straw-hall" style={lengths as CSSProperties}>
      <p className="straw-kind">
        <Multilingual text={({ t }) => t("hall.strawPoll")} />
      </p>
      <div className="straw-asked">
        <p className="straw-question">
          <Multilingual text={(one) => own(0, one) ?? poll[`${one.language}Question`]} />
        </p>
        {wording !== null && (
          <blockquote className="straw-wording">
            {number && <p className="quiet">{t("strawPoll.paragraph", { number })}</p>}
            <p dir="auto">{wording}</p>
          </blockquote>
        )}
      </div>
      <div>
        <ul className="straw-options">
          {options.map((label, index) => (
            <li key={index}>
              <Bar count={counts[index]!} total={total}>
                <Multilingual text={(one) => own(index + 1, one) ?? poll[`${one.language}Options`][index] ?? label} />
              </Bar>
            </li>
          ))}
        </ul>
        <p className="straw-turnout quiet">
          {poll.isAskedAgain && poll.isOpen && `${t("strawPoll.askedAgain")} `}
          {turnoutOf(poll, seats)}
        </p>
      </div>
    </div>
  );
}
