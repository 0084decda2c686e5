import { type FormEvent, useMemo, useState } from "react";
import { BreakoutNamePrioritiesDocument } from "../../api/generated/breakout.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { useDraft } from "../../parts/use-draft.js";
import { type Idea, ideasByTopic, type Ranking, type Topic, withOwnAnswer } from "./breakout-state.js";
import { IdeaText, Stressed, titleOf, TopicTitle } from "./idea-parts.js";
import { authorsAmong, type Participant } from "./participant.js";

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
  const { breakout, seats, name, mayRank } = participant;
  const groups = useMemo(() => ideasByTopic(breakout), [breakout]);
  const authorOf = useMemo(() => authorsAmong(seats), [seats]);
  const { chosen, status, problem, toggle, submit, isSent, isBusy } = useChoice(participant, ranking);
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
          <Stressed text={mayRank ? status : t("breakout.rank.notYou")} />
          <br />
          {mayRank && t("breakout.rank.untilClose")}
        </p>
        <Problem message={problem} />
        {mayRank && (
          <button type="submit" className={isSent ? "button is-wide" : "button is-main is-wide"} aria-disabled={isBusy}>
            {isSent && <Icon name="check" />}
            {isSent ? t("breakout.rank.recorded") : t("breakout.rank.send", { count: chosen.length })}
          </button>
        )}
      </div>
    </form>
  );
}

function useChoice({ breakout, change }: Participant, { id: rankingId, priorityCount: max }: Ranking) {
  const send = useAction(BreakoutNamePrioritiesDocument);
  const [refusal, setRefusal] = useState<string | null>(null);
  const answer = breakout.answer?.rankingId === rankingId ? breakout.answer : null;
  const sent = answer?.topicIds ?? [];
  const draft = useDraft(`priorities ${rankingId}`, sent.join(" "));
  // A topic that was merged or deleted meanwhile is no longer chosen.
  const chosen = draft.text.split(" ").filter((id) => breakout.topics.some((topic) => topic.id === id));
  const isSent = chosen.length > 0 && chosen.length === sent.length && chosen.every((id) => sent.includes(id));
  const toggle = (id: string): boolean => {
    const next = chosen.includes(id) ? chosen.filter((one) => one !== id) : [...chosen, id];
    setRefusal(next.length > max ? t("breakout.rank.tooMany", { max }) : null);
    if (next.length <= max) draft.write(next.join(" "));
    return next.length <= max && next.includes(id);
  };
  const submit = async (): Promise<void> => {
    setRefusal(chosen.length === 0 ? t("breakout.rank.none") : null);
    if (chosen.length === 0 || (await send.run({ input: { rankingId, topicIds: chosen } }))?.kind !== "done") return;
    change(withOwnAnswer(rankingId, chosen));
    draft.remove();
  };
  const isColleagues = answer?.topicIds === null && !send.isBusy;
  const unsent = isColleagues ? "breakout.rank.colleague" : "breakout.rank.notSent";
  return {
    chosen,
    isSent,
    isBusy: send.isBusy,
    status: t(isSent ? "breakout.rank.sent" : unsent, { count: chosen.length, max }),
    problem: refusal ?? send.problem,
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
  const count = t("breakout.ideaCount", { count: ideas.length });
  const onChange = ({ currentTarget }: React.ChangeEvent<HTMLInputElement>): void => {
    // After a second refusal nothing is drawn, so nothing else would take the tick away.
    currentTarget.checked = toggle!();
  };
  return (
    <div className="pick" data-chosen={isChosen || undefined}>
      <label>
        <input type="checkbox" checked={isChosen} disabled={!toggle} onChange={onChange} />
        <span>
          <TopicTitle topic={topic} />
        </span>
      </label>
      {ideas.length > 0 && (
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
