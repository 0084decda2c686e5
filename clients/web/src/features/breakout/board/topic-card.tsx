import { t } from "../../../messages/messages.js";
import { shortTitleOf } from "../../../parts/round-table/topic-title.js";
import { ActionMenu } from "../../chair/action-menu.js";
import { useTopicActions } from "./board-actions.js";
import { useBoard } from "./board-context.js";
import { BoardList } from "./board-list.js";
import type { Topic } from "../state/breakout-state.js";
import { TopicLabel, TopicTitle } from "../participation/idea-parts.js";

export function TopicCard({ topic }: { readonly topic: Topic }) {
  const { mayGroup, breakout } = useBoard();
  const actionsOf = useTopicActions();
  const isRepeatedBelow = breakout.ideas.get(topic.ideaId ?? "")?.topic?.id === topic.id;
  const heading = (
    <div className="topic-heading" data-cut={isRepeatedBelow || undefined}>
      <h2>
        <TopicTitle topic={topic} />
      </h2>
      {!isRepeatedBelow && <TopicLabel topic={topic} />}
    </div>
  );
  return (
    <BoardList
      topic={topic}
      label={shortTitleOf(topic)}
      title={heading}
      menu={<ActionMenu subject={shortTitleOf(topic)} actions={actionsOf(topic)} />}
      empty={t(mayGroup ? "board.emptyTopic" : "breakout.noIdeas")}
    />
  );
}
