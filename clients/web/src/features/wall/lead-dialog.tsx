import { useState } from "react";
import { RegionPeopleDocument } from "../../api/generated/regions.js";
import { SecretariatAppointDocument, SecretariatEndAppointmentDocument } from "../../api/generated/secretariat.js";
import { comma } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { Loading } from "../../parts/frame/loading.js";
import { nameOf, sortByName } from "../../parts/names.js";
import { Select } from "../../parts/forms/select.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";

interface LeadDialogProps extends Closable {
  readonly id: string;
  readonly name: string;
  /** The participation of a delegate who has offered to lead. */
  readonly offeredId?: string;
}

/** Makes a delegate the vice-chair of a region, in place of the delegate who has led it. */
export function LeadDialog({ id, name, offeredId, onClose }: LeadDialogProps) {
  const { data, error, reload } = usePolledQuery(RegionPeopleDocument, { id, locale: locale() }, 0);
  const [appoint, end] = [useAction(SecretariatAppointDocument), useAction(SecretariatEndAppointmentDocument)];
  const [picked, pick] = useState(offeredId);
  const { seats = [], appointments = [] } = data?.roundTable ?? {};
  const people = sortByName(seats, ({ delegation }) => delegation).flatMap(({ delegation }) =>
    delegation.delegates
      .filter(({ withdrawnAt }) => withdrawnAt === null)
      .map(({ participation }) => ({
        value: participation.id,
        label: nameOf(delegation) + comma() + participation.displayName,
      })),
  );
  const leads = appointments.filter(
    ({ role, participation }) => role === "VICE_CHAIR" && people.some(({ value }) => value === participation.id),
  );
  const chosen = picked ?? leads[0]?.participation.id ?? "";
  const send = async (): Promise<{ readonly kind: string } | null> => {
    const input = { roundTableId: id, participationId: chosen, role: "VICE_CHAIR" } as const;
    if (!data || (chosen && (await appoint.run({ input }))?.kind !== "done")) return null;
    for (const lead of leads.filter(({ participation }) => participation.id !== chosen))
      if ((await end.run({ input: { appointmentId: lead.id } }))?.kind !== "done") return null;
    return { kind: "done" };
  };
  const action = { isBusy: appoint.isBusy || end.isBusy, problem: appoint.problem ?? end.problem };
  return (
    <FormDialog
      title={t("lead.title", { name })}
      label={t("lead.send")}
      action={action}
      onSend={send}
      onClose={onClose}
    >
      {data ? (
        <label>
          {t("lead.who")}
          <Select value={chosen} options={[{ value: "", label: t("lead.nobody") }, ...people]} onChoose={pick} />
        </label>
      ) : (
        <Loading error={error} retry={reload} />
      )}
      <p>{t("lead.words")}</p>
    </FormDialog>
  );
}
