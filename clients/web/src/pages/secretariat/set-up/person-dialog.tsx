import { type MouseEvent, useState } from "react";
import { Link } from "wouter";
import { PersonalDataCorrectNameDocument } from "../../../api/generated/personal-data.js";
import {
  SecretariatAppointCredentialsOfficerDocument,
  SecretariatAppointDocument,
  SecretariatEndAppointmentDocument,
} from "../../../api/generated/secretariat.js";
import {
  StructureChangeStaffDocument,
  StructureDismissCredentialsOfficerDocument,
  StructureRemoveStaffDocument,
} from "../../../api/generated/structure.js";
import { ChangeDialog } from "../../../features/structure/change-dialog.js";
import { TextField } from "../../../features/structure/field.js";
import type { SendChange } from "../../../features/structure/use-change.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel, type Outcome } from "../../../parts/forms/action.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Problem } from "../../../parts/problem.js";
import type { Send } from "../../../parts/forms/use-send.js";
import { useSendValues } from "./use-send-values.js";
import { AppointmentFields, NO_APPOINTMENT } from "./appointment-fields.js";
import { DialogButton, ViewDialog } from "./dialog-button.js";
import { type Person, type SetUpConference, shortNameOf, useStructure } from "./structure.js";

interface PersonDialogProps extends Closable {
  /** The person as they were when the dialog opened. */
  readonly first: Person;
  readonly isViewer: boolean;
}

/** The functions of one person. Each begins and ends at once, because the same dialog can undo it. */
export function PersonDialog({ first, isViewer, onClose }: PersonDialogProps) {
  const { conference } = useStructure();
  // Somebody whose last function has ended is no longer listed, but can get another one here.
  const person = conference.staff?.find(({ id }) => id === first.id) ?? { ...first, ...WITHOUT_FUNCTION };
  return (
    <ViewDialog title={person.displayName} onClose={onClose}>
      {!person.hasAccessCode && <p>{t("staff.needsCode")}</p>}
      <div className="desk-buttons">
        <BadgeLink name={person.displayName} className="button" />
        <DialogButton dialog={(close) => <NameDialog person={person} onClose={close} />}>
          {t("staff.correct")} …
        </DialogButton>
        {!isViewer && (
          <DialogButton
            className="button is-grave"
            dialog={(close) => <RemoveDialog person={person} onClose={close} />}
          >
            {t("staff.remove")} …
          </DialogButton>
        )}
      </div>
      <h3 className="structure-part">{t("staff.functions")}</h3>
      <Functions person={person} isViewer={isViewer} />
    </ViewDialog>
  );
}

const WITHOUT_FUNCTION = { isSecretariat: false, isCredentialsOfficer: false, appointments: [] };

/** Leads to the badges, with this person found. */
export function BadgeLink({ name, className }: { readonly name: string; readonly className: string }) {
  const { id } = useStructure().conference;
  return (
    <Link className={className} href={`/conference/${id}/badges?search=${encodeURIComponent(name)}`}>
      {t("staff.badge")}
    </Link>
  );
}

export function describeAppointment(
  { role, roundTable }: NonNullable<Person["appointments"]>[number],
  conference: SetUpConference,
): string {
  const found = conference.roundTables.find(({ id }) => id === roundTable.id);
  return t("staff.appointment", { role: enumLabel("role", role), table: found ? shortNameOf(found, conference) : "?" });
}

type Step = (mutate: Send) => Promise<Outcome<unknown>>;

interface FunctionRow {
  readonly label: string;
  readonly isHeld: boolean;
  /** Begins or ends the function; null if the viewer cannot. */
  readonly toggle: Step | null;
}

/** Ignores the second click of a double click, which would undo the first or hit the row that has moved up. */
const once =
  (work: () => Promise<unknown>) =>
  ({ detail }: MouseEvent): void =>
    void (detail < 2 && work());

