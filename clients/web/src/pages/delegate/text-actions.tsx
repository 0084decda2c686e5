import { useState } from "react";
import {
  DelegateProposeDraftDocument,
  DelegateSponsorTextDocument,
  DelegateWithdrawSponsorshipDocument,
  DelegateWithdrawTextDocument,
} from "../../api/generated/delegate.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { Problem } from "../../parts/problem.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import type { Text } from "../../features/delegation/text-query.js";
import { isOver, maySpeakForDelegation, type Viewer } from "../../features/delegation/viewer.js";

interface TextActionsProps {
  readonly text: Text;
  readonly viewer: Viewer;
  readonly onRevise: () => void;
}

/** What a delegation can do with a text: sponsor it, or propose, change and withdraw its own. */
export function TextActions({ text, viewer, onRevise }: TextActionsProps) {
  const sponsor = useAction(DelegateSponsorTextDocument);
  const leave = useAction(DelegateWithdrawSponsorshipDocument);
  const withdraw = useAction(DelegateWithdrawTextDocument);
  const propose = useAction(DelegateProposeDraftDocument);
  const actions = { leave, withdraw };
  /** What the user is asked about. It stays the same even if another delegation joins or leaves the sponsors meanwhile. */
  const [asked, ask] = useState<keyof typeof actions | null>(null);
  const { delegation, roundTable } = viewer;
  const isEditable = text.state === "DRAFT" || text.state === "PROPOSED";
  if (!maySpeakForDelegation(viewer) || isOver(roundTable) || (!isEditable && text.state !== "UNDER_CONSIDERATION"))
    return null;
  const input = { recommendationId: text.id };
  const seen = { ...input, expectedVersion: text.currentVersion.number };
  const isProposer = text.proposedBy.id === delegation.id;
  const isSponsor = text.sponsors.some((one) => one.delegation.id === delegation.id);
  const hasOthers = text.isChairsText || text.sponsors.some((one) => one.delegation.id !== delegation.id);
  if (asked)
    return (
      <Confirmation
        label={t(`delegate.write.${asked}`)}
        action={actions[asked]}
        onCancel={() => ask(null)}
        onConfirm={() => void actions[asked].run({ input }).then((outcome) => outcome?.kind === "done" && ask(null))}
      >
        {t(asked === "leave" ? "delegate.write.leaveWords" : "delegate.write.withdrawWords")}
      </Confirmation>
    );
  // A ballot on the whole text does not load the text again, so `canBeRevised` can be older than the ballots.
  const mayRevise = text.canBeRevised && text.ballots.every(({ isAgreement }) => isAgreement);
  const end = hasOthers ? "leave" : "withdraw";
  return (
    <>
      <Problem message={sponsor.problem ?? propose.problem} />
      <p className="row-of-buttons">
        {isProposer && mayRevise && (
          <button type="button" className="button is-small" onClick={onRevise}>
            {t("delegate.write.revise")}
          </button>
        )}
        {!isSponsor && !text.isChairsText && (
          <button
            type="button"
            className="button is-small"
            disabled={sponsor.isBusy}
            onClick={() => void sponsor.run({ input: seen })}
          >
            {t("delegate.write.sponsor")}
          </button>
        )}
        {isSponsor && (hasOthers || text.ballots.every(allowsWithdrawal)) && (
          <button type="button" className="button is-small" onClick={() => ask(end)}>
            {t(`delegate.write.${end}`)}
          </button>
        )}
        {/* The last one, because it appears when the sitting opens and must not move the others. */}
        {isProposer && text.state === "DRAFT" && roundTable.state === "OPEN" && (
          <button
            type="button"
            className="button is-main"
            disabled={propose.isBusy}
            onClick={() => void propose.run({ input: seen })}
          >
            {t("delegate.write.propose")}
          </button>
        )}
      </p>
    </>
  );
}

/** A text can be withdrawn until the vote on the text itself has begun, but not while another ballot awaits its result. */
const allowsWithdrawal = ({ state, amendment, motion }: Text["ballots"][number]): boolean =>
  state === "CANCELLED" || state === "ANNULLED" || (state === "DECLARED" && (amendment ?? motion) !== null);
