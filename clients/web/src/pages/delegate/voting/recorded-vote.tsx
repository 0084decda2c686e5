import { useTimes } from "../../../parts/app-context.js";
import { Mark } from "../../../parts/ballot/mark.js";
import { CopyButton } from "../../../parts/forms/copy-button.js";
import { t } from "../../../messages/messages.js";
import type { Ballot } from "../../../features/delegation/viewer.js";

/**
 * The vote that the server has recorded for the delegation. For a secret ballot, only the fact that it has voted, with
 * the receipt.
 */
export function RecordedVote({ ballot: { myVote, hasVoted, receipt } }: { readonly ballot: Ballot }) {
  const times = useTimes();
  if (myVote)
    return (
      <div className="recorded notice is-good" data-mark={myVote.choice}>
        <p className="recorded-word" tabIndex={-1}>
          <Mark kind={myVote.choice} /> {t(`delegate.vote.recorded.${myVote.choice}`)}
        </p>
        <p className="quiet">
          {t(myVote.source === "READ_IN" ? "delegate.vote.readInAt" : "delegate.vote.recordedAt", {
            at: times.clock(myVote.castAt),
          })}
        </p>
      </div>
    );
  if (!hasVoted) return null;
  return (
    <div className="recorded notice is-good">
      <p className="recorded-word" tabIndex={-1}>
        <Mark kind="voted" /> {t("delegate.secret.recorded")}
      </p>
      <p className="quiet">{t("delegate.secret.neverShown")}</p>
      {receipt && <Receipt receipt={receipt} />}
    </div>
  );
}

function Receipt({ receipt }: { readonly receipt: string }) {
  return (
    <details className="receipt">
      <summary>{t("delegate.secret.receipt", { end: receipt.slice(-6) })}</summary>
      <p className="quiet">{t("delegate.secret.receiptWords")}</p>
      <code dir="ltr">{receipt}</code>
      <CopyButton text={receipt} />
    </details>
  );
}
