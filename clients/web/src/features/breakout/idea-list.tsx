import { memo, useEffect, useMemo, useRef, useState } from "react";
import {
  BreakoutPostIdeaDocument,
  BreakoutSupportIdeaDocument,
  BreakoutWithdrawIdeaDocument,
} from "../../api/generated/breakout.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { announceNow } from "../../parts/announcer.js";
import { Confirmation } from "../../parts/confirmation.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { type Change, type Idea, withOwnIdea, withOwnSupport } from "./breakout-state.js";
import { ideaDraft } from "./draft-names.js";
import { EditIdea, IdeaFields, useIdeaDraft } from "./idea-form.js";
import { BreakoutIcon, IdeaText } from "./idea-parts.js";
import type { Participant } from "./participant.js";
import { useAuthors } from "./use-authors.js";
import { useSteadyList } from "./use-steady-list.js";

/** How many ideas are drawn at first, and how many more on request. */
const PORTION = 30;

const STRIP_HEIGHT = 56;

/** Phones scroll a little by themselves when the keyboard opens, so it counts only if the top of the list is out of sight. */
const isScrolled = (list: HTMLElement): boolean => list.getBoundingClientRect().top < STRIP_HEIGHT;

/** The ideas for a delegation, newest first. */
export function IdeaList({ participant }: { readonly participant: Participant }) {
  const { breakout, seats, mayPost, change } = participant;
  const list = useRef<HTMLUListElement>(null);
  const [limit, setLimit] = useState(PORTION);
  const newestFirst = useMemo(() => [...breakout.ideas.values()].reverse(), [breakout.ideas]);
  const { ideas, waitingCount, showWaiting } = useSteadyList(list, newestFirst, () => false, isScrolled);
  const authorOf = useAuthors(seats, breakout.ideas);
  const showNewest = (): void => {
    showWaiting();
    list.current?.focus({ preventScroll: true });
    list.current?.parentElement?.scrollIntoView({ block: "start" });
  };
  return (
    <>
      <p className="ideas-waiting">
        {waitingCount > 0 && (
          <button type="button" className="button is-small" onClick={showNewest}>
            {t("breakout.waiting", { count: waitingCount })}
          </button>
        )}
      </p>
      <ul className="idea-feed" ref={list} tabIndex={-1} aria-label={t("breakout.ideas")}>
        {ideas.slice(0, limit).map((idea) => (
          <IdeaRow
            key={idea.id}
            idea={idea}
            author={authorOf(idea)}
            isOurs={breakout.ours.has(idea.id)}
            isSupported={breakout.supported.has(idea.id)}
            mayPost={mayPost}
            change={change}
          />
        ))}
      </ul>
      {ideas.length === 0 && <p className="quiet">{t(mayPost ? "breakout.beFirst" : "breakout.noIdeas")}</p>}
      {ideas.length > limit && (
        <button type="button" className="button is-plain" onClick={() => setLimit(limit + PORTION)}>
          {t("breakout.showMore", { count: Math.min(PORTION, ideas.length - limit) })}
        </button>
      )}
    </>
  );
}

interface IdeaRowProps {
  readonly idea: Idea;
  readonly author: string | undefined;
  readonly isOurs: boolean;
  readonly isSupported: boolean;
  readonly mayPost: boolean;
  readonly change: (change: Change) => void;
  /** With it, the button of a supported idea says what it does, instead of being shown as pressed. */
  readonly takeBackLabel?: string;
}

