import type { Admission } from "../../round-table/admission.policy.js";
import { AppointmentRole } from "../../round-table/chair/appointment.entity.js";

/** The secretariat may write too, because it translates the notes, and not every round table has a rapporteur. */
export function mayWriteNotes(admission: Admission | null): boolean {
  return admission !== null && (admission.isSecretariat || admission.roles.includes(AppointmentRole.RAPPORTEUR));
}
