import { createContext, use, useId, useRef, useState } from "react";
import { DraftingTakePositionDocument } from "../../api/generated/drafting.js";
import type { Stance } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { Mark } from "../../parts/ballot/mark.js";
import { Problem } from "../../parts/problem.js";
import { useSend } from "../../parts/forms/use-send.js";
import { EnteredByStaff } from "../amendments/entered-by-staff.js";
import { maySpeakForDelegation, type Viewer } from "../delegation/viewer.js";
import { type TextStore, unlessShown, untilShown } from "./use-drafting.js";
import { type Drafting, showsPositions, stanceOf } from "./drafting-state.js";
import { headingOf } from "./labels.js";
import type { Change } from "./outline.js";
import { AmendmentButtons } from "../corrections/buttons.js";

/** Whether all words on the page are those on which a position would be taken. */
export const HasCurrentWords = createContext(false);

interface ChangeRowProps {
  readonly change: Change;
  readonly textId: string;
  readonly store: TextStore;
  readonly viewer: Viewer;
}

/** A change with its counts. A button is pressed only when the server has the position, and off while the words may be old. */
export function ChangeRow({ change, textId, store, viewer }: ChangeRowProps) {
  const { supporterIds, opponentIds } = change.amendment;
  const { words, note } = headingOf(change);
  const { recorded, isSending, problem, tap } = usePosition(change, store, viewer.delegation.id);
  const isCurrent = use(HasCurrentWords);
  const heading = useId();
  const own = change.amendments.filter(
    ({ proposedBy }) => proposedBy.id === viewer.delegation.id && maySpeakForDelegation(viewer),
  );
  const support = t("drafting.count.SUPPORT", { count: supporterIds.length });
  const opposition =
    opponentIds.length > 0 ? t("drafting.count.OPPOSE", { count: opponentIds.length }) : t("drafting.nobodyOpposes");
  // The line keeps its height, so that the first position does not move the buttons.
  const positions = showsPositions(change.amendment) ? `${support} · ${opposition}` : "\u00a0";
  return (
    <li>
      <div className="drafting-change" role="group" aria-labelledby={heading} aria-busy={isSending}>
        <div>
          <p id={heading}>
            <b>
              <bdi>{words}</bdi>
            </b>{" "}
            <small>{note}</small>
          </p>
          <small className="number">{isSending ? t("drafting.sending") : positions}</small>
        </div>
        {maySpeakForDelegation(viewer) &&
          (["SUPPORT", "OPPOSE"] as const).map((stance) => (
            <button
              key={stance}
              type="button"
              aria-pressed={recorded === stance}
              disabled={!isCurrent}
              // The second half of a double click would take the position back.
              onClick={({ detail }) => detail !== 2 && void tap(stance)}
            >
              <Mark kind={stance === "SUPPORT" ? "FOR" : "AGAINST"} />
              {t(`drafting.stance.${stance}`)}
            </button>
          ))}
      </div>
      <Problem message={problem} />
      {change.amendments.map((one) => (
        <EnteredByStaff key={one.id} amendment={one} viewer={viewer} />
      ))}
      {own.map((one) => (
        <AmendmentButtons key={one.id} amendment={one} textId={textId} />
      ))}
    </li>
  );
}

/** Sends one position at a time. A tap during a request counts from the position that is being sent. */
function usePosition({ amendment }: Change, store: TextStore, delegationId: string) {
  const send = useSend();
  const recorded = stanceOf(amendment, delegationId);
  /** Undefined while nothing is being sent. */
  const wanted = useRef<Stance | null | undefined>(undefined);
  const [isSending, setSending] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const tap = async (tapped: Stance): Promise<void> => {
    const isWaiting = wanted.current !== undefined;
    wanted.current = (isWaiting ? wanted.current : recorded) === tapped ? null : tapped;
    if (isWaiting) return;
    setSending(true);
    setProblem(null);
    let expectedStance = recorded;
    for (let stance: Stance | null | undefined; stance !== wanted.current;) {
      stance = wanted.current;
      const input = { amendmentId: amendment.id, wordingHash: amendment.wordingHash, stance, expectedStance };
      const isShown = ({ amendments }: Drafting): boolean =>
        amendments.every((one) => one.id !== amendment.id || stanceOf(one, delegationId) === input.stance);
      const outcome = await unlessShown(send(DraftingTakePositionDocument, { input }), store, isShown);
      if (!outcome || outcome.kind === "done") expectedStance = input.stance ?? null;
      if (outcome?.kind === "done") await untilShown(store, isShown);
      // A later tap is sent also if this one has failed.
      else if (outcome && stance === wanted.current) setProblem(outcome.message);
    }
    wanted.current = undefined;
    setSending(false);
  };
  return { recorded, isSending, problem, tap };
}
