import { useState } from "react";
import { StructureChangeSeatsDocument } from "../../../api/generated/chair-structure.js";
import { ChangeDialog } from "../../../features/structure/change-dialog.js";
import type { SendChange } from "../../../features/structure/use-change.js";
import { locale, t } from "../../../messages/messages.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { nameOf } from "../../../parts/names.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { DialogButton, ViewDialog } from "./dialog-button.js";
import { SeatChoice } from "./seat-choice.js";
import { type Delegation, maySit, type RoundTable, shortNameOf, useStructure } from "./structure.js";

/** Chooses the delegations of a round table or a drafting group. */
export function RoundTableSeatsDialog({ roundTable, onClose }: Closable & { readonly roundTable: RoundTable }) {
  const { conference, delegations, seats, onChanged } = useStructure();
  const [first] = useState(seats.get(roundTable.id) ?? new Set<string>());
  const [seated, setSeated] = useState(first);
  const ids = delegations.map(({ id }) => id);
  const begun = ids.filter((id) => seated.has(id) && !first.has(id));
  const ended = ids.filter((id) => first.has(id) && !seated.has(id));
  const send = useSeatChange(roundTable, begun, ended);
  const isGroup = roundTable.kind === "DRAFTING_GROUP";
  return (
    <ChangeDialog
      hasDryRun={begun.length + ended.length > 0}
      title={t("effect.value", { label: t("seats.title"), value: shortNameOf(roundTable, conference) })}
      label={t("seats.change")}
      send={send}
      onDone={onChanged}
      onClose={onClose}
    >
      <p>
        {t("seats.count", { count: seated.size })}
        {roundTable.region && <span className="quiet"> · {t("seats.regionWords")}</span>}
      </p>
      <SeatChoice
        name="seatDelegationIds"
        candidates={delegations.filter((one) => first.has(one.id) || maySit(one, roundTable))}
        seated={seated}
        refusals={isGroup ? { VALUE_UNKNOWN: t("seats.groupWords") } : undefined}
        onChange={setSeated}
      />
    </ChangeDialog>
  );
}

/** Lists where a delegation sits and could sit. Each seat is a change of its own. */
export function DelegationSeatsDialog({ delegation, onClose }: Closable & { readonly delegation: Delegation }) {
  const { conference, seats } = useStructure();
  const rows = conference.roundTables
    .map((roundTable) => ({ roundTable, isSeated: seats.get(roundTable.id)?.has(delegation.id) ?? false }))
    .filter(
      ({ roundTable, isSeated }) => isSeated || (roundTable.state !== "CANCELLED" && maySit(delegation, roundTable)),
    );
  return (
    <ViewDialog title={t("effect.value", { label: t("seats.title"), value: nameOf(delegation) })} onClose={onClose}>
      {rows.length === 0 && <p>{t("place.none")}</p>}
      <ul className="structure-rows">
        {rows.map(({ roundTable, isSeated }) => (
          <li key={roundTable.id}>
            <span>
              <strong>
                <bdi>{shortNameOf(roundTable, conference)}</bdi>
              </strong>{" "}
              <small>{t(isSeated ? "seats.has" : "seats.hasNot")}</small>
            </span>
            <DialogButton
              className="button is-small"
              dialog={(close) => (
                <SeatDialog delegation={delegation} roundTable={roundTable} isSeated={isSeated} onClose={close} />
              )}
            >
              {t(isSeated ? "seats.end" : "seats.give")} …
              <span className="unseen"> {shortNameOf(roundTable, conference)}</span>
            </DialogButton>
          </li>
        ))}
      </ul>
    </ViewDialog>
  );
}

interface SeatDialogProps extends Closable {
  readonly delegation: Delegation;
  readonly roundTable: RoundTable;
  readonly isSeated: boolean;
}

function SeatDialog({ delegation, roundTable, isSeated, onClose }: SeatDialogProps) {
  const { onChanged } = useStructure();
  const send = useSeatChange(roundTable, isSeated ? [] : [delegation.id], isSeated ? [delegation.id] : []);
  const label = t(isSeated ? "seats.end" : "seats.give");
  const title = t("effect.value", { label, value: nameOf(delegation) });
  return <ChangeDialog hasDryRun title={title} label={label} send={send} onDone={onChanged} onClose={onClose} />;
}

function useSeatChange({ id }: RoundTable, seatDelegationIds: string[], unseatDelegationIds: string[]): SendChange {
  const mutate = useSend();
  return (attempt) =>
    mutate(StructureChangeSeatsDocument, {
      input: { ...attempt, roundTableId: id, seatDelegationIds, unseatDelegationIds },
      locale: locale(),
    });
}
