import type { BallotMode } from "../../../api/generated/types.js";
import { isOpen } from "../../../features/chair/text-query.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { DecideDialog } from "./decide-dialog.js";
import { OpenBallotDialog } from "./open-ballot-dialog.js";
import type { BallotSubject } from "./use-new-ballot.js";

/** Opens a vote. If adopted amendments contradict the amendment, the chair first decides what happens to it. */
export function VoteDialog({ text, amendmentId, ...props }: BallotSubject & Closable & { readonly mode?: BallotMode }) {
  const amendment = text.amendments.find(({ id }) => id === amendmentId);
  if (amendment && isOpen(amendment) && amendment.contradictions.length > 0)
    return <DecideDialog text={text} amendment={amendment} onClose={props.onClose} />;
  return <OpenBallotDialog text={text} amendmentId={amendmentId} {...props} />;
}
