import { t } from "../../messages/messages.js";
import { useBoard } from "./board-context.js";
import { IdeaText, TopicTitle } from "./idea-parts.js";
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
    document.querySelector<HTMLElement>(".board-lead h1")?.focus({ preventScroll: true });
    void show(null);
  };
  return (
    <section className="board-shown" aria-labelledby="board-shown">
      <div>
        <h2 id="board-shown">
          <ScreenIcon /> {t("board.shown.title")}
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

/** For the pointer. The keyboard finds the same step in the menu of the idea. */
export function ShowButton({ ideaId }: { readonly ideaId: string }) {
  const isShown = useBoard().breakout.shown?.id === ideaId;
  const { run } = useShowing().choiceFor({ kind: "IDEA", id: ideaId });
  const label = t("board.shown.start");
  return (
    <button
      type="button"
      className="button is-plain is-small idea-show"
      tabIndex={-1}
      aria-label={label}
      aria-pressed={isShown}
      title={label}
      onClick={(event) => (event.stopPropagation(), void run())}
    >
      <ScreenIcon />
    </button>
  );
}

function ScreenIcon() {
  return (
    <svg className="icon" viewBox="0 0 24 24" aria-hidden="true" focusable="false">
      <path d="M3.5 5h17v11h-17zM9 20h6M12 16v4" />
    </svg>
  );
}
