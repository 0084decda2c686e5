import { useEffect, useRef, useState } from "react";
import { t } from "../../../messages/messages.js";
import { announceNow } from "../../../parts/announcer.js";
import { Problem } from "../../../parts/problem.js";
import { withOwnIdea } from "../state/breakout-state.js";
import { ideaDraft } from "../state/draft-names.js";
import { IdeaFields, useIdeaDraft } from "./idea-form.js";
import type { Participant } from "../state/participant.js";
import { usePostIdea } from "../state/use-post-idea.js";

/** The form for a new idea: one touch into the field, and one on the button. On a phone it is one line until it is touched, and after posting. */
export function NewIdea({ participant, isWide }: { readonly participant: Participant; readonly isWide: boolean }) {
  const { breakout, name, change } = participant;
  const draft = useIdeaDraft(ideaDraft(breakout.id));
  const post = usePostIdea(breakout);
  const [isPosted, setPosted] = useState(false);
  const { form, isTouched, setTouched } = useTouched(!isWide && draft.length === 0);
  const { hidesNames } = breakout;
  const send = async (): Promise<boolean> => {
    setTouched(true);
    const ideaId = await post.send({ ...draft.input, idempotencyKey: draft.key });
    if (ideaId === null) return false;
    change(withOwnIdea(ideaId));
    setPosted(true);
    // The button goes, and the focus in the field would keep the phone's keyboard open.
    if (!isWide && form.current?.querySelector("textarea")?.value === draft.words.text) {
      if (form.current.contains(document.activeElement)) form.current.focus({ preventScroll: true });
      setTouched(false);
    }
    announceNow(t("breakout.form.posted"));
    return true;
  };
  const isFolded = !isWide && !isTouched && draft.length === 0;
  const legend = t(isPosted && draft.length === 0 ? "breakout.form.posted" : "breakout.form.title");
  const shownAs = hidesNames ? t("breakout.form.shownWithout") : t("breakout.form.shownAs", { name });
  return (
    <form
      className="idea-form breakout-bottom"
      ref={form}
      tabIndex={-1}
      onFocus={({ target }) => target !== form.current && setTouched(true)}
      onSubmit={draft.submit(send)}
    >
      <IdeaFields draft={draft} legend={legend} shownAs={shownAs} isFolded={isFolded}>
        {hidesNames && <p className="small quiet">{t("breakout.form.warning")}</p>}
      </IdeaFields>
      <Problem message={post.problem} />
      {!isFolded && (
        <button type="submit" className="button is-main is-wide" aria-disabled={post.isBusy}>
          {t(`breakout.post.${draft.input.kind}`)}
        </button>
      )}
    </form>
  );
}

/** A blur would not do: Safari gives the focus to no button that is tapped. */
const ELSEWHERE = ["click", "keyup", "touchmove", "wheel"];

/** Returns whether the form was touched, and nothing else since while it `mayFold`. */
function useTouched(mayFold: boolean) {
  const form = useRef<HTMLFormElement>(null);
  const [isTouched, setTouched] = useState(false);
  useEffect(() => {
    if (!isTouched || !mayFold) return;
    const leave = ({ target }: Event): void => {
      if (form.current!.contains(target as Node)) return;
      form.current!.querySelector("textarea")!.blur();
      setTouched(false);
    };
    for (const type of ELSEWHERE) addEventListener(type, leave, { capture: true, passive: true });
    return () => ELSEWHERE.forEach((type) => removeEventListener(type, leave, { capture: true }));
  }, [isTouched, mayFold]);
  return { form, isTouched, setTouched };
}
