import "./breakout.css";
import "./ranking.css";
import { type ReactNode, useEffect, useState } from "react";
import type { IdeaKind } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import type { Words } from "../../translation/reading.js";
import { InLine, Label, TranslatedParagraph, useTranslated } from "../../translation/translated.js";
import type { Breakout, Idea, Topic } from "../state/breakout-state.js";
import { type TitledItem, writtenQuestion, writtenTopic } from "../state/written.js";

/** How long an idea is marked as new, in milliseconds. */
const NEW_FOR = 20_000;

const PATHS = {
  CHALLENGE: "M12 3.5l9.5 16.5h-19zM12 10v4.5M12 17.2v.1",
  GOOD_PRACTICE: "M12 3l2.8 5.8 6.2.9-4.5 4.4 1.1 6.3-5.6-3-5.6 3 1.1-6.3L3 9.7l6.2-.9z",
  REQUEST: "M12 2.5a9.5 9.5 0 1 0 0 19a9.5 9.5 0 1 0 0-19M12 16.5v-9M8 11.5l4-4 4 4",
  plus: "M12 5v14M5 12h14",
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
  return <InLine words={useTranslated(writtenTopic(topic)).parts[0]!} />;
}

/** Stands below a `TopicTitle`. */
export function TopicLabel({ topic }: { readonly topic: Topic }) {
  return <Label of={useTranslated(writtenTopic(topic))} isHeading />;
}

/** Returns the question to the room, or else the title of the agenda item, and the label that stands below it. */
export function useQuestion(
  breakout: Breakout,
  item: TitledItem,
): { readonly words: Words; readonly label: ReactNode } {
  const translated = useTranslated(writtenQuestion(breakout, item));
  return { words: translated.parts[0]!, label: <Label of={translated} isHeading /> };
}

interface IdeaTextProps {
  readonly idea: Idea;
  /** Undefined if names are hidden. */
  readonly author: string | undefined;
  /** Of the buttons in its label. */
  readonly tabIndex?: number;
  /** Stands at the end of the first line, instead of "New". */
  readonly children?: ReactNode;
}

/** The author, the kind and the words of an idea. */
export function IdeaText({ idea, author, tabIndex, children }: IdeaTextProps) {
  const isNew = useIsNew(idea.arrivedAt);
  return (
    <>
      <p className="idea-by">
        {author && <bdi className="idea-author">{author}</bdi>}
        <Kind kind={idea.kind} />
        {idea.editedAt && <span>{t("breakout.edited")}</span>}
        {children ?? (isNew && <span className="idea-new">{t("breakout.new")}</span>)}
      </p>
      <TranslatedParagraph
        className="idea-words"
        id={idea.id}
        locale={idea.locale}
        text={idea.body}
        tabIndex={tabIndex}
      />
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
