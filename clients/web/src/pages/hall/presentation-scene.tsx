import "./presentation-scene.css";
import { enumLabel } from "../../parts/action.js";
import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useAnswerCounts } from "../../features/presentation/use-answer-counts.js";
import { type Poll, type Presentation, usePresentation } from "../../features/presentation/use-presentation.js";
import type { HallRoundTable } from "../../features/hall/types.js";
import { SpeakerScene } from "./speaker-scene.js";

interface PresentationSceneProps {
  readonly id: string;
  readonly roundTable: HallRoundTable;
}

/** What the hall looks at: an open poll, the question that is answered, the speaker, the last results, or the title. */
export default function PresentationScene({ id, roundTable }: PresentationSceneProps) {
  const { presentation } = usePresentation(id);
  const answerCountOf = useAnswerCounts(presentation);
  if (!presentation) return null;
  const { polls, shownQuestion } = presentation;
  const open = polls.findLast(({ state }) => state === "OPEN");
  if (open) return <OpenPoll poll={open} count={answerCountOf(open) ?? 0} />;
  if (shownQuestion)
    return (
      <div className="hall-item hall-question">
        <p className="hall-label">{t("presentation.questions")}</p>
        <p className="hall-headline" dir="auto">
          {shownQuestion.text}
        </p>
        {shownQuestion.author && (
          <p className="hall-label" dir="auto">
            {shownQuestion.author.displayName}
          </p>
        )}
      </div>
    );
  if (roundTable.speaker) return <SpeakerScene roundTable={roundTable} />;
  const shown = polls.findLast(({ state, results }) => state === "SHOWN" && results !== null);
  return shown ? <PollResults poll={shown} /> : <Title presentation={presentation} />;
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

function OpenPoll({ poll, count }: { readonly poll: Poll; readonly count: number }) {
  return (
    <div className="hall-item">
      <p className="hall-label">
        {t("presentation.hall.answer")} · {t("presentation.poll.answers", { count })}
      </p>
      <p className="hall-headline" dir="auto">
        {poll.question}
      </p>
      <ul>
        {poll.options.map((option) => (
          <li key={option} dir="auto">
            {option}
          </li>
        ))}
      </ul>
    </div>
  );
}

function PollResults({ poll }: { readonly poll: Poll }) {
  const results = poll.results ?? [];
  const total = Math.max(1, poll.answerCount ?? 0);
  return (
    <div className="hall-item">
      <p className="hall-label">{t("presentation.poll.answers", { count: poll.answerCount ?? 0 })}</p>
      <p className="hall-headline" dir="auto">
        {poll.question}
      </p>
      <ul className="hall-results">
        {results.map(({ label, count }) => (
          <li key={label}>
            <bdi>{label}</bdi>
            <span className="hall-bar" aria-hidden="true">
              <i style={{ inlineSize: `${(count / total) * 100}%` }} />
            </span>
            <span className="number">{number(count)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}
