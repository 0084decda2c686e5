import { type ReactNode, useLayoutEffect, useId, useRef, useState } from "react";
import { t } from "../../messages/messages.js";
import { nameOf, searchable } from "../../parts/names.js";
import { type Seat, useRoundTable } from "../chair/round-table-context.js";

/**
 * Returns a field in which staff type a member delegation, and the delegation that it names. The start of a name is enough if
 * no other has it. At first it names the delegation that has the floor.
 */
export function useDelegationField(onChange?: () => void): {
  readonly field: ReactNode;
  readonly delegation: Seat["delegation"] | undefined;
} {
  const { seats, speaker } = useRoundTable().roundTable;
  const members = seats.map(({ delegation }) => delegation).filter(({ kind }) => kind === "MEMBER");
  const [typed, setTyped] = useState(speaker?.delegation.kind === "MEMBER" ? nameOf(speaker.delegation) : "");
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const start = searchable(typed.trim());
  const matches = start === "" ? [] : members.filter((one) => searchable(nameOf(one)).startsWith(start));
  const delegation = matches.length === 1 ? matches[0] : matches.find((one) => searchable(nameOf(one)) === start);
  const problem = delegation ? "" : t(matches.length > 1 ? "drafting.delegation.several" : "drafting.delegation.none");
  useLayoutEffect(() => input.current?.setCustomValidity(problem), [problem]);
  const field = (
    <div>
      <label>
        {t("drafting.delegation")}
        <input
          ref={input}
          list={`${id}-names`}
          dir="auto"
          autoComplete="off"
          aria-describedby={id}
          value={typed}
          onFocus={({ currentTarget }) => currentTarget.select()}
          onInput={({ currentTarget }) => {
            setTyped(currentTarget.value);
            onChange?.();
          }}
        />
      </label>
      <datalist id={`${id}-names`}>
        {members.map((one) => (
          <option key={one.id} value={nameOf(one)} />
        ))}
      </datalist>
      <p id={id} className="small quiet" role="status">
        {delegation ? t("drafting.delegation.for", { name: nameOf(delegation) }) : problem}
      </p>
    </div>
  );
  return { field, delegation };
}
