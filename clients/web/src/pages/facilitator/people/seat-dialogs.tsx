import { useState } from "react";
import {
  PeopleAdmitWithoutDeviceDocument,
  PeopleChangeCountryDocument,
  PeopleRemoveDocument,
} from "../../../api/generated/people.js";
import type { DelegateFunction, PeopleOfSeatsQuery } from "../../../api/generated/types.js";
import { PlainDialog } from "../../../features/chair/plain-dialog.js";
import type { Seat } from "../../../features/chair/types.js";
import { useAct } from "../../../features/chair/use-act.js";
import { useJoining } from "../../../features/joining/use-joining.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { AddSecondPerson } from "../ballot/second-person.js";
import { type Country, CountrySearch } from "./country-search.js";

export interface SeatProps {
  readonly delegation: Seat["delegation"];
  readonly people: NonNullable<PeopleOfSeatsQuery["roundTable"]>["seats"][number]["delegation"]["delegates"];
}

export function ChangeCountryDialog({ delegation, people, onClose }: SeatProps & Closable) {
  const action = useAction(PeopleChangeCountryDocument);
  const { send, report } = useAct();
  const [person, setPerson] = useState(people[0]!);
  /** The chosen country, if it has people already. */
  const [staffed, setStaffed] = useState<Country | null>(null);
  const { id: participationId, displayName: name } = person.participation;
  const wrong = nameOf(delegation);
  const change = async (country: Country, as: DelegateFunction | null = null): Promise<void> => {
    const outcome = await action.run({ input: { participationId, countryCode: country.code, function: as } });
    if (outcome?.kind !== "done")
      return setStaffed(outcome?.kind === "refused" && outcome.reason === "FUNCTION_NEEDED" ? country : null);
    const back = { participationId, countryCode: delegation.country!.code, function: person.function };
    const stays = !outcome.success.isAttendanceCorrected && people.length === 1;
    report(t(stays ? "mend.changedButStays" : "mend.changed", { name, wrong, country: country.name }), () =>
      send(PeopleChangeCountryDocument, { input: back }),
    );
    onClose();
  };
  return (
    <PlainDialog title={t("mend.countryTitle", { name })} onClose={onClose}>
      <div className="form">
        <p>{t("mend.countryWords", { wrong })}</p>
        {people.length > 1 && <PersonChoice people={people} chosenId={person.id} onChoose={setPerson} />}
        {staffed ? (
          <div className="notice is-warning" role="alert">
            <p>
              {t("mend.hasPeople", { country: staffed.name })} {t("joining.functions")}
            </p>
            <p className="row-of-buttons">
              {(["ADVISER", "ALTERNATE"] as const).map((as) => (
                <button key={as} type="button" className="button is-small" onClick={() => void change(staffed, as)}>
                  {t(`joining.admitAs.${as}`)}
                </button>
              ))}
            </p>
          </div>
        ) : (
          <Problem message={action.problem} />
        )}
        <CountrySearch
          label={t("mend.rightCountry")}
          labelOf={(country) => t("mend.changeTo", { country: country.name })}
          exceptCode={delegation.country?.code}
          isBusy={action.isBusy}
          onChoose={(country) => void change(country)}
        />
      </div>
    </PlainDialog>
  );
}

interface PersonChoiceProps extends Pick<SeatProps, "people"> {
  readonly chosenId: string;
  readonly onChoose: (person: SeatProps["people"][number]) => void;
}

export function PersonChoice({ people, chosenId, onChoose }: PersonChoiceProps) {
  return (
    <label>
      {t("mend.person")}
      <select value={chosenId} onChange={({ target }) => onChoose(people.find(({ id }) => id === target.value)!)}>
        {people.map(({ id, participation }) => (
          <option key={id} value={id}>
            {participation.displayName}
          </option>
        ))}
      </select>
    </label>
  );
}

export function WithoutDeviceDialog({ onClose }: Closable) {
  const joining = useJoining();
  const action = useAction(PeopleAdmitWithoutDeviceDocument);
  const { report } = useAct();
  const [name, setName] = useState("");
  const [problem, setProblem] = useState<string | null>(null);
  const add = async ({ code: countryCode, name: country }: Country): Promise<void> => {
    setProblem(name.trim() ? null : t("mend.headMissing"));
    if (!joining || !name.trim()) return;
    const { conferenceId, roundTableId: checkInAt } = joining;
    const outcome = await action.run({ input: { conferenceId, countryCode, name, checkInAt } });
    if (outcome?.kind === "refused" && outcome.reason === "DELEGATION_HAS_HEAD")
      setProblem(t("mend.hasPeople", { country }));
    if (outcome?.kind !== "done") return;
    report(t("presence.nowPresent", { name: country }), null);
    onClose();
  };
  return (
    <PlainDialog title={t("mend.addTitle")} onClose={onClose}>
      <div className="form">
        <p>{t("mend.addWords")}</p>
        <label>
          {t("mend.head")}
          <LimitedInput limit={200} dir="auto" value={name} onChange={({ target }) => setName(target.value)} />
        </label>
        <Problem message={problem ?? action.problem} />
        <CountrySearch
          label={t("people.country")}
          labelOf={(country) => t("mend.add", { country: country.name })}
          isBusy={action.isBusy}
          onChoose={(country) => void add(country)}
        />
        <p>
          <AddSecondPerson />
        </p>
      </div>
    </PlainDialog>
  );
}

export function RemoveDialog({ delegation, onClose }: SeatProps & Closable) {
  const action = useAction(PeopleRemoveDocument);
  const label = t("mend.remove", { name: nameOf(delegation) });
  return (
    <FormDialog
      title={label}
      label={label}
      action={action}
      onSend={() => action.run({ input: { delegationId: delegation.id } })}
      onClose={onClose}
    >
      <p>{t("mend.removeWords")}</p>
    </FormDialog>
  );
}
