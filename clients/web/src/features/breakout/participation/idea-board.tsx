import { type RefObject, useId, useState } from "react";
import { t } from "../../../messages/messages.js";
import type { Breakout } from "../state/breakout-state.js";
import { type Group, type Order, ORDERS } from "../state/idea-groups.js";
import { IdeaList } from "./idea-list.js";
import { TopicLabel, TopicTitle } from "./idea-parts.js";
import type { Participant } from "../state/participant.js";
import type { SteadyGroups } from "../state/use-steady-groups.js";

/** How many ideas of a topic are drawn at first. */
const OF_TOPIC = 3;

/** It is kept when a tab or a ballot replaces the breakout. */
let chosenOrder: Order = "newest";

/** Returns the order in which the user reads the ideas. A laptop has room for the topics. */
export function useOrder(isWide: boolean): readonly [Order, (order: Order) => void] {
  const [order, setOrder] = useState(chosenOrder);
  return [isWide ? "topic" : order, (next) => setOrder((chosenOrder = next))];
}

interface ToolsProps {
  readonly steady: SteadyGroups;
  readonly section: RefObject<HTMLElement | null>;
  readonly order: Order;
  /** Null if the order is fixed. */
  readonly setOrder: ((order: Order) => void) | null;
}

/** The order, and the button for what waits. The row keeps its height, so nothing moves when the button appears. */
export function IdeaTools({ steady: { waiting, showWaiting }, section, order, setOrder }: ToolsProps) {
  const toTop = (): void => section.current?.scrollIntoView({ block: "start" });
  const show = (): void => {
    showWaiting();
    section.current?.querySelector("h2")?.focus({ preventScroll: true });
    toTop();
  };
  return (
    <p className="idea-tools">
      {setOrder && (
        <select
          aria-label={t("breakout.order")}
          value={order}
          onChange={({ target }) => (setOrder(target.value as Order), toTop())}
        >
          {ORDERS.map((one) => (
            <option key={one} value={one}>
              {t(`breakout.order.${one}`)}
            </option>
          ))}
        </select>
      )}
      {waiting !== null && (
        <button type="button" className="button is-small" onClick={show}>
          {typeof waiting === "number"
            ? t("breakout.waiting", { count: waiting })
            : t(waiting === "shown" ? "breakout.shownByChair" : "breakout.sortAgain")}
        </button>
      )}
    </p>
  );
}

interface GroupsProps {
  readonly participant: Participant;
  readonly groups: readonly Group[];
}

/** All ideas in one list, or a card for each topic. */
export function IdeaGroups({ participant, groups }: GroupsProps) {
  const hasTopics = groups.some(({ topic }) => topic);
  const all = groups[0]!.ideas;
  return (
    <div className="idea-groups" data-topics={hasTopics || undefined}>
      {hasTopics ? (
        groups.map((group, index) => (
          <GroupCard key={group.topic?.id ?? groups.length - index} participant={participant} group={group} />
        ))
      ) : (
        <IdeaList participant={participant} ideas={all} label={t("breakout.ideas")} />
      )}
      {!hasTopics && all.length === 0 && (
        <p className="quiet">{t(participant.mayPost ? "breakout.beFirst" : "breakout.noIdeas")}</p>
      )}
    </div>
  );
}

export function GroupCard({ participant, group }: { readonly participant: Participant; readonly group: Group }) {
  const { topic, ideas } = group;
  const heading = useId();
  if (!topic && ideas.length === 0) return null;
  return (
    <div className="idea-group" role="group" aria-labelledby={heading}>
      <div className="idea-group-head">
        <h3 id={heading}>{topic ? <TopicTitle topic={topic} /> : t("board.notGroupedYet")}</h3>
        <span className="small quiet">{t("breakout.ideaCount", { count: ideas.length })}</span>
        {topic && <TopicLabel topic={topic} />}
      </div>
      <IdeaList participant={participant} ideas={ideas} first={OF_TOPIC} />
    </div>
  );
}

/** The idea that the chair shows on all screens, or the topic with its ideas, oldest first so that they keep their places. */
export function ShownCard({ participant, shown }: { participant: Participant; shown: Breakout["shown"] }) {
  const { breakout } = participant;
  const heading = useId();
  const idea = shown && breakout.ideas.get(shown.id);
  const topic = breakout.topics.find(({ id }) => id === shown?.id);
  if (!idea && !topic) return null;
  return (
    <section className="shown-by-chair" aria-labelledby={heading} data-kind={shown!.kind}>
      <p id={heading}>{t("breakout.shownByChair")}</p>
      {topic && (
        <h3>
          <TopicTitle topic={topic} />
        </h3>
      )}
      {topic && <TopicLabel topic={topic} />}
      <IdeaList
        key={shown!.id}
        participant={participant}
        ideas={idea ? [idea] : [...breakout.ideas.values()].filter((one) => one.topic?.id === topic!.id)}
        first={OF_TOPIC}
        isCopy
      />
    </section>
  );
}
