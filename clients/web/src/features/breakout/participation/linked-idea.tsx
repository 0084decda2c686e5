import { useEffect, useRef } from "react";
import { useLocationProperty } from "wouter/use-browser-location";
import { t } from "../../../messages/messages.js";
import { IdeaRow } from "./idea-list.js";
import type { Participant } from "../state/participant.js";
import { useAuthors } from "../state/use-authors.js";

/** The idea that a notice links to with `#idea-ID`, above everything else, so that support can be taken back at once. */
export function LinkedIdea({ participant }: { readonly participant: Participant }) {
  const { breakout, mayPost, change } = participant;
  const hash = useLocationProperty(() => location.hash);
  const idea = breakout.ideas.get(hash.replace("#idea-", ""));
  const authorOf = useAuthors(participant.seats, breakout.ideas);
  const box = useRef<HTMLElement>(null);
  const id = idea?.id;
  useEffect(() => void box.current?.scrollIntoView({ block: "center" }), [id]);
  if (!idea) return null;
  const isSupported = breakout.supported.has(idea.id);
  return (
    <section className="notice linked-idea" aria-label={t("breakout.linked.title")} ref={box}>
      <p role="status">{t(isSupported ? "breakout.linked.supported" : "breakout.linked.notSupported")}</p>
      <ul className="idea-feed">
        <IdeaRow
          idea={idea}
          author={authorOf(idea)}
          isOurs={breakout.ours.has(idea.id)}
          isSupported={isSupported}
          mayPost={mayPost}
          change={change}
          takeBackLabel={t("breakout.linked.takeBack")}
        />
      </ul>
      <p>
        <button type="button" className="button is-small" onClick={() => history.replaceState(history.state, "", "#")}>
          {t("page.close")}
        </button>
      </p>
    </section>
  );
}
