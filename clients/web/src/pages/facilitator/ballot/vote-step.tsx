import type { ReactNode } from "react";
import { AmendmentReferencesDocument } from "../../../api/generated/references.js";
import type { BallotMode } from "../../../api/generated/types.js";
import { NextButton } from "../../../features/chair/next-button.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { changesText } from "../../../features/chair/text-query.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { waitsForCredentials, wouldBeTooLong } from "../../../features/limits/limits.js";
import { useUnreadable } from "../../../features/translation/unreadable.js";
import { TwinNote } from "../../../features/twins/twin-note.js";
import { t } from "../../../messages/messages.js";
import { Problem } from "../../../parts/problem.js";
import { useSettled } from "../../../parts/forms/step-button.js";
import { numberOf, openAmendments } from "../../../parts/text/voting-order.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { Dropped } from "../amendments/amendment-effects.js";
import { BallotRules, BallotSettings } from "./ballot-settings.js";
import { DropDialog } from "./decide-dialog.js";
import { type BallotSubject, useNewBallot } from "./use-new-ballot.js";
import { VoteDialog } from "./vote-dialog.js";

/** The filled button for the first amendment in the voting order, or else for the text. */
export function NextVoteStep() {
  const text = useProgress().text!;
  const amendmentId = openAmendments(text)[0]?.id ?? null;
  return <VoteStep key={`${amendmentId} ${text.currentVersion.number}`} text={text} amendmentId={amendmentId} />;
}

interface VoteStepProps extends BallotSubject {
  /** What the room calls the amendment. Without it, the button has its number. */
  readonly change?: string | undefined;
  /** For a choice between two wordings of a merged text. */
  readonly choice?: { readonly label: string; readonly note: ReactNode; readonly mode: BallotMode | undefined };
}

/** Opens a ballot at once, with Undo. A secret ballot, a repeated one and one with warnings ask first. */
export function VoteStep({ text, amendmentId, change, choice }: VoteStepProps) {
  const ballot = useNewBallot({ text, amendmentId }, choice?.mode);
  const { mode, isRepeated, question } = ballot.terms;
  const opening = useOpening();
  const ask = opening(VoteDialog, { text, amendmentId, ...(choice && { mode }) });
  const amendment = text.amendments.find(({ id }) => id === amendmentId);
  const drop = opening(DropDialog, { text, amendment: amendment! });
  const isContradicted = Boolean(amendment?.contradictions.length);
  const hasWarnings = useHasWarnings({ text, amendmentId });
  const asks = mode === "SECRET" || isRepeated || isContradicted || question.text !== "" || hasWarnings;
  const name = amendment && (change ?? t("steps.amendment", { number: numberOf(amendment) }));
  const kind = isContradicted ? "decide" : mode === "CONSENSUS" ? "consensus" : "vote";
  const isDropped = isContradicted && amendment!.suggestion === "LAPSE";
  if (isDropped) return <NextButton label={`${t("drafting.step.drop", { change: name! })} …`} onPress={drop} />;
  const label = name
    ? t(`drafting.step.${kind}`, { change: name })
    : t(mode === "CONSENSUS" ? "opening.open.CONSENSUS" : "steps.voteOnText");
  return (
    <NextButton
      label={isRepeated ? t("action.voteAgain") : (choice?.label ?? label)}
      summary={ballot.summary}
      note={
        ballot.problem ? (
          <Problem message={ballot.problem} />
        ) : (
          (choice?.note ?? (amendment ? <Dropped text={text} amendment={amendment} /> : <TwinNote textId={text.id} />))
        )
      }
      isBusy={asks === undefined}
      onPress={asks ? ask : () => ballot.open(text.currentVersion.number)}
    >
      <BallotSettings ballot={ballot} />
      <BallotRules ballot={ballot} />
    </NextButton>
  );
}

/** How long the button waits to learn of warnings, in milliseconds. Then it asks. */
const PATIENCE = 15_000;

/** Returns whether the dialog would warn of something; undefined until that is known. */
function useHasWarnings({ text, amendmentId }: BallotSubject): boolean | undefined {
  const { quorum, seats, isTranslated } = useRoundTable().roundTable;
  const languages = useUnreadable({ subjectIds: [amendmentId ?? text.id] });
  // Where nobody translates, there is nothing to wait for.
  const unreadable = isTranslated ? languages : [];
  const { data, isCurrent } = useRoundTableQuery(
    AmendmentReferencesDocument,
    { id: amendmentId ?? "" },
    { changedBy: changesText(text.id), pause: !amendmentId },
  );
  const hasWaited = useSettled("", PATIENCE);
  const shifted = amendmentId ? (isCurrent || hasWaited) && data?.amendment?.shiftedReferences : [];
  if (!quorum.isMet) return true;
  if (seats.some(({ isPresent, delegation }) => isPresent && waitsForCredentials(delegation))) return true;
  const amendment = text.amendments.find(({ id }) => id === amendmentId);
  if (amendment && wouldBeTooLong({ paragraphs: text.currentVersion.original, amendment })) return true;
  if (!unreadable || !shifted) return hasWaited || undefined;
  return unreadable.length + shifted.length > 0;
}
