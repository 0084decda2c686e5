import { memo, useEffect, useRef, useState } from "react";
import { BreakoutSupportIdeaDocument, BreakoutWithdrawIdeaDocument } from "../../../api/generated/breakout.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { announceNow } from "../../../parts/announcer.js";
import { Confirmation } from "../../../parts/forms/confirmation.js";
import { Icon } from "../../../parts/icon.js";
import { Problem } from "../../../parts/problem.js";
import { type Change, type Idea, withOwnIdea, withOwnSupport } from "../state/breakout-state.js";
import { EditIdea } from "./idea-form.js";
import { BreakoutIcon, IdeaText } from "./idea-parts.js";
import type { Participant } from "../state/participant.js";
import { useAuthors } from "../state/use-authors.js";

/** How many ideas are drawn at first, and how many more on request. */
const PORTION = 30;

interface IdeaListProps {
  readonly participant: Participant;
  readonly ideas: readonly Idea[];
  /** How many are drawn at first. */
  readonly first?: number;
  readonly label?: string;
  /** Whether the ideas also stand in another list, where they are changed. */
  readonly isCopy?: boolean;
}

export function IdeaList({ participant, ideas, first = PORTION, label, isCopy = false }: IdeaListProps) {
  const { breakout, mayPost, change } = participant;
  const [limit, setLimit] = useState(first);
  const authorOf = useAuthors(participant.seats, breakout.ideas);
  const list = useRef<HTMLUListElement>(null);
  const showMore = (): void => {
    setLimit(limit + PORTION);
    // The button can go, so the keyboard goes on at the first new row.
    requestAnimationFrame(() => list.current?.children[limit]?.querySelector("button")?.focus({ preventScroll: true }));
  };
  return (
    <>
      <ul className="idea-feed" aria-label={label} ref={list}>
        {ideas.slice(0, limit).map((idea) => (
          <IdeaRow
            key={idea.id}
            idea={idea}
            author={authorOf(idea)}
            isOurs={breakout.ours.has(idea.id)}
            isSupported={breakout.supported.has(idea.id)}
            mayPost={mayPost && !(isCopy && breakout.ours.has(idea.id))}
            change={change}
          />
        ))}
      </ul>
      {ideas.length > limit && (
        <button type="button" className="button is-plain" onClick={showMore}>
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
            // The second half of a double click would take the support back.
            onClick={({ detail }) => detail !== 2 && void toggle()}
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
