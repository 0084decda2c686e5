import { useState } from "react";
import { StructureAddStaffDocument } from "../../../api/generated/structure.js";
import { ChangeDialog } from "../../../features/structure/change-dialog.js";
import { FieldGroup, TextField, Tick } from "../../../features/structure/field.js";
import type { SendChange } from "../../../features/structure/use-change.js";
import { t } from "../../../messages/messages.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { useSendValues } from "./use-send-values.js";
import { AppointmentFields, NO_APPOINTMENT } from "./appointment-fields.js";
import { ViewDialog } from "./dialog-button.js";
import { BadgeLink } from "./person-dialog.js";
import { useStructure } from "./structure.js";

/** Adds a person who belongs to no delegation, and then offers their badge. */
export function AddStaffDialog({ isSecondPerson = false, onClose }: Closable & { readonly isSecondPerson?: boolean }) {
  const { conference, onChanged } = useStructure();
  const mutate = useSendValues();
  const openDialog = useDialogs();
  const [name, setName] = useState("");
  const [isSecretariat, setSecretariat] = useState(isSecondPerson);
  const [isCredentialsOfficer, setOfficer] = useState(false);
  const [appointment, setAppointment] = useState(NO_APPOINTMENT);
  const appointments = appointment.roundTableId ? [appointment] : [];
  const send: SendChange = ({ idempotencyKey }) =>
    mutate(StructureAddStaffDocument, {
      input: { conferenceId: conference.id, name, isSecretariat, isCredentialsOfficer, appointments, idempotencyKey },
    });
  const offerBadge = (): void => {
    onChanged();
    openDialog((close) => (
      <ViewDialog title={t("staff.added", { name: name.trim() })} onClose={close}>
        <p>{t("staff.needsCode")}</p>
        <p>
          <BadgeLink name={name.trim()} className="button is-main" />
        </p>
      </ViewDialog>
    ));
  };
  return (
    <ChangeDialog title={t("staff.add")} label={t("staff.addSend")} send={send} onDone={offerBadge} onClose={onClose}>
      <TextField name="name" label={t("people.name")} limit={200} value={name} onChange={setName} />
      <FieldGroup
        name="appointments"
        label={t("staff.functions")}
        refusals={{ VALUE_MISSING: t("staff.needsFunction") }}
      >
        <div className="choices">
          <Tick label={t("role.SECRETARIAT")} isTicked={isSecretariat} onChange={setSecretariat} />
          {conference.requiresCredentials && (
            <Tick label={t("role.CREDENTIALS_OFFICER")} isTicked={isCredentialsOfficer} onChange={setOfficer} />
          )}
        </div>
        <AppointmentFields value={appointment} onChange={setAppointment} />
      </FieldGroup>
    </ChangeDialog>
  );
}
