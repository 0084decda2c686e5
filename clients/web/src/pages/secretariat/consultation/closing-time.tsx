import { useState } from "react";
import { SecretariatExtendConsultationDocument } from "../../../api/generated/consultation.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { localTime } from "../../../parts/dates.js";
import { Problem } from "../../../parts/problem.js";
import type { DeskConference, DeskConsultation } from "../../../features/consultation/types.js";
import { CheckedForm, FormField } from "./form-field.js";
import { type ClosingTime, closingProblems, momentOf } from "./prepared-values.js";

interface ClosingTimeFieldsProps extends ClosingTime {
  readonly city: string;
  readonly onChange: (changed: Partial<ClosingTime>) => void;
}

/** The deadline of a consultation. */
export function ClosingTimeFields({ date, time, city, onChange }: ClosingTimeFieldsProps) {
  return (
    <div className="consultation-pair">
      <FormField name="date" label={t("consultation.closesOn")} hint={t("consultation.deadlineWords")}>
        {(field) => (
          <input {...field} type="date" value={date} onChange={({ target }) => onChange({ date: target.value })} />
        )}
      </FormField>
      <FormField name="time" label={t("consultation.closesTime", { city })}>
        {(field) => (
          <input {...field} type="time" value={time} onChange={({ target }) => onChange({ time: target.value })} />
        )}
      </FormField>
    </div>
  );
}

interface ExtendFormProps {
  readonly conference: DeskConference;
  readonly consultation: DeskConsultation;
  readonly onClose: () => void;
  readonly reload: () => void;
}

/** Gives the delegations more time. */
export function ExtendForm({ conference: { timeZone, city }, consultation, onClose, reload }: ExtendFormProps) {
  const { id: consultationId, version: expectedVersion, closesAt } = consultation;
  const [values, setValues] = useState<ClosingTime>(localTime(closesAt, timeZone));
  const extend = useAction(SecretariatExtendConsultationDocument);
  const save = async (): Promise<void> => {
    const outcome = await extend.run({
      input: { consultationId, expectedVersion, closesAt: momentOf(values, timeZone) },
    });
    if (outcome?.kind === "done") onClose();
    else reload();
  };
  const problems = closingProblems(values, timeZone, Date.parse(closesAt), t("consultation.mustBeLater"));
  return (
    <CheckedForm problems={problems} onSubmit={() => void save()} takesFocus>
      <ClosingTimeFields {...values} city={city} onChange={(changed) => setValues({ ...values, ...changed })} />
      <Problem message={extend.problem} />
      <p className="row-of-buttons">
        <button type="button" className="button" onClick={onClose}>
          {t("page.cancel")}
        </button>
        <button type="submit" className="button is-main" data-busy={extend.isBusy || undefined}>
          {t("consultation.extend")}
        </button>
      </p>
    </CheckedForm>
  );
}