export const IdeaRow = memo(function IdeaRow(props: IdeaRowProps) {
  const { idea, author, isOurs, isSupported, mayPost, change, takeBackLabel } = props;
  const support = useAction(BreakoutSupportIdeaDocument);
  const toggle = async (): Promise<void> => {
    const input = { ideaId: idea.id, isSupported: !isSupported, expectedVersion: idea.version };
    const outcome = await support.run({ input });
    if (outcome?.kind === "done") change(withOwnSupport(idea.id, !isSupported));
    if (outcome?.kind !== "refused" || outcome.reason !== "OWN_IDEA") return;
    // With hidden names, this is how a device learns that a colleague wrote the idea.
    support.reset();
    change(withOwnIdea(idea.id));
    announceNow(t("breakout.ours"));
  };
  const count = isSupported
    ? t("breakout.youAndOthers", { count: Math.max(0, idea.supportCount - 1) })
    : idea.supportCount > 0 && t("breakout.haveThisToo", { count: idea.supportCount });
  const text = (
    <IdeaText idea={idea} author={author}>
      {isOurs ? <span className="idea-new">{t("breakout.ours")}</span> : undefined}
    </IdeaText>
  );
  if (isOurs)
    return (
      <OwnIdea idea={idea} count={count} mayEdit={mayPost}>
        {text}
      </OwnIdea>
    );
  return (
    <li className="idea">
      {text}
      <div className="idea-foot">
        <span>{count}</span>
        {mayPost && (
          <button
            type="button"
            className="button"
            aria-pressed={takeBackLabel ? undefined : isSupported}
            onClick={() => void toggle()}
          >
            {isSupported ? !takeBackLabel && <Icon name="check" /> : <BreakoutIcon name="plus" />}
            {(isSupported && takeBackLabel) || t("breakout.support")}
          </button>
        )}
      </div>
      <Problem message={support.problem} />
    </li>
  );
});

interface OwnIdeaProps {
  readonly idea: Idea;
  readonly count: string | false;
  /** An idea can be withdrawn also after the breakout. */
  readonly mayEdit: boolean;
  readonly children: React.ReactNode;
}

function OwnIdea({ idea, count, mayEdit, children }: OwnIdeaProps) {
  const [doing, setDoing] = useState<"editing" | "withdrawing" | "nothing" | null>(null);
  const withdraw = useAction(BreakoutWithdrawIdeaDocument);
  const row = useRef<HTMLLIElement>(null);
  // The button that had the focus is gone.
  useEffect(() => {
    if (doing) row.current?.querySelector<HTMLElement>("textarea, button")?.focus();
  }, [doing]);
  const close = (): void => setDoing("nothing");
  return (
    <li className="idea" ref={row}>
      {doing === "editing" ? <EditIdea idea={idea} onClose={close} /> : children}
      {doing === "withdrawing" && (
        <Confirmation
          label={t("breakout.withdrawNow")}
          action={withdraw}
          onCancel={close}
          onConfirm={() => void withdraw.run({ input: { ideaId: idea.id } })}
        >
          {t("breakout.withdrawWords")}
        </Confirmation>
      )}
      {doing !== "editing" && doing !== "withdrawing" && (
        <div className="idea-foot">
          <span>{count}</span>
          {mayEdit && (
            <button type="button" className="button is-plain" onClick={() => setDoing("editing")}>
              {t("breakout.edit")}
            </button>
          )}
          <button type="button" className="button is-plain" onClick={() => setDoing("withdrawing")}>
            {t("breakout.withdraw")}
          </button>
        </div>
      )}
    </li>
  );
}

/** The form for a new idea: one touch into the field, and one on the button. */
export function NewIdea({ participant: { breakout, name, change } }: { readonly participant: Participant }) {
  const draft = useIdeaDraft(ideaDraft(breakout.id));
  const post = useAction(BreakoutPostIdeaDocument);
  const [isPosted, setPosted] = useState(false);
  const { id: breakoutId, hidesNames } = breakout;
  const send = async (): Promise<boolean> => {
    const input = { breakoutId, ...draft.input, namesHidden: hidesNames, idempotencyKey: draft.key };
    const outcome = await post.run({ input });
    if (outcome?.kind !== "done") return false;
    change(withOwnIdea(outcome.success.idea.id));
    setPosted(true);
    announceNow(t("breakout.form.posted"));
    return true;
  };
  const legend = t(isPosted && draft.length === 0 ? "breakout.form.posted" : "breakout.form.title");
  const shownAs = hidesNames ? t("breakout.form.shownWithout") : t("breakout.form.shownAs", { name });
  return (
    <form className="idea-form breakout-bottom" onSubmit={draft.submit(send)}>
      <IdeaFields draft={draft} legend={legend} shownAs={shownAs}>
        {hidesNames && <p className="small quiet">{t("breakout.form.warning")}</p>}
      </IdeaFields>
      <Problem message={post.problem} />
      <button type="submit" className="button is-main is-wide" aria-disabled={post.isBusy}>
        {t(`breakout.post.${draft.input.kind}`)}
      </button>
    </form>
  );
}
