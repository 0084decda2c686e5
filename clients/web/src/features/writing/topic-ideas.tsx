import "./topic-ideas.css";
import { useId, useState } from "react";
import type { WritingIdeaFragment as Idea } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { Loading } from "../../parts/loading.js";
import { nameOf } from "../../parts/names.js";
import { titleOf } from "../../parts/topic-title.js";
import type { DraftField } from "../../parts/use-draft.js";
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
  const take = (idea: Idea): void => {
    const [field] = document.getElementsByName(text.name) as NodeListOf<HTMLTextAreaElement>;
    if (!field || field.readOnly) return; // it is locked during a save
    const written = text.text.trimEnd();
    text.write(written === "" ? paragraphOf(idea) : `${written}\n\n${paragraphOf(idea)}`);
    requestAnimationFrame(() => field.scrollTo(0, field.scrollHeight));
  };
  return (
    <section className="topic-ideas" aria-labelledby={heading}>
      <h2 id={heading}>{data ? t("writing.ideas.on", { title: titleOf(data.topic) }) : t("writing.ideas")}</h2>
      {!data && <Loading error={error} retry={retry} />}
      {data && <p className="small quiet">{t(data.ideas.length > 0 ? "writing.ideas.hint" : "writing.ideas.none")}</p>}
      <ul>
        {data?.ideas.slice(0, count).map((idea) => (
          <IdeaRow key={idea.id} idea={idea} isTaken={text.text.includes(paragraphOf(idea))} onTake={take} />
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

const paragraphOf = ({ body }: Idea): string => body.replace(/\s*\n\s*/g, " ");

interface IdeaRowProps {
  readonly idea: Idea;
  readonly isTaken: boolean;
  readonly onTake: (idea: Idea) => void;
}

function IdeaRow({ idea, isTaken, onTake }: IdeaRowProps) {
  const { body, locale, delegation, supportCount } = idea;
  const words = useId();
  return (
    <li>
      <p id={words} dir="auto" lang={locale.toLowerCase()}>
        {body}
      </p>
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
        onClick={() => isTaken || onTake(idea)}
      >
        <Icon name={isTaken ? "check" : "plus"} /> {t(isTaken ? "writing.ideas.taken" : "writing.ideas.take")}
      </button>
    </li>
  );
}
