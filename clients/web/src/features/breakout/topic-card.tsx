import { type ComponentType, useLayoutEffect, useRef, useState } from "react";
import { BoardRenameIdeaTopicDocument } from "../../api/generated/breakout-board.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { useDialogs } from "../../parts/dialog.js";
import { Menu } from "../../parts/menu.js";
import { Problem } from "../../parts/problem.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { writingLanguage } from "../chair/writing-language.js";
import { useBoard } from "./board-context.js";
import { BoardList } from "./board-list.js";
import type { Topic } from "./breakout-state.js";
import { titleOf } from "../../parts/topic-title.js";
import { BreakoutIcon, TopicTitle } from "./idea-parts.js";
import { DeleteDialog, MergeDialog, RenameDialog, SplitDialog, type TopicDialogProps } from "./topic-dialogs.js";
import { useShowing } from "./use-showing.js";

export function TopicCard({ topic }: { readonly topic: Topic }) {
  const { mayGroup, namedTopicId } = useBoard();
  const heading = (
    <h2>
      <TopicTitle topic={topic} />
    </h2>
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

/** The title of a new topic. Enter or leaving the field saves it, and Escape keeps the number. */
function TitleField({ topic }: { readonly topic: Topic }) {
  const { nameTopic } = useBoard();
  const { roundTable } = useRoundTable();
  const rename = useAction(BoardRenameIdeaTopicDocument);
  const [title, setTitle] = useState(titleOf(topic));
  const field = useRef<HTMLInputElement>(null);
  const isLeft = useRef(false);
  /** Where the user was, usually the next idea to group. */
  const [origin] = useState(document.activeElement as HTMLElement | null);
  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, []);
  const leave = (): void => {
    isLeft.current = true;
    const mayReturn = origin?.isConnected && origin !== document.body;
    const next = mayReturn ? origin : field.current?.closest("header")?.querySelector("summary");
    if (document.activeElement === field.current) next?.focus();
    nameTopic((id) => (id === topic.id ? null : id));
  };
  const save = async (): Promise<void> => {
    const input = { topicId: topic.id, title: title.trim(), locale: writingLanguage(roundTable) };
    const isUnchanged = input.title === "" || input.title === titleOf(topic);
    if (!isLeft.current && (isUnchanged || (await rename.run({ input }))?.kind === "done")) leave();
  };
  return (
    <form className="topic-title" onSubmit={(event) => (event.preventDefault(), void save())}>
      <input
        ref={field}
        dir="auto"
        aria-label={t("board.split.name")}
        value={title}
        onChange={({ target }) => setTitle(target.value)}
        onBlur={() => void save()}
        onKeyDown={({ key }) => key === "Escape" && leave()}
      />
      <Problem message={rename.problem} />
    </form>
  );
}
