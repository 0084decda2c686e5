import { useState } from "react";
import { StructureChangeSeatsDocument, StructureGroupCandidatesDocument } from "../../api/generated/chair-structure.js";
import type { DraftingGroupFieldsFragment as Group } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { useDialogs } from "../../parts/forms/dialog.js";
import { Loading } from "../../parts/frame/loading.js";
import { nameOf, sortByName } from "../../parts/names.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";
import { useSend } from "../../parts/forms/use-send.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { ChangeDialog } from "../structure/change-dialog.js";
import { type Option, SelectField } from "../structure/field.js";
import type { SendChange } from "../structure/use-change.js";

interface AddMemberProps {
  readonly group: Group;
  readonly onAdded: () => void;
}

/** Lets the secretariat give another delegation a seat in a drafting group; nothing for other chairs. */
export default function AddMember(props: AddMemberProps) {
  const openDialog = useDialogs();
  const { roundTable } = useRoundTable();
  if (!roundTable.conference.myParticipation?.isSecretariat || !props.group.roundTable || !props.group.origin)
    return null;
  const open = (): void => openDialog((close) => <MemberDialog {...props} onClose={close} />);
  return (
    <button type="button" className="button is-small" onClick={open}>
      {t("seats.addMember")} …
    </button>
  );
}

function MemberDialog({ group, onAdded, onClose }: AddMemberProps & { readonly onClose: () => void }) {
  const mutate = useSend();
  const [chosen, choose] = useState("");
  const variables = { id: group.origin!.agendaItem.roundTable.id, locale: locale() };
  const { data, error, reload } = usePolledQuery(StructureGroupCandidatesDocument, variables, 0);
  const candidates = (data?.roundTable?.seats ?? [])
    .map(({ delegation }) => delegation)
    .filter(({ id, kind }) => kind === "MEMBER" && !group.delegations.some((member) => member.id === id));
  const options = sortByName(candidates, (one) => one).map((one): Option => [one.id, nameOf(one)]);
  const send: SendChange = (attempt) =>
    mutate(StructureChangeSeatsDocument, {
      input: { ...attempt, roundTableId: group.roundTable!.id, seatDelegationIds: [chosen] },
      locale: locale(),
    });
  const label = t("seats.addMember");
  return (
    <ChangeDialog hasDryRun title={label} label={label} send={send} onDone={onAdded} onClose={onClose}>
      <SelectField
        isRequired
        name="seatDelegationIds"
        label={t("structure.delegation")}
        hint={t("seats.groupWords")}
        options={[["", t("structure.choose")], ...options]}
        value={chosen}
        onChange={choose}
      />
      {!data && <Loading error={error} retry={reload} />}
    </ChangeDialog>
  );
}
