import type { ComponentType } from "react";
import { t } from "../../messages/messages.js";
import { useDialogs } from "../../parts/dialog.js";
import { Menu } from "../../parts/menu.js";
import { useBoard } from "./board-context.js";
import { BoardList } from "./board-list.js";
import type { Topic } from "./breakout-state.js";
import { titleOf } from "../../parts/topic-title.js";
import { BreakoutIcon, TopicLabel, TopicTitle } from "./idea-parts.js";
import { TitleField } from "./title-field.js";
import { DeleteDialog, MergeDialog, RenameDialog, SplitDialog, type TopicDialogProps } from "./topic-dialogs.js";
import { useShowing } from "./use-showing.js";

export function TopicCard({ topic }: { readonly topic: Topic }) {
  const { mayGroup, namedTopicId } = useBoard();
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
      menu={mayGroup && <TopicMenu topic={topic} />}
      empty={t(mayGroup ? "board.emptyTopic" : "breakout.noIdeas")}
    />
  );
}

function TopicMenu({ topic }: { readonly topic: Topic }) {
  const { breakout, groups, mayLead } = useBoard();
  const showing = useShowing().choiceFor({ kind: "TOPIC", id: topic.id });
  const openDialog = useDialogs();
  const opening = (TopicDialog: ComponentType<TopicDialogProps>) => () =>
    openDialog((close) => <TopicDialog topic={topic} onClose={close} />);
  const choice = (label: string, run: () => unknown) => (
    <button
      type="button"
      className="button is-plain"
      onClick={({ currentTarget }) => {
        // This button is about to be hidden, so it can neither keep the focus nor get it back from a dialog.
        currentTarget.closest("details")?.querySelector("summary")?.focus();
        void run();
      }}
    >
      {label}
    </button>
  );
  const label = (
    <>
      <BreakoutIcon name="more" />
      <span className="unseen">{t("board.topicMenu", { topic: titleOf(topic) })}</span>
    </>
  );
  return (
    <Menu label={label}>
      {choice(t("board.rename.open"), opening(RenameDialog))}
      {breakout.topics.length > 1 && choice(t("board.merge.open"), opening(MergeDialog))}
      {groups.get(topic.id)!.length > 1 && choice(t("board.split.open"), opening(SplitDialog))}
      {mayLead && choice(showing.label, showing.run)}
      {choice(t("board.delete.open"), opening(DeleteDialog))}
    </Menu>
  );
}
