import { useState } from "react";
import { FacilitatorRuleOnAmendmentDocument } from "../../../api/generated/facilitator-actions.js";
import { NotAdmissibleDialog } from "../../../features/chair/not-admissible-dialog.js";
import { enumLabel, useAction } from "../../../parts/action.js";
import { useDialogs } from "../../../parts/dialog.js";
import { Problem } from "../../../parts/problem.js";
import { AmendmentWords } from "../../../features/translation/amendment-words.js";
import { t } from "../../../messages/messages.js";
import { Contradictions, OtherAmendments } from "../amendments/amendment-effects.js";
import { ChangeTitle } from "../amendments/change-title.js";
import { VoteDialog } from "../ballot/vote-dialog.js";
import { isUndecided, obstacleToBallot } from "../../../features/chair/questions.js";
import { currentItem } from "../../../features/chair/shown.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { ballotToRepeat, isOpen, numberOf } from "../../../features/chair/text-query.js";
import type { Amendment, TextDetails } from "../../../features/chair/types.js";
import { AmendmentButtons } from "../../../features/corrections/buttons.js";
import { References } from "../amendments/references.js";

interface ChangeProps {
  readonly text: TextDetails;
  readonly amendment: Amendment;
  /** Whether the round table votes on it next. */
  readonly isNext?: boolean;
}

/** An amendment in its place in the text. The one that is voted on next is open, the others can be opened. */
export function Change({ text, amendment, isNext = false }: ChangeProps) {
  const reason = isNext && text.votingOrder.find((one) => one.amendment.id === amendment.id)?.reason;
  const [isInView, setInView] = useState(isNext);
  return (
    <details
      className="change"
      open={isNext}
      data-next={isNext || undefined}
      id={`change-${amendment.id}`}
      onToggle={({ currentTarget }) => setInView(currentTarget.open)}
    >
      <summary>
        <span className="rank number">{numberOf(amendment)}</span>
        <ChangeTitle amendment={amendment} />
      </summary>
      <AmendmentWords
        className="change-words"
        amendment={amendment}
        lang={text.currentVersion.originalLocale.toLowerCase()}
      />
      {amendment.reason && (
        <p dir="auto" className="quiet change-note">
          {amendment.reason}
        </p>
      )}
      <Contradictions text={text} amendment={amendment} />
      {isInView && isOpen(amendment) && <OtherAmendments text={text} amendment={amendment} />}
      {isInView && isOpen(amendment) && <References text={text} amendmentId={amendment.id} />}
      <div className="change-foot">
        <span>{reason || enumLabel("amendmentState", amendment.state)}</span>
        <ChangeActions text={text} amendment={amendment} />
      </div>
    </details>
  );
}

function ChangeActions({ text, amendment }: Pick<ChangeProps, "text" | "amendment">) {
  const { roundTable, isVoting, liveBallotId, mayPreside } = useRoundTable();
  const openDialog = useDialogs();
  // A vote also rules that the amendment is admissible. Without a vote, the sponsors can accept it only after this ruling.
  const rule = useAction(FacilitatorRuleOnAmendmentDocument);
  if (roundTable.state !== "OPEN" || isVoting) return null;
  const corrections = isOpen(amendment) && <AmendmentButtons amendment={amendment} textId={text.id} isStaff />;
  if (!mayPreside) return corrections;
  const isDiscussed = text.agendaItem.id === currentItem(roundTable)?.id;
  const mayVote = isDiscussed && !liveBallotId && isUndecided(text) && !obstacleToBallot(roundTable, text, "AMENDMENT");
  const previous = mayVote && amendment.state === "REJECTED" && ballotToRepeat(text, amendment.id)?.allowsAnotherRound;
  const vote = (): void => openDialog((close) => <VoteDialog text={text} amendmentId={amendment.id} onClose={close} />);
  return (
    <>
      {isOpen(amendment) && amendment.contradictions.length > 0 && (
        <button type="button" className="button is-small" onClick={vote}>
          {t("amendment.decide")}
        </button>
      )}
      {mayVote && isOpen(amendment) && amendment.contradictions.length === 0 && (
        <button type="button" className="button is-small" onClick={vote}>
          {t("text.putToVote")}
        </button>
      )}
      {previous && (
        <button type="button" className="button is-small" onClick={vote}>
          {t("steps.voteAgain")}
        </button>
      )}
      {corrections}
      {amendment.state === "PROPOSED" && (
        <button
          type="button"
          className="button is-small is-plain"
          disabled={rule.isBusy}
          onClick={() => void rule.run({ input: { amendmentId: amendment.id, isInOrder: true } })}
        >
          {t("change.admissible")}
        </button>
      )}
      {isOpen(amendment) && (
        <button
          type="button"
          className="button is-small is-plain"
          onClick={() => openDialog((close) => <NotAdmissibleDialog amendment={amendment} onClose={close} />)}
        >
          {t("change.notAdmissible")}
        </button>
      )}
      <Problem message={rule.problem} />
    </>
  );
}
