import { useId, useState } from "react";
import { DelegateObjectToConsensusDocument } from "../../../api/generated/delegate.js";
import { useAction } from "../../../parts/forms/action.js";
import { LimitedTextarea } from "../../../parts/forms/limited-field.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { t } from "../../../messages/messages.js";
import { type Ballot, isTakingVotes, type Viewer, whyNotVotingNow } from "../../../features/delegation/viewer.js";

/** The name of the draft of an objection. */
export const objectionDraft = (ballotId: string): string => `objection ${ballotId}`;

interface ConsensusProps {
  readonly ballot: Ballot;
  readonly viewer: Viewer;
  /** Whether it is one of several. The list then says once what is asked, and why the user may not answer. */
  readonly isInList?: boolean;
}

/**
 * A consensus needs no vote; a delegation can only object. That ends the ballot at once, so it must be confirmed. If the
 * ballot ends while somebody is writing an objection, the text stays until it is discarded.
 */
export function Consensus({ ballot, viewer, isInList = false }: ConsensusProps) {
  const { name, text: reason, write, remove } = useDraft(objectionDraft(ballot.id));
  const [isConfirming, setConfirming] = useState(reason !== "");
  const field = useId();
  const objectToConsensus = useAction(DelegateObjectToConsensusDocument);
  // While the objection is being sent, the ballot may already have ended because of it.
  const isOver = !isTakingVotes(ballot) && !objectToConsensus.isBusy;
  const why = isOver ? "delegate.consensus.tooLate" : whyNotVotingNow(viewer, ballot);
  const object = async (): Promise<void> => {
    const input = { ballotId: ballot.id, ...(reason.trim() === "" ? {} : { reason: reason.trim() }) };
    if ((await objectToConsensus.run({ input }))?.kind === "done") stop();
  };
  const stop = (): void => {
    remove();
    setConfirming(false);
  };
  const confirmation = isInList ? "endorse.takeOutNow" : "delegate.consensus.confirm";
  const hasObjected = ballot.objections.some(({ delegation }) => delegation.id === viewer.delegation.id);
  if (isOver && !isConfirming)
    return hasObjected && !isInList && <p className="notice is-good">{t("delegate.consensus.recorded")}</p>;
  return (
    <div className="stack consensus-answer">
      {!isInList && <p>{t(ballot.motion ? "delegate.consensus.motion" : "delegate.consensus.words")}</p>}
      {why && (!isInList || isConfirming) && <p className="notice is-warning">{t(why)}</p>}
      {!why && !isConfirming && (
        <button
          type="button"
          className={isInList ? "button is-small" : "button is-wide is-tall"}
          onClick={() => setConfirming(true)}
        >
          {t(isInList ? "endorse.takeOut" : "delegate.consensus.object")}
        </button>
      )}
      {isConfirming && (
        <form
          className="stack"
          onSubmit={(event) => {
            event.preventDefault();
            void object();
          }}
        >
          <label htmlFor={field}>{t("delegate.consensus.reason")}</label>
          <LimitedTextarea
            id={field}
            name={name}
            rows={3}
            limit={2000}
            dir="auto"
            value={reason}
            onChange={({ target }) => write(target.value)}
          />
          <p>{t(isInList ? "endorse.takeOutWords" : "delegate.consensus.ends")}</p>
          <button
            type="submit"
            className="button is-wide is-grave is-tall"
            disabled={objectToConsensus.isBusy || why !== null}
          >
            {t(objectToConsensus.isBusy ? "delegate.vote.sendingButton" : confirmation)}
          </button>
          <button type="button" className="button is-wide" onClick={stop}>
            {t(isOver ? "delegate.consensus.discard" : "page.cancel")}
          </button>
        </form>
      )}
      {objectToConsensus.problem && !isOver && (
        <p className="notice is-wrong" role="alert">
          {objectToConsensus.problem}
        </p>
      )}
    </div>
  );
}
