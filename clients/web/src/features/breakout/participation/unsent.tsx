import { t } from "../../../messages/messages.js";
import { UnsentWords } from "../../../parts/forms/unsent-words.js";
import { useDraft, useIsWriting } from "../../../parts/forms/use-draft.js";
import type { Breakout } from "../state/breakout-state.js";
import { ideaDraft, ticksDraft } from "../state/draft-names.js";
import { useIdeaDraft } from "./idea-form.js";
import type { Participant } from "../state/participant.js";
import { useTicks } from "../state/use-ticks.js";

/** What the user had typed or ticked when a breakout ended. Ticks matter only while its item is the current one. */
export function Unsent({ breakoutId, isCurrent }: { readonly breakoutId: string; readonly isCurrent: boolean }) {
  const ticks = useDraft(ticksDraft(breakoutId));
  return (
    <>
      <UnsentIdea name={ideaDraft(breakoutId)} why={t("breakout.unsent.ended")} />
      {isCurrent && ticks.text !== "" && (
        <div className="notice is-warning unsent" role="status">
          <p>{t("breakout.rank.notCounted")}</p>
          <button type="button" className="button is-small" onClick={ticks.remove}>
            {t("breakout.unsent.discardTicks")}
          </button>
        </div>
      )}
    </>
  );
}

/** Says so if a ranking was closed over ticks that were not sent. */
export function UnsentTicks({ breakout, rankingId }: { readonly breakout: Breakout; readonly rankingId: string }) {
  const { chosen, isSent } = useTicks(breakout, rankingId);
  if (isSent || chosen.length === 0) return null;
  return (
    <p className="notice is-warning" role="status">
      {t("breakout.rank.notCounted")}
    </p>
  );
}

/** Shows typed words whose form has gone: a new idea after the end of the breakout, or the change of a withdrawn one. */
export function UnsentIdeas({ participant: { breakout, mayPost } }: { readonly participant: Participant }) {
  const isWriting = useIsWriting();
  const goneIds = [...breakout.ours].filter((id) => !breakout.ideas.has(id) && isWriting(ideaDraft(id)));
  return (
    <>
      {!mayPost && <UnsentIdea name={ideaDraft(breakout.id)} why={t("breakout.unsent.ended")} />}
      {goneIds.map((id) => (
        <UnsentIdea key={id} name={ideaDraft(id)} why={t("breakout.unsent.withdrawn")} />
      ))}
    </>
  );
}

function UnsentIdea({ name, why }: { readonly name: string; readonly why: string }) {
  const { input, remove } = useIdeaDraft(name);
  return input.body !== "" && <UnsentWords text={input.body} why={why} onDiscard={remove} />;
}
