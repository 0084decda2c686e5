import "./topic-ideas.css";
import { useId, useState } from "react";
import type { WritingIdeaFragment as Idea } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { Loading } from "../../parts/frame/loading.js";
import { nameOf } from "../../parts/names.js";
import { titleOf } from "../../parts/round-table/topic-title.js";
import type { DraftField } from "../../parts/forms/use-draft.js";
import { attributesOf, Label, useTranslated } from "../translation/translated.js";
import { useTopicIdeas } from "./use-topic-ideas.js";

/** How many ideas are shown at first, and how many more with each click. */
const STEP = 20;

interface TopicIdeasProps {
  readonly topicId: string;
  /** The text into which ideas are taken. Its field must be on the page. */
  readonly text: Pick<DraftField, "name" | "text" | "write">;
}

/** The ideas of the topic from which a text is drafted. A click adds one to the end of the text. */
export function TopicIdeas({ topicId, text }: TopicIdeasProps) {
  const { data, error, retry } = useTopicIdeas(topicId);
  const [count, setCount] = useState(STEP);
  const heading = useId();
  const take = (words: string): void => {
    const [field] = document.getElementsByName(text.name) as NodeListOf<HTMLTextAreaElement>;
    if (!field || field.readOnly) return; // it is locked during a save
    const written = text.text.trimEnd();
    text.write(written === "" ? words : `${written}\n\n${words}`);
    requestAnimationFrame(() => field.scrollTo(0, field.scrollHeight));
  };
  return (
    <section className="topic-ideas" aria-labelledby={heading}>
      <h2 id={heading}>
        {data && !data.topic.ideaId ? t("writing.ideas.on", { title: titleOf(data.topic) }) : t("writing.ideas")}
      </h2>
      {!data && <Loading error={error} retry={retry} />}
      {data && <p className="small quiet">{t(data.ideas.length > 0 ? "writing.ideas.hint" : "writing.ideas.none")}</p>}
      <ul>
        {data?.ideas.slice(0, count).map((idea) => (
          <IdeaRow key={idea.id} idea={idea} agendaItemId={data.agendaItemId} draft={text.text} onTake={take} />
        ))}
      </ul>
      {data && data.ideas.length > count && (
        <button type="button" className="button is-small" onClick={() => setCount(count + STEP)}>
          {t("writing.ideas.more")}
        </button>
      )}
    </section>
  );
}

interface IdeaRowProps {
  readonly idea: Idea;
  readonly agendaItemId: string;
  readonly draft: string;
  /** Gets the words that the user reads, which can be a translation. */
  readonly onTake: (words: string) => void;
}

function IdeaRow({ idea, agendaItemId, draft, onTake }: IdeaRowProps) {
  const { id, body, locale, delegation, supportCount } = idea;
  const translated = useTranslated({ id, locale, texts: [body] }, { agendaItemId });
  const shown = translated.parts[0]!;
  const paragraph = shown.text.replace(/\s*\n\s*/g, " ");
  const isTaken = draft.includes(paragraph);
  const words = useId();
  return (
    <li>
      <p id={words} {...attributesOf(shown)}>
        {shown.text}
      </p>
      <Label of={translated} />
      <p className="small quiet">
        {delegation && <bdi>{nameOf(delegation)}</bdi>}
        {delegation && " · "}
        {t("writing.ideas.support", { count: supportCount })}
      </p>
      <button
        type="button"
        className={isTaken ? "button is-small is-plain" : "button is-small"}
        aria-describedby={words}
        aria-disabled={isTaken}
        onClick={() => isTaken || onTake(paragraph)}
      >
        <Icon name={isTaken ? "check" : "plus"} /> {t(isTaken ? "writing.ideas.taken" : "writing.ideas.take")}
      </button>
    </li>
  );
}
