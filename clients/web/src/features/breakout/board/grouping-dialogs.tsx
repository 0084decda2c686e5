import { useMemo, useState } from "react";
import {
  BoardCreateIdeaTopicDocument,
  BoardCreateTopicFromIdeaDocument,
} from "../../../api/generated/breakout-board.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { LanguageChoice, useWrittenLanguage } from "../../../parts/languages/language-choice.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { orderBySimilarity } from "../../../parts/languages/similarity.js";
import { shortTitleOf } from "../../../parts/round-table/topic-title.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { useReportChange } from "../../chair/undo.js";
import { writingLanguage } from "../../chair/writing-language.js";
import { TranslatedLine } from "../../translation/translated.js";
import { useBoard } from "./board-context.js";
import type { Idea, Topic } from "../state/breakout-state.js";
import { namingIdea, useGrouping } from "./use-grouping.js";
import { writtenQuestion } from "../state/written.js";

/** How many ideas a dialog draws at first, and how many more on request. */
const PORTION = 50;

/** Makes a topic of ideas that are in none, or that are in `from`. */
export function NewTopicDialog({ from, onClose }: Closable & { readonly from?: Topic }) {
  const { breakout } = useBoard();
  const { roundTable } = useRoundTable();
  const create = useAction(BoardCreateIdeaTopicDocument);
  const createFromIdea = useAction(BoardCreateTopicFromIdeaDocument);
  const say = useReportChange();
  const { reportCreated } = useGrouping();
  const title = useDraft(`new topic from ${from?.id ?? breakout.id}`);
  const language = useWrittenLanguage(title.name, title.text, { expected: writingLanguage(roundTable) });
  const choice = useChoice(from, [title.text]);
  const { ideas, ticked } = choice;
  const source = namingIdea(title.text.trim(), ideas, ticked[0]);
  const action = source ? createFromIdea : create;
  const send = async () => {
    const fromTopicId = from?.id ?? null;
    const input = { ideaIds: ticked.map(({ id }) => id), fromTopicId, idempotencyKey: action.key() };
    const outcome = source
      ? await createFromIdea.run({ input: { ...input, ideaId: source.id } })
      : await create.run({
          input: { ...input, breakoutId: breakout.id, title: title.text.trim(), locale: language.locale },
        });
    if (outcome?.kind !== "done") return outcome;
    title.remove();
    language.remove();
    const count = ticked.length - outcome.success.topic.ideaCount;
    if (count > 0) say(t("board.choice.left", { count }), null);
    else reportCreated(outcome.success.topic.id, fromTopicId);
    return outcome;
  };
  return (
    <FormDialog
      title={from ? t("board.split.title", { topic: shortTitleOf(from) }) : t("board.newTopic")}
      label={t(from ? "board.split.send" : "board.createTopic")}
      action={action}
      onSend={send}
      onClose={onClose}
    >
      <label>
        {t("board.split.name")}
        <LimitedInput
          limit={200}
          dir="auto"
          autoComplete="off"
          required={ticked.length === 0}
          value={title.text}
          onChange={({ target }) => title.write(target.value)}
        />
      </label>
      {ideas.length > 0 && <p className="small quiet">{t("board.choice.withoutTitle")}</p>}
      {title.text.trim() !== "" && <LanguageChoice language={language} />}
      {ideas.length > 0 && <IdeaChoice legend={t("board.split.ideas")} choice={choice} />}
    </FormDialog>
  );
}

/** Moves ideas that are in no topic into this one. */
export function AddIdeasDialog({ topic, onClose }: Closable & { readonly topic: Topic }) {
  const { groups } = useBoard();
  const { moveAll } = useGrouping();
  const [examples] = useState(() => [
    ...new Set([...topic.titles.map(({ title }) => title), ...(groups.get(topic.id) ?? []).map(({ body }) => body)]),
  ]);
  const choice = useChoice(undefined, examples);
  const send = (): Promise<{ readonly kind: string }> => {
    void moveAll(choice.ticked, topic);
    return Promise.resolve({ kind: "done" });
  };
  return (
    <FormDialog
      title={t("board.add.title", { topic: shortTitleOf(topic) })}
      label={t("board.add.send")}
      action={{ isBusy: false, problem: null }}
      onSend={send}
      onClose={onClose}
    >
      <IdeaChoice legend={t("board.add.ideas")} choice={choice} />
    </FormDialog>
  );
}

interface Choice {
  /** The closest to the examples first. */
  readonly ideas: readonly Idea[];
  /** The most supported first. */
  readonly ticked: readonly Idea[];
  readonly toggle: (id: string) => void;
}

/** No idea joins the list while the user chooses from it, and only a withdrawn one leaves. */
function useChoice(from: Topic | undefined, examples: readonly string[]): Choice {
  const { breakout, groups, item } = useBoard();
  const [offered] = useState(() =>
    (groups.get(from?.id ?? null) ?? []).toSorted((a, b) => b.supportCount - a.supportCount),
  );
  const [tickedIds, tick] = useState<readonly string[]>([]);
  const question = writtenQuestion(breakout, item).texts[0]!;
  const wanted = JSON.stringify(examples);
  const ordered = useMemo(
    () => orderBySimilarity(offered, ({ body }) => body, JSON.parse(wanted) as string[], question),
    [offered, wanted, question],
  );
  const isThere = ({ id }: Idea): boolean => breakout.ideas.has(id);
  return {
    ideas: ordered.filter(isThere),
    ticked: offered.filter((idea) => isThere(idea) && tickedIds.includes(idea.id)),
    toggle: (id) => tick(tickedIds.includes(id) ? tickedIds.filter((other) => other !== id) : [...tickedIds, id]),
  };
}

function IdeaChoice({
  legend,
  choice: { ideas, ticked, toggle },
}: {
  readonly legend: string;
  readonly choice: Choice;
}) {
  const [limit, setLimit] = useState(PORTION);
  const shown = ideas.filter((idea, place) => place < limit || ticked.includes(idea));
  return (
    <>
      <fieldset>
        <legend>{legend}</legend>
        {shown.map((idea) => (
          <label key={idea.id} className="radio idea-choice">
            <input type="checkbox" checked={ticked.includes(idea)} onChange={() => toggle(idea.id)} />
            <span>
              <TranslatedLine id={idea.id} locale={idea.locale} text={idea.body} />
            </span>
          </label>
        ))}
      </fieldset>
      {ideas.length > shown.length && (
        <button type="button" className="button is-plain" onClick={() => setLimit(limit + PORTION)}>
          {t("breakout.showMore", { count: Math.min(PORTION, ideas.length - shown.length) })}
        </button>
      )}
    </>
  );
}
