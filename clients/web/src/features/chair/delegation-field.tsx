import { type ReactNode, useLayoutEffect, useId, useRef, useState } from "react";
import { t } from "../../messages/messages.js";
import { nameOf, searchable } from "../../parts/names.js";
import { type Seat, useRoundTable } from "./round-table-context.js";

interface Options {
  readonly onChange?: () => void;
  /** Whether the chair can be named too, as the proposer of an amendment. */
  readonly mayBeChair?: boolean;
  readonly mayBeObserver?: boolean | undefined;
  /** What the field begins with, instead of the delegation that has the floor. */
  readonly first?: string | undefined;
}

interface Proposer {
  readonly name: string;
  /** The fields that name it in a mutation. */
  readonly input: { readonly onBehalfOfId: string } | { readonly isChairsProposal: true };
  readonly delegation?: Seat["delegation"];
}

/** Returns a field in which staff type a delegation, and whom it names. The start of a name is enough if no other has it. */
export function useDelegationField({ onChange, mayBeChair = false, mayBeObserver, first }: Options = {}): {
  readonly field: ReactNode;
  readonly delegation: Seat["delegation"] | undefined;
  readonly proposer: Proposer | undefined;
} {
  const { seats, speaker } = useRoundTable().roundTable;
  const members = seats.map(({ delegation }) => delegation).filter(({ kind }) => mayBeObserver || kind === "MEMBER");
  const choices: Proposer[] = [
    ...members.map((one) => ({ name: nameOf(one), input: { onBehalfOfId: one.id }, delegation: one })),
    ...(mayBeChair ? [{ name: t("name.chair"), input: { isChairsProposal: true } as const }] : []),
  ];
  const [typed, setTyped] = useState(
    first ?? (speaker?.delegation.kind === "MEMBER" ? nameOf(speaker.delegation) : ""),
  );
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const start = searchable(typed.trim());
  const matches = start === "" ? [] : choices.filter(({ name }) => searchable(name).startsWith(start));
  const proposer = matches.length === 1 ? matches[0] : matches.find(({ name }) => searchable(name) === start);
  const problem = proposer ? "" : t(matches.length > 1 ? "drafting.delegation.several" : "drafting.delegation.none");
  useLayoutEffect(() => input.current?.setCustomValidity(problem), [problem]);
  const field = (
    <div className="delegation-field">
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
        {choices.map(({ name }) => (
          <option key={name} value={name} />
        ))}
      </datalist>
      <p id={id} className="small quiet" role="status">
        {proposer
          ? t(proposer.delegation ? "drafting.delegation.for" : "drafting.delegation.chair", { name: proposer.name })
          : problem}
      </p>
    </div>
  );
  return { field, delegation: proposer?.delegation, proposer };
}
