import "./breakout.css";
import "./ranking.css";
import { type ReactNode, useEffect, useState } from "react";
import type { IdeaKind } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { titleIn } from "../../parts/topic-title.js";
import { writtenIn } from "../../parts/written-in.js";
import type { Idea, Topic } from "./breakout-state.js";

/** How long an idea is marked as new, in milliseconds. */
const NEW_FOR = 20_000;

const PATHS = {
  CHALLENGE: "M12 3.5l9.5 16.5h-19zM12 10v4.5M12 17.2v.1",
  GOOD_PRACTICE: "M12 3l2.8 5.8 6.2.9-4.5 4.4 1.1 6.3-5.6-3-5.6 3 1.1-6.3L3 9.7l6.2-.9z",
  REQUEST: "M12 2.5a9.5 9.5 0 1 0 0 19a9.5 9.5 0 1 0 0-19M12 16.5v-9M8 11.5l4-4 4 4",
  plus: "M12 5v14M5 12h14",
  more: "M5 11.5v1M12 11.5v1M19 11.5v1",
} as const;

/** Like `Icon`, for the symbols that only the breakout needs. */
export function BreakoutIcon({ name }: { readonly name: keyof typeof PATHS }) {
  return (
    <svg className="icon" viewBox="0 0 24 24" aria-hidden="true" focusable="false">
      <path d={PATHS[name]} />
    </svg>
  );
}

export function Kind({ kind }: { readonly kind: IdeaKind }) {
  return (
    <span className="idea-kind" data-kind={kind}>
      <BreakoutIcon name={kind} />
      {t(`breakout.kind.${kind}`)}
    </span>
  );
}

export function TopicTitle({ topic }: { readonly topic: Topic }) {
  const { title, locale: language } = titleIn(topic, locale());
  return <bdi {...writtenIn(language)}>{title}</bdi>;
}

interface IdeaTextProps {
  readonly idea: Idea;
  /** Undefined if names are hidden. */
  readonly author: string | undefined;
  /** Stands at the end of the first line, instead of "New". */
  readonly children?: ReactNode;
}

/** The author, the kind and the words of an idea. */
export function IdeaText({ idea, author, children }: IdeaTextProps) {
  const isNew = useIsNew(idea.arrivedAt);
  return (
    <>
      <p className="idea-by">
        {author && <bdi className="idea-author">{author}</bdi>}
        <Kind kind={idea.kind} />
        {idea.editedAt && <span>{t("breakout.edited")}</span>}
        {children ?? (isNew && <span className="idea-new">{t("breakout.new")}</span>)}
      </p>
      <p className="idea-words" {...writtenIn(idea.locale)}>
        {idea.body}
      </p>
    </>
  );
}

function useIsNew(arrivedAt = -Infinity): boolean {
  const [isNew, setNew] = useState(performance.now() < arrivedAt + NEW_FOR);
  useEffect(() => {
    if (!isNew) return;
    const timer = setTimeout(() => setNew(false), arrivedAt + NEW_FOR - performance.now());
    return () => clearTimeout(timer);
  }, [isNew, arrivedAt]);
  return isNew;
}

/** A message whose parts between two asterisks are bold. It must not contain what users wrote. */
export function Stressed({ text }: { readonly text: string }) {
  return <>{text.split("*").map((part, index) => (index % 2 === 1 ? <strong key={index}>{part}</strong> : part))}</>;
}
