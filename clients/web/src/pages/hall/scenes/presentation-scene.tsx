import "./presentation-scene.css";
import type { ReactNode } from "react";
import { enumLabel } from "../../../parts/forms/action.js";
import { number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { type HallLanguage, Multilingual, useHallLanguages } from "../../../features/hall/hall-languages.js";
import { type HallWords, useHallWords } from "../../../features/hall/hall-words.js";
import { PageNumber, usePagination } from "../../../features/hall/pagination.js";
import type { Written } from "../../../features/translation/reading.js";
import { inWords, writtenPoll } from "../../../features/presentation/translated-poll.js";
import { useAnswerCounts } from "../../../features/presentation/use-answer-counts.js";
import {
  type Poll,
  type Presentation,
  type Question,
  usePresentation,
} from "../../../features/presentation/use-presentation.js";
import { useNewResults } from "./use-new-results.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import { SpeakerScene } from "./speaker-scene.js";

interface PresentationSceneProps {
  readonly id: string;
  readonly roundTable: HallRoundTable;
}

/** What the hall looks at: an open poll, the question that is answered, the speaker, the last results, or the title. */
export function PresentationScene({ id, roundTable }: PresentationSceneProps) {
  const { presentation } = usePresentation(id);
  const answerCountOf = useAnswerCounts(presentation);
  const wordsOf = useHallWords(presentation?.agendaItem.id ?? null);
  if (!presentation) return null;
  const { polls, shownQuestion } = presentation;
  const open = polls.findLast(({ state }) => state === "OPEN");
  if (open) return <OpenPoll poll={open} count={answerCountOf(open) ?? 0} wordsOf={wordsOf} />;
  if (shownQuestion) return <ShownQuestion question={shownQuestion} wordsOf={wordsOf} />;
  if (roundTable.speaker) return <SpeakerScene roundTable={roundTable} />;
  const shown = polls.findLast(hasShownResults);
  return shown ? <PollResults poll={shown} wordsOf={wordsOf} /> : <Title presentation={presentation} />;
}

interface PresentationFirstProps {
  readonly id: string;
  /** Changes when the chair goes on with the breakout, which ends the results of a poll. */
  readonly step: string | undefined;
  readonly children: ReactNode;
}

/** The scene of a breakout, unless the presentation of its item has an open poll, a shown question or new results. */
export function PresentationFirst({ id, step, children }: PresentationFirstProps) {
  const { presentation } = usePresentation(id);
  const answerCountOf = useAnswerCounts(presentation);
  const wordsOf = useHallWords(presentation?.agendaItem.id ?? null);
  const results = useNewResults(id, presentation?.polls.filter(hasShownResults), step);
  const open = presentation?.polls.findLast(({ state }) => state === "OPEN");
  if (open) return <OpenPoll poll={open} count={answerCountOf(open) ?? 0} wordsOf={wordsOf} />;
  if (presentation?.shownQuestion) return <ShownQuestion question={presentation.shownQuestion} wordsOf={wordsOf} />;
  return results ? <PollResults poll={results} wordsOf={wordsOf} /> : children;
}

const hasShownResults = ({ state, results }: Poll): boolean => state === "SHOWN" && results !== null;

interface WithWords {
  readonly wordsOf: HallWords;
}

/** In several languages, long words can need more than the screen. They then continue on further pages. */
function Fitted({
  written,
  wordsOf,
  children,
}: WithWords & { readonly written: Written; readonly children: ReactNode }) {
  const all = useHallLanguages().map((language) => wordsOf(written, language));
  const { box, page, pages } = usePagination(JSON.stringify(all));
  return (
    <>
      <div className="hall-paged">
        <div ref={box} className="hall-text-columns hall-item hall-asked">
          {children}
        </div>
      </div>
      <PageNumber page={page} pages={pages} />
    </>
  );
}

function ShownQuestion({ question, wordsOf }: WithWords & { readonly question: Question }) {
  const { id, locale, text } = question;
  return (
    <Fitted written={{ id, locale, texts: [text] }} wordsOf={wordsOf}>
      <p className="hall-label">{t("presentation.questions")}</p>
      <p className="hall-headline">
        <Multilingual text={(language) => wordsOf({ id, locale, texts: [text] }, language)[0]!.text} />
      </p>
      {question.author && (
        <p className="hall-label" dir="auto">
          {question.author.displayName}
        </p>
      )}
    </Fitted>
  );
}

function Title({ presentation }: { readonly presentation: Presentation }) {
  return (
    <div className="hall-item">
      <p className="hall-label">{enumLabel("presentationForm", presentation.form)}</p>
      <p className="hall-headline" dir="auto">
        {presentation.agendaItem.title}
      </p>
      <ul>
        {presentation.speakers.map(({ id, name, office }) => (
          <li key={id} dir="auto">
            {office ? `${name} · ${office}` : name}
          </li>
        ))}
      </ul>
      {presentation.isTakingQuestions && <p className="hall-label">{t("presentation.hall.ask")}</p>}
    </div>
  );
}

function OpenPoll({ poll, count, wordsOf }: WithWords & { readonly poll: Poll; readonly count: number }) {
  const pollIn = (language: HallLanguage): Poll => inWords(poll, wordsOf(writtenPoll(poll), language));
  return (
    <Fitted written={writtenPoll(poll)} wordsOf={wordsOf}>
      <p className="hall-label">
        {t("presentation.hall.answer")} · {t("presentation.poll.answers", { count })}
      </p>
      <p className="hall-headline">
        <Multilingual text={(language) => pollIn(language).question} />
      </p>
      <ul>
        {poll.options.map((option, index) => (
          <li key={option}>
            <Multilingual text={(language) => pollIn(language).options[index]!} />
          </li>
        ))}
      </ul>
    </Fitted>
  );
}

function PollResults({ poll, wordsOf }: WithWords & { readonly poll: Poll }) {
  const pollIn = (language: HallLanguage): Poll => inWords(poll, wordsOf(writtenPoll(poll), language));
  const results = poll.results ?? [];
  const total = Math.max(1, poll.answerCount ?? 0);
  return (
    <Fitted written={writtenPoll(poll)} wordsOf={wordsOf}>
      <p className="hall-label">{t("presentation.poll.answers", { count: poll.answerCount ?? 0 })}</p>
      <p className="hall-headline">
        <Multilingual text={(language) => pollIn(language).question} />
      </p>
      <ul className="hall-results">
        {results.map(({ label, count }, index) => (
          <li key={label}>
            <Multilingual text={(language) => pollIn(language).results![index]!.label} />
            <span className="hall-bar" aria-hidden="true">
              <i style={{ inlineSize: `${(count / total) * 100}%` }} />
            </span>
            <span className="number">{number(count)}</span>
          </li>
        ))}
      </ul>
    </Fitted>
  );
}
