import { type CSSProperties, useEffect, useState } from "react";
import { outcomeOf, ruleSentence } from "../../../parts/ballot/decision-sentences.js";
import { Mark, type MarkKind } from "../../../parts/ballot/mark.js";
import { language, t } from "../../../messages/messages.js";
import { Figures } from "./figures.js";
import { Multilingual, Title } from "../../../features/hall/hall-languages.js";
import { PAGE_DURATION } from "../../../features/hall/pagination.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import type { HallBallot } from "./scene.js";
import { fitByName, Seats } from "./seats.js";
import { Headline } from "./subject.js";
import { TextCorrigenda } from "../../../features/corrigenda/text-corrigenda.js";
import { shortWordingsOf } from "../../../features/drafting/labels.js";
import { list } from "../../../messages/formats.js";
import { regionsOf } from "../../../parts/text/regions-of.js";
import { useDelegationNames } from "../../../parts/round-table/use-delegation-names.js";
import { nameOf } from "../../../parts/names.js";

const hasCorrigenda = ({ recommendation: text }: HallBallot): boolean =>
  text.corrigenda.length + text.originCorrigenda.length > 0;

interface ResultProps {
  readonly ballot: HallBallot;
  readonly roundTable: HallRoundTable;
}

/**
 * The declared result: the verdict with the counts, and a mark for each vote. If the delegations fit by name, their votes
 * are shown in turn with it.
 */
export function ResultScene({ ballot, roundTable }: ResultProps) {
  const { decision, mode } = ballot;
  const isByName = mode !== "SECRET" && mode !== "CONSENSUS";
  const showsNames = useTurns(isByName && fitByName(roundTable));
  if (!decision) return null;
  const verdict = <Multilingual text={({ enumText }) => enumText(...outcomeOf(decision, ballot.motion))} />;
  if (showsNames)
    return (
      <>
        <div className="hall-head">
          <div className="hall-headline">{verdict}</div>
          {decision.tally && <Figures tally={decision.tally} isInline />}
        </div>
        <Seats ballot={ballot} roundTable={roundTable} />
      </>
    );
  return (
    <div className="hall-result">
      <div>
        <div className="hall-title">
          {ballot.amendment ? (
            <Headline ballot={ballot} roundTable={roundTable} />
          ) : ballot.motion?.division ? (
            <p dir="auto">{ballot.localQuestion}</p>
          ) : (
            <p>
              <Title of={ballot.recommendation} />
            </p>
          )}
        </div>
        {!ballot.amendment && <p className="hall-note">{regionsOf(ballot.recommendation)}</p>}
        {ballot.amendment?.mergeDifference && <ChosenWording ballot={ballot} />}
        <p className="hall-name" data-outcome={decision.outcome}>
          {verdict}
        </p>
        <Counts ballot={ballot} roundTable={roundTable} />
        {ballot.reservations.length > 0 && (
          <p className="hall-rule hall-reservations">
            {t("reservation.names", { names: list(ballot.reservations.map(({ delegation }) => nameOf(delegation))) })}
          </p>
        )}
        {decision.outcome === "ADOPTED" && hasCorrigenda(ballot) && (
          <TextCorrigenda textId={ballot.recommendation.id} />
        )}
      </div>
      {isByName && <Ring ballot={ballot} />}
    </div>
  );
}

/** In a choice between two wordings, "Not adopted" alone would read as the end of a region's text. */
function ChosenWording({ ballot: { amendment, decision } }: Pick<ResultProps, "ballot">) {
  const { kept, proposed } = shortWordingsOf({ pieces: amendment!.pieces, inLanguage: amendment![language()] });
  if (decision!.outcome === "NO_QUORUM") return null;
  const isAdopted = decision!.outcome === "ADOPTED";
  return (
    <p className="hall-note">
      {isAdopted ? t("drafting.roomChose", { words: proposed }) : t("drafting.stays", { words: kept })}
    </p>
  );
}

function Counts({ ballot, roundTable }: ResultProps) {
  const decision = ballot.decision!;
  const objectorIds = ballot.objections.map(({ delegation }) => delegation.id);
  const names = useDelegationNames(roundTable.seats, objectorIds);
  if (decision.majority === "CONSENSUS")
    return (
      <p className="hall-label">
        {objectorIds.length > 0
          ? t("endorse.objectedBy", { names: list(objectorIds.map((id) => names.get(id) ?? "…")) })
          : t("hall.objections", { count: 0 })}
      </p>
    );
  return (
    <>
      {decision.tally && <Figures tally={decision.tally} />}
      <p className="hall-rule">{decision.tally ? ruleSentence(decision, ballot.majorityRule) : t("hall.withheld")}</p>
    </>
  );
}

/** Returns false and true in turn, starting with false. */
function useTurns(takesTurns: boolean): boolean {
  const [isSecond, setSecond] = useState(false);
  useEffect(() => {
    if (!takesTurns) return;
    const timer = setInterval(() => setSecond((now) => !now), PAGE_DURATION);
    return () => clearInterval(timer);
  }, [takesTurns]);
  return takesTurns && isSecond;
}

const ORDER: readonly MarkKind[] = ["FOR", "AGAINST", "ABSTAIN", "none"];
/** More marks than this do not fit on one ring, so there are several, one inside the other. */
const MARKS_PER_RING = 50;

/** One mark for each delegation that has voted or was present, grouped by vote. */
function Ring({ ballot }: { readonly ballot: HallBallot }) {
  const votes = ballot.eligibleDelegations
    .filter(({ vote, wasPresentAtOpen }) => vote || wasPresentAtOpen)
    .map(({ vote }): MarkKind => vote?.choice ?? "none");
  const marks = votes.toSorted((a, b) => ORDER.indexOf(a) - ORDER.indexOf(b));
  const rings = Math.ceil(marks.length / MARKS_PER_RING);
  return (
    <div className="hall-ring" aria-hidden="true" style={{ "--all": marks.length, "--rings": rings } as CSSProperties}>
      {marks.map((mark, index) => (
        <i key={index} data-mark={mark} style={{ "--at": index, "--ring": index % rings } as CSSProperties}>
          <Mark kind={mark} />
        </i>
      ))}
    </div>
  );
}
