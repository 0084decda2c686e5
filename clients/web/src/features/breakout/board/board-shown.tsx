import { t } from "../../../messages/messages.js";
import { Icon } from "../../../parts/icon.js";
import { useBoard } from "./board-context.js";
import { IdeaText, TopicTitle } from "../participation/idea-parts.js";
import { useShowing } from "./use-showing.js";

/** What the room is looking at. It stays in view while the topics scroll. */
export function OnAllScreens() {
  const { breakout, authorOf, mayLead } = useBoard();
  const { show } = useShowing();
  const idea = breakout.shown && breakout.ideas.get(breakout.shown.id);
  const topic = breakout.topics.find(({ id }) => id === breakout.shown?.id);
  if (!idea && !topic) return null;
  const stop = (): void => {
    // The button goes with this section.
    document.querySelector<HTMLElement>(".lead h1")?.focus({ preventScroll: true });
    void show(null);
  };
  return (
    <section className="board-shown" aria-labelledby="board-shown">
      <div>
        <h2 id="board-shown">
          <Icon name="screen" /> {t("board.shown.title")}
        </h2>
        {idea && <IdeaText idea={idea} author={authorOf(idea)} />}
        {topic && (
          <p className="idea-words">
            <TopicTitle topic={topic} />
          </p>
        )}
      </div>
      {mayLead && (
        <button type="button" className="button is-small" onClick={stop}>
          {t("board.shown.stop")}
        </button>
      )}
    </section>
  );
}
