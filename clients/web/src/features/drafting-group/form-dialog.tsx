import "./drafting-group.css";
import { type FormEvent, useState } from "react";
import {
  DraftingGroupCandidatesDocument,
  FacilitatorFormDraftingGroupDocument,
} from "../../api/generated/drafting-groups.js";
import { t } from "../../messages/messages.js";
import { idempotencyKey, useAction } from "../../parts/forms/action.js";
import { Dialog } from "../../parts/forms/dialog.js";
import { nameOf } from "../../parts/names.js";
import { Problem } from "../../parts/problem.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { useRoundTable } from "../chair/round-table-context.js";

/** The dialog in which the chair gives a text to some delegations. */
export function FormGroupDialog(props: { readonly textId: string; readonly onClose: () => void }) {
  const { textId: recommendationId, onClose } = props;
  const form = useAction(FacilitatorFormDraftingGroupDocument);
  const [delegationIds, choose] = useState<string[]>([]);
  const [wanted, setChair] = useState("");
  const [isIncomplete, setIncomplete] = useState(false);
  const candidates = useCandidates(delegationIds);
  const chairId = candidates.some(({ id }) => id === wanted) ? wanted : null;
  // The same key forms the same group again only if the same values were chosen.
  const [keys] = useState(() => new Map<string, string>());
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    setIncomplete(delegationIds.length < 2);
    if (delegationIds.length < 2) return;
    const input = { recommendationId, delegationIds, chairId };
    const values = JSON.stringify(input);
    keys.set(values, keys.get(values) ?? idempotencyKey());
    if ((await form.run({ input: { ...input, idempotencyKey: keys.get(values)! } }))?.kind === "done") onClose();
  };
  return (
    <Dialog
      title={t("group.form")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="submit" form="drafting-group" className="button is-main" disabled={form.isBusy}>
            {t("group.giveText")}
          </button>
        </>
      }
    >
      <form id="drafting-group" className="form" onSubmit={(event) => void submit(event)}>
        <p>{t("group.formExplanation")}</p>
        <Members chosen={delegationIds} onChoose={choose} />
        <label>
          {t("group.chair")}
          <select value={chairId ?? ""} onChange={({ currentTarget }) => setChair(currentTarget.value)}>
            <option value="">{t("group.sameChair")}</option>
            {candidates.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
        <Problem message={isIncomplete && delegationIds.length < 2 ? t("group.tooFew") : form.problem} />
      </form>
    </Dialog>
  );
}

function Members({ chosen, onChoose }: { readonly chosen: string[]; readonly onChoose: (ids: string[]) => void }) {
  const members = useRoundTable().roundTable.seats.filter(({ delegation }) => delegation.kind === "MEMBER");
  return (
    <fieldset className="group-members">
      <legend>{t("group.members", { count: chosen.length })}</legend>
      {members.map(({ delegation: { id }, delegation }) => (
        <label key={id}>
          <input
            type="checkbox"
            checked={chosen.includes(id)}
            onChange={() => onChoose(chosen.includes(id) ? chosen.filter((one) => one !== id) : [...chosen, id])}
          />
          <bdi>{nameOf(delegation)}</bdi>
        </label>
      ))}
    </fieldset>
  );
}

/** Returns the participations of the chosen delegations. */
function useCandidates(delegationIds: readonly string[]): { id: string; name: string }[] {
  const { roundTable, seats } = useRoundTable();
  const [{ data }] = useQuery({
    query: DraftingGroupCandidatesDocument,
    variables: { id: roundTable.id },
    requestPolicy: "network-only",
  });
  return (data?.roundTable?.seats ?? []).flatMap(({ delegation: { id, delegates } }) =>
    delegates
      .filter(({ withdrawnAt }) => withdrawnAt === null && delegationIds.includes(id) && seats.has(id))
      .map(({ participation }) => ({
        id: participation.id,
        name: t("group.candidate", { person: participation.displayName, name: nameOf(seats.get(id)!.delegation) }),
      })),
  );
}
