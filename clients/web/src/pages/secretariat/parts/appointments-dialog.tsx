import { type FormEvent, useState } from "react";
import { SecretariatAppointDocument, SecretariatEndAppointmentDocument } from "../../../api/generated/secretariat.js";
import type { AppointmentRole } from "../../../api/generated/types.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { Loading } from "../../../parts/frame/loading.js";
import { Problem } from "../../../parts/problem.js";
import { Select } from "../../../parts/forms/select.js";
import { t } from "../../../messages/messages.js";
import { type Participant, useParticipants } from "./use-participants.js";

export const ROLES: readonly AppointmentRole[] = ["FACILITATOR", "VICE_CHAIR", "RAPPORTEUR", "OBSERVER"];

interface AppointmentsDialogProps {
  readonly conferenceId: string;
  readonly roundTableId: string;
  /** The name of the round table. */
  readonly name: string;
  readonly onClose: () => void;
}

/** Who has a function at a round table. The secretariat appoints people here, such as the facilitator. */
export function AppointmentsDialog({ conferenceId, roundTableId, name, onClose }: AppointmentsDialogProps) {
  const { participants, error, reload } = useParticipants(conferenceId);
  const end = useAction(SecretariatEndAppointmentDocument);
  const appointed = (participants ?? []).flatMap((person) =>
    (person.appointments ?? [])
      .filter(({ roundTable }) => roundTable.id === roundTableId)
      .map(({ id, role }) => ({ id, role, person })),
  );
  return (
    <Dialog
      wide
      title={t("appointment.title", { table: name })}
      onClose={onClose}
      actions={
        <button type="button" className="button" onClick={onClose}>
          {t("page.close")}
        </button>
      }
    >
      {(!participants || error) && <Loading error={error} retry={reload} />}
      {participants && appointed.length === 0 && <p>{t("appointment.none")}</p>}
      <ul className="members">
        {appointed.map(({ id, role, person }) => (
          <li key={id}>
            <bdi>{person.displayName}</bdi>
            <span>{enumLabel("role", role)}</span>
            <button
              type="button"
              className="button is-small is-grave"
              disabled={end.isBusy}
              onClick={() => void end.run({ input: { appointmentId: id } }).then(reload)}
            >
              {t("appointment.end")}
              <span className="unseen"> {person.displayName}</span>
            </button>
          </li>
        ))}
      </ul>
      <Problem message={end.problem} />
      {participants && <AppointForm participants={participants} roundTableId={roundTableId} onAppointed={reload} />}
    </Dialog>
  );
}

interface AppointFormProps {
  readonly participants: readonly Participant[];
  readonly roundTableId: string;
  readonly onAppointed: () => void;
}

function AppointForm({ participants, roundTableId, onAppointed }: AppointFormProps) {
  const appoint = useAction(SecretariatAppointDocument);
  const [participationId, setPerson] = useState("");
  const [role, setRole] = useState<AppointmentRole>("FACILITATOR");
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if ((await appoint.run({ input: { participationId, roundTableId, role } }))?.kind !== "done") return;
    setPerson("");
    onAppointed();
  };
  const people = participants
    .map(({ id, displayName }) => ({ value: id, label: displayName }))
    .toSorted((a, b) => a.label.localeCompare(b.label));
  return (
    <form className="desk-form is-row" onSubmit={(event) => void submit(event)}>
      <label>
        {t("appointment.person")}
        <Select
          value={participationId}
          options={[{ value: "", label: t("people.choose") }, ...people]}
          onChoose={setPerson}
        />
      </label>
      <label>
        {t("people.function")}
        <Select
          value={role}
          options={ROLES.map((one) => ({ value: one, label: enumLabel("role", one) }))}
          onChoose={(chosen) => setRole(chosen as AppointmentRole)}
        />
      </label>
      <button type="submit" className="button" disabled={appoint.isBusy || participationId === ""}>
        {t("appointment.appoint")}
      </button>
      <Problem message={appoint.problem} />
    </form>
  );
}
