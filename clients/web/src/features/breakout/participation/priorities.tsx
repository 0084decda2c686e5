import { type FormEvent, useMemo, useState } from "react";
import { BreakoutNamePrioritiesDocument } from "../../../api/generated/breakout.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Icon } from "../../../parts/icon.js";
import { Problem } from "../../../parts/problem.js";
import { type Idea, ideasByTopic, type Ranking, type Topic } from "../state/breakout-state.js";
import { titleOf } from "../../../parts/round-table/topic-title.js";
import { isLoneIdea } from "../state/idea-groups.js";
import { IdeaText, Stressed, TopicLabel } from "./idea-parts.js";
import type { Participant } from "../state/participant.js";
import { useAuthors } from "../state/use-authors.js";
import { useFoldedTitle } from "./use-folded-title.js";
import { useTicks } from "../state/use-ticks.js";

/** How many ideas of a topic are drawn at first, and how many more on request. */
const PORTION = 10;

interface PrioritiesProps {
  readonly participant: Participant;
  readonly ranking: Ranking;
  /** Stands between the topics and the button. */
  readonly children: React.ReactNode;
}

/** The topics to choose from. The choice is sent as a whole, and can be changed until the ranking closes. */
export function Priorities({ participant, ranking, children }: PrioritiesProps) {
  const { breakout, name, isCountedElsewhere } = participant;
  const mayRank = participant.mayRank && !isCountedElsewhere;
  const whyNot = isCountedElsewhere ? "breakout.rank.countedElsewhere" : "breakout.rank.notYou";
  const groups = useMemo(() => ideasByTopic(breakout), [breakout]);
  const authorOf = useAuthors(participant.seats, breakout.ideas);
  const { chosen, status, problem, toggle, submit, isSent, isBusy, label } = useChoice(participant, ranking);
  return (
    <form className="priorities" onSubmit={submit}>
      <fieldset>
        <legend className="unseen">{t("breakout.rank.legend", { name, max: ranking.priorityCount })}</legend>
        {breakout.topics.map((topic) => (
          <TopicChoice
            key={topic.id}
            topic={topic}
            ideas={groups.get(topic.id)!}
            authorOf={authorOf}
            isChosen={chosen.includes(topic.id)}
            toggle={mayRank ? () => toggle(topic.id) : null}
          />
        ))}
      </fieldset>
      {children}
      <div className="breakout-bottom">
        <p className="small quiet" role="status">
          <Stressed text={mayRank ? status : t(whyNot)} />
          <br />
          {mayRank && t("breakout.rank.untilClose")}
        </p>
        <Problem message={problem} />
        {mayRank && (
          <button type="submit" className={isSent ? "button is-wide" : "button is-main is-wide"} aria-disabled={isBusy}>
            {isSent && <Icon name="check" />}
            {label}
          </button>
        )}
      </div>
    </form>
  );
}

function useChoice({ breakout, sendAnswer }: Participant, { id: rankingId, priorityCount: max }: Ranking) {
  const send = useAction(BreakoutNamePrioritiesDocument);
  const [refusal, setRefusal] = useState<string | null>(null);
  const { answer, draft, chosen, isSent, isEarlier, loss } = useTicks(breakout, rankingId);
  // An earlier ranking may have allowed more.
  const tooMany = chosen.length > max ? t("breakout.rank.fewer", { max }) : null;
  const toggle = (id: string): boolean => {
    const next = chosen.includes(id) ? chosen.filter((one) => one !== id) : [...chosen, id];
    const isRefused = next.length > max && next.includes(id);
    setRefusal(isRefused ? t("breakout.rank.tooMany", { max }) : null);
    if (!isRefused) draft.write(next.join(" "));
    return !isRefused && next.includes(id);
  };
  const submit = async (): Promise<void> => {
    setRefusal(chosen.length === 0 ? t("breakout.rank.none") : null);
    const expectedTopicIds = answer ? answer.topicIds && [...answer.topicIds] : [];
    const mutate = async (): Promise<boolean> =>
      (await send.run({ input: { rankingId, topicIds: chosen, expectedTopicIds } }))?.kind === "done";
    if (chosen.length > 0 && !tooMany && (await sendAnswer(rankingId, chosen, mutate))) draft.remove();
  };
  const isColleagues =
    (answer?.topicIds === null || (answer?.isColleagues && answer.topicIds.length > 0)) && !send.isBusy;
  const own = breakout.hidesNames ? "breakout.rank.sentHidden" : "breakout.rank.sent";
  const sent = isColleagues ? "breakout.rank.colleagueSent" : own;
  const unsent = isColleagues ? "breakout.rank.colleague" : "breakout.rank.notSent";
  const button = isEarlier ? "breakout.rank.confirm" : "breakout.rank.send";
  return {
    chosen,
    isSent,
    isBusy: send.isBusy,
    label: t(isSent ? "breakout.rank.recorded" : button, { count: chosen.length }),
    status: t(isSent ? sent : isEarlier ? "breakout.rank.earlier" : unsent, { count: chosen.length, max }),
    problem: refusal ?? send.problem ?? tooMany ?? (loss && t(loss)),
    toggle,
    submit: (event: FormEvent): void => {
      event.preventDefault();
      void submit();
    },
  };
}

interface TopicChoiceProps {
  readonly topic: Topic;
  readonly ideas: readonly Idea[];
  readonly authorOf: (idea: Idea) => string | undefined;
  readonly isChosen: boolean;
  /** Returns whether the topic is chosen now. Null if the user only reads. */
  readonly toggle: (() => boolean) | null;
}

function TopicChoice({ topic, ideas, authorOf, isChosen, toggle }: TopicChoiceProps) {
  const [limit, setLimit] = useState(0);
  const { title, unfold } = useFoldedTitle(topic);
  const count = t("breakout.ideaCount", { count: ideas.length });
  const onChange = ({ currentTarget }: React.ChangeEvent<HTMLInputElement>): void => {
    // After a second refusal nothing is drawn, so nothing else would take the tick away.
    currentTarget.checked = toggle!();
  };
  return (
    <div className="pick" data-chosen={isChosen || undefined}>
      <label>
        <input type="checkbox" checked={isChosen} disabled={!toggle} onChange={onChange} />
        {title}
      </label>
      {ideas.length > 0 && !isLoneIdea(topic, ideas) && (
        <button
          type="button"
          className="button is-plain"
          aria-expanded={limit > 0}
          aria-label={`${count}: ${titleOf(topic)}`}
          onClick={() => setLimit(limit > 0 ? 0 : PORTION)}
        >
          {count} <Icon name="down" />
        </button>
      )}
      {unfold}
      <TopicLabel topic={topic} />
      {limit > 0 && (
        <ul>
          {ideas.slice(0, limit).map((idea) => (
            <li key={idea.id} className="idea">
              <IdeaText idea={idea} author={authorOf(idea)} />
            </li>
          ))}
          {ideas.length > limit && (
            <li>
              <button type="button" className="button is-plain" onClick={() => setLimit(limit + PORTION)}>
                {t("breakout.showMore", { count: Math.min(PORTION, ideas.length - limit) })}
              </button>
            </li>
          )}
        </ul>
      )}
    </div>
  );
}
