import "./presentation.css";
import { useState } from "react";
import { useFeed } from "../../parts/app-context.js";
import { Icon } from "../../parts/icon.js";
import { Loading } from "../../parts/frame/loading.js";
import { LONG_SPREAD } from "../../live/round-table-feed.js";
import { t } from "../../messages/messages.js";
import { TranslationScope } from "../translation/scope.js";
import { About } from "./about.js";
import { PollCard } from "./poll-card.js";
import { PollControls } from "./poll-controls.js";
import { Questions } from "./questions.js";
import { useAnswerCounts } from "./use-answer-counts.js";
import { type Presentation, usePresentation } from "./use-presentation.js";

interface AudienceProps {
  readonly id: string;
  /** Whether a breakout or drafting needs the room. All but the open polls is then behind a button. */
  readonly mayFold?: boolean;
}

/** A presentation for the people who listen: open polls first, then questions from the floor. */
export function AudiencePresentation({ id, mayFold = false }: AudienceProps) {
  const [isUnfolded, unfold] = useState(false);
  const { presentation, error, refetch, change } = usePresentation(id, LONG_SPREAD, useFeed());
  const answerCountOf = useAnswerCounts(presentation);
  if (!presentation) return <Loading error={error} retry={refetch} />;
  const isOpen = ({ state }: { readonly state: string }): boolean => state === "OPEN";
  const cards = (polls: Presentation["polls"]) =>
    polls.map((poll) => <PollCard key={poll.id} poll={poll} answerCount={answerCountOf(poll)} change={change} />);
  return (
    <TranslationScope of={{ agendaItemId: presentation.agendaItem.id }}>
      <div className="presentation stack">
        {cards(presentation.polls.filter(isOpen))}
        {mayFold && (
          <button
            type="button"
            className="button is-small presentation-fold"
            aria-expanded={isUnfolded}
            onClick={() => unfold(!isUnfolded)}
          >
            {t("presentation.andQuestions")} <Icon name="down" />
          </button>
        )}
        {/* It does not fold under the hands of somebody who writes a question. */}
        <div className="stack" hidden={mayFold && !isUnfolded} onInput={() => unfold(true)}>
          <section className="panel stack" aria-label={t("presentation.about")}>
            <About presentation={presentation} title={presentation.agendaItem.title} />
          </section>
          {cards(presentation.polls.filter((poll) => !isOpen(poll)))}
          {presentation.mayRun && <PollControls presentation={presentation} />}
          <Questions presentation={presentation} refetch={refetch} change={change} />
        </div>
      </div>
    </TranslationScope>
  );
}
