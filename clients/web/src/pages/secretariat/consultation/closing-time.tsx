import { type FormEvent, useState } from "react";
import { SecretariatExtendConsultationDocument } from "../../../api/generated/consultation.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/action.js";
import { localTime, withOffset } from "../../../parts/dates.js";
import { Problem } from "../../../parts/problem.js";
import type { DeskConference } from "../../../features/consultation/types.js";

interface ClosingTime {
  /** On the clocks of the conference; empty until it is chosen. */
  readonly date: string;
  readonly time: string;
}

interface ClosingTimeFieldsProps extends ClosingTime {
  readonly onChange: (changed: Partial<ClosingTime>) => void;
}

/** When a consultation closes. */
export function ClosingTimeFields({ date, time, onChange }: ClosingTimeFieldsProps) {
  return (
    <div className="plan-row">
      <label>
        <span>{t("consultation.closesOn")}</span>
        <input type="date" value={date} onChange={({ target }) => onChange({ date: target.value })} />
      </label>
      <label>
        <span>{t("consultation.closesTime")}</span>
        <input type="time" value={time} onChange={({ target }) => onChange({ time: target.value })} />
      </label>
    </div>
  );
}

interface ExtendFormProps {
  readonly timeZone: string;
  readonly consultation: DeskConference["consultations"][number];
  readonly onClose: () => void;
  readonly reload: () => void;
}

/** Gives the bureaus more time. */
export function ExtendForm({ timeZone, consultation, onClose, reload }: ExtendFormProps) {
  const { id: consultationId, version: expectedVersion } = consultation;
  const [values, setValues] = useState<ClosingTime>(localTime(consultation.closesAt, timeZone));
  const [isTooEarly, setTooEarly] = useState(false);
  const extend = useAction(SecretariatExtendConsultationDocument);
  const save = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const { date, time } = values;
    const closesAt = date && time ? new Date(withOffset(date, time, timeZone)) : null;
    const isLater = closesAt !== null && closesAt > new Date(consultation.closesAt);
    setTooEarly(!isLater);
    if (!isLater) return;
    const outcome = await extend.run({ input: { consultationId, expectedVersion, closesAt: closesAt.toISOString() } });
    if (outcome?.kind === "done") onClose();
    reload();
  };
  return (
    <form className="consultation" onSubmit={(event) => void save(event)}>
      <ClosingTimeFields {...values} onChange={(changed) => setValues({ ...values, ...changed })} />
      <Problem message={isTooEarly ? t("consultation.mustBeLater") : extend.problem} />
      <p className="row-of-buttons">
        <button type="button" className="button" onClick={onClose}>
          {t("page.cancel")}
        </button>
        <button type="submit" className="button is-main" disabled={extend.isBusy}>
          {t("consultation.extend")}
        </button>
      </p>
    </form>
  );
}
