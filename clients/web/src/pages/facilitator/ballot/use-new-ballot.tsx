import { useState } from "react";
import {
  FacilitatorCancelBallotDocument,
  FacilitatorOpenBallotDocument,
} from "../../../api/generated/facilitator-actions.js";
import type { BallotMode, TallyVisibility } from "../../../api/generated/types.js";
import { ballotToRepeat, majorityFor } from "../../../features/chair/questions.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { useAct } from "../../../features/chair/use-act.js";
import { t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { useApp } from "../../../parts/app-context.js";
import { majorityLabel } from "../../../parts/ballot/majority-label.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { hasDeadline, termsOf, useCurrentText, useRules } from "./ballot-terms.js";
import { trackOpenings } from "./track-openings.js";
import { usualTerms } from "../../../features/chair/usual-terms.js";

export interface BallotSubject {
  readonly text: TextDetails;
  /** Null for a vote on the text. */
  readonly amendmentId: string | null;
}

/** Returns the terms of a ballot that is not open yet, their fields, and the function that opens it. */
export function useNewBallot(subject: BallotSubject, firstMode?: BallotMode) {
  const { text, amendmentId } = subject;
  const { clock } = useApp();
  const opening = useAction(FacilitatorOpenBallotDocument);
  const { send, report } = useAct();
  const [hasOpened] = useState(trackOpenings);
  const terms = useTerms(subject, firstMode);
  const { mode, majority, tallyVisibility, minutes, question, ruleSet } = terms;
  // A dialog keeps the wording with which it was opened, until a refusal has told the chair to read the new one.
  const [wasReworded, setReworded] = useState(false);
  const current = useCurrentText(text);
  const wordingHash =
    (wasReworded ? current : text).amendments.find(({ id }) => id === amendmentId)?.wordingHash ?? null;
  /** Resolves to whether the ballot is open. The server opens none on another version than the chair has seen. */
  const open = async (expectedVersion: number): Promise<boolean> => {
    const isTimed = hasDeadline(mode) && minutes.text !== "none";
    const input = {
      recommendationId: text.id,
      expectedVersion,
      amendmentId,
      wordingHash,
      ...termsOf(mode, majority, tallyVisibility),
      ...(question.text.trim() && { question: question.text }),
      closesAt: isTimed ? new Date(clock.now() + Number(minutes.text) * 60_000).toISOString() : null,
    };
    const outcome = await opening.run({ input });
    if (outcome?.kind === "refused" && outcome.reason === "WORDING_CHANGED") setReworded(true);
    if (!hasOpened(input, outcome)) return false;
    const restore = terms.forget();
    const cancel = (ballotId: string) => {
      restore();
      return send(FacilitatorCancelBallotDocument, { input: { ballotId, reason: t("cancel.byUndo") } });
    };
    if (outcome?.kind === "done") report(t("opening.done"), () => cancel(outcome.success.ballot.id));
    return true;
  };
  const isUnusuallyVisible =
    (mode === "RECORDED" || mode === "ROLL_CALL") && tallyVisibility !== terms.rules?.tallyVisibility;
  const summary = [
    mode !== "CONSENSUS" &&
      majorityLabel(
        majority,
        ruleSet.majorities.find(({ name }) => name === majority),
      ),
    enumLabel("mode", mode),
    isUnusuallyVisible && enumLabel("visibility", tallyVisibility),
    hasDeadline(mode) &&
      (minutes.text === "none" ? t("steps.noTimeLimit") : t("agenda.minutes", { count: Number(minutes.text) })),
  ];
  return {
    ...subject,
    terms,
    open,
    summary: summary.filter(Boolean).join(" · "),
    isBusy: opening.isBusy,
    problem: opening.problem,
  };
}

export type NewBallot = ReturnType<typeof useNewBallot>;

/**
 * What the chair has not chosen follows the rules. The choices are drafts, which the filled button and the dialog share. How to
 * vote is kept for the text, so that a secret ballot does not become a recorded one when another amendment comes first.
 */
function useTerms({ text, amendmentId }: BallotSubject, firstMode: BallotMode | undefined) {
  const repeated = ballotToRepeat(text, amendmentId);
  const previous = repeated?.allowsAnotherRound ? repeated : undefined; // a vote without a quorum was no round
  const { ruleSet, rules, areKnown } = useRules(previous);
  const [ownMode, setOwnMode] = useState(firstMode);
  const mode = useDraft(`mode for ${text.id}`);
  const visibility = useDraft(`visibility for ${text.id}`);
  const minutes = useDraft(`minutes for ${text.id}`, "2");
  const majority = useDraft(`majority for ${amendmentId ?? text.id}`);
  const question = useDraft(`question for ${amendmentId ?? text.id}`);
  const usual = usualTerms(text, amendmentId, rules);
  const single = [mode, visibility, majority, question];
  return {
    ruleSet,
    rules,
    areKnown,
    previous,
    isRepeated: repeated !== undefined,
    mode: ownMode ?? rules?.modes.find((allowed) => allowed === mode.text) ?? usual.mode,
    majority: previous?.majorityRule?.name ?? (majority.text || (usual.majority ?? majorityFor(amendmentId, rules))),
    tallyVisibility: (visibility.text || usual.tallyVisibility) as TallyVisibility,
    minutes,
    question,
    setters: {
      onMode: firstMode ? setOwnMode : mode.write,
      onMajority: majority.write,
      onVisibility: visibility.write,
    },
    /** Removes the choices that hold for one ballot, and returns a function that brings them back. */
    forget: (): (() => void) => {
      for (const field of single) field.remove();
      return () => single.forEach((field) => field.write(field.text));
    },
  };
}
