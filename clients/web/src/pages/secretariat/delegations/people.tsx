import { type FormEvent, useState } from "react";
import {
  SecretariatChangeDelegateFunctionDocument,
  SecretariatHandOverHeadDocument,
  SecretariatAddDelegateDocument,
  SecretariatWithdrawDelegateDocument,
} from "../../../api/generated/secretariat.js";
import type { DelegateFunction } from "../../../api/generated/types.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { FUNCTIONS } from "../../../parts/delegate-functions.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Select } from "../../../parts/forms/select.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { t } from "../../../messages/messages.js";
import type { Delegation } from "../parts/types.js";
import { Problem } from "../../../parts/problem.js";
import { UndoWithdrawal } from "./undo-withdrawal.js";

interface PeopleProps {
  readonly delegation: Delegation;
  readonly isSecretariat: boolean;
  readonly onChanged: () => void;
}

/** The members of a delegation, with forms to add, change and withdraw them. */
export function People({ delegation, isSecretariat, onChanged }: PeopleProps) {
  const withdraw = useAction(SecretariatWithdrawDelegateDocument);
  const change = useAction(SecretariatChangeDelegateFunctionDocument);
  const handOver = useAction(SecretariatHandOverHeadDocument);
  const [withdrawn, setWithdrawn] = useState<Delegation["delegates"][number] | null>(null);
  const members = delegation.delegates.filter((one) => one.withdrawnAt === null);
  const hasHead = members.some((one) => one.function === "HEAD");
  const problem = withdraw.problem ?? change.problem ?? handOver.problem;
  const place = async (delegateId: string, to: DelegateFunction): Promise<void> => {
    withdraw.reset();
    await change.run({ input: { delegateId, function: to } });
    onChanged();
  };
  const takeOut = async (delegateId: string): Promise<void> => {
    const member = members.find(({ id }) => id === delegateId)!;
    if ((await withdraw.run({ input: { delegateId } }))?.kind === "done") setWithdrawn(member);
    onChanged();
  };
  return (
    <section className="desk-part" aria-labelledby="people">
      <h3 id="people">{t("people.title")}</h3>
      <ul className="members">
        {members.map(({ id, function: current, participation: { displayName } }) => (
          <li key={id}>
            <bdi>{displayName}</bdi>
            {isSecretariat && current !== "HEAD" ? (
              <label>
                <span className="unseen">{t("people.functionOf", { name: displayName })}</span>
                <Select
                  value={current}
                  options={functionOptions(hasHead)}
                  onChoose={(chosen) => void place(id, chosen as DelegateFunction)}
                />
              </label>
            ) : (
              <span>{enumLabel("function", current)}</span>
            )}
            {isSecretariat && hasHead && current !== "HEAD" && (
              <button
                type="button"
                className="button is-small"
                disabled={handOver.isBusy}
                onClick={() => void handOver.run({ input: { toDelegateId: id } }).then(onChanged)}
              >
                {t("people.makeHead")}
                <span className="unseen"> {displayName}</span>
              </button>
            )}
            {isSecretariat && (
              <button
                type="button"
                className="button is-small is-grave"
                disabled={withdraw.isBusy}
                onClick={() => void takeOut(id)}
              >
                {t("people.withdraw")}
                <span className="unseen"> {displayName}</span>
              </button>
            )}
          </li>
        ))}
      </ul>
      {withdrawn && (
        <UndoWithdrawal key={withdrawn.id} member={withdrawn} delegationId={delegation.id} onChanged={onChanged} />
      )}
      <Problem message={problem} />
      {isSecretariat && <AddMember delegation={delegation} hasHead={hasHead} onChanged={onChanged} />}
    </section>
  );
}

const functionOptions = (hasHead: boolean) =>
  FUNCTIONS.filter((one) => one !== "HEAD" || !hasHead).map((one) => ({
    value: one,
    label: enumLabel("function", one),
  }));

interface AddProps {
  readonly delegation: Delegation;
  readonly hasHead: boolean;
  readonly onChanged: () => void;
}

function AddMember({ delegation, hasHead, onChanged }: AddProps) {
  const add = useAction(SecretariatAddDelegateDocument);
  const { text: name, key, write, remove } = useDraft(`member ${delegation.id}`);
  const [as, setAs] = useState<DelegateFunction | "">("");
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (name.trim() === "" || as === "") return;
    const outcome = await add.run({
      input: { delegationId: delegation.id, name: name.trim(), function: as, idempotencyKey: `${key} ${as}` },
    });
    // If there was no response, a retry with the same key does not add the person twice.
    if (outcome?.kind !== "done") return;
    remove();
    setAs("");
    onChanged();
  };
  return (
    <form className="desk-form is-row" onSubmit={(event) => void submit(event)}>
      <label>
        {t("people.newName")}
        <LimitedInput value={name} limit={200} dir="auto" onChange={({ target }) => write(target.value)} />
      </label>
      <label>
        {t("people.function")}
        <Select
          value={as}
          options={[{ value: "", label: t("people.choose") }, ...functionOptions(hasHead)]}
          onChoose={(chosen) => setAs(chosen as DelegateFunction | "")}
        />
      </label>
      <button type="submit" className="button" disabled={add.isBusy || name.trim() === "" || as === ""}>
        {t("people.add")}
      </button>
      <Problem message={add.problem} />
    </form>
  );
}
