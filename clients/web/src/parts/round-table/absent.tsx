import { t } from "../../messages/messages.js";

/** The word "absent" beside the name of a delegation that is not checked in; nothing if it is present. */
export function Absent({ isPresent }: { readonly isPresent: boolean | undefined }) {
  return isPresent === false ? <span className="absent">{t("seat.absent")}</span> : null;
}
