import { t, tag } from "../../../messages/messages.js";
import { replaceAt } from "./changes.js";
import { belongsTo, type Delegation, type DraftRoundTable } from "./conference-draft.js";
import { delegationName } from "./delegation-name.js";
import { useField, useForm } from "./form-context.js";

/** Which members and observers have a seat at a round table. */
export function Seats({ roundTable, index }: { readonly roundTable: DraftRoundTable; readonly index: number }) {
  const { draft, change } = useForm();
  const path = `/roundTables/${index}/seats`;
  const [attributes, problem] = useField(path);
  const { kind, members, observers } = roundTable;
  const set = (changes: Partial<DraftRoundTable>): void =>
    change({ ...draft, roundTables: replaceAt(draft.roundTables, index, { ...roundTable, ...changes }) }, path);
  return (
    <fieldset>
      <legend>{t("form.seats")}</legend>
      <label className="tick">
        <input
          {...attributes}
          type="checkbox"
          checked={members === null}
          onChange={({ target }) => set({ members: target.checked ? null : [] })}
        />
        {t(kind === "REGIONAL" ? "form.seatsRegion" : "form.seatsAll")}
      </label>
      {members && (
        <Choices
          label={t("form.seatsMembers", { count: members.length })}
          offered={draft.delegations.filter((one) => belongsTo(one, roundTable))}
          chosen={members}
          onChange={(refs) => set({ members: refs })}
        />
      )}
      <Choices
        label={t("form.seatsObservers", { count: observers.length })}
        offered={draft.delegations.filter((one) => one.kind === "OBSERVER")}
        chosen={observers}
        onChange={(refs) => set({ observers: refs })}
      />
      {problem}
    </fieldset>
  );
}

interface ChoicesProps {
  readonly label: string;
  readonly offered: readonly Delegation[];
  readonly chosen: readonly string[];
  readonly onChange: (refs: readonly string[]) => void;
}

function Choices({ label, offered, chosen, onChange }: ChoicesProps) {
  const { countries } = useForm();
  if (offered.length === 0) return null;
  const { compare } = new Intl.Collator(tag());
  const named = offered
    .map((one) => ({ ref: one.ref, name: delegationName(one, countries) }))
    .toSorted((a, b) => compare(a.name, b.name));
  return (
    <fieldset className="form-seats">
      <legend>{label}</legend>
      <div>
        {named.map(({ ref, name }) => (
          <label key={ref} className="tick">
            <input
              type="checkbox"
              checked={chosen.includes(ref)}
              onChange={({ target }) =>
                onChange(target.checked ? [...chosen, ref] : chosen.filter((one) => one !== ref))
              }
            />
            <bdi>{name}</bdi>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
