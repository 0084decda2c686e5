import { useLayoutEffect, useRef, useState } from "react";
import {
  BoardCreateIdeaTopicDocument,
  BoardMergeIdeaTopicsDocument,
  BoardRenameIdeaTopicDocument,
} from "../../api/generated/breakout-board.js";
import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { LanguageChoice, useWrittenLanguage } from "../../parts/language-choice.js";
import { Problem } from "../../parts/problem.js";
import { titleOf } from "../../parts/topic-title.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useReportChange } from "../chair/undo.js";
import { writingLanguage } from "../chair/writing-language.js";
import { useBoard } from "./board-context.js";
import type { Topic } from "./breakout-state.js";

/** The title of a new topic. Enter or leaving the field saves it, and Escape keeps the number. */
export function TitleField({ topic }: { readonly topic: Topic }) {
  const { nameTopic } = useBoard();
  const { roundTable } = useRoundTable();
  const naming = useNaming(topic);
  const [title, setTitle] = useState(titleOf(topic));
  const language = useWrittenLanguage(`title ${topic.id}`, title, { expected: writingLanguage(roundTable) });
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
    language.remove();
    const mayReturn = origin?.isConnected && origin !== document.body;
    const next = mayReturn ? origin : field.current?.closest("header")?.querySelector("summary");
    if (document.activeElement === field.current) next?.focus();
    nameTopic((id) => (id === topic.id ? null : id));
  };
  const save = async (): Promise<void> => {
    const isUnchanged = title.trim() === "" || title.trim() === titleOf(topic);
    if (!isLeft.current && (isUnchanged || (await naming.run(title.trim(), language.locale)))) leave();
  };
  return (
    <form
      className="topic-title"
      onSubmit={(event) => (event.preventDefault(), void save())}
      onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || void save()}
    >
      <input
        ref={field}
        dir="auto"
        aria-label={t("board.split.name")}
        value={title}
        onChange={({ target }) => setTitle(target.value)}
        onKeyDown={({ key }) => key === "Escape" && leave()}
      />
      <LanguageChoice language={language} />
      <Problem message={naming.problem} />
    </form>
  );
}

/**
 * Gives a numbered topic its title, and returns whether that was done. A title in another language would only be a translation
 * of "Topic 3", so a new topic then takes its place, with its ideas.
 */
function useNaming(topic: Topic) {
  const { breakout } = useBoard();
  const report = useReportChange();
  const rename = useAction(BoardRenameIdeaTopicDocument);
  const create = useAction(BoardCreateIdeaTopicDocument);
  const merge = useAction(BoardMergeIdeaTopicsDocument);
  /** A second attempt goes on with the topic that the first has created. */
  const createdId = useRef<string | null>(null);
  const run = async (title: string, locale: Locale): Promise<boolean> => {
    if (locale === topic.titles[0]!.locale)
      return (await rename.run({ input: { topicId: topic.id, title, locale } }))?.kind === "done";
    if (createdId.current === null) {
      const input = { breakoutId: breakout.id, title, locale, idempotencyKey: create.key() };
      const created = await create.run({ input });
      if (created?.kind !== "done") return false;
      createdId.current = created.success.topic.id;
    }
    const merged = await merge.run({ input: { topicId: topic.id, intoTopicId: createdId.current } });
    // This takes away the Undo of the numbered topic.
    if (merged?.kind === "done") report(t("board.created"), null);
    return merged?.kind === "done";
  };
  return { run, problem: rename.problem ?? create.problem ?? merge.problem };
}
