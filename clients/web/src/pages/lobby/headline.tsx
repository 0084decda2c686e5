import { Link } from "wouter";
import { comma, days } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import type { ConferencePhase } from "../../parts/round-table/conference-phase.js";
import { nameOf } from "../../parts/names.js";
import { PlaceAndDays } from "../../parts/time/place-and-days.js";
import type { Participation } from "./types.js";

interface HeadlineProps {
  readonly participation: Participation;
  readonly phase: ConferencePhase;
  /** A task has the filled button. */
  readonly hasTask: boolean;
}

export function Headline({ participation, phase, hasTask }: HeadlineProps) {
  const { conference, delegation, isSecretariat, isCredentialsOfficer } = participation;
  const { city, startsOn, endsOn } = conference;
  return (
    <header className="lobby-head">
      {phase === "before" ? (
        <div>
          <p className="quiet">
            <bdi>{conference.title}</bdi>
          </p>
          <h1>
            {city && <bdi>{city}</bdi>}
            {city && comma()}
            <span className="home-dates">{days(startsOn, endsOn)}</span>
          </h1>
          {delegation && <p className="quiet">{t("home.invited", { delegation: nameOf(delegation) })}</p>}
        </div>
      ) : (
        <div>
          <h1>{phase === "after" ? t("lobby.ended") : stateOf(participation)}</h1>
          <p>
            <bdi>{conference.title}</bdi>
          </p>
          <p className="quiet">
            <PlaceAndDays {...conference} />
            {delegation && " · "}
            {delegation && <bdi>{nameOf(delegation)}</bdi>}
          </p>
        </div>
      )}
      {(isSecretariat || isCredentialsOfficer) && (
        <Link href={`/conference/${conference.id}`} className={hasTask ? "button" : "button is-main"}>
          {t("lobby.secretariat")}
        </Link>
      )}
    </header>
  );
}

function stateOf({ conference: { roundTables }, translatedRoundTableIds }: Participation): string {
  if (roundTables.length === 0 && translatedRoundTableIds?.length) return t("lobby.desks");
  return t("lobby.inSession", { count: roundTables.filter(({ state }) => state === "OPEN").length });
}
