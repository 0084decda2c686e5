import "./joining.css";
import { useId, useState } from "react";
import { JoiningColleaguesDocument, JoiningRefuseDocument } from "../../api/generated/joining.js";
import { list } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { Loading } from "../../parts/frame/loading.js";
import { StepButton } from "../../parts/forms/step-button.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";
import { useSend } from "../../parts/forms/use-send.js";
import { useReportChange } from "../chair/undo.js";
import { type Choice, useAdmitting } from "./use-admitting.js";
import type { Joining, JoinRequest } from "./use-joining.js";

export interface JoiningProps {
  readonly joining: Joining;
}

/** Each question loads the people of its country, so the others follow as these are decided. */
const SHOWN_QUESTIONS = 10;
const PEOPLE_SECONDS = 5;

/** The people who wait: those who can be admitted together, and those on whom the secretariat must decide alone. */
export function Waiting({ joining }: JoiningProps) {
  const { requests, firsts } = joining;
  const blocked = requests.filter(({ obstacle }) => obstacle === "BALLOT" || obstacle === "NO_DELEGATION");
  const questions = requests.filter((request) => request.obstacle && !blocked.includes(request));
  return (
    <div className="waiting">
      {firsts.length > 0 && <p className="quiet">{t("joining.firsts", { count: firsts.length })}</p>}
      <Rows joining={joining} requests={firsts} />
      {questions.slice(0, SHOWN_QUESTIONS).map((request) => (
        <Question key={`${request.id} ${request.obstacle}`} joining={joining} request={request} />
      ))}
      {questions.length > SHOWN_QUESTIONS && (
        <p className="quiet">{t("joining.moreQuestions", { count: questions.length - SHOWN_QUESTIONS })}</p>
      )}
      {(["BALLOT", "NO_DELEGATION"] as const).map((obstacle) => {
        const own = blocked.filter((request) => request.obstacle === obstacle);
        return (
          own.length > 0 && (
            <div key={obstacle}>
              <p className="quiet">{t(`joining.waitsFor.${obstacle}`)}</p>
              <Rows joining={joining} requests={own} />
            </div>
          )
        );
      })}
    </div>
  );
}

/** Admits those who are listed as the first of their country. */
export function AdmitButton({ joining, isPlain = false }: JoiningProps & { readonly isPlain?: boolean }) {
  const { admit, isBusy } = useAdmitting(joining);
  const { firsts } = joining;
  if (firsts.length === 0) return null;
  const label = t("joining.admit", { count: firsts.length });
  return <StepButton isPlain={isPlain} label={label} isBusy={isBusy} onPress={() => void admit(firsts)} />;
}

function Rows({ joining, requests }: JoiningProps & { readonly requests: readonly JoinRequest[] }) {
  if (requests.length === 0) return null;
  return (
    <ul className="waiting-rows">
      {requests.map((request) => (
        <li key={request.id}>
          <div>
            <strong>{request.country.name}</strong>
            <p className="small quiet">
              <bdi>{request.name}</bdi>
            </p>
          </div>
          <span className="waiting-number number">{request.number}</span>
          <Refuse joining={joining} request={request} />
        </li>
      ))}
    </ul>
  );
}

type RequestProps = JoiningProps & { readonly request: JoinRequest };

function Question({ joining, request }: RequestProps) {
  const { id, name, number } = request;
  const { admit, isBusy } = useAdmitting(joining);
  const { data, error, reload } = usePolledQuery(JoiningColleaguesDocument, { id }, PEOPLE_SECONDS);
  const { people, namesake } = (data?.node && "people" in data.node && data.node) || {};
  const [isOther, setOther] = useState(false);
  const heading = useId();
  // The choices depend on the people, and must not change under the pointer.
  if (!people) return <Loading error={error} retry={reload} />;
  const same = isOther ? null : namesake;
  const kind = same ? "again" : kindOf(request, people.length);
  const names = list(people.map(({ displayName }) => displayName));
  const choices: LabelledChoice[] = same
    ? [[t("joining.samePerson"), { participationId: same.id }]]
    : [...newPeopleOf(kind), ...people.map(newPhoneOf)];
  return (
    <div className="notice is-warning waiting-question" role="group" aria-labelledby={heading}>
      <p className="waiting-top">
        <strong id={heading}>{t(`asking.${kind}`, { country: request.country.name, name })}</strong>
        <span className="waiting-number number">{number}</span>
      </p>
      <p className="small">{t(`askingWords.${kind}`, { names, number })}</p>
      <p className="row-of-buttons">
        {choices.map(([label, choice]) => (
          <button
            key={JSON.stringify(choice)}
            type="button"
            className={same ? "button is-wide" : "button is-small"}
            disabled={isBusy}
            onClick={({ detail }) => void (detail < 2 && admit([request], choice))}
          >
            {label}
          </button>
        ))}
        {same && (
          <button type="button" className="button is-plain is-small" onClick={() => setOther(true)}>
            {t("joining.otherPerson")}
          </button>
        )}
        <Refuse joining={joining} request={request} />
      </p>
      {kind === "second" && !request.organisation && <p className="small quiet">{t("joining.functions")}</p>}
      {people.length > 0 && <p className="small quiet">{t("joining.newPhoneWords")}</p>}
    </div>
  );
}

type Kind = "again" | "second" | "rival" | "organisation" | "translator";
type LabelledChoice = readonly [label: string, choice: Choice];

function kindOf({ isTranslator, organisation, obstacle }: JoinRequest, peopleCount: number): Kind {
  if (isTranslator) return "translator";
  if (obstacle === "COUNTRY_HAS_PEOPLE" || peopleCount > 0) return "second";
  return organisation ? "organisation" : "rival";
}

function newPeopleOf(kind: Kind): LabelledChoice[] {
  if (kind === "translator") return [[t("joining.admitAs.translator"), { asTranslator: true }]];
  if (kind === "organisation") return [[t("joining.admitAs.observer"), { function: "HEAD" }]];
  const functions = kind === "second" ? (["ADVISER", "ALTERNATE"] as const) : (["HEAD"] as const);
  return functions.map((as) => [t(`joining.admitAs.${as}`), { function: as }]);
}

const newPhoneOf = ({ id, displayName }: { readonly id: string; readonly displayName: string }): LabelledChoice => [
  t("joining.newPhoneOf", { name: displayName }),
  { participationId: id },
];

/** The person can ask again, so it needs neither a question nor an undo. */
function Refuse({ joining: { conferenceId }, request: { id, name, country } }: RequestProps) {
  const send = useSend();
  const report = useReportChange();
  const refuse = async (): Promise<void> => {
    const outcome = await send(JoiningRefuseDocument, {
      input: { conferenceId, joinRequestIds: [id] },
      locale: locale(),
    });
    if (outcome.kind !== "done") report(outcome.message, null);
    else report(t(outcome.success.refusedCount > 0 ? "joining.refused" : "joining.changed", { name }), null);
  };
  // The next row takes this place, and must not get the second half of a double click.
  return (
    <button type="button" className="button is-plain is-small" onClick={({ detail }) => void (detail < 2 && refuse())}>
      {t("joining.refuse")}
      <span className="unseen">
        {" "}
        <bdi>{name}</bdi>, {country.name}
      </span>
    </button>
  );
}
