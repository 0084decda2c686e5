import { SecretariatSetUpDocument } from "../../../api/generated/secretariat.js";
import type { SecretariatSetUpQuery } from "../../../api/generated/types.js";
import { useTimes } from "../../../parts/app-context.js";
import { enumLabel } from "../../../parts/action.js";
import { days, list, number } from "../../../messages/formats.js";
import { useDialogs } from "../../../parts/dialog.js";
import { majorityLabel } from "../../../parts/ballot/majority-label.js";
import { locale, t } from "../../../messages/messages.js";
import { ConferenceState } from "../parts/conference-state.js";
import { AppointmentsDialog } from "../parts/appointments-dialog.js";
import { HallScreenDialog } from "./hall-screen-dialog.js";
import type { Conference } from "../parts/types.js";
import { useQuery } from "../../../parts/use-query.js";
import { LoadingContent } from "../../../parts/loading.js";

type SetUpConference = NonNullable<SecretariatSetUpQuery["conference"]>;

/**
 * What the conference file defines: the dates, the rules as sentences with an example, and the round tables with their
 * agendas.
 */
export function SetUp({ conference }: { readonly conference: Conference }) {
  const variables = { id: conference.id, locale: locale() };
  const [{ data, fetching, error }, refetch] = useQuery({ query: SecretariatSetUpDocument, variables });
  const full = data?.conference;
  if (!full) return <LoadingContent error={fetching ? undefined : error} retry={() => refetch()} />;
  return (
    <>
      <h1>{t("desk.setUp")}</h1>
      <h2>{t("setUp.conference")}</h2>
      <section className="panel" aria-label={t("setUp.conference")}>
        <p>
          <bdi>{full.seriesTitle}</bdi> · <span className="number">{number(full.number)}</span>
        </p>
        <p>
          <bdi>{full.city}</bdi> · {days(full.startsOn, full.endsOn)}
        </p>
        <p>
          {t("setUp.languages", { languages: list(full.workingLanguages.map((one) => enumLabel("language", one))) })}
        </p>
        {!full.requiresCredentials && <p>{t("people.noCredentials")}</p>}
        <ConferenceState conference={conference} />
      </section>
      <Rules conference={full} />
      <RoundTables conference={full} isSecretariat={conference.myParticipation?.isSecretariat ?? false} />
    </>
  );
}

function Rules({ conference: { ruleSet, roundTables } }: { readonly conference: SetUpConference }) {
  const { quorum, bodies } = ruleSet;
  const example = roundTables.find(({ kind }) => kind === "PLENARY") ?? roundTables[0];
  const share = `${quorum.numerator}/${quorum.denominator}`;
  return (
    <>
      <h2>{t("setUp.rules")}</h2>
      <section className="panel" aria-label={t("setUp.rules")}>
        <p className="quiet" dir="auto">
          {ruleSet.title} · {ruleSet.citation}
        </p>
        <ul className="rules">
          <li>
            {quorum.number === null
              ? t(quorum.isStrict ? "rule.quorumMore" : "rule.quorumAtLeast", {
                  share,
                  basis: enumLabel("basis", quorum.basis),
                })
              : t("rule.quorumNumber", { number: quorum.number })}{" "}
            {quorum.measure !== "PRESENCE" && `${enumLabel("rule.measure", quorum.measure)} `}
            {example && (
              <strong>
                {t("rule.example", {
                  base: example.quorum.baseCount,
                  required: example.quorum.requiredCount,
                  table: example.title,
                })}
              </strong>
            )}
          </li>
          <li>{t("rule.mayCast", { functions: list(ruleSet.mayCast.map((one) => enumLabel("function", one))) })}</li>
          <li>{t(ruleSet.allowsVoteChange ? "rule.change" : "rule.noChange")}</li>
          <li>{t(ruleSet.allowsLateAdmission ? "rule.late" : "rule.notLate")}</li>
          <li>{t("rule.lock", { seconds: ruleSet.lockSeconds })}</li>
          <li>{t("rule.sponsors", { count: ruleSet.minimumSponsors })}</li>
          {bodies.map((body) => (
            <li key={body.kind}>
              {t(body.hasLanguageGate ? "rule.bodyGated" : "rule.body", {
                body: enumLabel("tableKind", body.kind),
                mode: enumLabel("mode", body.mode),
                majority: majorityLabel(
                  body.majority,
                  ruleSet.majorities.find(({ name }) => name === body.majority),
                ),
                shown: enumLabel("tallyShown", body.tallyVisibility),
              })}
            </li>
          ))}
        </ul>
      </section>
    </>
  );
}

interface RoundTablesProps {
  readonly conference: SetUpConference;
  readonly isSecretariat: boolean;
}

function RoundTables({ conference: { id: conferenceId, roundTables }, isSecretariat }: RoundTablesProps) {
  const times = useTimes();
  const openDialog = useDialogs();
  return (
    <>
      <h2>{t("setUp.bodies")}</h2>
      <ul className="sheet bodies">
        {roundTables.map(({ id, title, kind, startsAt, quorum, agendaItems }) => (
          <li key={id}>
            <details className="body">
              <summary>
                <bdi>{title}</bdi>{" "}
                {enumLabel("tableKind", kind) !== title && (
                  <span className="quiet">{enumLabel("tableKind", kind)}</span>
                )}
              </summary>
              <p className="quiet">
                {startsAt && <>{times.moment(startsAt)} · </>}
                {t("rule.example", { base: quorum.baseCount, required: quorum.requiredCount, table: title })}
              </p>
              <ol>
                {agendaItems.map(({ id: itemId, position, title: subject, plannedMinutes: minutes }) => (
                  <li key={itemId}>
                    <span className="number">{position}.</span> <bdi>{subject}</bdi>
                    {minutes !== null && <span className="quiet"> · {t("setUp.minutes", { minutes })}</span>}
                  </li>
                ))}
              </ol>
            </details>
            {isSecretariat && (
              <button
                type="button"
                className="button"
                onClick={() =>
                  openDialog((close) => (
                    <AppointmentsDialog conferenceId={conferenceId} roundTableId={id} name={title} onClose={close} />
                  ))
                }
              >
                {t("appointment.open")}
                <span className="unseen"> {title}</span>
              </button>
            )}
            <button
              type="button"
              className="button"
              onClick={() =>
                openDialog((close) => <HallScreenDialog roundTableId={id} title={title} onClose={close} />)
              }
            >
              {t("glance.screen")}
              <span className="unseen"> {title}</span>
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}
