import { t } from "../../messages/messages.js";
import { titleOf } from "../../parts/topic-title.js";
import { ActionMenu } from "../chair/action-menu.js";
import { useTopicActions } from "./board-actions.js";
import { useBoard } from "./board-context.js";
import { BoardList } from "./board-list.js";
import type { Topic } from "./breakout-state.js";
import { TopicLabel, TopicTitle } from "./idea-parts.js";
import { TitleField } from "./title-field.js";

export function TopicCard({ topic }: { readonly topic: Topic }) {
  const { mayGroup, namedTopicId } = useBoard();
  const actionsOf = useTopicActions();
  const heading = (
    <div className="topic-heading">
      <h2>
        <TopicTitle topic={topic} />
      </h2>
      <TopicLabel topic={topic} />
    </div>
  );
  return (
    <BoardList
      topic={topic}
      label={titleOf(topic)}
      title={namedTopicId === topic.id ? <TitleField topic={topic} /> : heading}
      menu={<ActionMenu subject={titleOf(topic)} actions={actionsOf(topic)} />}
      empty={t(mayGroup ? "board.emptyTopic" : "breakout.noIdeas")}
    />
  );
}
