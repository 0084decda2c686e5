import { useState } from "react";
import {
  BoardDeleteIdeaTopicDocument,
  BoardMergeIdeaTopicsDocument,
  BoardRenameIdeaTopicDocument,
} from "../../../api/generated/breakout-board.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Select } from "../../../parts/forms/select.js";
import { useBoard } from "./board-context.js";
import type { Topic } from "../state/breakout-state.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { shortTitleOf } from "../../../parts/round-table/topic-title.js";
import { WordingsDialog } from "./wordings-dialog.js";

export type TopicDialogProps = Closable & { readonly topic: Topic };

export function RenameDialog({ topic, onClose }: TopicDialogProps) {
  const rename = useAction(BoardRenameIdeaTopicDocument);
  return (
    <WordingsDialog
      title={t("board.rename.title")}
      name={`titles of ${topic.id}`}
      present={Object.fromEntries(topic.titles.map(({ locale, title }) => [locale, title]))}
      action={rename}
      save={(locale, title) => rename.run({ input: { topicId: topic.id, title, locale } })}
      onClose={onClose}
    />
  );
}

export function MergeDialog({ topic, onClose }: TopicDialogProps) {
  const others = useBoard().breakout.topics.filter(({ id }) => id !== topic.id);
  const merge = useAction(BoardMergeIdeaTopicsDocument);
  const [intoTopicId, setInto] = useState(others[0]?.id ?? "");
  return (
    <FormDialog
      title={t("board.merge.title", { topic: shortTitleOf(topic) })}
      label={t("board.merge.send")}
      action={merge}
      onSend={() => merge.run({ input: { topicId: topic.id, intoTopicId } })}
      onClose={onClose}
    >
      <label>
        {t("board.merge.into")}
        <Select
          value={intoTopicId}
          options={others.map((other) => ({ value: other.id, label: shortTitleOf(other) }))}
          onChoose={setInto}
        />
      </label>
      <p>{t("board.merge.words")}</p>
    </FormDialog>
  );
}

export function DeleteDialog({ topic, onClose }: TopicDialogProps) {
  const remove = useAction(BoardDeleteIdeaTopicDocument);
  return (
    <FormDialog
      title={t("board.delete.title", { topic: shortTitleOf(topic) })}
      label={t("board.delete.send")}
      action={remove}
      onSend={() => remove.run({ input: { topicId: topic.id } })}
      onClose={onClose}
    >
      <p>{t("board.delete.words")}</p>
    </FormDialog>
  );
}
