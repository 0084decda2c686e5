import { useState } from "react";
import {
  BoardCreateIdeaTopicDocument,
  BoardDeleteIdeaTopicDocument,
  BoardMergeIdeaTopicsDocument,
  BoardRenameIdeaTopicDocument,
} from "../../api/generated/breakout-board.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { Select } from "../../parts/select.js";
import { useDraft } from "../../parts/use-draft.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useReportChange } from "../chair/undo.js";
import { writingLanguage } from "../chair/writing-language.js";
import { useBoard } from "./board-context.js";
import type { Topic } from "./breakout-state.js";
import { type Closable, FormDialog } from "../../parts/form-dialog.js";
import { titleOf } from "../../parts/topic-title.js";
import { writtenIn } from "../../parts/written-in.js";
import { LanguageChoice, useWrittenLanguage } from "../../parts/language-choice.js";
import { WordingsDialog } from "./wordings-dialog.js";

/** How many ideas the dialog that splits a topic draws at first, and how many more on request. */
const PORTION = 100;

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
      title={t("board.merge.title", { topic: titleOf(topic) })}
      label={t("board.merge.send")}
      action={merge}
      onSend={() => merge.run({ input: { topicId: topic.id, intoTopicId } })}
      onClose={onClose}
    >
      <label>
        {t("board.merge.into")}
        <Select
          value={intoTopicId}
          options={others.map((other) => ({ value: other.id, label: titleOf(other) }))}
          onChoose={setInto}
        />
      </label>
      <p>{t("board.merge.words")}</p>
    </FormDialog>
  );
}

export function SplitDialog({ topic, onClose }: TopicDialogProps) {
  const { breakout, groups } = useBoard();
  const { roundTable } = useRoundTable();
  const create = useAction(BoardCreateIdeaTopicDocument);
  const say = useReportChange();
  const title = useDraft(`split ${topic.id}`);
  const language = useWrittenLanguage(title.name, title.text, { expected: writingLanguage(roundTable) });
  /** The list does not change while the user chooses from it. */
  const [ideas] = useState(groups.get(topic.id) ?? []);
  const [ideaIds, choose] = useState<readonly string[]>([]);
  const [limit, setLimit] = useState(PORTION);
  const toggle = (id: string): void =>
    choose(ideaIds.includes(id) ? ideaIds.filter((one) => one !== id) : [...ideaIds, id]);
  const send = async () => {
    const input = { breakoutId: breakout.id, title: title.text.trim(), locale: language.locale, ideaIds: [...ideaIds] };
    const outcome = await create.run({ input: { ...input, fromTopicId: topic.id, idempotencyKey: create.key() } });
    if (outcome?.kind !== "done") return outcome;
    title.remove();
    language.remove();
    const count = ideaIds.length - outcome.success.topic.ideaCount;
    if (count > 0) say(t("board.split.left", { count }), null);
    return outcome;
  };
  const heading = t("board.split.title", { topic: titleOf(topic) });
  return (
    <FormDialog title={heading} label={t("board.split.send")} action={create} onSend={send} onClose={onClose}>
      <label>
        {t("board.split.name")}
        <input dir="auto" required value={title.text} onChange={({ target }) => title.write(target.value)} />
      </label>
      <LanguageChoice language={language} />
      <fieldset>
        <legend>{t("board.split.ideas")}</legend>
        {ideas.slice(0, limit).map(({ id, body, locale }) => (
          <label key={id} className="radio split-idea">
            <input type="checkbox" checked={ideaIds.includes(id)} onChange={() => toggle(id)} />
            <span {...writtenIn(locale)}>{body}</span>
          </label>
        ))}
      </fieldset>
      {ideas.length > limit && (
        <button type="button" className="button is-plain" onClick={() => setLimit(limit + PORTION)}>
          {t("breakout.showMore", { count: Math.min(PORTION, ideas.length - limit) })}
        </button>
      )}
    </FormDialog>
  );
}

export function DeleteDialog({ topic, onClose }: TopicDialogProps) {
  const remove = useAction(BoardDeleteIdeaTopicDocument);
  return (
    <FormDialog
      title={t("board.delete.title", { topic: titleOf(topic) })}
      label={t("board.delete.send")}
      action={remove}
      onSend={() => remove.run({ input: { topicId: topic.id } })}
      onClose={onClose}
    >
      <p>{t("board.delete.words")}</p>
    </FormDialog>
  );
}
