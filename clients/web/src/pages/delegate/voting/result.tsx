import { Link } from "wouter";
import { decisionSentence, quorumSentence, ruleSentence } from "../../../parts/ballot/decision-sentences.js";
import { Standing } from "../../../parts/ballot/standing.js";
import { TallyBars } from "../../../parts/ballot/tally-bars.js";
import { turnoutOf } from "../../../parts/ballot/turnout.js";
import { t } from "../../../messages/messages.js";
import type { Ballot, Viewer } from "../../../features/delegation/viewer.js";
import { Reservations } from "../../../parts/ballot/reservations.js";

/** The result of a ballot. It is shown only after the announcement, even if the API tells it earlier. */
export function Result({ ballot, viewer }: { readonly ballot: Ballot; readonly viewer: Viewer }) {
  const { decision, state } = ballot;
  if (state === "CANCELLED")
    return (
      <div className="notice">
        <p>{t("delegate.result.cancelled")}</p>
        {ballot.cancelReason && <p dir="auto">{ballot.cancelReason}</p>}
      </div>
    );
  // An objection is public, and needs no announcement.
  const objection = ballot.objections.length > 0 && <Standing ballot={ballot} seats={viewer.roundTable.seats} />;
  if (!decision || !ballot.declaredAt) return objection || <p className="notice">{t("delegate.result.toCome")}</p>;
  return (
    <div className="result stack">
      {state === "ANNULLED" && <p className="notice is-warning">{t("delegate.result.annulled")}</p>}
      <div className="result-sentence">
        {ballot.mode === "CONSENSUS" && state !== "ANNULLED" && !ballot.motion ? (
          <Standing ballot={ballot} seats={viewer.roundTable.seats} />
        ) : (
          decisionSentence(decision, ballot)
        )}
      </div>
      <Reservations of={ballot.reservations} />
      {ballot.tally && ballot.mode !== "CONSENSUS" && (
        <TallyBars
          turnout={ballot.turnout}
          expected={turnoutOf(ballot, []).expected}
          tally={ballot.tally}
          caption={t("tally.title")}
        />
      )}
      {ballot.mode !== "CONSENSUS" && <p className="quiet">{ruleSentence(decision, ballot.majorityRule)}</p>}
      <p className="quiet">{quorumSentence(decision)}</p>
      <p>
        <Link className="button is-small" href={`/ballot/${ballot.id}`}>
          {t("sheet.link")}
        </Link>
      </p>
    </div>
  );
}
