import { type FormEvent, useEffect, useMemo, useState } from "react";
import { BreakoutNamePrioritiesDocument } from "../../api/generated/breakout.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { useDraft } from "../../parts/use-draft.js";
import {
  type Answer,
  type Breakout,
  followMerges,
  type Idea,
  ideasByTopic,
  isSameChoice,
  type Ranking,
  type Topic,
} from "./breakout-state.js";
import { titleOf } from "../../parts/topic-title.js";
import { IdeaText, Stressed, TopicTitle } from "./idea-parts.js";
import type { Participant } from "./participant.js";
import { useAuthors } from "./use-authors.js";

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
  const authorOf = useAuthors(seats, breakout.ideas);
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

function useChoice({ breakout, sendAnswer }: Participant, { id: rankingId, priorityCount: max }: Ranking) {
  const send = useAction(BreakoutNamePrioritiesDocument);
  const [refusal, setRefusal] = useState<string | null>(null);
  const answer = breakout.answer?.rankingId === rankingId ? breakout.answer : null;
  const { draft, chosen, isSent, loss } = useTicks(breakout, rankingId, answer);
  const toggle = (id: string): boolean => {
    const next = chosen.includes(id) ? chosen.filter((one) => one !== id) : [...chosen, id];
    setRefusal(next.length > max ? t("breakout.rank.tooMany", { max }) : null);
    if (next.length <= max) draft.write(next.join(" "));
    return next.length <= max && next.includes(id);
  };
  const submit = async (): Promise<void> => {
    setRefusal(chosen.length === 0 ? t("breakout.rank.none") : null);
    const mutate = async (): Promise<boolean> =>
      (await send.run({ input: { rankingId, topicIds: chosen } }))?.kind === "done";
    if (chosen.length > 0 && (await sendAnswer(rankingId, chosen, mutate))) draft.remove();
  };
  const isColleagues = (answer?.topicIds === null || answer?.isColleagues) && !send.isBusy;
  const own = breakout.hidesNames ? "breakout.rank.sentHidden" : "breakout.rank.sent";
  const sent = isColleagues ? "breakout.rank.colleagueSent" : own;
  const unsent = isColleagues ? "breakout.rank.colleague" : "breakout.rank.notSent";
  return {
    chosen,
    isSent,
    isBusy: send.isBusy,
    status: t(isSent ? sent : unsent, { count: chosen.length, max }),
    problem: refusal ?? send.problem ?? (loss && t(loss)),
    toggle,
    submit: (event: FormEvent): void => {
      event.preventDefault();
      void submit();
    },
  };
}

/** The ticked topics: those of the draft, or else those of the answer. A tick follows its topic through merges. */
function useTicks(breakout: Breakout, rankingId: string, answer: Answer | null) {
  const sent = answer?.topicIds ?? [];
  const draft = useDraft(`priorities ${rankingId}`, sent.join(" "));
  const ticked = followMerges(breakout, draft.text.split(" ").filter(Boolean));
  const chosen = ticked.filter((id) => breakout.topics.some((topic) => topic.id === id));
  useEffect(() => {
    if (draft.key === "") return;
    // A draft that says the same as the answer would hide a later answer of a colleague.
    if (isSameChoice(ticked, sent)) draft.remove();
    // Only events tell of merges, so after a reload the draft could not follow them.
    else if (ticked.join(" ") !== draft.text) draft.write(ticked.join(" "));
  });
  const lost = draft.key === "" ? [] : ticked.filter((id) => !chosen.includes(id));
  const isDeleted = draft.key === "" ? answer?.hasLostTopic : lost.some((id) => breakout.removed.has(id));
  const gone = lost.length > 0 ? ("breakout.rank.topicGone" as const) : null;
  return {
    draft,
    chosen,
    isSent: chosen.length > 0 && isSameChoice(chosen, sent),
    loss: isDeleted ? ("breakout.rank.topicDeleted" as const) : gone,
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
