import { lazy } from "react";
import { action, type ChairAction, unless, useNeeds } from "../../../features/chair/actions.js";
import { isFinalTie } from "../../../features/chair/disagreement.js";
import { InlineAction } from "../../../features/chair/inline-action.js";
import { NextButton } from "../../../features/chair/next-button.js";
import { useProgress } from "../../../features/chair/progress.js";
import { obstacleToBallot } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { t } from "../../../messages/messages.js";
import { ChangeTextDialog } from "./change-text-dialog.js";
import { OpenBallotDialog } from "./open-ballot-dialog.js";

const ReviseAgainDialog = lazy(async () => ({
  default: (await import("../../../features/writing/staff-dialogs.js")).ReviseAgainDialog,
}));

/** The filled button after an objection. The other ways on stand beside it. */
export function ChangeTextStep({ of }: { readonly of?: TextDetails }) {
  const current = useProgress().text!;
  const text = of ?? current;
  const { roundTable } = useRoundTable();
  const opening = useOpening();
  const subject = { text, amendmentId: null };
  const lack = obstacleToBallot(roundTable, text, "TEXT");
  const note = (
    <p className="row-of-buttons">
      {of && <bdi className="quiet">{of.title}</bdi>}
      <InlineAction
        action={action("askAgain", lack, opening(OpenBallotDialog, { ...subject, mode: "CONSENSUS" as const }))}
      />
      <InlineAction action={action("voteOnText", lack, opening(OpenBallotDialog, subject))} />
    </p>
  );
  return (
    <NextButton
      label={t("action.changeText")}
      subject={text.id}
      note={note}
      onPress={opening(ChangeTextDialog, { text })}
    />
  );
}

/** Proposes the words of a rejected text again, as a new text of the chair. */
export function useReviseAgain(text: TextDetails | null): ChairAction {
  const needs = useNeeds();
  const opening = useOpening();
  const lack = needs.chair ?? needs.free ?? needs.item ?? unless(text?.state === "NOT_ADOPTED", "notRejected");
  return action(
    "reviseAgain",
    lack,
    opening(ReviseAgainDialog, { id: text?.id ?? "", agendaItemId: text?.agendaItem.id ?? "" }),
  );
}

/** Says that a tie is final, and leads on. */
export function AfterTie({ text }: { readonly text: TextDetails }) {
  const revise = useReviseAgain(text);
  if (!isFinalTie(text)) return null;
  return (
    <p className="notice is-warning leads-on">
      <span>{t("result.tie")}</span>
      <InlineAction action={revise} />
    </p>
  );
}
