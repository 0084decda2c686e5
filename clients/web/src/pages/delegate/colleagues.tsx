import { enumLabel } from "../../parts/forms/action.js";
import { nameOf } from "../../parts/names.js";
import { t } from "../../messages/messages.js";
import { Subject } from "./voting/ballot-card.js";
import { useBallot } from "../../features/delegation/ballot-query.js";
import { ChangePresence } from "./voting/presence.js";
import { isOver, type Viewer } from "../../features/delegation/viewer.js";
import { RecordedVote } from "./voting/recorded-vote.js";

/** The members of the delegation and whether they may vote, and the delegation's votes. */
export function Colleagues({ viewer, ballots }: { readonly viewer: Viewer; readonly ballots: readonly string[] }) {
  const { delegation, roundTable, participationId } = viewer;
  const { mayCast } = roundTable.conference.ruleSet;
  return (
    <section className="panel stack" aria-labelledby="delegation">
      <h2 id="delegation">
        <bdi>{nameOf(delegation)}</bdi>
      </h2>
      <p className="quiet">{enumLabel("standing", delegation.credentials)}</p>
      {viewer.seat?.isPresent && !isOver(roundTable) && <ChangePresence roundTableId={roundTable.id} />}
      {ballots.map((id) => (
        <OurVote key={id} id={id} viewer={viewer} />
      ))}
      <ul className="colleagues">
        {delegation.delegates.map(({ id, function: as, participation }) => (
          <li key={id} aria-current={participation.id === participationId ? "true" : undefined}>
            <strong>
              <bdi>{participation.displayName}</bdi>
              {participation.id === participationId && <> ({t("delegate.colleagues.you")})</>}
            </strong>
            <span className="quiet">
              {enumLabel("function", as)} ·{" "}
              {participation.id === roundTable.presidingOfficer?.id
                ? t("delegate.colleagues.presides")
                : t(mayCast.includes(as) ? "delegate.colleagues.mayVote" : "delegate.colleagues.noVote")}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

function OurVote({ id, viewer }: { readonly id: string; readonly viewer: Viewer }) {
  const { ballot } = useBallot(id);
  if (!ballot || ballot.mode === "CONSENSUS") return null;
  const isVoted = ballot.myVote !== null || ballot.hasVoted === true;
  return (
    <div className="stack">
      <Subject ballot={ballot} viewer={viewer} />
      <p dir="auto">{ballot.recommendation.title}</p>
      {isVoted ? <RecordedVote ballot={ballot} /> : <p className="quiet">{t("delegate.colleagues.notVoted")}</p>}
    </div>
  );
}
