import type { AppointmentRole } from "../../../api/generated/types.js";
import { type Option, SelectField } from "../../../features/structure/field.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { ROLES } from "../parts/appointments-dialog.js";
import { shortNameOf, useStructure } from "./structure.js";

/** A function at a round table. The id is empty while none is chosen. */
export interface Appointment {
  readonly roundTableId: string;
  readonly role: AppointmentRole;
}

export const NO_APPOINTMENT: Appointment = { roundTableId: "", role: "FACILITATOR" };

interface AppointmentFieldsProps {
  readonly value: Appointment;
  readonly onChange: (value: Appointment) => void;
}

export function AppointmentFields({ value, onChange }: AppointmentFieldsProps) {
  const { conference } = useStructure();
  const roundTables = conference.roundTables.filter(({ state }) => state !== "CANCELLED");
  if (roundTables.length === 0) return null;
  return (
    <div className="change-row">
      <SelectField
        name="appointments.0.roundTableId"
        label={t("glance.table")}
        options={[
          ["", t("structure.choose")],
          ...roundTables.map((one): Option => [one.id, shortNameOf(one, conference)]),
        ]}
        value={value.roundTableId}
        onChange={(roundTableId) => onChange({ ...value, roundTableId })}
      />
      <SelectField
        name="appointments.0.role"
        label={t("people.function")}
        options={ROLES.map((role) => [role, enumLabel("role", role)])}
        value={value.role}
        onChange={(role) => onChange({ ...value, role })}
      />
    </div>
  );
}