function Functions({ person, isViewer }: { readonly person: Person; readonly isViewer: boolean }) {
  const { conference, onChanged } = useStructure();
  const mutate = useSendValues();
  const [appointment, setAppointment] = useState(NO_APPOINTMENT);
  const [problem, setProblem] = useState<string | null>(null);
  const run = async (step: Step): Promise<boolean> => {
    setProblem(null);
    const outcome = await step(mutate);
    if (outcome.kind === "done") onChanged();
    else setProblem(outcome.message);
    return outcome.kind === "done";
  };
  const appoint = async (): Promise<void> => {
    if (!appointment.roundTableId) return setProblem(t("staff.chooseTable"));
    const input = { ...appointment, participationId: person.id };
    if (await run((send) => send(SecretariatAppointDocument, { input }))) setAppointment(NO_APPOINTMENT);
  };
  return (
    <>
      <ul className="structure-rows">
        {functionsOf(person, isViewer, conference).map(({ label, isHeld, toggle }) => (
          <li key={label}>
            {isHeld ? <strong>{label}</strong> : <span className="quiet">{t("staff.notHeld", { label })}</span>}
            {toggle && (
              <button type="button" className="button is-small" onClick={once(() => run(toggle))}>
                {t(isHeld ? "appointment.end" : "appointment.appoint")}
                <span className="unseen"> {label}</span>
              </button>
            )}
          </li>
        ))}
      </ul>
      <AppointmentFields value={appointment} onChange={setAppointment} />
      {conference.roundTables.length > 0 && (
        <p>
          <button type="button" className="button" onClick={once(appoint)}>
            {t("appointment.appoint")}
          </button>
        </p>
      )}
      <Problem message={problem} />
    </>
  );
}

function functionsOf(person: Person, isViewer: boolean, conference: SetUpConference): FunctionRow[] {
  const { isSecretariat, isCredentialsOfficer } = person;
  const input = { participationId: person.id };
  const toggleSecretariat: Step = (send) =>
    send(StructureChangeStaffDocument, { input: { ...input, isSecretariat: !isSecretariat } });
  const officer: FunctionRow = {
    label: t("role.CREDENTIALS_OFFICER"),
    isHeld: isCredentialsOfficer,
    toggle: (send) =>
      isCredentialsOfficer
        ? send(StructureDismissCredentialsOfficerDocument, { input })
        : send(SecretariatAppointCredentialsOfficerDocument, { input }),
  };
  return [
    { label: t("role.SECRETARIAT"), isHeld: isSecretariat, toggle: isViewer ? null : toggleSecretariat },
    ...(conference.requiresCredentials || isCredentialsOfficer ? [officer] : []),
    ...(person.appointments ?? []).map((one): FunctionRow => ({
      label: describeAppointment(one, conference),
      isHeld: true,
      toggle: (send) => send(SecretariatEndAppointmentDocument, { input: { appointmentId: one.id } }),
    })),
  ];
}

function NameDialog({ person, onClose }: Closable & { readonly person: Person }) {
  const { onChanged } = useStructure();
  const mutate = useSendValues();
  const [name, setName] = useState(person.displayName);
  const send: SendChange = () =>
    mutate(PersonalDataCorrectNameDocument, { input: { participationId: person.id, name } });
  return (
    <ChangeDialog
      title={t("staff.correct")}
      label={t("structure.save")}
      send={send}
      onDone={onChanged}
      onClose={onClose}
    >
      <TextField
        name="name"
        label={t("people.name")}
        hint={t("names.words")}
        limit={200}
        value={name}
        onChange={setName}
      />
    </ChangeDialog>
  );
}

function RemoveDialog({ person, onClose }: Closable & { readonly person: Person }) {
  const { onChanged } = useStructure();
  const mutate = useSendValues();
  const send: SendChange = ({ dryRun }) =>
    mutate(StructureRemoveStaffDocument, { input: { participationId: person.id, dryRun }, locale: locale() });
  return (
    <ChangeDialog
      hasDryRun
      isGrave
      title={t("form.removeQuestion", { name: person.displayName })}
      label={t("staff.remove")}
      effects={[{ icon: "minus", title: t("staff.removeEffect"), words: t("staff.removeWords") }]}
      send={send}
      onDone={onChanged}
      onClose={onClose}
    />
  );
}
