import { type ReactNode, useId, useState } from "react";
import { t } from "../../../messages/messages.js";
import { InLine, useTranslated } from "../../translation/translated.js";
import type { Topic } from "../state/breakout-state.js";
import { writtenTopic } from "../state/written.js";

/** The most characters of a title that is never folded. */
const SHORT = 160;

/** Returns the title of a topic, and the button that unfolds a long one. Twelve whole ideas could not be compared on a phone. */
export function useFoldedTitle(topic: Topic): { readonly title: ReactNode; readonly unfold: ReactNode } {
  const [isWhole, setWhole] = useState(false);
  const id = useId();
  const words = useTranslated(writtenTopic(topic)).parts[0]!;
  const isLong = words.text.length > SHORT;
  return {
    title: (
      <span
        id={id}
        className="topic-words"
        data-idea={topic.ideaId !== null || undefined}
        data-folded={(isLong && !isWhole) || undefined}
      >
        <InLine words={words} />
      </span>
    ),
    unfold: isLong && (
      <button
        type="button"
        className="button is-plain topic-unfold"
        aria-describedby={id}
        onClick={() => setWhole(!isWhole)}
      >
        {t(isWhole ? "breakout.rank.readLess" : "breakout.rank.readAll")}
      </button>
    ),
  };
}
