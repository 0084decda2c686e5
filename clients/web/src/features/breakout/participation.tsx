import { type ReactNode, useEffect, useId, useRef, useState } from "react";
import { locale, t } from "../../messages/messages.js";
import { announce } from "../../parts/announcer.js";
import { useIsWriting } from "../../parts/use-draft.js";
import { expectedAnswers, type Ranking, type Topic } from "./breakout-state.js";
import { ideaDraft } from "./draft-names.js";
import { IdeaList, NewIdea } from "./idea-list.js";
import { Stressed } from "./idea-parts.js";
import { LinkedIdea } from "./linked-idea.js";
import type { Participant } from "./participant.js";
import { Priorities } from "./priorities.js";
import { RankingResult } from "./ranking-result.js";
import { UnsentIdeas, UnsentTicks } from "./unsent.js";

interface ParticipationProps {
  readonly participant: Participant;
  /** What can be done with a topic of the result. */
  readonly actionFor?: ((topic: Topic) => ReactNode) | undefined;
}

/** What the breakout asks of a delegation now: ideas, or priorities. After the ranking, its result. */
export function Participation({ participant, actionFor }: ParticipationProps) {
  const { breakout, item, seats, name, mayPost } = participant;
  const heading = useId();
  // The ranking of an item that was put off stays open, but nobody can answer it.
  const latest = breakout.isOpen || breakout.ranking?.result ? breakout.ranking : null;
  const { showsIdeas, toggle, section } = useView(breakout.id, latest);
  const ranking = showsIdeas ? null : latest;
  const question = breakout.question[locale()] ?? item.title;
  const asked = ranking?.isOpen && t("breakout.rank.question", { count: ranking.priorityCount, name });
  const other = latest?.isOpen ? "breakout.toPriorities" : "breakout.toResult";
  const switchView = latest && (
    <button type="button" className={showsIdeas ? "button" : "button is-plain"} onClick={toggle}>
      {t(showsIdeas ? other : "breakout.toIdeas")}
    </button>
  );
  const figures = ranking
    ? t("breakout.answered", { count: ranking.answerCount, of: expectedAnswers(ranking, seats) })
    : breakout.ideas.size > 0 && t("breakout.newestFirst", { count: breakout.ideas.size });
  return (
    <section className="participation" aria-labelledby={heading} ref={section}>
      <LinkedIdea participant={participant} />
      <UnsentIdeas participant={participant} />
      <p className="participation-above">
        <span>{t("breakout.item", { number: item.position })}</span>
        <span>{figures && <Stressed text={figures} />}</span>
      </p>
      <h2 id={heading} tabIndex={-1} dir="auto">
        {asked || (ranking ? t("breakout.result.title") : question)}
      </h2>
      {ranking?.isOpen && (
        <Priorities participant={participant} ranking={ranking} key={ranking.id}>
          {switchView}
        </Priorities>
      )}
      {ranking && !ranking.isOpen && (
        <>
          <p className="quiet">
            <bdi>{question}</bdi>
          </p>
          <UnsentTicks breakout={breakout} rankingId={ranking.id} />
          <RankingResult ranking={ranking} actionFor={actionFor} />
          {ranking.isReported && <p className="small quiet">{t("breakout.result.reported")}</p>}
        </>
      )}
      {!ranking?.isOpen && switchView}
      {!ranking && <IdeaList participant={participant} />}
      {!ranking && mayPost && <NewIdea participant={participant} />}
    </section>
  );
}

/** Follows the ranking as it opens and closes, unless the user is writing an idea. */
function useView(id: string, ranking: Ranking | null) {
  const isWriting = useIsWriting();
  const section = useRef<HTMLElement>(null);
  const step = ranking && `${ranking.id} ${ranking.isOpen}`;
  const [view, setView] = useState({ step, showsIdeas: !step });
  const showsIdeas = !step || (view.showsIdeas && (view.step === step || isWriting(ideaDraft(id))));
  const isOpen = ranking?.isOpen;
  useEffect(() => {
    if (view.step === step) return;
    setView({ step, showsIdeas });
    announce("say-politely", t(isOpen ? "breakout.rank.opened" : "breakout.rank.closed"));
    if (!showsIdeas) section.current?.scrollIntoView({ block: "start" });
  }, [view.step, step, showsIdeas, isOpen]);
  const toggle = (): void => {
    setView({ step, showsIdeas: !showsIdeas });
    section.current?.querySelector("h2")?.focus();
  };
  return { showsIdeas, toggle, section };
}
